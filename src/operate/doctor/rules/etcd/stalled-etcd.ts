import { isUnwell, milvusOf } from "../../../cluster/system.ts";
import {
  describe,
  hasRestarted,
  loggedBeforeRestart,
  loggedByStuck,
  loggedByUnready,
  namesOf,
  stateOf,
} from "../../evidence/evidence.ts";
import { endedWithNode } from "../../evidence/node-restarts.ts";
import { onEach, restart } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { fasterDisk, serversOf, syncText } from "./queries.ts";

const prevention = `${fasterDisk} To let Milvus tolerate longer stalls, raise \`common.session.ttl\`.`;

export const stalledEtcd = defineSystemRule({
  code: "stalled-etcd",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "etcd didn't respond in time, so Milvus lost its session and exited",
  symptoms: [
    "exit code 1 or 80 from Milvus, from time to time",
    "Milvus restarts unexpectedly and is healthy again afterwards",
  ],
  why:
    "Each Milvus role holds a lease in etcd, and exits if etcd doesn't respond for longer than " +
    "`common.session.ttl`.",
  help: prevention,
  source: "milvus-io/milvus#50156, milvus-io/milvus#50752",
  messages: {
    now: message`${"who"} lost its etcd session, because etcd stopped responding`,
    past: message`${"who"} restarted, because etcd stopped responding for a while`,
  },
  check(system, report) {
    // Milvus may hang while it exits. It then stays without a session, and nothing restarts it.
    const stuck = loggedByStuck(system, "stalled-etcd");
    const [now, past] = [
      stuck.length > 0 ? stuck : loggedByUnready(system, "stalled-etcd"),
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
    const hanging = stuck.map(({ member }) => member);
    const isNow = hanging.length > 0 || members.some(isUnwell);
    if (!isNow && members.every((member) => endedWithNode(member, system))) return;
    const commands = [
      ...(first.pod ? [] : onEach(system, "start", down)),
      ...restart(system, hanging),
    ];
    report(isNow ? "now" : "past", {
      at: serviceSpanOf(servers[0] ?? first),
      seen: [stateOf(first, system), ...syncText(servers), ...describe(all, system)],
      severity: isNow ? "error" : "warning",
      help:
        commands.length > 0
          ? `Start Milvus again with the command below. ${prevention}`
          : undefined,
      commands,
      params: { who: namesOf(members) },
    });
  },
});
