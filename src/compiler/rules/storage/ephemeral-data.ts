import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { withoutObjects } from "../examples.ts";
import { remove } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";
import { lossesOf } from "./losses.ts";

export const ephemeralData = defineRule({
  code: "ephemeral-data",
  severity: { development: "off", test: "off", production: "error" },
  summary: "in production data is lost when a container is replaced",
  why: "Data outside a volume is deleted whenever an update replaces the container.",
  help: "Write a disk size instead of `off`, or remove `disk`.",
  dataWarning: dataWarnings.otherDisk,
  source: "zilliztech/milvus-helm#156; milvus-io/milvus#36648, #40418",
  messages: {
    lost: message`${"component"} has no persistent disk: ${"what"} would be lost with the container`,
  },
  examples: {
    wrong: `${withoutObjects}, minio { cpu 1; memory 4Gi; credentials secret "minio"; disk off } >`,
    right: `${withoutObjects}, minio { cpu 1; memory 4Gi; credentials secret "minio"; disk 100Gi } >`,
  },
  check({ deployment, report }) {
    for (const { group, component, what, inMemory } of lossesOf(deployment)) {
      report("lost", {
        at: ["components", group, "volumes"],
        component,
        params: { component: group, what },
        fixes: [remove("`disk off`")],
        ...inMemory,
      });
    }
  },
  yaml: { via: "never", reason: "`unmounted-data` reports this mistake in YAML files." },
});
