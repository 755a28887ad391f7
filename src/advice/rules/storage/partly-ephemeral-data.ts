import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { listed } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { lossesOf, statefulGroups } from "./losses.ts";

export const partlyEphemeralData = defineRule({
  code: "partly-ephemeral-data",
  // Off in production, where `ephemeral-data` reports each `disk off` as an error.
  severity: { development: "warning", test: "warning", production: "off" },
  summary: "some data stores have persistent disks, and others don't",
  why:
    "After a restart, the data stores will no longer match. Milvus won't " +
    "start, or collections will be missing or empty.",
  help: "Remove `disk off`, or set it on all the data stores if you don't need to keep any data.",
  dataWarning: dataWarnings.otherDisk,
  source: "milvus-io/milvus#36648, #40418",
  messages: { half: message`data is stored persistently for ${"kept"}, but not for ${"lost"}` },
  examples: {
    wrong: "storage etcd { disk off }",
    right: "storage etcd { disk off }, minio { disk off }, woodpecker",
  },
  check({ deployment, report }) {
    const lost = lossesOf(deployment);
    const groups = lost.map(({ group }) => group);
    const kept = statefulGroups(deployment).filter((group) => !groups.includes(group));
    if (kept.length === 0) return;
    for (const { group, component, inMemory } of lost) {
      report("half", {
        at: ["components", group, "volumes"],
        component,
        params: { lost: group, kept: listed(kept) },
        fixes: [remove("`disk off`")],
        ...inMemory,
      });
    }
  },
  yaml: { via: "never", reason: "For YAML files, `unmounted-data` reports this problem." },
});
