import { isStore } from "../../../cluster/system.ts";
import { namesOf, stateOf } from "../../evidence/evidence.ts";
import { logs, restart } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const unresponsiveContainer = defineSystemRule({
  code: "unresponsive-container",
  severity: "error",
  effect: "starts",
  mayBeEffect: true,
  summary: "a container is running but doesn't respond",
  symptoms: ["requests or inserts hang, although all containers are running"],
  why: "The process is frozen, waiting for a disk or starved of CPU. Its health check status may be out of date.",
  help: "Check the host's load and the container's logs. If the container still doesn't respond, restart it.",
  source: "the container's own port",
  messages: { silent: message`${"who"} ${"runs"} not responding` },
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
      params: { who: namesOf(all), runs: all.length === 1 ? "is running but" : "are running but" },
    });
  },
});
