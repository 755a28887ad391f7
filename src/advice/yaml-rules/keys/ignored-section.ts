import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { isDataField } from "../../../catalog/charts/data-fields.ts";
import { get } from "../../../view/node.ts";
import { values } from "../../rules/yaml-examples.ts";
import { inResource, inSubcharts } from "../installers/ignored-fields.ts";
import { inValues } from "../installers/ignored-values.ts";
import { messages, reportTraps, type Trap } from "../installers/traps.ts";
import { defineFileRule } from "../rule.ts";

function trapsOf(reader: string): readonly Trap[] {
  return [...inValues, ...inSubcharts, ...inResource].map(({ says, ...trap }) => ({
    ...trap,
    says: (found) => `has no effect, because ${typeof says === "string" ? says : says(found)}`,
    why: `${reader} silently ignores this setting.`,
  }));
}

const ofChart = trapsOf("The Helm chart");
const ofOperator = trapsOf("The Milvus Operator");

export const ignoredSection = defineFileRule({
  code: "ignored-section",
  severity: "warning",
  summary: "a Helm value or a Milvus Operator field has no effect because of other settings",
  why: "The Helm chart or the operator silently ignores this setting.",
  help: "Enable the section, or remove it.",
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
    if (!get(view.root, "status")) reportTraps(view.chart ? ofChart : ofOperator, context);
    for (const at of view.chart ? view.files.flatMap(({ repeatedKeys }) => repeatedKeys) : [])
      report("found", {
        at,
        params: {
          key: textOfSpan(at),
          problem: "appears twice, so Helm will discard everything in the first one",
        },
        why: "When a key is repeated, Helm silently uses only the last one.",
        help: "Merge the two sections.",
        dataWarning: isDataField(textOfSpan(at)) ? dataWarnings.takesEffect : undefined,
      });
  },
});
