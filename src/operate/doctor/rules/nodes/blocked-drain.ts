import { listed, uniqueBy } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import type { Budget } from "../../../cluster/observations/placement.ts";
import { isStore, type Member, type System } from "../../../cluster/system.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { unsafeLogMembersOf } from "../../evidence/woodpecker.ts";
import { type RemedyStep, restart, toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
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
  summary: "a PodDisruptionBudget keeps a pod on a cordoned node, and waiting won't help",
  symptoms: ["`Cannot evict pod as it would violate the pod's disruption budget`"],
  why: "`kubectl drain` will keep retrying the eviction until it times out.",
  help: "Uncordon the node, or accept an outage during its maintenance. See `milvusc explain drain`.",
  source: "kubernetes.io/docs/concepts/workloads/pods/disruptions",
  messages: {
    blocked: message`draining ${"nodes"} can't finish, because PodDisruptionBudget "${"budget"}" doesn't allow
      evicting ${"who"}`,
  },
  check(system, report) {
    for (const blockage of findBlockages(system)) {
      const { budget, nodes, held, absent, evicted } = blockage;
      report("blocked", {
        at: undefined,
        // A cordon alone is no fault.
        severity: evicted.length > 0 ? "error" : "warning",
        seen: [
          `PodDisruptionBudget "${budget.name}" requires ${budget.needed} of ${budget.expected} pods to be available`,
          ...absent.map((name) =>
            evicted.includes(name)
              ? `${name} was evicted, and its volume prevents it from running on any other node`
              : `${name} can't be scheduled on any node`,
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

  return [...Map.groupBy(pods, ({ pod }) => pod?.place?.budget?.name).values()].flatMap((peers) => {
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
        "Stop the drain and uncordon with the command below. Drain one node at a time, and only when all pods " +
        "are running and the other nodes have enough capacity.",
      commands: uncordon,
    };

  if (held.some((member) => unsafeLogMembersOf(system).includes(member)))
    return {
      help:
        "Stop the drain and uncordon the node. Don't delete the pod, because Woodpecker (the Milvus " +
        "write-ahead log) would lose rows. Instead, stop the cluster for the maintenance, as described in " +
        "`milvusc explain drain`.",
      commands: uncordon,
    };

  const hasDataInPod = (member: Member): boolean =>
    (isStore(member) || member.component === "standalone") && claimsOf(member, system).length === 0;
  if (held.some(hasDataInPod))
    return {
      help:
        "Stop the drain and uncordon the node. " +
        "milvusc found no PVC for the pod, so evicting it may delete its data.",
      commands: uncordon,
    };

  return {
    help:
      `To finish the drain, delete ${namesOf(held)} with the command below. The volumes will be kept, but ` +
      "expect an outage until the pods are running again. To keep Milvus available instead, stop the drain and " +
      `uncordon ${listed(nodes)}. To prevent this in the future, see \`milvusc explain drain\`.`,
    commands: restart(system, held),
  };
}
