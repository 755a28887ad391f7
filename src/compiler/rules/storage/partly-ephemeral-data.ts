import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { remove } from "../fixes.ts";
import { listed } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { lossesOf, statefulGroups } from "./losses.ts";

export const partlyEphemeralData = defineRule({
  code: "partly-ephemeral-data",
  // Off in production, where `ephemeral-data` reports each `disk off` as an error.
  severity: { development: "warning", test: "warning", production: "off" },
  summary: "some of metadata, objects and messages are persistent, and some are not",
  why: "After a restart, the stores no longer match: Milvus does not start, or collections are missing or empty.",
  help: "Remove `disk off`, or set it on all of them.",
  dataWarning: dataWarnings.otherDisk,
  source: "milvus-io/milvus#36648, #40418",
  messages: { half: message`data is persistent for ${"kept"}, but not for ${"lost"}` },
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
  yaml: { via: "never", reason: "`unmounted-data` reports this mistake in YAML files." },
});
