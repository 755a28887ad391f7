/** Rules about etcd, deployed or embedded. */
import { formatAmount } from "../../model/quantity.ts";
import { etcdOption } from "../../read/cluster/commands.ts";
import { shellWord } from "../../text/shell.ts";
import {
  describe,
  hasRestarted,
  logged,
  loggedBeforeRestart,
  loggedByUnready,
  namesOf,
  stateOf,
} from "../evidence.ts";
import type { Etcd } from "../observations.ts";
import { apply, compose, edit, exec, onEach, restart } from "../remedies.ts";
import { defineLogRule, defineSystemRule, lineOf, message } from "../rule.ts";
import { isUnwell, type Member, milvusOf, nameOf, type System } from "../system.ts";

/** The members of etcd, or the Milvus that embeds it. */
function serversOf({ members }: System): readonly Member[] {
  return members.filter(({ role, etcd }) => role === "metadata" || etcd !== undefined);
}

/** Compacting drops old revisions, and defragmenting gives their space back. Both keep all keys. */
function freeingCommands(system: System, servers: readonly Member[]): readonly string[] {
  const [first] = servers;
  if (first === undefined) return [];
  const revision = Math.max(...servers.map(({ etcd }) => etcd?.revision ?? 0)) || "REVISION";
  if (first.role === "milvus") {
    const post = (path: string, body: string): string =>
      exec(system, first, `curl -sS localhost:2379/v3/${path} -d ${shellWord(body)}`);
    return [
      post("kv/compaction", `{"revision":${revision},"physical":true}`),
      post("maintenance/defragment", "{}"),
      post(
        "maintenance/alarm",
        `{"action":"DEACTIVATE","alarm":"NOSPACE","memberID":"${first.etcd?.member ?? "MEMBER"}"}`,
      ),
    ];
  }
  const etcdctl = (server: Member, words: string): string =>
    exec(system, server, `etcdctl --command-timeout=5m ${words}`);
  const services = [...new Set(servers.map(({ service }) => shellWord(service)))].join(" ");
  return [
    etcdctl(first, `compact --physical ${revision}`),
    ...servers.map((one) => etcdctl(one, "defrag")),
    ...compose(system, `up -d --no-deps ${services}`),
    etcdctl(first, "alarm disarm"),
  ];
}

function sizeText({ size, quota }: Etcd = {}): readonly string[] {
  const of = quota ? ` of ${formatAmount(quota)}` : "";
  return size === undefined ? [] : [`its database takes ${formatAmount(size)}${of}`];
}

export const etcdQuotaExceeded = defineSystemRule({
  code: "etcd-quota-exceeded",
  severity: "error",
  summary: "etcd has reached its quota and refuses writes",
  symptoms: [
    "`etcdserver: mvcc: database space exceeded`, while all containers run",
    "etcd has the alarm `NOSPACE`",
  ],
  why: "etcd keeps old revisions until they are compacted, and refuses writes until its alarm is disarmed.",
  help:
    "Raise the quota. Run `etcdctl compact REVISION`, `etcdctl defrag` and `etcdctl alarm disarm` in " +
    "etcd's container, " +
    "then restart Milvus. No data is lost.",
  source: "etcd.io/docs/v3.5/op-guide/maintenance; milvus-io/milvus#44614",
  messages: {
    exceeded: message`etcd has reached its quota${"quota"} and refuses writes`,
    near: message`etcd has used ${"share"} % of its quota`,
  },
  check(system, report) {
    const servers = serversOf(system);
    const alarmed = servers.find(({ etcd }) => etcd?.alarms?.includes("NOSPACE"));
    const found = logged(system, "etcd-quota-exceeded");
    // The log counts only if etcd could not be asked.
    const isExceeded =
      alarmed !== undefined || (found.length > 0 && !servers.some(({ etcd }) => etcd?.alarms));
    const shareOf = ({ etcd }: Member): number => (etcd?.size ?? 0) / (etcd?.quota ?? Infinity);
    const server = alarmed ?? servers.find((one) => isExceeded || shareOf(one) > 0.8);
    if (!isExceeded && server === undefined) return;
    const { etcd, workload, role } = server ?? {};
    const bytes = Math.max(2 * (etcd?.quota ?? 0), 2 ** 32);
    const raise =
      role === "milvus"
        ? `write \`quota-backend-bytes: ${bytes}\` into the file that ETCD_CONFIG_PATH names, because ` +
          "embedded etcd ignores other ETCD_ variables"
        : edit(
            system,
            `write \`storage etcd { variables { ETCD_QUOTA_BACKEND_BYTES "${bytes}" } }\``,
            `set ETCD_QUOTA_BACKEND_BYTES to ${bytes}`,
          );
    const at = (workload && etcdOption(workload, "quota-backend-bytes")?.at) ?? lineOf(server);
    if (!isExceeded) {
      const params = { share: Math.round(shareOf(server as Member) * 100) };
      report("near", {
        at,
        seen: sizeText(etcd),
        severity: "warning",
        help: `Raise the quota: ${raise}.`,
        params,
      });
      return;
    }
    report("exceeded", {
      at,
      seen: [
        ...(alarmed ? ["etcd has the alarm NOSPACE"] : []),
        ...sizeText(etcd),
        ...describe(found, system),
      ],
      help:
        server &&
        `Raise the quota: ${raise}. Then free etcd's space and restart Milvus. No data is lost.`,
      commands: [...freeingCommands(system, servers), ...restart(system, milvusOf(system))],
      params: { quota: etcd?.quota ? ` of ${formatAmount(etcd.quota)}` : "" },
    });
  },
});

function syncText(servers: readonly Member[]): readonly string[] {
  return servers.flatMap((one) => {
    const { syncs, slowSyncs } = one.etcd ?? {};
    return slowSyncs
      ? `${slowSyncs} of ${syncs} disk writes of ${nameOf(one)} took longer than 128 ms`
      : [];
  });
}

const fasterDisk =
  "Put etcd's data on a local SSD that nothing else keeps busy, and do not let the machine sleep or swap.";

export const stalledEtcd = defineSystemRule({
  code: "stalled-etcd",
  severity: "error",
  mayBeEffect: true,
  summary: "etcd did not answer in time, so Milvus lost its session and ended",
  symptoms: [
    "exit code 1 or 80 of Milvus, now and then",
    "Milvus restarts by itself, and is healthy again afterwards",
  ],
  why: "Each role of Milvus holds a lease in etcd, and ends when etcd is silent for longer than `common.session.ttl`.",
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
      at: lineOf(servers[0] ?? first),
      seen: [stateOf(first, system), ...syncText(servers), ...describe(all, system)],
      severity: isNow ? "error" : "warning",
      commands: first.pod ? [] : onEach(system, "start", down),
      params: { who: namesOf(members) },
    });
  },
});

export const slowEtcdDisk = defineSystemRule({
  code: "slow-etcd-disk",
  severity: "warning",
  mayBeEffect: true,
  summary: "etcd's disk is too slow",
  symptoms: ["`apply request took too long` in etcd's log"],
  why: "etcd waits for its disk at each write. A stall of some seconds ends Milvus.",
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
        at: lineOf(serversOf(system)[0], "volumes"),
        seen: [...syncText(slow), ...describe(found, system)],
      });
  },
});

export const leaderlessEtcd = defineSystemRule({
  code: "leaderless-etcd",
  severity: "error",
  mayBeEffect: true,
  summary: "the members of etcd have no leader",
  symptoms: ["`etcdserver: no leader`"],
  why: "etcd works only while more than half of its members reach each other.",
  help: "Check that all members run, and that they reach each other on port 2380.",
  source: "etcd.io/docs/v3.5/op-guide/failures",
  messages: { none: message`${"who"} has no leader` },
  check(system, report) {
    const all = serversOf(system).filter(
      (one) => one.etcd?.hasLeader === false && one.condition !== "starting",
    );
    if (all.length === 0) return;
    const seen = serversOf(system).map((one) => stateOf(one, system));
    report("none", {
      at: lineOf(all[0]),
      seen,
      commands: apply(system),
      params: { who: namesOf(all) },
    });
  },
});

export const earlyEtcdRequest = defineLogRule({
  code: "early-etcd-request",
  severity: "error",
  look: loggedByUnready,
  summary: "Milvus asked its embedded etcd before etcd had elected itself",
  symptoms: ["a single container ends at each start after a reboot or an upgrade"],
  why: "This is a race in Milvus. The data is not damaged.",
  help: "Start the container again, if need be several times, or upgrade to the newest patch. Do not delete the data.",
  source: "milvus-io/milvus#53144, milvus-io/milvus#53367",
  message: message`${"who"} ended while its etcd was electing a leader`,
});
