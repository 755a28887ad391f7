import { causeText, hasPart } from "../../../../advice/rules/survival/wording.ts";
import { domainsOf, type Failure } from "../../../../advice/survival/failures.ts";
import { findCrowdings, type Surplus } from "../../../../advice/survival/placement.ts";
import { listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { fullestDomain } from "../../../../catalog/stores/spare-members.ts";
import type { Goal } from "../../../cluster/observations/placement.ts";
import { isStore, type Member, type System } from "../../../cluster/system.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { podsOfPart, readPlacement, topologyOfGoal } from "../../evidence/spread.ts";
import { unsafeLogMembersOf } from "../../evidence/woodpecker.ts";
import { chained, onEach, type RemedyStep, toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { canStartEmpty, claimsOf, recipe, renewalSteps } from "./volumes.ts";

/** The pods of one part in a crowded host or zone. */
interface Crowd extends Surplus {
  readonly pods: readonly Member[];
}

interface Remedy {
  readonly help?: string;
  readonly commands?: readonly RemedyStep[];
}

export const crowdedPods = defineSystemRule({
  code: "crowded-pods",
  severity: "warning",
  effect: "replaces",
  summary: "the pods are spread too unevenly to meet the cluster file's `survive` goal",
  symptoms: [],
  why:
    "Kubernetes only spreads pods when it schedules them, so they stay bunched together after a drain or a " +
    "node failure.",
  help: "Delete the extra pods one at a time, so that they're rescheduled elsewhere. Then run `milvusc doctor` again.",
  source: "kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints",
  messages: {
    crowded: message`too many pods run on ${"domain"} to meet \`survive ${"unit"}\`: ${"effect"} if that ${"unit"}
      fails`,
    reload: message`many pods run on ${"domain"}, so if that ${"unit"} fails, searches will wait until the data is
      reloaded`,
  },
  check(system, report) {
    const { goal } = system;
    const placement = goal && readPlacement(goal, system);
    if (goal === undefined || typeof placement !== "object") return;

    const topology = topologyOfGoal(goal, system);
    const crowdings = findCrowdings(topology, goal, placement);
    for (const [index, { domain, failures, surpluses }] of crowdings.entries()) {
      const crowds = surpluses.map((surplus) => ({
        ...surplus,
        pods: podsOfPart(surplus.part, system).filter(
          ({ pod }) => pod?.place?.[goal.unit] === domain,
        ),
      }));
      const breaches = failures.filter(({ cause }) => cause !== "fits");

      const finding = {
        at: undefined,
        seen: [
          ...crowds.map(({ pods }) => `${domain} runs ${namesOf(pods)}`),
          ...breaches
            .filter(hasPart)
            .map((failure) => `if ${domain} fails, ${causeText(failure, topology)}`),
        ],
        // The steps have their own effects.
        effect: "none" as const,
        ...planRemedy(crowds, goal, system, index === 0),
      };

      // A reload of data that fits still meets the goal.
      const params = { unit: goal.unit, domain };
      if (breaches.length === 0) report("reload", { ...finding, severity: "note", params });
      else
        report("crowded", { ...finding, params: { ...params, effect: describeEffect(breaches) } });
    }
  },
});

function describeEffect(failures: readonly Failure[]): string {
  const services = listed([...new Set(failures.flatMap((failure) => failure.services))]);
  return `${services} ${failures.every(({ isReload }) => isReload) ? "may stop" : "will stop"}`;
}

/** A report moves at most one pod with a volume, because a store must catch up before its next member leaves. */
function planRemedy(
  crowds: readonly Crowd[],
  goal: Goal,
  system: System,
  mayMoveData: boolean,
): Remedy {
  const leaving = crowds.flatMap(({ pods, count }) => pods.slice(-count));
  const [first] = leaving;
  if (first === undefined || !crowds.every((crowd) => hasRoomElsewhere(crowd, goal)))
    return {
      help: `Too few ${goal.unit}s can accept these pods. Add or uncordon a node, then run \`milvusc doctor\` again.`,
      commands: [toolStep(system, "get nodes -L topology.kubernetes.io/zone")],
    };

  const stateless = leaving.filter((pod) =>
    isStore(pod) ? pod.component === "pulsar-broker" : !isPinned(pod, goal, system),
  );
  if (stateless.length > 0)
    return { commands: chained(stateless.flatMap((pod) => relocationSteps(pod, system))) };

  return mayMoveData
    ? planMemberMove(first, goal, system)
    : { help: "Resolve the finding above first, then run `milvusc doctor` again." };
}

/** Returns whether the open hosts or zones can take the whole surplus. If they are unknown, it is worth a try. */
function hasRoomElsewhere({ part, pods, count }: Crowd, goal: Goal): boolean {
  const open = pods[0]?.pod?.place?.open?.[goal.unit] ?? domainsOf(part, goal);
  return fullestDomain(part.count, open) <= pods.length - count;
}

/** Returns whether a volume may keep the pod in its host or zone. */
function isPinned(member: Member, { unit }: Goal, system: System): boolean {
  return claimsOf(member, system).some(
    ({ reach }) => reach === undefined || reach.unit === "host" || reach.unit === unit,
  );
}

function relocationSteps(member: Member, system: System): readonly RemedyStep[] {
  const owner = shellWord(`${member.pod?.owner.toLowerCase()}/${member.service}`);
  return [...onEach(system, "delete pod", [member]), toolStep(system, `rollout status ${owner}`)];
}

function planMemberMove(member: Member, goal: Goal, system: System): Remedy {
  if (unsafeLogMembersOf(system).includes(member))
    return {
      help: `Moving ${member.name} can lose rows, so resolve the unsafe-woodpecker-store warning first.`,
    };

  const check = `Both before and after, check that the data stores have caught up, as described in ${recipe}.`;
  if (!isPinned(member, goal, system))
    return {
      help:
        `Delete ${member.name} so that it's rescheduled elsewhere with its volume, then run \`milvusc doctor\` ` +
        `again. ${check}`,
      commands: chained(relocationSteps(member, system)),
    };

  const isKnown = claimsOf(member, system).every(({ reach }) => reach !== undefined);
  if (!isKnown || !canStartEmpty(member, system))
    return {
      help: `${member.name} needs to move, but its volume may tie it to its current location. See ${recipe}.`,
    };
  return {
    help:
      `${member.name} needs to move, but its volume can't move with it. Make a backup, give the pod an empty ` +
      `volume with the commands below, and run \`milvusc doctor\` again. ${check}`,
    commands: chained(renewalSteps(system, [member])),
  };
}
