import { shellWord } from "../../../../base/text/shell.ts";
import { wayOf } from "../../evidence/address.ts";
import { isSettling } from "../../evidence/health.ts";
import { apply, isKubernetes, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { isBalancer, isServing } from "../../system.ts";

/** A balancer sends nothing to a proxy until some of its own checks have passed. */
const balancerSeconds = 20;

export const misroutedAddress = defineSystemRule({
  code: "misrouted-address",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "the published port or the Service does not lead to Milvus",
  symptoms: ["clients cannot connect, while Milvus is healthy"],
  why: "Milvus works in its container, but no client gets there.",
  help:
    "Let the second number of the published port be the one on which Milvus listens. The container also needs a " +
    "network that is not `internal`. On Kubernetes, correct the `selector` and the `targetPort` of the Service.",
  source:
    "docs.docker.com/engine/network/port-publishing; kubernetes.io/docs/concepts/services-networking/service",
  messages: { astray: message`clients cannot reach Milvus` },
  check(system, report) {
    const way = wayOf(system);
    if (way?.outcome !== "failed" || !isServing(system)) return;
    const { member, service, text, isWaiting } = way;
    // If the probe never passes, `broken-health-check` says so.
    if (isWaiting) return;
    if (isKubernetes(system)) {
      report("astray", {
        at: undefined,
        seen: [text],
        help:
          "Apply your manifests or the release again. If that changes nothing, correct the `selector` and the " +
          "`targetPort` of the Service there.",
        effect: "none",
        commands: [
          toolStep(system, service ? `describe service ${shellWord(service)}` : "get services"),
          toolStep(system, "get pods --show-labels"),
        ],
      });
      return;
    }
    if (member === undefined) return;
    const isYoung = system.at - (member.startedAt ?? 0) < balancerSeconds;
    if (isBalancer(member) && (isYoung || isSettling(system))) return;
    const isPublished = member.ports.some(({ target }) => target === member.clientPort);
    const help = isPublished
      ? "Give the container a network that is not `internal`, check the host's firewall, and recreate the container."
      : `Let the published port end with \`:${member.clientPort}\`, and apply the change.`;
    report("astray", {
      at: serviceSpanOf(member, "ports"),
      seen: [text],
      help: isBalancer(member)
        ? "Check that the balancer names the proxies, and recreate it."
        : help,
      commands: apply(system, "--force-recreate", member.service),
    });
  },
});
