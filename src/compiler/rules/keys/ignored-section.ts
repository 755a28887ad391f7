import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { isDataField } from "../../catalog/charts/data-fields.ts";
import { get } from "../../read/node.ts";
import { inResource, inSubcharts } from "../installers/ignored-fields.ts";
import { inValues } from "../installers/ignored-values.ts";
import { messages, reportTraps, type Trap } from "../installers/traps.ts";
import { defineFileRule } from "../rule.ts";
import { values } from "../yaml-examples.ts";

const traps = [...inValues, ...inSubcharts, ...inResource].map(
  ({ says, ...trap }): Trap => ({
    ...trap,
    says: (found) => `has no effect: ${typeof says === "string" ? says : says(found)}`,
  }),
);

export const ignoredSection = defineFileRule({
  code: "ignored-section",
  severity: "warning",
  summary:
    "a part of Helm values or of the operator's resource has no effect with the other settings",
  why: "The chart or the operator ignores it without a warning, so the cluster differs from what the file suggests.",
  help: "Set the switch, or remove the section.",
  source: "zilliztech/milvus-helm charts/milvus/templates; milvus-io/milvus#44457",
  messages,
  examples: {
    wrong: values("standalone: { resources: { limits: { memory: 8Gi } } }"),
    right: values(
      "cluster: { enabled: false }",
      "minio: { mode: standalone }",
      "pulsarv3: { enabled: false }",
      "standalone: { resources: { limits: { memory: 8Gi } } }",
    ),
  },
  check(context) {
    const { view, report } = context;
    // The operator itself has filled in an exported resource.
    if (!get(view.root, "status")) reportTraps(traps, context);
    for (const at of view.chart ? view.files.flatMap(({ repeatedKeys }) => repeatedKeys) : [])
      report("found", {
        at,
        params: {
          key: textOfSpan(at),
          problem: "is written twice, and Helm drops all of the first one",
        },
        help: "Merge the two.",
        dataWarning: isDataField(textOfSpan(at)) ? dataWarnings.takesEffect : undefined,
      });
  },
});
