import { adding } from "../../../base/diagnostics/define.ts";
import { handoverRoles, wholeHandoverSeconds } from "../../../catalog/milvus/handover.ts";
import { edit, withSettings } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { formatDuration } from "../../../ir/quantity.ts";
import { distributed, safeMinio } from "../examples.ts";
import { nameComponents, placeSetting } from "../resources/missing-memory-limit.ts";

const setting = `stop-timeout ${formatDuration(wholeHandoverSeconds)}`;

/** The operator always waits. Compose stops all nodes at once, so each edit would wait for the whole time in vain. */
const isHelped = (target: string): boolean => target === "k8s" || target === "helm";

const example = (settings: string): string =>
  `${distributed}; storage kafka(3) { disk 96Gi }, etcd(3), minio(4) { ${safeMinio} }; ` +
  `querynode x1${settings}; streamingnode x1${settings}; target k8s { } >`;

export const shortStopTimeout = defineRule({
  code: "short-stop-timeout",
  severity: { development: "off", test: "off", production: "note" },
  summary: "in production, a Milvus node may be killed before it has handed off its loaded data",
  why:
    "During an update or a node drain, searches will then fail until another node has loaded " +
    "that data. A second in-memory replica doesn't prevent this during an update.",
  help:
    `Add \`${setting}\` in the block of each role to lengthen its grace period. A ` +
    "node will still stop as soon as other nodes have its data.",
  source: "milvus-io/milvus internal/querynodev2/server.go; measured: milvusc explain verification",
  messages: {
    unset: message`${"components"} may be killed during shutdown, before other nodes have taken over the loaded data`,
  },
  examples: { wrong: example(""), right: example(` { ${setting} }`) },
  check({ deployment, targets, written, report }) {
    const allTargets = [...targets, ...Object.keys(deployment.targets)];
    if (allTargets.length === 0 || !allTargets.every(isHelped)) return;

    const unset = deployment.components
      .filter(({ role, isStopSet }) => handoverRoles.includes(role) && !isStopSet)
      .map((component) =>
        placeSetting(deployment, component, written(["components", component.name]), setting),
      );
    if (unset.length === 0) return;

    report("unset", {
      at: [],
      params: { components: nameComponents(unset) },
      fixes: [edit(adding(setting), (cluster) => withSettings(cluster, unset))],
    });
  },
  yaml: {
    via: "never",
    reason: "`milvusc diff` shows the grace period whenever a change replaces these nodes.",
  },
});
