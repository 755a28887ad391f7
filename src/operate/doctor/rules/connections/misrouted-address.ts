import { shellWord } from "../../../../base/text/shell.ts";
import { isBalancer, isServing } from "../../../cluster/system.ts";
import { wayOf } from "../../evidence/address.ts";
import { isSettling } from "../../evidence/health.ts";
import { apply, isKubernetes, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

/** A balancer sends nothing to a proxy until some of its own checks have passed. */
const balancerSeconds = 20;

export const misroutedAddress = defineSystemRule({
  code: "misrouted-address",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "the published port or the Service doesn't forward to Milvus",
  symptoms: ["clients can't connect, although Milvus is healthy"],
  why: "Milvus works inside its container, but client connections don't arrive there.",
  help:
    "In the port mapping (HOST:CONTAINER), set the container port to the one that Milvus listens on. The " +
    "container must also be on a network that isn't `internal`. On Kubernetes, fix the Service's `selector` " +
    "and `targetPort`.",
  source:
    "docs.docker.com/engine/network/port-publishing; kubernetes.io/docs/concepts/services-networking/service",
  messages: { astray: message`clients can't reach Milvus` },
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
          "Apply your manifests or Helm release again. If that doesn't help, fix the Service's `selector` and " +
          "`targetPort` in those files.",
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
      ? "Attach the container to a network that isn't `internal`, check the host's firewall, and then recreate " +
        "the container."
      : `Change the port mapping so that it ends with \`:${member.clientPort}\`, then apply the change.`;
    report("astray", {
      at: serviceSpanOf(member, "ports"),
      seen: [text],
      help: isBalancer(member)
        ? "Check that the load balancer's configuration lists the Milvus proxies, then recreate the load balancer."
        : help,
      commands: apply(system, "--force-recreate", member.service),
    });
  },
});
