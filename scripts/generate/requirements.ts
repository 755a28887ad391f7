/** Generates docs/reference/requirements.md: the minimum versions, what each target deploys, and older versions. */
import milvusc from "../../package.json" with { type: "json" };
import { minimumVersions } from "../../src/catalog/minimum-versions.ts";
import { isUndeployable, products } from "../../src/catalog/products.ts";
import { stableVersion } from "../../src/catalog/version.ts";
import { build } from "../../src/index.ts";
import { oldestMinor } from "../../targets/k8s/target.ts";
import { olderVersionsSections } from "./older-versions.ts";
import { page, table } from "./pages.ts";

const targets = ["compose", "k8s", "helm", "operator"] as const;

const tools = [
  ["Node", milvusc.engines.node.replace(">=", ""), "milvusc itself and its Git hooks"],
  [
    "Docker",
    minimumVersions.docker,
    "`compose`. On older releases, current images can't start threads",
  ],
  ["Docker", minimumVersions.quickStartDocker, "only `quick-start on`"],
  [
    "Docker Compose",
    minimumVersions.compose,
    "`compose`. Avoid 2.29.0, which interpolates an included file twice, " +
      "and 2.32.0 and 2.32.1, which drop `depends_on` from a service that uses `extends`",
  ],
  [
    "podman-compose",
    minimumVersions.podmanCompose,
    "`compose` on Podman. Older releases run health checks in a shell, which the etcd image doesn't have",
  ],
  ["Podman", minimumVersions.podman, "only `host.docker.internal`"],
  ["Kubernetes", `1.${oldestMinor}`, "`k8s`, because its pods use `preStop: sleep`"],
  ["Helm", minimumVersions.helm, "`helm`"],
  [
    "Flux's helm-controller",
    minimumVersions.helmController,
    "only `gitops flux` with the Woodpecker service, because that HelmRelease may use `serverSideApply`",
  ],
  [
    "Milvus Operator",
    minimumVersions.operator,
    `\`operator\`. Autoscaling needs ${minimumVersions.autoscalingOperator}`,
  ],
  [
    "Prometheus Operator",
    minimumVersions.prometheusOperator,
    "only `monitor` with Pulsar, because its bookies may not send a Content-Type header",
  ],
  ["pymilvus", minimumVersions.pymilvus, "only `standby.py`"],
  ["milvus-backup", minimumVersions.milvusBackup, "only `standby.py seed`"],
];

/** The start of a cluster for each statement that a standalone of the default version cannot have. */
const specialClusters: Readonly<Record<string, string>> = {
  "storage natsmq": "standalone < milvus 2.5.27",
  "storage woodpecker(4)": "distributed < milvus 3.0.6",
};

export async function requirementsPage(): Promise<string> {
  const stores = products
    .filter(
      ({ kind, name }) => ["metadata", "objects", "queue"].includes(kind) && !isUndeployable(name),
    )
    .map(({ name }) => `storage ${name}`);
  const statements = [...stores, "storage woodpecker(4)", "attu"];

  return page([
    "# Versions and targets",
    "## Minimum versions\n<!-- keywords: requirements, prerequisites, supported versions -->",
    table(["Tool", "Minimum version", "Needed for"], tools),
    "## What each target deploys\n<!-- keywords: support matrix -->",
    table(["Statement", ...targets], await Promise.all(statements.map(supportRow))),
    "If your target can't deploy the object store that you want, run it yourself and connect to it with `external s3`.",
    ...olderVersionsSections(),
  ]);
}

/** Builds the statement for each target, so that the table says what the compiler does. */
async function supportRow(statement: string): Promise<string[]> {
  const start = specialClusters[statement] ?? `standalone < milvus ${stableVersion}`;
  const source = { name: "a.mvs", text: `cluster a ${start}; ${statement} >` };

  const cells = targets.map(async (target) => {
    const { diagnostics } = await build([source], { targets: [target] });
    const error = diagnostics.find(({ severity }) => severity === "error");
    if (error === undefined) return "yes";
    if (error.code === `unsupported-by-${target}`) return "no";
    throw new Error(`${source.text}: ${error.message}`);
  });
  return [`\`${statement}\``, ...(await Promise.all(cells))];
}
