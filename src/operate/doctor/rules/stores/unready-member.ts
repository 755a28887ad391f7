import { listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { spareMembers } from "../../../../catalog/stores/spare-members.ts";
import {
  isStore,
  isUnwell,
  type Member,
  milvusOf,
  quoteName,
  type System,
} from "../../../cluster/system.ts";
import { logged, stateOf, tellingLines } from "../../evidence/evidence.ts";
import { explainMismatch, healingAdvice, isCatchingUp } from "../../evidence/healing.ts";
import { checksOf } from "../../evidence/health.ts";
import { logs, type RemedyStep, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const unreadyMember = defineSystemRule({
  code: "unready-member",
  severity: "error",
  effect: "starts",
  mayBeEffect: true,
  summary: "a replica of a data store is missing or isn't ready",
  symptoms: ["writes hang after a node was lost or drained"],
  why:
    "Requests that were sent to this replica hang until they time out. If too few replicas are left, all " +
    "writes stop.",
  help:
    "Bring this replica back first, and restart it if it's hung. Until it's ready, don't restart another " +
    "replica or drain a node.",
  source: "measured: milvusc explain verification",
  messages: { unready: message`${"who"} not ready, and the data store ${"state"}` },
  check(system, report) {
    // At the first start, the members come up one after the other.
    if (
      !milvusOf(system).some(
        (milvus) => milvus.condition === "ready" || milvus.condition === "failing",
      )
    )
      return;

    const stores = Map.groupBy(system.members.filter(isStore), ({ pod, service, component }) =>
      pod ? service : component,
    );
    for (const members of stores.values()) {
      const [first] = members;
      const missing = nameMissingPods(members, system);
      const unready = selectUnready(members, missing.length > 0);
      const names = [...missing, ...unready.map(quoteName)];
      const count = members.length + missing.length;
      // Other rules know more about a store that is down as a whole.
      if (names.length === 0 || names.length === count) continue;

      const tolerated = spareMembers(first?.product ?? "", count);
      if (first === undefined || tolerated === 0) continue;

      const spare = tolerated - names.length;
      report("unready", {
        at: serviceSpanOf(unready[0] ?? first),
        severity: spare < 0 || unready.some(isUnwell) || hasEffects(system) ? "error" : "warning",
        seen: [
          ...missing.map((name) => `pod ${name} doesn't exist or is being deleted`),
          ...unready.map((member) => stateOf(member, system)),
          ...tellingLines(unready, system),
        ],
        ...(missing.length === 0 && unready.every(isCatchingUp) && healingAdvice),
        ...explainMismatch(unready, system),
        commands: [inspect(unready[0], first.service, system)],
        params: {
          who: `${listed(names)} ${names.length === 1 ? "is" : "are"}`,
          state: describeSpare(spare),
        },
      });
    }
  },
});

function nameMissingPods(members: readonly Member[], { objects }: System): readonly string[] {
  const owner = objects?.workloads.find(
    ({ kind, name }) => kind === "StatefulSet" && name === members[0]?.service,
  );
  if (owner === undefined || members.length >= owner.wanted) return [];

  const exists = (name: string): boolean => members.some((member) => member.name === name);
  const first = exists(`${owner.name}-${owner.wanted}`) ? 1 : 0;
  const names = Array.from(
    { length: owner.wanted },
    (_, index) => `${owner.name}-${first + index}`,
  );
  return names.filter((name) => !exists(name));
}

/** Without a quorum, the members that run are unready too. That is an effect, so the absent ones come alone. */
function selectUnready(members: readonly Member[], hasMissing: boolean): readonly Member[] {
  const absent = members.filter(({ state }) => state !== "running");
  const unready = members.filter(({ condition }) => condition !== "ready");
  return unready.length === members.length && (hasMissing || absent.length > 0) ? absent : unready;
}

function hasEffects(system: System): boolean {
  const hasFailed = checksOf(system).some(
    ({ name, outcome }) => outcome === "failed" && ["request", "channels", "write"].includes(name),
  );
  return (
    hasFailed ||
    ["unwritable-log", "unreachable-store"].some((code) => logged(system, code).length > 0)
  );
}

function describeSpare(spare: number): string {
  if (spare < 0) return "has too few replicas left to work";
  return spare === 0
    ? "can't tolerate losing another replica"
    : `can tolerate losing ${spare} more`;
}

function inspect(member: Member | undefined, owner: string, system: System): RemedyStep {
  if (member === undefined) return toolStep(system, `describe statefulset ${shellWord(owner)}`);
  const isPending = member.pod !== undefined && member.state === "created";
  return isPending
    ? toolStep(system, `describe pod ${shellWord(member.name)}`)
    : logs(system, member);
}
