/** The flags and variables that the programs of Milvus, etcd and MinIO accept. */

const words = (text: string): readonly string[] => text.split(/\s+/);

/** Of `milvus run ROLE` (milvus-io/milvus cmd/milvus/util.go, formatFlags). */
export const milvusFlags = words(
  `alias run-with-subprocess rootcoord querycoord datacoord indexcoord querynode datanode indexnode proxy
  streamingnode`,
);

/** Of etcd 3.4 to 3.6, without those that start with `experimental-` (etcd-io/etcd etcdmain/config.go). */
const etcdFlagText = `advertise-client-urls auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention
  auto-tls backend-batch-interval backend-batch-limit backend-bbolt-freelist-type bcrypt-cost
  bootstrap-defrag-threshold-megabytes cert-file cipher-suites client-cert-allowed-hostname client-cert-auth
  client-cert-file client-crl-file client-key-file compact-hash-check-time compaction-batch-limit
  compaction-sleep-interval config-file corrupt-check-time cors data-dir debug discovery downgrade-check-time
  election-timeout enable-distributed-tracing enable-grpc-gateway enable-log-rotation enable-pprof enable-v2
  feature-gates force-new-cluster grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout
  heartbeat-interval host-whitelist initial-advertise-peer-urls initial-cluster initial-cluster-state
  initial-cluster-token initial-election-tick-advance key-file listen-client-http-urls listen-client-urls
  listen-metrics-urls listen-peer-urls log-format log-level log-output log-outputs log-package-levels
  log-rotation-config-json logger max-concurrent-streams max-learners max-request-bytes max-snapshots max-txn-ops
  max-wals memory-mlock metrics name pre-vote proxy quota-backend-bytes raft-read-timeout raft-write-timeout
  self-signed-cert-validity snapshot-catchup-entries snapshot-count socket-reuse-address socket-reuse-port
  strict-reconfig-check tls-max-version tls-min-version trusted-ca-file unsafe-no-fsync v2-deprecation wal-dir
  warning-apply-duration warning-unary-request-duration watch-progress-notify-interval`;

/** The first release series of etcd whose flags are not listed here. */
export const etcdWithUnknownFlags = "3.7";

let flags: readonly string[] | undefined;

export function etcdFlags(): readonly string[] {
  flags ??= words(etcdFlagText);
  return flags;
}

/** The families of flags that `etcdFlags` does not list count too. */
export function isEtcdFlag(flag: string): boolean {
  return (
    /^(?:experimental|discovery|distributed-tracing|peer|proxy)-/.test(flag) ||
    etcdFlags().includes(flag)
  );
}

/** For example `ETCD_DATA_DIR` for `--data-dir`. */
export function variableOfFlag(flag: string): string {
  return `ETCD_${flag.replace(/^-+/, "").toUpperCase().replaceAll("-", "_")}`;
}

export function flagOfVariable(name: string): string {
  return name.slice("ETCD_".length).toLowerCase().replaceAll("_", "-");
}

/** The forms that etcd demands of some values, each with what to write. It exits on any other. */
export const etcdForms: readonly (readonly [flag: RegExp, form: RegExp, wanted: string])[] = [
  [/-urls$/, /^(?:(?:https?:\/\/[^,/]*:[^,/]+|unixs?:[^,]*)(?:,|$))+$/, "http://HOST:PORT"],
  [/^auto-compaction-mode$/, /^(?:periodic|revision)$/, "`revision` or `periodic`"],
  [/^auto-compaction-retention$/, /^\d+$|^(?:[\d.]+[a-z]+)+$/, "a number, or a time such as `1h`"],
  [/^initial-cluster-state$/, /^(?:new|existing)$/, "`new` or `existing`"],
  [/-(?:bytes|count)$|^(?:heartbeat-interval|election-timeout)$/, /^-?\d+$/, "a plain number"],
];

/** Keys of etcd's configuration file that take nanoseconds, although their flags take times such as `5s`. */
export const etcdDurationKeys =
  /^(?:grpc-keepalive-.*|backend-batch-interval|experimental-.*-(?:time|interval|duration))$/;

/** Variables that etcd and MinIO do not read themselves, but the start scripts of Bitnami's images do. */
export const bitnamiVariables =
  /^(?:ALLOW_NONE_AUTH|ETCD_ROOT_PASSWORD|MINIO_(?:DEFAULT_BUCKETS|\w+_PORT_NUMBER|DATA_DIR|SCHEME|DISTRIBUTED_))/;

/** The variables of MinIO's login, of which it wants both or none (minio/minio cmd/common-main.go). */
export const minioLogins = [
  ["MINIO_ROOT_USER", "MINIO_ROOT_PASSWORD"],
  ["MINIO_ACCESS_KEY", "MINIO_SECRET_KEY"],
] as const;

/** minio/minio#12460: the console and its flag came with this release. */
export const minioConsole = "RELEASE.2021-07-08T01-15-01Z";

/** minio/minio#15929: `minio gateway` went with this release. */
export const minioWithoutGateway = "RELEASE.2022-10-29T06-21-33Z";

/** minio/minio#14846: from this release on, MinIO refuses a host name with an underscore. */
export const minioChecksHosts = "RELEASE.2022-05-03T20-36-08Z";
