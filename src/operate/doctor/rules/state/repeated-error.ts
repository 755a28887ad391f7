import type { LogEntry } from "../../../cluster/observations/observations.ts";
import { quoteName } from "../../../cluster/system.ts";
import { ago, isCurrent } from "../../evidence/evidence.ts";
import { readsOf, servesRequests } from "../../evidence/requests.ts";
import { isFailure } from "../../logs.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const repeatedError = defineSystemRule({
  code: "repeated-error",
  severity: "warning",
  effect: "none",
  mayBeEffect: true,
  summary:
    "a container keeps logging an unrecognized error, and milvusc couldn't confirm that requests work",
  symptoms: ["requests fail or hang, although all containers are healthy"],
  why: "Health checks only show that a process has started, so requests may be failing anyway.",
  help: "Read the container's logs around this error.",
  source: "the container's own log",
  messages: { repeated: message`${"who"} keeps logging an error that milvusc doesn't recognize` },
  check(system, report) {
    // While Milvus loads, it logs a failure for each search that it refuses. Other rules report the load.
    const { loading = [], unserved = [] } = readsOf(system) ?? {};
    if (servesRequests(system) || loading.length + unserved.length > 0) return;

    for (const member of system.members.filter(({ condition }) => condition === "ready")) {
      const since = member.readyAt ?? member.startedAt ?? 0;
      // The log of a busy Milvus may reach back only some seconds.
      const lasting = (entry: LogEntry): boolean =>
        isFailure(entry) &&
        entry.count >= 10 &&
        entry.last - Math.max(entry.first, since) >= (entry.count >= 100 ? 10 : 30) &&
        entry.last > since + 60;
      const entry = member.log?.find((one) => lasting(one) && isCurrent(one, member, system));
      if (entry === undefined) continue;
      report("repeated", {
        at: serviceSpanOf(member),
        seen: [
          `logged ${entry.count} times, first ${ago(entry.first, system)} and most recently ` +
            `${ago(entry.last, system)}:`,
          entry.text,
        ],
        commands: [logs(system, member)],
        params: { who: quoteName(member) },
      });
      return;
    }
  },
});
