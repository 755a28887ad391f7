import { namesOf, stateOf } from "../../evidence/evidence.ts";
import { logs, restart } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { isStore } from "../../system.ts";

export const unresponsiveContainer = defineSystemRule({
  code: "unresponsive-container",
  severity: "error",
  effect: "starts",
  mayBeEffect: true,
  summary: "a container runs, but does not answer",
  symptoms: ["requests or inserts hang, while all containers run"],
  why: "Its process is frozen, waits for a disk, or gets no processor time. Its health check may be out of date.",
  help: "Look at the load of the host and at the container's log. If it stays silent, restart it.",
  source: "the container's own port",
  messages: { silent: message`${"who"} ${"runs"} not answer` },
  check(system, report) {
    const silent = system.members.filter(
      ({ answer, condition }) => answer?.isSilent && condition === "failing",
    );
    // Milvus may only be waiting for the store.
    const all = silent.some(isStore) ? silent.filter(isStore) : silent;
    const [first] = all;
    if (first === undefined) return;
    report("silent", {
      at: serviceSpanOf(first),
      seen: all.slice(0, 5).map((one) => stateOf(one, system)),
      commands: [logs(system, first), ...restart(system, all)],
      params: { who: namesOf(all), runs: all.length === 1 ? "runs, but does" : "run, but do" },
    });
  },
});
