/** Milvus 2.4: reads settings from a second file, and can log in to etcd. */
import type { MilvusLine } from "../lines.ts";
import { line23 } from "./2.3.ts";

export const line24: MilvusLine = {
  ...line23,
  name: "2.4",
  source:
    "milvus-io/milvus cmd/milvus/util.go, configs/milvus.yaml " +
    "@2.4.0 (4c636e8a7a4) to @2.4.24 (6ac35f4c0ef)",
  oldest: "2.4.0",
  newest: "2.4.24",
  keysKnownUpTo: "2.4.24",
  // Uses 4.2.20, because charts 4.2.21 to 4.2.29 swap the keys for Pulsar 2 and 3 (README.md of the chart).
  charts: {
    first: "4.1.29",
    last: "4.2.25",
    // Milvus 2.4.0 reads only milvus.yaml, and 4.1.36 is the last chart that merges its configuration into that file.
    defaults: { "2.4.0": "4.1.36", "2.4.1": "4.2.20" },
  },
  upgrade: {
    from: "2.2.0",
    source: "milvus-io/web-content v2.4.x/site/en/adminGuide/upgrade_milvus_*.md",
    isRolling: true,
    coversComposeClusters: true,
    operator: "1.1.9",
  },
  fixes: { "CVE-2025-64513": "2.4.24", "CVE-2026-26190": "none", "milvus#50690": "none" },
  checked: {
    newest: "2026-11-23",
    fixes: "2026-12-17",
    charts: "2026-11-23",
    keysKnownUpTo: "2026-12-17",
  },
  ownVariables: [],
  features: {
    ...line23.features,
    // Each index build logs the object store's secret key at the level `info`: internal/indexnode/task_index.go. In 2.6
    // and 3.0, each sort compaction does: internal/datanode/compactor/sort_compaction.go, milvus-io/milvus#53190.
    loggedStorageKey: "2.4.7",
    // The image has a file that limits the size and history of embedded etcd: configs/advanced/etcd.yaml.
    embeddedEtcdFile: "2.4.0",
    // milvus-io/milvus#31668: no patch of 2.3 reads `etcd.auth` (pkg/util/paramtable/service_param.go @2.3.22).
    etcdLogin: "2.4.0",
    // The old name of a key wins over a new name that has its default: milvus-io/milvus#36006, merged between the
    // releases 2.4.10 and 2.4.11.
    oldNameOverDefault: "2.4.11",
    // The storage type `remote`. Only some 2.3 patches have it, so 2.3 uses `minio`, which always works
    // (internal/storage/factory.go).
    remoteStorage: "2.4.0",
    // Added the key `common.security.defaultRootPassword` (configs/milvus.yaml).
    rootPassword: "2.4.7",
    // The same fix as in 2.3.19: milvus-io/milvus#34563.
    safeChannelSharing: "2.4.6",
    // The routes below /v2/vectordb/: internal/distributed/proxy/httpserver/handler_v2.go.
    secondRestApi: "2.4.0",
    // user.yaml overrides milvus.yaml: 6055a897130, pkg/util/paramtable/base_table.go. Earlier releases only support
    // overrides through environment variables.
    settingsFile: "2.4.1",
    // Users and roles can be part of backups: zilliztech/milvus-backup docs/user_guide/rbac.md.
    userBackup: "2.4.10",
  },
};
