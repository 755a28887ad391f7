/** The target's name and diagnostics. Kept separate, so that they are available without loading the target. */

import { defineCodes, message } from "../../src/base/diagnostics/define.ts";
import type { TargetSummary } from "../../src/compiler/target.ts";
import { subchartMessages } from "../shared/charts/messages.ts";

const codes = defineCodes({
  "unsupported-by-helm": {
    severity: "error",
    summary: "the Helm chart doesn't support a setting",
    background:
      "The Helm chart silently ignores values that it doesn't know, so the setting would have no effect.",
    source:
      "zilliztech/milvus-helm charts/milvus/values.yaml, templates, 4.0.0 to 5.0.19; " +
      "kubernetes/kubernetes api/openapi-spec",
    messages: {
      ...subchartMessages,
      scratch: message`the Helm chart ignores storage class "${"class"}" for ${"component"}, and will use the
        Kubernetes node's disk instead`,
      hidden: message`the Helm chart would mount the node's disk over the folder that stores Milvus's objects`,
      scaling: message`Helm chart ${"chart"} can't let an autoscaler manage the replicas of ${"component"}`,
      repeated: message`the Helm chart sets two Secret variables twice for ${"component"}, and Helm 4 rejects that`,
      encrypted: message`the Helm chart can't pass TLS settings to ${"component"}, so its preconfigured connection
        to Milvus will fail`,
      noVariables: message`the Helm chart can't pass environment variables to ${"component"}, so it won't get
        ${"variable"}`,
      product: message`the Helm chart can't deploy ${"component"}`,
      images: message`${"component"} can't use the image ${"image"}, because the Helm chart uses one image for all
        Milvus roles`,
      keys: message`the Helm chart needs Secret "${"secret"}" to have the keys "accesskey" and "secretkey"`,
      text: message`the value of ${"what"} needs quotes in YAML, but the Helm chart writes it without them`,
      mount: message`Helm chart ${"chart"} can't add a separate mount at "${"path"}" for ${"component"}`,
      certificate: message`Helm chart ${"chart"} doesn't mount the certificate in ${"component"}`,
      release: message`with the release name "${"release"}", Kubernetes will give every pod environment variables
        that start with "MINIO_"`,
      length: message`the release name is too long: the generated name "${"name"}" exceeds ${"most"} characters`,
      unread: message`milvusc doesn't know Helm chart ${"chart"} yet, so it generates values for chart ${"known"}`,
      console: message`the Helm chart only supports Attu 2, so it can't run ${"image"}`,
      groups: message`the Helm chart can't deploy both ${"component"} and ${"first"}`,
      log: message`the Helm chart sends all writes through group "${"group"}", and restarts every pod when you add a
        group`,
      gitOps: message`${"tool"} can't install the generated folder when the cluster uses ${"setting"}`,
      repository: message`"${"url"}" isn't a valid Helm repository URL`,
      mirror: message`the images come from your registry, but ${"tool"} will still download the Helm chart from the
        internet`,
      health: message`the Helm chart ignores this health check, because all Milvus roles share the health check of
        ${"component"}`,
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
  startsInstead: "starts all pods at once, and they retry until their dependencies are up",
} satisfies TargetSummary;
