/** Milvus 2.5: by default, all coordinators run in one process, which an upgrade to 2.6 requires. */

import type { MilvusLine } from "../lines.ts";
import { querycoordToProxy, separateCalls } from "../milvus/calls.ts";
import { line24 } from "./2.4.ts";

export const line25: MilvusLine = {
  ...line24,
  name: "2.5",
  source:
    "milvus-io/milvus cmd/milvus/util.go, configs/milvus.yaml " +
    "@2.5.0 (7d46a8f17eb) to @2.5.27 (c8e90858d5e)",
  oldest: "2.5.0",
  newest: "2.5.27",
  keysKnownUpTo: "2.5.27",
  charts: { first: "4.2.33", last: "4.2.58", defaults: { "2.5.0": "4.2.58" } },
  upgrade: {
    from: "2.2.0",
    source: "milvus-io/web-content v2.5.x/site/en/adminGuide/upgrade_milvus_*.md",
    isRolling: true,
    coversComposeClusters: true,
    operator: "1.2.0",
  },
  fixes: { "CVE-2025-64513": "2.5.21", "CVE-2026-26190": "2.5.27", "milvus#50690": "none" },
  checked: {
    newest: "2026-11-23",
    fixes: "2026-12-17",
    charts: "2026-11-23",
    keysKnownUpTo: "2026-12-17",
  },
  defaultRoles: {
    standalone: ["standalone"],
    distributed: ["mixcoord", "proxy", "querynode", "datanode", "indexnode"],
  },
  calls: [...separateCalls, querycoordToProxy],
  // Users may set this variable to try streaming nodes. milvusc never sets it, because in 2.5 these nodes are
  // experimental and exit at startup.
  ownVariables: ["MILVUS_STREAMING_SERVICE_ENABLED"],
  features: {
    ...line24.features,
    // `msgChannel.chanNamePrefix` replaces `common.chanNamePrefix`. In 2.4, the key depends on the patch.
    channelSection: "2.5.0",
    // The GPU image builds GPU_CAGRA for AUTOINDEX: milvus-io/milvus#42193.
    gpuAutoIndex: "2.5.13",
    // Roles ask their own Knowhere which index types exist: milvus-io/milvus#36844.
    indexTypesOfImage: "2.5.0",
    // First release that milvus-backup 0.6 restores into: zilliztech/milvus-backup#1224.
    restore: "2.5.0",
    // With RocksMQ, a stopping query node waits for no successor: milvus-io/milvus#42841, #42843.
    quickRocksmqStop: "2.5.14",
  },
};
