/** Milvus 3.0: like 2.6, but does not run as root. */
import type { MilvusLine } from "../lines.ts";
import { line26 } from "./2.6.ts";

export const line30: MilvusLine = {
  ...line26,
  name: "3.0",
  source:
    "milvus-io/milvus cmd/milvus/util.go, cmd/roles/roles.go, configs/milvus.yaml " +
    "@3.0.0 (6298d2ff68f); pkg/util/paramtable @3.0.8 (5cb562accd)",
  oldest: "3.0.0",
  newest: "3.0.8",
  keysKnownUpTo: "3.0.8",
  charts: {
    first: "5.0.22",
    last: "5.0.38",
    defaults: { "3.0.0": "5.0.33", "3.0.8": "5.0.38" },
    supportsNewerCharts: true,
  },
  upgrade: {
    // Milvus tested the upgrade with 2.6.20.
    from: "2.6.20",
    source: "milvus-io/web-content v3.0.x/site/en/adminGuide/upgrade_milvus_*.md",
    coversComposeClusters: false,
    operator: "1.3.0",
    chart: "5.0.22",
  },
  fixes: {
    "GHSA-hr46-v5qw-wr2q": "3.0.1",
    "GHSA-gg6q-4562-83ww": "3.0.3",
    "GHSA-v48h-wg8v-4qxq": "3.0.3",
    // These four follow the release notes: milvus-io/milvus#53680, #54033 for two of them, and #54408.
    "GHSA-jh4h-22hq-x74p": "3.0.3",
    "GHSA-9xrh-vcf6-jc93": "3.0.3",
    "GHSA-cp38-9g49-9wvw": "3.0.3",
    "GHSA-39xr-fgh7-mh3c": "3.0.4",
    "GHSA-6hp9-pxpj-9f64": "3.0.4",
  },
  listedUpTo: { "CVE-2026-69111": "3.0.0" },
  // milvus-io/milvus#52580, #53499; internal/http/server.go.
  managementSwitch: {
    key: "common.security.adminAuthEnabled",
    since: "3.0.3",
    effect: "authenticates",
  },
  checked: {
    newest: "2027-01-08",
    fixes: "2026-12-17",
    charts: "2027-01-08",
    keysKnownUpTo: "2027-01-08",
  },
  // The image has had a non-root user since commit 7cb76515239, which is not in 2.6.19. Only this user and its group
  // may execute Milvus, which has mode 774: build/docker/milvus/ubuntu22.04/Dockerfile, milvus-io/milvus#46897.
  // cmd/roles/roles.go @3.0.3, `NewRootCredentialVerifier`. Earlier patches need it for a rolling upgrade.
  calls: [...line26.calls, { from: "datanode", to: "mixcoord", why: "verifies the root password" }],
  imageUser: { uid: 999, gid: 999 },
  features: {
    ...line26.features,
    // milvus-io/milvus#53226. No release of 2.6 has the same fix, #57695, yet.
    hiddenStorageKey: "3.0.2",
    // librdkafka 2.6.1: milvus-io/milvus#53086.
    kafka4Scram: "3.0.2",
    // milvus-io/milvus#52027, in the release notes of 3.0.1.
    quickStandaloneStop: "3.0.1",
    // `minio.ssl.tlsCACert` is empty by default: milvus-io/milvus#49460.
    placeholderAuthority: undefined,
    // milvus-io/milvus-storage#478.
    publicAzureOnly: undefined,
    // milvus-backup supports 3.0.0 in neither direction: zilliztech/milvus-backup#1224.
    backup: "3.0.1",
    restore: "3.0.1",
    // `dataCoord.import.enableL0Import` is off, because such an import can drop deletes: milvus-io/milvus#51194.
    noDeleteImport: "3.0.0",
    // The metrics port has lost the routes below /api/v1/, except those that start with `_`: milvus-io/milvus#54028.
    noOldRestApi: "3.0.3",
    // milvus-io/milvus#55155.
    fewerAwsLogins: "3.0.6",
    // configs/milvus.yaml.
    shortKeepAlive: "3.0.7",
    // Woodpecker can run as a separate service: pkg/streaming/walimpls/impls/wp/builder.go.
    woodpeckerService: "3.0.0",
  },
};
