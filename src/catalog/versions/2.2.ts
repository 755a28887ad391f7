/** Milvus 2.2: four separate coordinators, and no `mq.type`. */

import type { MilvusLine, RoleName } from "../lines.ts";
import { indexcoordCalls, separateCalls } from "../milvus/calls.ts";
import { indexcoordWaits } from "../milvus/waits.ts";

const separate: readonly RoleName[] = [
  "rootcoord",
  "datacoord",
  "querycoord",
  "indexcoord",
  "proxy",
  "querynode",
  "datanode",
  "indexnode",
];

export const line22: MilvusLine = {
  name: "2.2",
  source: "milvus-io/milvus cmd/milvus/util.go, configs/milvus.yaml @2.2.16 (af56b28439e)",
  oldest: "2.2.0",
  newest: "2.2.16",
  keysKnownUpTo: "2.2.16",
  charts: { first: "4.0.0", last: "4.0.34", defaults: { "2.2.0": "4.0.34" } },
  fixes: { "CVE-2025-64513": "none", "CVE-2026-26190": "none", "milvus#50690": "none" },
  // The first patch with databases.
  affectedFrom: { "milvus#50690": "2.2.9" },
  checked: {
    newest: "2026-11-23",
    fixes: "2026-12-17",
    charts: "2026-11-23",
    keysKnownUpTo: "2026-12-17",
  },
  roles: { standalone: ["standalone"], distributed: [...separate, "mixcoord"] },
  defaultRoles: { standalone: ["standalone"], distributed: separate },
  successors: {},
  defaultQueue: { standalone: "rocksmq", distributed: "pulsar" },
  calls: [...separateCalls, ...indexcoordCalls],
  waits: indexcoordWaits,
  ownVariables: [],
  features: {
    // milvus-backup can read this release: zilliztech/milvus-backup README.md.
    backup: "2.2.0",
    // Added the key `proxy.http.port` (configs/milvus.yaml).
    restPort: "2.2.13",
    // A data node that starts reads each shard of a channel from that shard's own checkpoint.
    safeChannelSharing: "2.2.0",
  },
};
