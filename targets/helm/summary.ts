/** The target's name and diagnostics. Kept separate, so that they are available without loading the target. */
import { defineCodes, message } from "../../src/diagnostics/define.ts";
import type { TargetSummary } from "../../src/emit/target.ts";

const codes = defineCodes({
  "unsupported-by-helm": {
    severity: "error",
    summary: "a setting is not supported by the Helm chart",
    background:
      "The chart ignores unknown values without a warning, so the setting would have no effect.",
    source:
      "zilliztech/milvus-helm charts/milvus/values.yaml, templates, 4.0.0 to 5.0.19; " +
      "kubernetes/kubernetes api/openapi-spec",
    messages: {
      product: message`the chart cannot deploy ${"component"}`,
      images: message`the chart uses one image for all Milvus roles, so ${"component"} cannot use ${"image"}`,
      image: message`the chart starts ${"component"} with scripts that ${"image"} does not have`,
      keys: message`the chart needs the keys "accesskey" and "secretkey" in Secret ${"secret"}`,
      text: message`this value of ${"what"} needs quotes in YAML, but the chart omits them`,
      template: message`the chart evaluates "{{" in ${"what"} as a template`,
      certificate: message`chart ${"chart"} does not mount the certificate in ${"component"}`,
      variable: message`the chart cannot set the variable ${"variable"} of ${"component"}`,
      release: message`with release "${"release"}", Kubernetes gives all pods variables that start with "MINIO_"`,
      length: message`the release name is too long: "${"name"}" exceeds ${"most"} characters`,
      unread: message`milvusc does not know chart ${"chart"} yet, and writes values for ${"known"}`,
      lost: message`${"setting"} has no effect on ${"component"}: chart ${"chart"} does not read ${"key"}`,
      single: message`the chart runs Pulsar as four processes: ZooKeeper, bookie, broker and proxy`,
      keeper: message`the chart runs Kafka 3.1 with ZooKeeper instead of ${"image"}`,
      console: message`the chart supports only Attu 2, not ${"image"}`,
      scratch: message`${"component"} uses up to ${"size"} of its node's disk, not a separate volume`,
      health: message`the chart ignores this health check: all Milvus roles use that of ${"component"}`,
    },
    examples: {
      wrong: `cluster prod distributed <
  milvus 2.6.27;
  storage rustfs, etcd;
  target helm { release prod }
>
`,
      right: `cluster prod distributed <
  milvus 2.6.27;
  storage minio, etcd;
  target helm { release prod }
>
`,
    },
  },
});

export const summary = {
  name: "helm",
  summary: "Helm: values for the official chart milvus/milvus",
  codes,
} satisfies TargetSummary;
