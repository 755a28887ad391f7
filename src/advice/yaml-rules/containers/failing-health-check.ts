import {
  hasCurlEverywhere,
  hasEtcdProbes,
  hasMinioClient,
  lacksProgram,
  originOf,
} from "../../../catalog/image-traits.ts";
import { releaseOf } from "../../../catalog/images.ts";
import { familyOf, isLikeMinio } from "../../../catalog/products.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { get, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { listeningOf } from "../listening.ts";
import { podOf } from "../pods.ts";
import type { LintContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { idleStores, judgedServices } from "../view-queries.ts";
import { probesOf } from "./probes.ts";

const checks: Readonly<Record<string, string>> = {
  milvus: "`test: [CMD, curl, -f, http://localhost:9091/healthz]`",
  etcd: "`test: [CMD, etcdctl, endpoint, health]`",
  minio: "`test: [CMD, mc, ready, local]`",
};
const probes: Readonly<Record<string, string>> = {
  milvus: "`httpGet: { path: /healthz, port: 9091 }`",
  etcd: "`httpGet: { path: /health, port: 2379 }`",
  minio: "`httpGet: { path: /minio/health/live, port: 9000 }`",
};

export const failingHealthCheck = defineFileRule({
  code: "failing-health-check",
  severity: "warning",
  harm: "start",
  summary: "a health check can never succeed",
  why: "The container will never be marked healthy, so nothing that waits for it will start.",
  help: "Correct the health check.",
  source:
    "etcd-io/etcd Dockerfile-release; minio/minio#18389; " +
    "milvus-io/milvus#45643, #54028, internal/http/router.go",
  messages: {
    program: message`the ${"field"} for "${"name"}" runs \`${"program"}\`, which isn't in the image`,
    processor: message`the ${"field"} for "${"name"}" runs \`curl\`, which this image is missing on some CPU
      architectures`,
    port: message`the ${"field"} for "${"name"}" connects to port ${"port"}, where nothing is listening`,
    named: message`the ${"field"} for "${"name"}" refers to a port name that the container doesn't define`,
    path: message`the ${"field"} for "${"name"}" requests ${"path"}, which isn't served on port ${"port"}`,
    protocol: message`the ${"field"} for "${"name"}" uses ${"protocol"}, which port ${"port"} doesn't support`,
    command: message`the ${"field"} for "${"name"}" runs "${"command"}", which isn't a valid command`,
    none: message`"${"waiter"}" waits for "${"name"}" to be healthy, but "${"name"}" has no health check`,
  },
  examples: {
    wrong: { etcd: "healthcheck: { test: [CMD, curl, -f, localhost:2379/health] }" },
    right: { etcd: "healthcheck: { test: [CMD, etcdctl, endpoint, health] }" },
  },
  check(context) {
    const { view, servers, isMain, report } = context;
    const known = [...servers, ...idleStores(context)];
    for (const server of new Set([...known, ...judgedServices(context).filter(isCheckDisabled)])) {
      const { name, component, product = "", image, node } = server;
      const origin = get(node, "build") ? undefined : originOf(currentText(image));
      const waiter = [...view.workloads, ...view.neighbours].find(
        ({ waitsFor = [], count }) =>
          count > 0 && waitsFor.some((one) => one.workload === name && one.until === "healthy"),
      );
      const help = `Use ${workingCheckFor(server) ?? "a check that the image can run"}.`;
      if (waiter && !server.hasHealthCheck && (origin !== undefined || isCheckDisabled(server)))
        report("none", {
          at: server.at,
          component,
          params: { waiter: waiter.name, name },
          why: `Compose will refuse to start "${waiter.name}".`,
          help: `Give "${name}" a \`healthcheck\` with ${workingCheckFor(server) ?? "a check that its image can run"}.`,
          severity: isMain ? "error" : "warning",
        });
      const open = listeningOf(context, server);
      for (const probe of probesOf(server)) {
        const { field, at, programs, path, protocol, words = [] } = probe;
        const port = probe.port ?? impliedPort(server, words);
        const place = {
          at,
          component,
          help,
          ...(podOf(server) && {
            why: "Kubernetes will keep restarting the container, or will send it no traffic.",
          }),
          ...(!waiter && !podOf(server) && { harm: "none" as const }),
        };
        const program = programs.find((one) => origin && lacksProgram(currentText(image), one));
        if (program)
          report("program", {
            ...place,
            params: { field, name, program },
            severity: waiter ? "error" : "warning",
          });
        else if (origin === "minio" && programs.includes("curl") && mayLackCurl(server))
          report("processor", {
            ...place,
            params: { field, name },
            why: "On arm64 machines, such as recent Macs, the container will never be marked healthy.",
          });
        else if (origin && isNoCommand(words))
          report("command", { ...place, params: { field, name, command: words.join(" ") } });
        else if (Number.isNaN(port)) report("named", { ...place, params: { field, name } });
        else if (port === undefined || open === undefined) continue;
        else if (![...open.client, ...open.other].includes(port)) {
          // `wrong-metrics-port` reports a moved port. A role of a cluster has a port for its peers too.
          const isOther =
            product === "milvus" &&
            (variable(server, "METRICS_PORT") || (!path && component !== "standalone"));
          if (!isOther) report("port", { ...place, params: { field, name, port } });
        } else if (protocol && product === "milvus" && open.other.includes(port))
          report("protocol", { ...place, params: { field, name, protocol, port } });
        else if (path !== undefined && !serves(context, server, path, !open.other.includes(port)))
          report("path", { ...place, params: { field, name, path, port } });
      }
    }
  },
});

/** This also turns off the check that an unknown image may have. */
function isCheckDisabled({ hasHealthCheck, node }: Workload): boolean {
  return !hasHealthCheck && get(node, "healthcheck") !== undefined;
}

/** A health check or probe that the server's image can run, as YAML in backticks. */
function workingCheckFor(server: Workload): string | undefined {
  const { product = "", image } = server;
  if (podOf(server)) return probes[familyOf(product)];

  const lacksClient =
    originOf(currentText(image)) === "minio" && !hasMinioClient(currentText(image));
  return lacksClient
    ? "`test: [CMD, curl, -f, http://localhost:9000/minio/health/live]`"
    : checks[familyOf(product)];
}

function mayLackCurl({ image, node }: Workload): boolean {
  return (
    !hasCurlEverywhere(releaseOf(currentText(image))) &&
    !/amd64|x86_64/.test(textAt(node, "platform") ?? "")
  );
}

/** The port that etcdctl and mc ask if nothing names another. */
function impliedPort({ variables }: Workload, words: readonly string[]): number | undefined {
  if (words.join(" ") === "mc ready local")
    return variables.has("MC_HOST_local") ? undefined : 9000;
  const isTold =
    variables.has("ETCDCTL_ENDPOINTS") || words.some((word) => word.startsWith("--endpoints"));
  return words[0]?.endsWith("etcdctl") && !isTold ? 2379 : undefined;
}

/** One word with spaces, or a command of etcd 2. */
function isNoCommand([program = "", ...rest]: readonly string[]): boolean {
  return program.includes(" ") || (program.endsWith("etcdctl") && rest.includes("cluster-health"));
}

function serves(
  { version }: LintContext,
  { product, image }: Workload,
  path: string,
  isClientPort: boolean,
): boolean {
  if (isLikeMinio(product))
    return !isClientPort || /^\/minio\/(?:health\/(?:live|ready|cluster)|\w+\/metrics)/.test(path);
  if (product === "etcd")
    return /^\/(?:livez|readyz)/.test(path)
      ? hasEtcdProbes(releaseOf(currentText(image)))
      : /^\/(?:health|version|metrics)$/.test(path);
  if (product !== "milvus") return true;
  if (isClientPort) return /^\/v1\/vector\/|^\/v2\/vectordb\//.test(path);
  if (path === "/livez") return version === undefined || hasFeature(version, "livez");
  if (/^\/api\/v1\/(?!_)/.test(path))
    return version === undefined || !hasFeature(version, "noOldRestApi");
  return /^\/(?:healthz$|metrics|api\/v1\/|webui|management\/)/.test(path);
}
