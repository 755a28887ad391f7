import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { roles } from "../../../catalog/milvus/roles.ts";
import { isLikeMinio } from "../../../catalog/products.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { flagOf } from "../../../view/cluster/commands.ts";
import { s3AddressOf } from "../../../view/cluster/object-servers.ts";
import { lacksS3 } from "../../../view/cluster/seaweedfs.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { titleOf } from "../../../view/kubernetes/objects.ts";
import { get, itemsAt, spanOfNode, textAt } from "../../../view/node.ts";
import { currentText, variableNamesOf } from "../../../view/value.ts";
import { storeOf, type View, type Workload } from "../../../view/view.ts";
import { writtenAddress } from "../dialled.ts";
import { listeningOf, portsToDial, targetOf } from "../listening.ts";
import { podOf, servicesOf } from "../pods.ts";
import type { LintContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { isSettled, serversOf, sharesLoopback } from "../view-queries.ts";

export const wrongPort = defineFileRule({
  code: "wrong-port",
  severity: "warning",
  harm: "start",
  summary: "a connection uses a port that the server doesn't listen on",
  why: "Connections to that port will be refused.",
  help: "Use the port that the server listens on inside its container.",
  source: "milvus-io/milvus#43240, #45688",
  messages: {
    absent: message`Milvus connects to "${"name"}" on port ${"port"}, but "${"name"}" doesn't start its S3 API`,
    loopback: message`"${"name"}" only listens on ${"host"}, where Milvus can't reach it`,
    dialled: message`Milvus connects to ${"host"} on port ${"port"}, but "${"name"}" is reachable on port ${"right"}`,
    forwarded: message`this entry forwards to port ${"port"}, but "${"name"}" listens for clients on port ${"right"}`,
    empty: message`this entry has no container port, because the variable ${"variable"} is empty`,
    dead: message`this entry forwards to port ${"port"}, but "${"name"}" doesn't listen on that port`,
    discarded: message`Docker will ignore the \`ports\` of "${"name"}", because it uses the host's network`,
    closed: message`${"service"} doesn't include the client port of "${"name"}"`,
  },
  examples: {
    wrong: { standalone: "MINIO_ADDRESS: minio:9001" },
    right: {},
  },
  check(context) {
    const { view, servers, report } = context;
    for (const store of context.stores) {
      const address = writtenAddress(view, store);
      const server = serversOf(context, store).find(({ hosts }) =>
        hosts.includes(hostOf(address?.host ?? "")),
      );
      if (!address || !server || !isSettled(context, address.key) || Number.isNaN(address.port))
        continue;
      const { host, port, at } = address;
      if (lacksS3(server)) {
        report("absent", {
          at: server.command[0]?.at ?? server.at,
          component: server.component,
          params: { port, name: server.name },
          severity: "warning",
          help: "Add `-s3` to the SeaweedFS command.",
        });
        continue;
      }
      const bound = s3AddressOf(server);
      const boundHost = hostOf(currentText(bound));
      if (bound && /^(?:localhost|127\.)/.test(boundHost) && !context.roles.some(sharesLoopback))
        report("loopback", {
          at: bound.at ?? server.at,
          component: server.component,
          params: { name: server.name, host: boundHost },
          help: `Remove ${boundHost} from the address.`,
        });

      const open = portsToDial(context, server, host);
      const [right] = open;
      if (right === undefined || open.includes(port)) continue;
      report("dialled", {
        at,
        component: server.component,
        params: { port, host, name: server.name, right },
        severity: address.value.kind === "known" && context.hasSettings ? "error" : "warning",
        help: `Change the address to ${host}:${right}.`,
      });
    }
    for (const server of servers) {
      const { name, component } = server;
      const [port] = server.ports;
      const empty = server.ports.find(({ emptyTarget }) => emptyTarget);
      if (empty) {
        const variable = variableNamesOf(empty.emptyTarget).join(" and ");
        report("empty", {
          at: empty.at,
          component,
          params: { variable },
          why: "Compose will reject the file, unless the variable is set in your shell.",
          help: `Set ${variable} in .env, or replace it with the port number.`,
        });
        continue;
      }
      if (port && server.networks[0]?.key === "host" && !podOf(server)) {
        const isMoved = server.ports.some(
          ({ published, target }) => published && currentText(published) !== String(target),
        );
        report("discarded", {
          at: port.at,
          component,
          params: { name },
          why: "The container will listen directly on all of the host's addresses, using its own port numbers.",
          help: "Remove either `ports` or `network_mode`.",
          ...(!isMoved && { harm: "none" as const }),
        });
        continue;
      }
      const { client = [], other = [] } = listeningOf(context, server) ?? {};
      const [right] = client;
      // In a shared network, a port may be that of another container.
      if (right === undefined || isShared(view, server)) continue;
      const entries = podOf(server)
        ? servicesOf(view, server)
            .flatMap((one) => itemsAt(one, "spec", "ports"))
            .map((one) => ({
              target: targetOf(server, one),
              at: (get(one, "targetPort") ?? get(one, "port") ?? one).at,
            }))
        : server.ports;
      const dead = entries.filter(({ target }) => isDead(context, server, target));
      if (
        entries.some(({ target }) => client.includes(target)) ||
        (!podOf(server) && isLikeMinio(server.product) && dead.length > 0)
      ) {
        for (const { target: port, at } of dead)
          report("dead", {
            at,
            component,
            params: { port, name },
            harm: "none",
            deadPort: port,
            why: "Connections to this port will be refused.",
            help: helpForDead(server, port),
          });
        continue;
      }
      const stray = entries.find(({ target }) => !other.includes(target));
      const [service] = servicesOf(view, server);
      if (stray)
        report("forwarded", {
          at: stray.at,
          component,
          params: {
            port: Number.isNaN(stray.target) ? textOfSpan(stray.at) : stray.target,
            name,
            right,
          },
          help: podOf(server)
            ? `Set \`targetPort: ${right}\`.`
            : helpForEntry(server, stray.target, right),
        });
      else if (service && textAt(service, "spec", "clusterIP") !== "None")
        report("closed", {
          at: spanOfNode(get(service, "spec", "ports") ?? service),
          component,
          params: { service: titleOf(service), name },
          help: `Add port ${right} to the Service.`,
        });
    }
  },
});

/** Leaves out the findings that call a port open, although nothing listens on it. */
export function withoutDeadOpenings(findings: readonly Diagnostic[]): readonly Diagnostic[] {
  const dead = findings.filter(({ deadPort }) => deadPort !== undefined);
  const isAtDeadPort = ({ openPort, primary: { source, start, end } }: Diagnostic): boolean =>
    dead.some(
      ({ deadPort, primary: at }) =>
        deadPort === openPort && at.source === source && at.start < end && start < at.end,
    );
  return findings.filter((finding) => !isAtDeadPort(finding));
}

function isShared({ workloads, neighbours }: View, server: Workload): boolean {
  return (
    itemsAt(podOf(server), "containers").length > 1 ||
    [...workloads, ...neighbours].some(
      ({ networks }) => networks[0]?.key === `service:${server.name}`,
    )
  );
}

function isDead(context: LintContext, server: Workload, port: number): boolean {
  const { client = [], other = [] } = listeningOf(context, server) ?? {};
  const origin = originOf(currentText(server.image));
  if (client.includes(port) || Number.isNaN(port)) return false;
  // Without an address, MinIO picks any free port for its console.
  if (
    origin === "minio" &&
    !flagOf(server, "console-address") &&
    !server.variables.has("MINIO_CONSOLE_ADDRESS")
  )
    return port === 9001 || port === 9090;
  if (other.includes(port)) return false;
  if (server.product === "pulsar") return port === 80;
  if (origin !== "milvus") return origin === "minio" && port >= 9000 && port < 10000;
  const isEmbedded = storeOf(context.view, "metadata")?.product === "embedded-etcd";
  // Old releases served REST on 8080. The other two are those of the root coordinator.
  const isKnown = roles.some((role) => role.port === port) || [8080, 22125, 53100].includes(port);
  const isSet = [...context.view.settings.values()].some(
    ({ value }) => value.text === String(port),
  );
  return context.hasSettings && !isKnown && !isSet && !(isEmbedded && port >= 2379 && port <= 2380);
}

/** Keeps the address of the entry, and its host port unless the two ports were swapped. */
function helpForEntry({ ports }: Workload, target: number, right: number): string {
  const { address, published } = ports.find((port) => port.target === target) ?? {};
  const isSwapped = published === undefined || currentText(published) === String(right);
  const host = address?.text.replace(/^[\da-f]*:.*/, "[$&]");
  const entry = [...(host ? [host] : []), isSwapped ? target : published.text, right].join(":");
  const onSamePort = [...(host ? [host] : []), right, right].join(":");
  return published !== undefined && isSwapped
    ? `The second port is the container's, so use \`${onSamePort}\`. For port ${target} on the host, use \`${entry}\`.`
    : `Use \`${entry}\`. The host port comes first, then the container port.`;
}

function helpForDead({ product }: Workload, port: number): string {
  if (isLikeMinio(product))
    return (
      "Remove the entry. If you want the web UI, start MinIO with " +
      `\`--console-address :${port}\`, and publish the port on 127.0.0.1 only.`
    );
  return port === 19121
    ? "Remove the entry. Only Milvus 1.x used this port."
    : "Remove the entry, or correct the port.";
}
