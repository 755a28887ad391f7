import { isCurrent, loggedByUnready, stateOf } from "../../evidence.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, lineOf, message } from "../../rule.ts";
import { isUnwell } from "../../system.ts";

export const refusedStart = defineSystemRule({
  code: "refused-start",
  severity: "error",
  mayBeEffect: true,
  summary: "the data check keeps Milvus from starting",
  symptoms: [
    "exit code 1, after lines that start with `data check:`",
    '`service "data-check" didn\'t complete successfully`',
  ],
  why: "The stores are not the ones that Milvus last ran with. Milvus would start without its data, or delete it.",
  help: "Do what the data check says. Usually a folder, a volume or a value in `.env` has changed: undo that.",
  source: "milvusc explain data-check",
  messages: { refused: message`the data check refuses to start Milvus${"cause"}` },
  check(system, report) {
    const [found] = loggedByUnready(system, "refused-start").toSorted(
      (one, other) => other.entry.last - one.entry.last,
    );
    // In the output of 0.3, the check is a container of its own, and its lines have no mark.
    const task = system.members.find(
      (one) => isUnwell(one) && (one.pod?.container ?? one.service) === "data-check",
    );
    const member = found?.member ?? task;
    if (member === undefined) return;
    const marked = (member.log ?? []).filter(
      (one) =>
        one.text.startsWith("data check: ") &&
        one.last >= (found?.entry.last ?? 0) &&
        isCurrent(one, member, system),
    );
    const lines = [...new Set([...marked.map(({ text }) => text), ...(member.lastLines ?? [])])];
    const start = lines.indexOf(found?.entry.text ?? "");
    const cause =
      found?.entry.text.replace(/^.*?(?:not started|stopped)/, "").replace(/\.$/, "") ?? "";
    report("refused", {
      at: lineOf(member),
      seen: [`${stateOf(member, system)}:`, ...lines.slice(Math.max(0, start))],
      commands: [logs(system, member)],
      params: { cause },
    });
  },
});
