import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { withoutObjects } from "../examples.ts";
import { lossesOf } from "./losses.ts";

export const ephemeralData = defineRule({
  code: "ephemeral-data",
  severity: { development: "off", test: "off", production: "error" },
  summary: "in production, data would be lost when a container is replaced",
  why: "Data that isn't on a volume is deleted whenever an update replaces the container.",
  help: "Give `disk` a size instead of `off`, or remove the `disk` setting.",
  dataWarning: dataWarnings.otherDisk,
  source: "zilliztech/milvus-helm#156; milvus-io/milvus#36648, #40418",
  messages: {
    lost: message`${"component"} has no persistent disk, so ${"what"} will be lost when its container is replaced`,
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
  yaml: { via: "never", reason: "For YAML files, `unmounted-data` reports this problem." },
});
