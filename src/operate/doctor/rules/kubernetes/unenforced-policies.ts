import { defineSystemRule, message } from "../../rule.ts";

export const unenforcedPolicies = defineSystemRule({
  code: "unenforced-policies",
  severity: "warning",
  effect: "none",
  summary: "a connection that the network policies forbid opens",
  symptoms: ["network policies have no effect"],
  why: "Every pod can reach etcd and the internal ports of Milvus, which have no login.",
  help:
    "Turn on network policies in the network plugin of Kubernetes: see `milvusc explain security`. " +
    "To do without them, write `network-policies off` in the `target` block.",
  source: "kubernetes.io/docs/concepts/services-networking/network-policies, prerequisites",
  messages: { open: message`Kubernetes does not enforce the network policies` },
  check({ isolation }, report) {
    if (!isolation?.probe?.isOpen) return;

    const { from, to, port } = isolation.probe;
    report("open", {
      at: undefined,
      seen: [`${from} got an answer from port ${port} of ${to}, which the policies forbid`],
    });
  },
});
