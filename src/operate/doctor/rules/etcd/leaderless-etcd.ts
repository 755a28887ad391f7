import { namesOf, stateOf } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { serversOf } from "./queries.ts";

export const leaderlessEtcd = defineSystemRule({
  code: "leaderless-etcd",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "the etcd cluster has no leader",
  symptoms: ["`etcdserver: no leader`"],
  why: "etcd only works while more than half of its members can reach each other.",
  help: "Check that all etcd members are running and can reach each other on port 2380.",
  source: "etcd.io/docs/v3.5/op-guide/failures",
  messages: { none: message`etcd has no leader, according to ${"who"}` },
  check(system, report) {
    const all = serversOf(system).filter(
      (one) => one.etcd?.hasLeader === false && one.condition !== "starting",
    );
    if (all.length === 0) return;
    const seen = serversOf(system).map((one) => stateOf(one, system));
    report("none", {
      at: serviceSpanOf(all[0]),
      seen,
      commands: apply(system),
      params: { who: namesOf(all) },
    });
  },
});
