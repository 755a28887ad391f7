import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { defineFileRule } from "../rule.ts";

const application = (helm: string) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: { name: shop }
spec:
  source:
    chart: milvus
    targetRevision: 5.0.19
    helm:
${helm}`;

export const shadowedValues = defineFileRule({
  code: "shadowed-values",
  severity: "warning",
  summary: "an Argo CD Application has both `values` and `valuesObject`",
  why: "Argo CD doesn't merge the two. For anything that is only set in `values`, the chart will use its defaults.",
  help: "Move the settings that you need into `valuesObject`, and remove `values`.",
  source: "argoproj/argo-cd pkg/apis/application/v1alpha1/values.go (ValuesYAML)",
  messages: { found: message`"values" has no effect, because "valuesObject" is also set` },
  isLocal: true,
  examples: {
    wrong: application(
      "      values: |\n        minio: { bucketName: shop }\n      valuesObject:\n        log: { level: warn }\n",
    ),
    right: application(
      "      valuesObject:\n        minio: { bucketName: shop }\n        log: { level: warn }\n",
    ),
  },
  check({ view, report }) {
    for (const at of view.files.flatMap(({ hides }) => hides ?? []))
      report("found", { at, dataWarning: dataWarnings.takesEffect });
  },
});
