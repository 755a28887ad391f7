/** The diagnostic for statements that do less on Kubernetes than they read as. */
import { defineCodes, message } from "../../../../base/diagnostics/define.ts";

export const partialEffectCodes = defineCodes({
  "partial-effect": {
    severity: "warning",
    summary: "a statement applies to fewer objects than its words suggest",
    background:
      "The output is valid, but lacks a label, a placement or a limit that the program seems to set.",
    messages: {
      onlyServices: message`"${"statement"}" reaches only Services, and no pod or workload`,
      leftOut: message`${"objects"} do not get ${"keys"}`,
      overridden: message`"${"winner"}" overrides "${"loser"}", so "${"key"}" is "${"value"}" there too`,
      storageClass: message`"storage-class all" overrides this "storage-class" for each component`,
      effect: message`"tolerate" takes "${"value"}" as the value of the taint`,
      openBalancer: message`"clients" does not limit the load balancer, which has no loadBalancerSourceRanges`,
      annotatedRanges: message`the chart sets loadBalancerSourceRanges to 0.0.0.0/0, which overrides your annotation`,
      noBalancer: message`"source-ranges" has no effect on a ${"type"} Service`,
      splitDisk: message`the chart's PVCs for the ${"claims"} get ${"size"}, not the size of "${"setting"}"`,
      claimedDisk: message`"claims" overrides "${"setting"}", so the PVCs for the ${"claims"} get ${"size"}`,
      deadline: message`the chart's rollouts count as failed after 10 minutes, but a pod may take longer to start`,
      block: message`--target ${"target"} ignores the settings of "target ${"block"}": ${"settings"}`,
      dedicated: message`--target ${"target"} ignores "dedicated", and does not restrict the namespace`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; target k8s { label all team search } >",
      right: "cluster a standalone < milvus 2.6.27; target k8s { label pod all team search } >",
    },
  },
});
