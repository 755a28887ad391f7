import {
  describe,
  hasRestarted,
  loggedBeforeRestart,
  loggedByUnready,
  namesOf,
  stateOf,
} from "../../evidence.ts";
import { onEach } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { isUnwell, milvusOf } from "../../system.ts";
import { fasterDisk, serversOf, syncText } from "./queries.ts";

export const stalledEtcd = defineSystemRule({
  code: "stalled-etcd",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "etcd did not answer in time, so Milvus lost its session and exited",
  symptoms: [
    "exit code 1 or 80 of Milvus, now and then",
    "Milvus restarts by itself, and is healthy again afterwards",
  ],
  why: "Each role of Milvus holds a lease in etcd, and exits when etcd is silent for longer than `common.session.ttl`.",
  help: `${fasterDisk} To ride out longer stalls, raise \`common.session.ttl\`.`,
  source: "milvus-io/milvus#50156, milvus-io/milvus#50752",
  messages: {
    now: message`etcd stalled, and ${"who"} lost its session`,
    past: message`etcd stalled, and ${"who"} was restarted`,
  },
  check(system, report) {
    const [now, past] = [
      loggedByUnready(system, "stalled-etcd"),
      loggedBeforeRestart(system, "stalled-etcd"),
    ];
    const all = now.length > 0 ? now : past;
    // From 2.6 on, Milvus has an exit code for a lost lease.
    const ended = milvusOf(system).filter(
      (one) => one.exitCode === 80 && (isUnwell(one) || hasRestarted(one, system)),
    );
    const members = [...new Set([...all.map(({ member }) => member), ...ended])];
    const [first] = members;
    if (first === undefined) return;
    const servers = serversOf(system);
    const down = members.filter(({ state }) => state === "exited");
    const isNow = members.some(isUnwell);
    report(isNow ? "now" : "past", {
      at: serviceSpanOf(servers[0] ?? first),
      seen: [stateOf(first, system), ...syncText(servers), ...describe(all, system)],
      severity: isNow ? "error" : "warning",
      commands: first.pod ? [] : onEach(system, "start", down),
      params: { who: namesOf(members) },
    });
  },
});
