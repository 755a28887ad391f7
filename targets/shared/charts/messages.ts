/** Messages of limits that Helm and the operator share. Each reports them under its own code. */
import { message } from "../../../src/base/diagnostics/define.ts";

export const subchartMessages = {
  image: message`the Helm chart starts ${"component"} with scripts that the image ${"image"} doesn't contain`,
  storeVersion: message`\`version\` has no effect, because the Helm chart runs its own image for ${"component"}`,
  variable: message`the Helm chart can't set environment variable ${"variable"} for ${"component"}`,
  lost: message`${"setting"} has no effect on ${"component"}, because Helm chart ${"chart"} doesn't read ${"key"}`,
  metadata: message`\`--target ${"target"}\` can't add ${"keys"} to ${"objects"}`,
  class: message`\`--target ${"target"}\` can't set \`${"setting"}\` for ${"components"}`,
  absent: message`\`--target ${"target"}\` creates no ${"kind"} for ${"components"}`,
  account: message`all Milvus roles share one ServiceAccount, so "${"key"}" will be "${"value"}" for all of them`,
  unused: message`\`${"setting"}\` has no effect, because the cluster has no ${"what"}`,
  identity: message`the Helm charts ignore \`cluster-name\`, and name the message queue after the release`,
  architecture: message`the Kafka image that this target installs has no arm64 build, so it won't start on arm64 nodes`,
  dataCheck: message`milvusc's startup data check won't run, because ${"obstacle"}`,
  after: message`\`--target ${"target"}\` can't enforce the start order that \`after\` specifies`,
  stop: message`\`--target ${"target"}\` has no setting for the grace period of ${"component"}`,
  unlike: message`\`--target ${"target"}\` gives all groups the same ${"fields"}, but ${"other"} differs from
    ${"first"}`,
  sameName: message`the objects of ${"one"} and of ${"other"} would both be named "${"name"}"`,
  notText: message`the Helm charts write "${"name"}" without quotes, so Kubernetes won't read it as a name`,
  claim: message`${"component"} can't use the existing PVC "${"claim"}"`,
};
