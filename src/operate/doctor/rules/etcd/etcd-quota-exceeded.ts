import { shellWord } from "../../../../base/text/shell.ts";
import { formatAmount } from "../../../../ir/quantity.ts";
import { etcdOption } from "../../../../view/cluster/commands.ts";
import type { Etcd } from "../../../cluster/observations/observations.ts";
import { type Member, milvusOf, type System } from "../../../cluster/system.ts";
import { describe, logged } from "../../evidence/evidence.ts";
import {
  apply,
  editAndBuild,
  exec,
  type RemedyStep,
  restart,
  storageHead,
} from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { serversOf } from "./queries.ts";

/** Compacting drops old revisions, and defragmenting gives their space back. Both keep all keys. */
function freeingCommands(system: System, servers: readonly Member[]): readonly RemedyStep[] {
  const [first] = servers;
  if (first === undefined) return [];
  const revision = Math.max(...servers.map(({ etcd }) => etcd?.revision ?? 0)) || "REVISION";
  if (first.role === "milvus") {
    const post = (path: string, body: string): RemedyStep =>
      exec(
        system,
        first,
        `curl -sS localhost:${first.etcd?.port ?? 2379}/v3/${path} -d ${shellWord(body)}`,
      );
    return [
      post("kv/compaction", `{"revision":${revision},"physical":true}`),
      post("maintenance/defragment", "{}"),
      post(
        "maintenance/alarm",
        `{"action":"DEACTIVATE","alarm":"NOSPACE","memberID":"${first.etcd?.member ?? "MEMBER"}"}`,
      ),
    ];
  }
  const etcdctl = (server: Member, words: string): RemedyStep =>
    exec(system, server, `etcdctl --command-timeout=5m ${words}`);
  const services = [...new Set(servers.map(({ service }) => service))];
  return [
    etcdctl(first, `compact --physical ${revision}`),
    ...servers.map((one) => etcdctl(one, "defrag")),
    ...apply(system, "--no-deps", ...services),
    etcdctl(first, "alarm disarm"),
  ];
}

function sizeText({ size, quota }: Etcd = {}): readonly string[] {
  const of = quota ? ` of ${formatAmount(quota)}` : "";
  return size === undefined ? [] : [`etcd's database uses ${formatAmount(size)}${of}`];
}

export const etcdQuotaExceeded = defineSystemRule({
  code: "etcd-quota-exceeded",
  severity: "error",
  effect: "replaces",
  summary: "etcd has reached its storage quota and refuses writes",
  symptoms: [
    "`etcdserver: mvcc: database space exceeded`, although all containers are running",
    "etcd has raised the `NOSPACE` alarm",
  ],
  why:
    "etcd keeps old revisions until they're compacted. Once it reaches its quota, it refuses writes until you " +
    "disarm the alarm.",
  help:
    "Raise the quota. In the etcd container, run `etcdctl compact REVISION`, `etcdctl defrag` and " +
    "`etcdctl alarm disarm`, then restart Milvus. You won't lose any data.",
  source: "etcd.io/docs/v3.5/op-guide/maintenance; milvus-io/milvus#44614",
  messages: {
    exceeded: message`etcd has reached its storage quota${"quota"} and refuses writes`,
    near: message`etcd has used ${"share"}% of its storage quota`,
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
        ? `add \`quota-backend-bytes: ${bytes}\` to the file that ETCD_CONFIG_PATH points to (embedded etcd ` +
          "ignores the other ETCD_* variables)"
        : editAndBuild(
            system,
            `set \`${storageHead(system, "etcd")} { variables { ETCD_QUOTA_BACKEND_BYTES "${bytes}" } }\` ` +
              "(replacing any existing value)",
            `set ETCD_QUOTA_BACKEND_BYTES to ${bytes}`,
          );
    const at =
      (workload && etcdOption(workload, "quota-backend-bytes")?.at) ?? serviceSpanOf(server);
    if (!isExceeded) {
      const params = { share: Math.round(shareOf(server as Member) * 100) };
      report("near", {
        at,
        seen: sizeText(etcd),
        severity: "warning",
        help: `To raise the quota, ${raise}.`,
        params,
      });
      return;
    }
    report("exceeded", {
      at,
      seen: [
        ...(alarmed ? ["etcd has raised the NOSPACE alarm"] : []),
        ...sizeText(etcd),
        ...describe(found, system),
      ],
      help:
        server &&
        `To raise the quota, ${raise}. Then run the commands below to free space in etcd and restart Milvus. ` +
          "You won't lose any data.",
      commands: [...freeingCommands(system, servers), ...restart(system, milvusOf(system))],
      params: { quota: etcd?.quota ? ` of ${formatAmount(etcd.quota)}` : "" },
    });
  },
});
