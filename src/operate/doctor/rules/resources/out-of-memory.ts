import { formatAmount } from "../../../../ir/quantity.ts";
import { isLooping } from "../../../cluster/condition.ts";
import { isUnwell, type Member, quoteName, type System } from "../../../cluster/system.ts";
import { ago, hasRestarted, namesOf, precedesRestart, stateOf } from "../../evidence/evidence.ts";
import { listIncomplete, recoverySeconds } from "../../evidence/loaded-copies.ts";
import { readsOf } from "../../evidence/requests.ts";
import { loadingRoleOf } from "../../evidence/room.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { endedSilently } from "../state/queries.ts";
import { adviseOnMemory, mebibyte, memorySpanOf } from "./queries.ts";

/** A container that fills its limit is not always ended. It may spend all its time on dropping and reading pages. */
function isCrawling({ condition, memoryShare = 0, memoryLimit = Infinity, role }: Member): boolean {
  const isTiny = role === "milvus" && memoryLimit < 128 * mebibyte;
  return (condition === "failing" || condition === "starting") && (memoryShare > 0.95 || isTiny);
}

/** Between two kills, a node answers `/healthz` while it loads what the kernel will kill it for. */
function awaitsNextKill(member: Member, system: System): boolean {
  if (isLooping(member, system.at)) return true;
  if (!loadingRoleOf(member) || system.at - (member.startedAt ?? 0) > recoverySeconds) return false;
  const isLoading = Boolean(readsOf(system)?.loading.length) || listIncomplete(system).length > 0;
  return isLoading || member.condition === "starting";
}

/** Docker keeps only its last events, so it soon forgets a kill. `unknown-failure` reports a node that is unwell. */
function loopsSilently(member: Member, system: System): boolean {
  if (!loadingRoleOf(member) || isUnwell(member) || !isLooping(member, system.at)) return false;
  const lastEntries = (member.log ?? []).filter((entry) => precedesRestart(entry, member, system));
  return endedSilently(member, lastEntries, system);
}

export const outOfMemory = defineSystemRule({
  code: "out-of-memory",
  severity: "error",
  effect: "replaces",
  summary: "a container ran out of memory",
  symptoms: [
    "exit code 137",
    "`OOMKilled`",
    "a node restarts every time it has almost finished loading its collections",
    "a container is very slow and never becomes healthy",
  ],
  why:
    "The kernel kills a container that needs more memory than its limit allows or the host has. Milvus keeps " +
    "loaded collections in memory.",
  help: "Raise the container's memory limit, or release collections.",
  source: "docs.docker.com/engine/containers/resource_constraints",
  messages: {
    killed: message`${"who"} ran out of memory${"limit"}`,
    silent: message`${"who"} keeps exiting, probably because it runs out of memory${"limit"}`,
    crawling: message`${"who"} doesn't have enough memory to start${"limit"}`,
  },
  check(system, report) {
    const hit = system.members.filter(
      (one) =>
        isCrawling(one) ||
        loopsSilently(one, system) ||
        (one.wasOutOfMemory && (isUnwell(one) || hasRestarted(one, system))),
    );
    const isCurrent = (member: Member): boolean =>
      isUnwell(member) || isCrawling(member) || awaitsNextKill(member, system);

    for (const all of Map.groupBy(hit, ({ component }) => component).values()) {
      const one = all.find(isUnwell) ?? all.find(isCurrent) ?? (all[0] as Member);
      const { memoryLimit, memoryShare, wasOutOfMemory } = one;
      const { help, commands } = adviseOnMemory(system, one);
      report(wasOutOfMemory ? "killed" : isCrawling(one) ? "crawling" : "silent", {
        at: memorySpanOf(one),
        seen: [
          ...(wasOutOfMemory
            ? [`the kernel killed ${quoteName(one)} ${ago(one.endedAt, system)} (OOMKilled)`]
            : []),
          stateOf(one, system),
          ...(memoryShare === undefined
            ? []
            : [`it's using ${Math.round(memoryShare * 100)}% of its memory limit`]),
        ],
        severity: isCurrent(one) ? "error" : "warning",
        help,
        commands: isCurrent(one) ? apply(system) : commands,
        params: {
          who: namesOf(all),
          limit: memoryLimit ? ` (the limit is ${formatAmount(memoryLimit)})` : "",
        },
      });
    }
  },
});
