import { groupBy, listed, uniqueBy } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { unsafeLogMembersOf } from "../../evidence/woodpecker.ts";
import type { Budget } from "../../placement.ts";
import { type RemedyStep, restart, toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { isStore, type Member, type System } from "../../system.ts";
import { findStranded } from "./stranded-volume.ts";
import { claimsOf } from "./volumes.ts";

interface Blockage {
  readonly budget: Budget;
  readonly nodes: readonly string[];
  /** The pods that the budget keeps on these nodes. */
  readonly held: readonly Member[];
  /** The names of the budget's pods that cannot start, and of those among them whose volume is on these nodes. */
  readonly absent: readonly string[];
  readonly evicted: readonly string[];
}

export const blockedDrain = defineSystemRule({
  code: "blocked-drain",
  severity: "warning",
  effect: "none",
  summary: "a disruption budget keeps a pod on a cordoned node, and waiting does not help",
  symptoms: ["`Cannot evict pod as it would violate the pod's disruption budget`"],
  why: "`kubectl drain` repeats the eviction until it times out.",
  help: "Uncordon the node, or accept an outage during its maintenance: see `milvusc explain drain`.",
  source: "kubernetes.io/docs/concepts/workloads/pods/disruptions",
  messages: {
    blocked: message`a drain of ${"nodes"} cannot finish: the disruption budget ${"budget"} keeps ${"who"} there`,
  },
  check(system, report) {
    for (const blockage of findBlockages(system)) {
      const { budget, nodes, held, absent, evicted } = blockage;
      report("blocked", {
        at: undefined,
        // A cordon alone is no fault.
        severity: evicted.length > 0 ? "error" : "warning",
        seen: [
          `the PodDisruptionBudget ${budget.name} needs ${budget.needed} of ${budget.expected} pods`,
          ...absent.map((name) =>
            evicted.includes(name)
              ? `${name} was evicted, and its volume lets it run on no other node`
              : `${name} has no node to run on`,
          ),
        ],
        ...chooseRemedy(blockage, system),
        params: { nodes: listed(nodes), budget: budget.name, who: namesOf(held) },
      });
    }
  },
});

/** A budget also holds a pod while another one starts. That passes by itself, and is no blockage. */
function findBlockages(system: System): readonly Blockage[] {
  const pods = uniqueBy(
    system.members.filter(({ pod }) => !pod?.isInit),
    ({ name }) => name,
  );
  const lost = (system.objects?.unreadyNodes ?? []).flatMap((node) => node.pods);

  return [...groupBy(pods, ({ pod }) => pod?.place?.budget?.name).values()].flatMap((peers) => {
    const budget = peers[0]?.pod?.place?.budget;
    const held = peers.filter(({ pod, readyAt }) => pod?.place?.isCordoned && readyAt);
    if (budget === undefined || held.length === 0) return [];

    const absent = [
      ...peers.filter(({ reason }) => reason === "Unschedulable"),
      ...lost.filter(({ service, isReplaced }) => !isReplaced && service === held[0]?.service),
    ].map(({ name }) => name);
    if (budget.expected - absent.length > budget.needed) return [];

    const nodes = [...new Set(held.flatMap(({ pod }) => pod?.place?.host ?? []))];
    const places = held.flatMap(({ pod }) =>
      [pod?.place?.host, pod?.place?.zone].flatMap((place) => place ?? []),
    );
    const evicted = findStranded(system)
      .filter(({ claim }) =>
        places.some((place) => (claim.reach?.places ?? [claim.node]).includes(place)),
      )
      .map(({ member }) => member.name)
      .filter((name) => absent.includes(name));
    return { budget, nodes, held, absent, evicted };
  });
}

function chooseRemedy(
  { nodes, held, absent, evicted }: Blockage,
  system: System,
): { help: string; commands: readonly RemedyStep[] } {
  const uncordon = [toolStep(system, `uncordon ${nodes.map(shellWord).join(" ")}`)];
  if (nodes.length > 1 || absent.length > evicted.length)
    return {
      help:
        "Stop the drain, and uncordon. " +
        "Drain one node at a time, and only while all pods run and the other nodes have room.",
      commands: uncordon,
    };

  if (held.some((member) => unsafeLogMembersOf(system).includes(member)))
    return {
      help:
        "Stop the drain, and uncordon the node. Do not delete the pod: Woodpecker would lose rows. " +
        "Stop the cluster for the maintenance, as `milvusc explain drain` shows.",
      commands: uncordon,
    };

  const hasDataInPod = (member: Member): boolean =>
    (isStore(member) || member.component === "standalone") && claimsOf(member, system).length === 0;
  if (held.some(hasDataInPod))
    return {
      help:
        "Stop the drain, and uncordon the node. " +
        "The doctor sees no PVC of the pod, so an eviction may delete its data.",
      commands: uncordon,
    };

  return {
    help:
      `To finish the drain, delete ${namesOf(held)} with the command below. The volumes stay, but expect an ` +
      `outage until the pods run again. To keep serving instead, stop the drain, and uncordon ${listed(nodes)}. ` +
      "`milvusc explain drain` says how to prevent this.",
    commands: restart(system, held),
  };
}
