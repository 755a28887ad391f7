/** Messages of limits that Helm and the operator share. Each reports them under its own code. */
import { message } from "../../../base/diagnostics/define.ts";

export const subchartMessages = {
  image: message`the chart starts ${"component"} with scripts that ${"image"} does not have`,
  storeVersion: message`"version" has no effect: the chart runs its own image of ${"component"}`,
  variable: message`the chart cannot set the variable ${"variable"} of ${"component"}`,
  lost: message`${"setting"} has no effect on ${"component"}: chart ${"chart"} does not read ${"key"}`,
  metadata: message`--target ${"target"} cannot put ${"keys"} on ${"objects"}`,
  class: message`--target ${"target"} has no field for the "${"setting"}" of ${"components"}`,
  absent: message`--target ${"target"} has no ${"kind"} for ${"components"}`,
  account: message`all Milvus roles share one ServiceAccount, so "${"key"}" has the value "${"value"}" for all`,
  unused: message`"${"setting"}" has no effect, because the cluster has no ${"what"}`,
  identity: message`the charts ignore "cluster-name", and name the queue after their release`,
  architecture: message`the chart's Kafka has no image for arm64, so it cannot start on these nodes`,
  dataCheck: message`the data check will not run, because ${"obstacle"}`,
  after: message`--target ${"target"} cannot enforce the start order in "after"`,
  stop: message`--target ${"target"} has no value for the time that ${"component"} gets to stop`,
  unlike: message`--target ${"target"} gives all groups the same ${"fields"}, but ${"other"} differs from ${"first"}`,
  claim: message`${"component"} cannot use the existing PVC ${"claim"}`,
};
