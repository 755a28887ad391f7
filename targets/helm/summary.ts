/** The target's name and diagnostics. Kept separate, so that they are available without loading the target. */

import { defineCodes, message } from "../../src/base/diagnostics/define.ts";
import { subchartMessages } from "../../src/compiler/emit/charts/messages.ts";
import type { TargetSummary } from "../../src/compiler/emit/target.ts";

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
      ...subchartMessages,
      scratch: message`the Helm chart ignores storage class "${"class"}" for ${"component"}, and uses the node's disk`,
      hidden: message`the chart would mount the node's disk over the folder that holds the objects`,
      scaling: message`chart ${"chart"} cannot leave the replicas of ${"component"} to an autoscaler`,
      repeated: message`the chart repeats two variables of ${"component"} for its Secret, which Helm 4 refuses`,
      encrypted: message`the chart cannot give TLS settings to ${"component"}, so its preset connection fails`,
      noVariables: message`the chart gives ${"component"} no variables, so it lacks ${"variable"}`,
      product: message`the chart cannot deploy ${"component"}`,
      images: message`the chart uses one image for all Milvus roles, so ${"component"} cannot use ${"image"}`,
      keys: message`the chart needs the keys "accesskey" and "secretkey" in Secret ${"secret"}`,
      text: message`this value of ${"what"} needs quotes in YAML, but the chart omits them`,
      mount: message`chart ${"chart"} cannot give ${"component"} a mount of its own at "${"path"}"`,
      certificate: message`chart ${"chart"} does not mount the certificate in ${"component"}`,
      release: message`with release "${"release"}", Kubernetes gives all pods variables that start with "MINIO_"`,
      length: message`the release name is too long: "${"name"}" exceeds ${"most"} characters`,
      unread: message`milvusc does not know chart ${"chart"} yet, and writes values for ${"known"}`,
      console: message`the chart supports only Attu 2, not ${"image"}`,
      groups: message`the chart cannot deploy ${"component"} beside ${"first"}`,
      log: message`the chart sends all writes through group "${"group"}", and restarts all pods for a new group`,
      gitOps: message`${"tool"} cannot install the folder of a program with ${"setting"}`,
      repository: message`"${"url"}" is not the URL of a chart repository`,
      mirror: message`the images come from your registry, but ${"tool"} takes the chart from the internet`,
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
  startsInstead: "starts all pods at once, and they retry",
} satisfies TargetSummary;
