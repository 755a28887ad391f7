import { ago, hasRestarted, namesOf, precedesRestart, stateOf } from "../../evidence/evidence.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { endedSilently, firstError, suspectMemory } from "./queries.ts";

export const unexplainedRestart = defineSystemRule({
  code: "unexplained-restart",
  severity: "warning",
  effect: "none",
  mayBeEffect: true,
  summary: "a container crashed in the last 24 hours, and works again",
  symptoms: ["the count of restarts grows"],
  why: "The cause of the crash may come back.",
  help: "Read its log before the restart. If it ends without a message, the likely cause is a lack of memory.",
  source: "the container's own log",
  messages: {
    restarted: message`${"who"} was restarted ${"when"}, and no rule knows why`,
    silent: message`${"who"} was restarted ${"when"}, probably because it ran out of memory`,
  },
  check(system, report, earlier) {
    if (earlier.some(({ code }) => ["stalled-etcd", "out-of-memory", "full-disk"].includes(code)))
      return;
    // While a cluster starts for the first time, its parts may end until the others are up.
    const all = system.members.filter(
      (one) =>
        hasRestarted(one, system) &&
        one.condition === "ready" &&
        (one.startedAt ?? 0) - one.createdAt > 120,
    );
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
        ...(errors.length > 0 ? ["before that, it logged:", ...errors] : []),
        ...(isSilent && later.length > 0 ? [`restarted later: ${namesOf(later)}`] : []),
      ],
      commands: [logs(system, first)],
      ...(isSilent && suspectMemory(first)),
      params: { who: namesOf(isSilent ? [first] : all), when: ago(first.startedAt, system) },
    });
  },
});
