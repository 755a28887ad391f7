/** The diagnostic for statements that do less on Kubernetes than they read as. */
import { defineCodes, message } from "../../../../src/base/diagnostics/define.ts";

export const partialEffectCodes = defineCodes({
  "partial-effect": {
    severity: "warning",
    summary: "a statement applies to fewer objects than you might expect",
    background:
      "The generated files are valid, but are missing a label, placement or limit that the " +
      "cluster file appears to set.",
    messages: {
      onlyServices: message`\`${"statement"}\` only applies to Services, not to pods or workloads`,
      leftOut: message`${"objects"} won't get ${"keys"}`,
      overridden: message`\`${"winner"}\` overrides \`${"loser"}\`, so "${"key"}" will be "${"value"}" there too`,
      storageClass: message`this \`storage-class\` has no effect, because \`storage-class all\` overrides it for
        every component`,
      effect: message`\`tolerate\` treats "${"value"}" as the taint's value, not as its effect`,
      openBalancer: message`\`clients\` doesn't restrict the load balancer, which has no loadBalancerSourceRanges`,
      annotatedRanges: message`the Helm chart sets loadBalancerSourceRanges to 0.0.0.0/0, which overrides your
        annotation`,
      noBalancer: message`\`source-ranges\` has no effect on a ${"type"} Service`,
      splitDisk: message`the Helm chart's PVCs for the ${"claims"} will be ${"size"}, not the size that
        \`${"setting"}\` specifies`,
      claimedDisk: message`\`claims\` overrides \`${"setting"}\`, so the PVCs for the ${"claims"} will be ${"size"}`,
      deadline: message`the Helm chart's rollouts are marked as failed after 10 minutes, but a pod may take longer
        to start`,
      block: message`\`--target ${"target"}\` ignores these settings in the \`target ${"block"}\` block: ${"settings"}`,
      dedicated: message`\`--target ${"target"}\` ignores \`dedicated\`, so the namespace won't be restricted`,
    },
    examples: {
      wrong: "cluster a standalone < milvus 2.6.27; target k8s { label all team search } >",
      right: "cluster a standalone < milvus 2.6.27; target k8s { label pod all team search } >",
    },
  },
});
