/** Texts in logs and error messages that show a cause. `milvusc doctor` looks for them, in any case of letters. */

export interface Signature {
  /** The code of the doctor's rule. */
  readonly code: string;
  readonly text: string;
  /** Who prints it. `server` is Milvus or any store, and `engine` is Docker, Podman or Kubernetes. */
  readonly from: "milvus" | "etcd" | "server" | "engine";
  /** The Milvus lines in whose logs it was found. Other lines may print it too, so it is looked for in all. */
  readonly lines?: string;
  readonly source: string;
  /** Whether it appeared in a run of the live tests. The others come only from `source`. */
  readonly wasSeen?: true;
}

type Row = readonly [from: Signature["from"], text: string, source: string, lines?: string];

/** The source of a text that a fault in a real cluster brought about. */
const seen = "test/live";

function milvus(...issues: readonly number[]): string {
  return issues.map((issue) => `milvus-io/milvus#${issue}`).join(", ");
}

/** What etcd logs if a record of its WAL has a wrong checksum, cannot be decoded, or has an impossible length. */
export const damagedWal = {
  checksum: "walpb: crc mismatch",
  encoding: 'discovery failed","error":"proto: ',
  length: ".wal.broken",
} as const;

const rows: Readonly<Record<string, readonly Row[]>> = {
  "etcd-quota-exceeded": [["server", "database space exceeded", seen, "2.3"]],
  "stalled-etcd": [
    ["milvus", "session keepalive channel closed", seen, "2.3"],
    ["milvus", "the session is expired without activing closing", seen, "2.6, 3.0"],
    ["milvus", "etcdserver: request timed out", milvus(50156, 50752), "2.6"],
    ["milvus", "requested lease not found", milvus(26846, 44116), "2.6"],
    ["milvus", "disconnected from etcd", milvus(26846, 31175)],
  ],
  "slow-etcd-disk": [
    ["milvus", "Slow etcd operation", milvus(50156, 50752), "2.6"],
    ["server", "slow fdatasync", milvus(50156, 50752)],
  ],
  "early-etcd-request": [["milvus", "panic: etcdserver: leader changed", milvus(53144), "2.6"]],
  "lost-etcd-member": [
    ["etcd", "has already been bootstrapped", "etcd-io/etcd server/etcdserver/server.go"],
    ["etcd", "Was the raft log corrupted, truncated, or lost", "etcd-io/etcd raft/log.go"],
    [
      "etcd",
      "has been permanently removed from the cluster",
      "etcd-io/etcd server/etcdserver/server.go",
    ],
    ["etcd", "No active endpoints in cluster", "milvus-io/bitnami-docker-etcd libetcd.sh"],
  ],
  "stopped-bookie": [
    ["server", "Not enough non-faulty bookies available", seen],
    ["server", "Bookie handle is not available", seen],
  ],
  "lost-bookie": [["server", "There are directories without a cookie", "apache/pulsar#23047"]],
  "damaged-store": [
    ["server", damagedWal.checksum, "etcd-io/etcd#11220"],
    ["etcd", damagedWal.encoding, "etcd-io/etcd server/wal/decoder.go"],
    ["etcd", damagedWal.length, seen],
    ["server", "failed to recover v3 backend from snapshot", "etcd-io/etcd#14569"],
    ["server", "failed to open database", seen],
    ["milvus", "Corruption: ", milvus(26303), "2.2"],
  ],
  "locked-data": [["milvus", "While lock file", milvus(25182, 41367), "2.2 to 2.5"]],
  "full-disk": [
    ["server", "Storage backend has reached its minimum free drive threshold", seen, "2.3"],
    ["server", "no space left on device", "golang/go syscall"],
    ["server", "All ledger directories are non writable", seen],
    ["engine", "no space left on device", "golang/go syscall"],
  ],
  "refused-store-login": [
    ["milvus", "The request signature we calculated does not match", seen, "2.3"],
    ["milvus", "The Access Key Id you provided does not exist", seen, "2.3"],
    ["milvus", "Access Denied.", "milvus-io/milvus-docs#2247"],
    ["milvus", "etcdserver: authentication failed", "etcd-io/etcd api/v3rpc/rpctypes/error.go"],
    ["milvus", "etcdserver: user name is empty", "etcd-io/etcd api/v3rpc/rpctypes/error.go"],
  ],
  "wrong-store-address": [
    ["milvus", "server gave HTTP response to HTTPS client", seen, "2.3"],
    ["milvus", "S3 API Requests must be made to API port", seen, "2.3"],
    ["milvus", "The specified bucket is not valid", seen, "2.3"],
    ["milvus", "Client sent an HTTP request to an HTTPS server", "golang/go net/http/server.go"],
    ["milvus", "x509: certificate", "golang/go crypto/x509"],
    ["milvus", "Endpoint url cannot have fully qualified paths", "zilliztech/milvus-operator#504"],
    ["milvus", "too many colons in address", "zilliztech/milvus-operator#504"],
  ],
  "unreachable-store": [
    ["milvus", "dial tcp: lookup", seen, "2.3"],
    ["milvus", "connect: connection refused", "zilliztech/woodpecker#216"],
    ["milvus", "connect: no route to host", "golang/go syscall"],
    ["milvus", "connect: network is unreachable", "golang/go syscall"],
    ["milvus", "i/o timeout", "zilliztech/milvus-helm#289", "2.6"],
    ["milvus", "retrying of unary invoker failed", seen, "2.3"],
    ["milvus", "data check: waiting for", "milvusc explain data-check"],
  ],
  "missing-objects": [
    ["milvus", "The specified key does not exist", milvus(16997, 17146)],
    ["milvus", "NoSuchKey", milvus(29691), "2.3"],
  ],
  "skewed-clock": [
    ["milvus", "difference between the request time and the", "minio/minio cmd/api-errors.go"],
  ],
  "refused-conditional-writes": [
    ["milvus", "CheckIfConditionWriteSupport failed", "zilliztech/woodpecker#54", "2.6"],
  ],
  "unwritable-log": [
    ["milvus", "storage is not writable", milvus(44116, 44851), "2.6.0 to 2.6.2"],
    [
      "milvus",
      "failed to recover from wal",
      "milvus-io/milvus internal/streamingnode/server/wal/recovery",
      "2.6",
    ],
  ],
  "refused-version": [
    ["milvus", "session version check failure", milvus(50694), "2.6"],
    ["milvus", "old session exists", milvus(42602, 44205), "2.6"],
  ],
  "full-queue": [["milvus", "backlog quota exceeded", milvus(21276, 38030), "2.2, 2.3"]],
  "exhausted-memory": [
    ["milvus", "OOM if load", milvus(32621, 39637), "2.2 to 2.5"],
    [
      "milvus",
      "failed to reserve loading resource",
      "milvus-io/milvus internal/querynodev2/segments/segment_loader.go",
      "2.6, 3.0",
    ],
  ],
  "too-many-open-files": [["server", "Too many open files", milvus(25798, 34514)]],
  "unreadable-file": [
    ["server", ".key: permission denied", "golang/go crypto/tls"],
    ["server", ".crt: permission denied", "golang/go crypto/tls"],
    ["server", ".pem: permission denied", "golang/go crypto/tls"],
  ],
  "unwritable-folder": [
    ["server", ": permission denied", seen, "2.3, 3.0"],
    ["server", "read-only file system", "golang/go syscall"],
    ["server", "file access denied", "minio/minio cmd/storage-errors.go"],
    ["server", "Unable to write to the backend", "minio/minio internal/config/errors.go"],
  ],
  "hidden-configuration": [
    ["milvus", "all config files not exists", milvus(29487)],
    ["milvus", "listen tcp :19530: bind: address already in use", seen, "2.3"],
  ],
  "unset-deploy-mode": [
    ["milvus", "embedded etcd can not be used under distributed mode", milvus(43760), "2.6"],
  ],
  "rejected-setting": [
    ["milvus", "panic: mq type", seen, "2.3"],

    ["etcd", "flag provided but not defined", "golang/go flag/flag.go"],
    ["etcd", "failed to verify flags", "etcd-io/etcd server/etcdmain/etcd.go"],
    ["etcd", "conflicting environment variable", "etcd-io/etcd pkg/flags/flag.go"],
    ["server", "Unable to validate credentials", "minio/minio cmd/common-main.go"],
  ],
  "unsuitable-processor": [
    ["server", "SIGILL", milvus(27552, 29217)],
    ["server", "Illegal instruction", milvus(27552, 29217)],
    ["server", "CPU does not support x86-64-v2", "makeplane/plane#3527"],
    ["server", "exec format error", "golang/go syscall"],
    ["server", "qemu: uncaught target signal", milvus(25609), "2.3"],
  ],
  "unsupported-page-size": [["server", "Unsupported system page size", milvus(43516, 30387)]],
  "old-engine": [
    ["server", "pthread_create failed: Operation not permitted", "awa-ai/awadb#64"],
    ["server", "blas_thread_init: pthread_create failed", "zilliztech/milvus_cli#86"],
  ],
  "refused-start": [
    ["server", "data check: Milvus is not started", seen],
    ["server", "data check: Milvus is stopped", "milvusc explain data-check"],
  ],
  "occupied-host-port": [
    ["engine", "port is already allocated", seen],
    ["engine", "address already in use", "golang/go syscall"],
  ],
};

export const signatures: readonly Signature[] = Object.entries(rows).flatMap(([code, own]) =>
  own.map(([from, text, source, lines]) => ({
    code,
    text,
    from,
    source,
    ...(lines !== undefined && { lines }),
    ...(source === seen && { wasSeen: true as const }),
  })),
);

/** Warnings and errors that every start of Milvus logs, while its roles wait for each other. */
export const harmlessTexts: readonly string[] = [
  "find no available",
  "mess key not exist",
  "proxy client is empty",
  "fail to load grant",
  "fail to load the grantee",
  "not create a loggingfile",
  "not create logging file",
  "set runtime dir at",
  // A read of Woodpecker that Milvus has cancelled. Each start has some for each channel.
  'context canceled"]] [stack="github.com/zilliztech/woodpecker',
  // A wrong password of a client, or the doctor's own test of the default one.
  "verify password failed",
  // A server logs these about a client, such as the doctor's probe: Go's HTTP and gRPC, Kafka, and Pulsar.
  "TLS handshake error from",
  "ServerHandshake(",
  "Unexpected error from /",
  // The number is "GET " as a length, plus that field's four bytes.
  ": 1195725860 - discarded",
];
