/** Milvus 2.6: a single coordinator, streaming nodes, and index builds on data nodes. */

import type { MilvusLine, RoleName } from "../lines.ts";
import { streamingCalls } from "../milvus/calls.ts";
import { streamingWaits } from "../milvus/waits.ts";
import { line25 } from "./2.5.ts";

const distributed: readonly RoleName[] = [
  "mixcoord",
  "proxy",
  "streamingnode",
  "querynode",
  "datanode",
];

export const line26: MilvusLine = {
  ...line25,
  name: "2.6",
  source:
    "milvus-io/milvus cmd/milvus/util.go, cmd/roles/roles.go, configs/milvus.yaml " +
    "@2.6.0 (288c69e924d) to @2.6.19 (5b99e9806de); pkg/util/paramtable @2.6.28 (69fbdbc114)",
  oldest: "2.6.0",
  newest: "2.6.28",
  keysKnownUpTo: "2.6.28",
  charts: {
    first: "5.0.0",
    last: "5.0.38",
    defaults: { "2.6.0": "5.0.19", "2.6.28": "5.0.38" },
    supportsNewerCharts: true,
  },
  upgrade: {
    from: "2.5.16",
    source:
      "milvus-io/web-content v2.6.x/site/en/adminGuide/upgrade_milvus_*.md; " +
      "milvus.io/blog/how-to-safely-upgrade-from-milvu-2-5-x-to-milvus-2-6-x.md",
    needs: ["mixcoord"],
    first: ["streamingnode"],
    coversComposeClusters: false,
    operator: "1.3.7",
  },
  fixes: {
    "CVE-2025-64513": "2.6.5",
    "CVE-2026-26190": "2.6.10",
    "GHSA-hr46-v5qw-wr2q": "2.6.23",
    "GHSA-gg6q-4562-83ww": "2.6.25",
    "GHSA-jh4h-22hq-x74p": "2.6.25",
    "GHSA-v48h-wg8v-4qxq": "2.6.25",
    // The backport of row-level security brought the fix: adcdbd544a.
    "milvus#50690": "2.6.26",
  },
  listedUpTo: { "CVE-2026-69111": "2.6.22" },
  affectedFrom: { "GHSA-v48h-wg8v-4qxq": "2.6.16" },
  // milvus-io/milvus#49846, and the design document "Management HTTP metrics-only mode and V1 API retirement (2.6)".
  managementSwitch: {
    key: "common.security.managementMetricsOnly",
    since: "2.6.25",
    effect: "closes",
  },
  checked: {
    newest: "2027-01-08",
    fixes: "2026-12-17",
    charts: "2027-01-08",
    keysKnownUpTo: "2027-01-08",
  },
  roles: { standalone: ["standalone"], distributed },
  defaultRoles: { standalone: ["standalone"], distributed },
  successors: {
    rootcoord: "mixcoord",
    datacoord: "mixcoord",
    querycoord: "mixcoord",
    indexcoord: "mixcoord",
    indexnode: "datanode",
  },
  defaultQueue: { standalone: "woodpecker", distributed: "woodpecker" },
  calls: streamingCalls,
  waits: streamingWaits,
  ownVariables: [],
  features: {
    ...line25.features,
    // Woodpecker replaces NATS: internal/util/streamingutil/util/wal_selector.go.
    natsmq: undefined,
    // librdkafka 2.6.1: milvus-io/milvus#52666.
    kafka4Scram: "2.6.24",
    woodpecker: "2.6.0",
    // Earlier patches have no Azure client in Woodpecker: milvus-io/milvus#44592.
    woodpeckerAzure: "2.6.3",
    // A distributed cluster panics if Woodpecker writes to a folder: milvus-io/milvus#48667.
    refusesLocalWoodpecker: "2.6.14",
    // Storage V2 can no longer be turned off, and its client for Azure ignores the address: milvus-io/milvus#48899.
    publicAzureOnly: "2.6.9",
    // The coordinator stores `mq.type` in etcd at its first start, and that value wins over files and variables:
    // milvus-io/milvus#47439, pkg/util/paramtable/service_param.go @2.6.14.
    storedQueue: "2.6.14",
    // `POST /management/wal/alter` switches a running cluster to or from Woodpecker. Earlier patches have the request,
    // but keep the old value in memory: milvus-io/milvus#51552. Milvus documents the switch only for 3.0.
    queueSwitch: "2.6.21",
    // Milvus rejects embedded etcd unless DEPLOY_MODE is set: scripts/standalone_embed.sh.
    deployMode: "2.6.0",
    // `GET /livez` on the metrics port, which does not check dependencies: b948c62413b.
    livez: "2.6.7",
    // The metrics port has lost the routes below /api/v1/, except those that start with `_`, whatever the settings
    // are: the design document of `managementSwitch`.
    noOldRestApi: "2.6.25",
    // mixcoord always runs with active standby: 681822d1d79, about 2.6.8.
    alwaysStandby: "2.6.8",
    // Woodpecker uses locks in etcd if the object store has no conditional writes: dab59810d0d. Earlier patches exit.
    etcdLocks: "2.6.8",
    // A variable puts a query node into a resource group (#46402), and later also a streaming node (#48632).
    queryGroups: "2.6.8",
    streamingGroups: "2.6.16",
    // Embedding and rerank functions: internal/util/function.
    functions: "2.6.0",
    // The coordinator's port is no longer 53100, which is in the ephemeral port range of Linux: 49de65d1dd1,
    // 416113d11a8, #46255.
    lowCoordinatorPort: "2.6.8",
    // Earlier patches fail if data is deleted during the restore: zilliztech/milvus-backup docs/FAQ.md.
    restore: "2.6.12",
    // A stopping standalone waits only 10 seconds for a successor: milvus-io/milvus#52026.
    quickStandaloneStop: "2.6.23",
    // Variables may start with `MILVUS_CONF_`: 7210fc97806.
    prefixedVariables: "2.6.0",
    // The next two came with Woodpecker 0.1.44. Without conditional writes, it fails unless it is told to use locks:
    // zilliztech/woodpecker#167.
    noAutomaticLocks: "2.6.24",
    // Woodpecker keeps its metadata under the etcd root path (milvus-io/milvus PR #50201), unless the etcd has any
    // below the old, fixed prefix: zilliztech/woodpecker meta/metadata_etcd.go @0.1.44.
    woodpeckerRootPath: "2.6.24",
    // The C++ client no longer uses EKS Pod Identity or ECS roles, and only uses an EC2 role if a variable tells it
    // to: milvus-io/milvus#55156; milvus-io/milvus-storage cpp/src/filesystem/s3/s3_fs.cpp @48823358.
    fewerAwsLogins: "2.6.27",
    // `grpc.client.keepAliveTimeout` is 2 seconds instead of 20: configs/milvus.yaml.
    shortKeepAlive: "2.6.28",
  },
};
