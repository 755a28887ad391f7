/** Milvus 2.3: `mq.type` exists, and indexcoord does nothing any more. */

import type { MilvusLine } from "../lines.ts";
import { separateCalls } from "../milvus/calls.ts";
import { separateWaits } from "../milvus/waits.ts";
import { line22 } from "./2.2.ts";

const separate = line22.defaultRoles.distributed.filter((role) => role !== "indexcoord");

export const line23: MilvusLine = {
  ...line22,
  name: "2.3",
  source:
    "milvus-io/milvus cmd/milvus/util.go, configs/milvus.yaml @2.3.0 (905d4b389a6) to @2.3.22",
  oldest: "2.3.0",
  newest: "2.3.22",
  keysKnownUpTo: "2.3.22",
  charts: { first: "4.1.0", last: "4.1.28", defaults: { "2.3.0": "4.1.28" } },
  upgrade: {
    from: "2.2.0",
    source: "milvus-io/web-content v2.3.x/site/en/adminGuide/upgrade_milvus_*.md",
    isRolling: true,
    coversComposeClusters: true,
    operator: "0.9.12",
  },
  fixes: { "CVE-2025-64513": "none", "CVE-2026-26190": "none", "milvus#50690": "none" },
  checked: {
    newest: "2026-11-23",
    fixes: "2026-12-17",
    charts: "2026-11-23",
    keysKnownUpTo: "2026-12-17",
  },
  // zilliztech/knowhere reads it until 7d9e5536. From 2.4 on, `gpu.initMemSize` and `gpu.maxMemSize` size the pool.
  ownVariables: ["KNOWHERE_GPU_MEM_POOL_SIZE", "KNOWHERE_STREAMS_PER_GPU"],
  roles: { standalone: ["standalone"], distributed: [...separate, "indexcoord", "mixcoord"] },
  defaultRoles: { standalone: ["standalone"], distributed: separate },
  // indexcoord has no port and no session, and always reports that it is healthy: cmd/components/index_coord.go @2.4.0.
  successors: { indexcoord: "datacoord" },
  calls: separateCalls,
  waits: separateWaits,
  features: {
    ...line22.features,
    // Azure needs the storage type `remote`: zilliztech/milvus-helm#39, milvus-io/milvus#26398.
    azure: "2.3.3",
    // The image for GPUs: deployments/docker/gpu/standalone/docker-compose.yml.
    gpu: "2.3.0",
    // First release with embedded NATS as a message queue: internal/util/dependency/factory.go.
    natsmq: "2.3.0",
    // Added the key `minio.ssl.tlsCACert`, with a default that turns verification off: milvus-io/milvus#31311.
    placeholderAuthority: "2.3.13",
    // Added the key `mq.type` (configs/milvus.yaml). Earlier releases use the first queue with an address.
    queueType: "2.3.0",
    // Earlier patches can merge the readers of two shards too early, and skip rows: milvus-io/milvus#34626.
    safeChannelSharing: "2.3.19",
    // Milvus's own Compose file turns off Docker's seccomp profile: deployments/docker/standalone/docker-compose.yml.
    unconfined: "2.3.0",
  },
};
