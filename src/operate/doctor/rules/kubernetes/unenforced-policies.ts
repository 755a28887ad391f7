import { defineSystemRule, message } from "../../rule.ts";

export const unenforcedPolicies = defineSystemRule({
  code: "unenforced-policies",
  severity: "warning",
  effect: "replaces",
  summary: "a connection succeeds although the NetworkPolicies forbid it",
  symptoms: ["network policies have no effect"],
  why: "Any pod can reach etcd and the internal Milvus ports, which have no authentication.",
  help:
    "Enable NetworkPolicy support in your Kubernetes network plugin (see `milvusc explain security`). To run " +
    "without policies, add `network-policies off` to the `target` block of your cluster file.",
  source: "kubernetes.io/docs/concepts/services-networking/network-policies, prerequisites",
  messages: { open: message`this Kubernetes cluster doesn't enforce NetworkPolicies` },
  check({ isolation }, report) {
    if (!isolation?.probe?.isOpen) return;

    const { from, to, port } = isolation.probe;
    report("open", {
      at: undefined,
      seen: [`${from} reached port ${port} on ${to}, although the policies forbid that connection`],
    });
  },
});
