import { counted, listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import type { UnreadyNode } from "../../../cluster/observations/placement.ts";
import type { System } from "../../../cluster/system.ts";
import { ago } from "../../evidence/evidence.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { replicasOf, unreadyHelp } from "./volumes.ts";

export const unreadyNode = defineSystemRule({
  code: "unready-node",
  severity: "error",
  effect: "none",
  summary: "a node that runs some of the cluster's pods isn't ready",
  symptoms: ["`NotReady`", "pods stay `Terminating`"],
  why:
    "Kubernetes replaces a Deployment's pods after five minutes, but a StatefulSet's pods wait for the node to " +
    "come back.",
  help: unreadyHelp,
  source: "kubernetes.io/docs/concepts/architecture/nodes",
  messages: {
    unready: message`node "${"node"}" isn't ready, which affects ${"pods"} in this cluster`,
  },
  check(system, report) {
    for (const node of system.objects?.unreadyNodes ?? []) {
      const { name, pods, isInferred } = node;
      const missed = pods.filter(({ isReplaced }) => !isReplaced);
      const services = [...new Set(missed.map(({ service }) => service))];

      report("unready", {
        at: undefined,
        severity: missed.length > 0 ? "error" : "warning",
        seen: [
          describeState(node, system),
          missed.length > 0
            ? `these pods haven't been replaced: ${listed(missed.map((pod) => pod.name))}`
            : "all of the node's pods have been replaced",
          ...services.flatMap((service) => describeStore(service, system)),
        ],
        commands: [
          toolStep(system, isInferred ? "get pods -o wide" : `describe node ${shellWord(name)}`),
        ],
        params: { node: name, pods: counted(pods.length, "pod") },
      });
    }
  },
});

function describeState({ name, since, isInferred }: UnreadyNode, system: System): string {
  if (isInferred) return `the kubelet on ${name} has stopped reporting the status of its pods`;
  return `Kubernetes marked ${name} as not ready${since ? ` ${ago(since, system)}` : ""}`;
}

function describeStore(service: string, system: System): readonly string[] {
  const { wanted, ready, spare } = replicasOf(service, system);
  if (spare === 0) return [];
  return [
    `"${service}" has ${ready.length} of ${wanted} replicas ready, and needs ${wanted - spare} to work`,
  ];
}
