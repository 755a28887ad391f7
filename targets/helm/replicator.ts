/** The chart's Deployment for cdc, which takes no variables (templates/cdc-deployment.yaml @5.0.19). */

import { compareText } from "../../src/base/text/lists.ts";
import { correctionOf } from "../../src/catalog/milvus/corrections.ts";
import { hasChartDefaults } from "../../src/ir/own-values.ts";
import { isReplicator, replicatorOf } from "../../src/ir/replication.ts";
import type { Configuration } from "../../src/ir/schema.ts";
import { type Installation, slotsOf } from "../shared/charts/installation.ts";
import type { Limits } from "../shared/support.ts";
import type { summary } from "./summary.ts";

const keepAliveKey = "grpc.client.keepAliveTimeout";

/** The program's settings, and those that cdc needs and the other roles get as variables. */
export function settingsOfUserFile({
  deployment,
  target,
}: Installation): Configuration["settings"] {
  const { configuration, dataNames } = deployment;
  const settings = configuration.file === undefined ? [] : configuration.settings;
  const replicator = replicatorOf(deployment);
  if (replicator === undefined) return settings;

  const keepAlive = replicator.variables
    .map(correctionOf)
    .find((correction) => correction?.key === keepAliveKey);
  const added = Object.entries({
    [keepAliveKey]: hasChartDefaults(deployment, target) ? undefined : keepAlive?.value,
    "etcd.rootPath": dataNames.metadataPrefix,
    "msgChannel.chanNamePrefix.cluster": dataNames.channelPrefix,
  }).flatMap(([key, value]) =>
    typeof value === "string" && settings.every((one) => one.key !== key) ? [{ key, value }] : [],
  );
  return [...settings, ...added].sort((a, b) => compareText(a.key, b.key));
}

/** Without these, the role cannot connect to etcd or to the other cluster. */
const needed = /^(?:ETCD_(?:AUTH|SSL)_|SSL_CERT_FILE$)/;

export function checkReplicator(layout: Installation, limits: Limits<typeof summary.codes>): void {
  const placed = slotsOf(layout, "role").find(({ component }) => isReplicator(component));
  if (placed === undefined) return;
  const { chart, deployment } = layout;
  const { name: component, variables } = placed.component;
  const at = ["components", component] as const;
  if (!chart.reads(placed.slot.section, "enabled")) {
    limits.unsupported("product", at, { component }, "Use Helm chart 5.0.8 or later.");
    return;
  }
  if (chart.reads(placed.slot.section, "extraEnv")) return;
  const isLate = typeof deployment.dataNames.metadataPrefix !== "string";
  const lacking = variables.find(
    ({ name }) => needed.test(name) || (isLate && name === "ETCD_ROOT_PATH"),
  );
  if (lacking !== undefined) {
    const other = lacking.name.startsWith("ETCD_") ? "" : ", or add `certificate` next to `ca`";
    const help = `Build with \`--target k8s\` or \`--target operator\`${other}.`;
    limits.unsupported("noVariables", at, { component, variable: lacking.name }, help);
  }
  for (const { name: variable } of variables) {
    const written = [...at, "variables", variable] as const;
    const help = "Set Milvus settings in `config` instead, or build with `--target k8s`.";
    if (limits.isWritten(written))
      limits.dropped("noVariables", written, { component, variable }, help);
  }
}
