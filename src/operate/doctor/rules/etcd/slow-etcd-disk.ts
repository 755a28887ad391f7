import { describe, logged } from "../../evidence/evidence.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { fasterDisk, serversOf, syncText } from "./queries.ts";

export const slowEtcdDisk = defineSystemRule({
  code: "slow-etcd-disk",
  severity: "warning",
  effect: "replaces",
  mayBeEffect: true,
  summary: "etcd's disk is too slow",
  symptoms: ["`apply request took too long` in etcd's log"],
  why: "etcd waits for its disk on every write. If it stalls for several seconds, Milvus will exit.",
  help: fasterDisk,
  source: "etcd.io/docs/v3.5/faq, on `etcd_disk_wal_fsync_duration_seconds`",
  messages: { slow: message`etcd's disk is slow` },
  check(system, report, earlier) {
    if (earlier.some(({ code }) => code === "stalled-etcd")) return;
    const slow = serversOf(system).filter(
      ({ etcd: { syncs = 0, slowSyncs = 0 } = {} }) => slowSyncs >= 10 && slowSyncs > syncs / 100,
    );
    const found = logged(system, "slow-etcd-disk");
    if (slow.length > 0 || found.length > 0)
      report("slow", {
        at: serviceSpanOf(serversOf(system)[0], "volumes"),
        seen: [...syncText(slow), ...describe(found, system)],
      });
  },
});
