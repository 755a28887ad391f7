import { listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { killedCode } from "../../../cluster/condition.ts";
import { isStore, type Member, type System } from "../../../cluster/system.ts";
import { ago, hasRestarted, namesOf, precedesRestart, stateOf } from "../../evidence/evidence.ts";
import { endedWithNode } from "../../evidence/node-restarts.ts";
import { logs, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { endedSilently, firstError, suspectMemory } from "./queries.ts";

const firstStartSeconds = 120;

/** Returns whether a new container may only have exited because a part of the cluster that it needs wasn't up yet. */
function lackedOthers(member: Member, { members }: System): boolean {
  const { createdAt, startedAt = 0, endedAt = startedAt, exitCode } = member;
  if (startedAt - createdAt > firstStartSeconds || exitCode === killedCode) return false;

  const others = members.filter((other) => other !== member);
  // A member of a store may exit until DNS has its own name.
  if (isStore(member) && (member.pod || others.some(({ role }) => role === member.role)))
    return true;
  return others
    .filter((other) => isStore(other) || (other.role === "milvus" && !isStore(member)))
    .some((other) => (other.startedAt ?? Infinity) > endedAt - firstStartSeconds);
}

export const unexplainedRestart = defineSystemRule({
  code: "unexplained-restart",
  severity: "warning",
  effect: "none",
  mayBeEffect: true,
  summary: "a container crashed in the last 24 hours, but has recovered",
  symptoms: ["the restart count keeps growing"],
  why: "The container is working again, but whatever caused the crash may happen again.",
  help:
    "Read the container's logs from before the restart. If they end without an error, it probably ran out of " +
    "memory.",
  source: "the container's own log",
  messages: {
    restarted: message`${"who"} restarted ${"when"} for an unknown reason`,
    silent: message`${"who"} restarted ${"when"}, probably because it ran out of memory`,
    node: message`${"who"} restarted because ${"nodes"} rebooted or lost network connectivity`,
  },
  check(system, report, earlier) {
    if (earlier.some(({ code }) => ["stalled-etcd", "out-of-memory", "full-disk"].includes(code)))
      return;
    const restarted = system.members.filter(
      (one) => hasRestarted(one, system) && one.condition === "ready" && !lackedOthers(one, system),
    );

    const withNode = restarted.filter((member) => endedWithNode(member, system));
    const nodes = [...new Set(withNode.flatMap(({ pod }) => pod?.place?.host ?? []))].sort();
    if (nodes.length > 0)
      report("node", {
        at: undefined,
        severity: "note",
        seen: withNode.slice(0, 3).map((member) => stateOf(member, system)),
        why: "These containers exited at about the time that their node came back. They're working again now.",
        help: "If you didn't expect this, check the node's events and system log.",
        commands: [toolStep(system, `describe node ${nodes.map(shellWord).join(" ")}`)],
        params: { who: namesOf(withNode), nodes: listed(nodes) },
      });

    const all = restarted.filter((member) => !withNode.includes(member));
    const [first, ...later] = all.toSorted(
      (one, other) => (one.endedAt ?? 0) - (other.endedAt ?? 0),
    );
    if (first === undefined) return;
    const lastEntries = (first.log ?? []).filter((entry) => precedesRestart(entry, first, system));
    const errors = firstError(lastEntries);
    const isSilent = endedSilently(first, lastEntries, system);
    report(isSilent ? "silent" : "restarted", {
      at: serviceSpanOf(first),
      seen: [
        stateOf(first, system),
        ...(errors.length > 0 ? ["before the restart, it logged:", ...errors] : []),
        ...(isSilent && later.length > 0 ? [`these restarted afterwards: ${namesOf(later)}`] : []),
      ],
      commands: [logs(system, first)],
      ...(isSilent && suspectMemory(first)),
      params: { who: namesOf(isSilent ? [first] : all), when: ago(first.startedAt, system) },
    });
  },
});
