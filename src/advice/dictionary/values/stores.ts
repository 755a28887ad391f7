/** The values for stores, their disks and backups. */
import { schedules } from "../topics/services.ts";
import type { ValueRow } from "./row.ts";

const login = "Set the user name and password with `credentials secret NAME` in the same block.";

export const storeRows: readonly ValueRow[] = [
  ...[
    { words: "storage", when: /\betcd embed|\bembed\w* etcd/ },
    { words: "etcd", when: /^(?:mode )?embed/ },
    { words: "embedded embed", when: /^(?:etcd|on|true|)$/ },
  ].map((row) => ({
    ...row,
    write: "storage embedded-etcd",
    note:
      "This replaces `etcd`, and only works in a standalone cluster. `storage local` replaces MinIO in the " +
      "same way.",
  })),
  {
    words: "storage",
    in: "cluster target",
    when: /^(?:storage-?)?class ([a-z][a-z\d.-]*)$/i,
    write: "target TARGET > storage-class $1",
  },
  {
    words: "disk",
    in: "storage role",
    when: /^(\d+[MGT]i) (?!class$)([a-z][a-z\d-]*)$/,
    write: "HERE > disk $1",
    note: "To choose the type of disk, set a StorageClass: `target k8s { storage-class $2 }`.",
  },
  {
    words: "disk volumes data",
    in: "standalone",
    when: /^([.~]*\/[\w./-]+)$/,
    write: 'target compose > data all "$1"',
    note: "`all` includes the data stores, which is where your rows are kept.",
  },
  {
    words: "disk volumes data",
    in: "storage role compose",
    when: /^([.~]*\/[\w./-]+)$/,
    write: 'target compose > data COMPONENT "$1"',
    note: "If you don't set this, each data store uses its own Docker volume.",
  },
  {
    words: "external",
    when: /^s3 s3:\/\/([a-z\d.-]+)/,
    write: 'external s3 "s3.REGION.amazonaws.com:443" > bucket $1',
  },
  {
    words: "to destination target",
    in: "backup",
    when: /^(?:s3 )?s3:\/\/([a-z\d.-]+)/,
    write: 'HERE > to s3 "s3.REGION.amazonaws.com:443" > bucket $1',
  },
  {
    words: "to destination target store storage external s3",
    in: "backup",
    when: /^(?:external )?(?:s3 )?([\w.-]+:\d+) bucket ([a-z\d.-]+)/,
    write: 'HERE > to s3 "$1" > bucket $2',
    note: "Set the credentials with `credentials secret NAME` in its block.",
  },
  {
    words: "to destination target path folder dir directory",
    in: "backup",
    when: /^(?:\w+ )?([.~]*\/[\w./-]+)$/,
    write: 'HERE > to "$1"',
    note: 'Kubernetes needs `to s3 "HOST:PORT" { bucket BUCKET; credentials secret NAME }` instead.',
  },
  {
    words: "to destination target store storage s3",
    in: "backup",
    when: /^[^:]*$/,
    write: 'HERE > to s3 "HOST:PORT" > bucket BUCKET',
    note: 'On Compose, you can back up to a folder with `to "./backups"` instead.',
  },
  {
    words: "keep retention retain",
    in: "backup",
    when: /^(?:last )?(\d+) ?(?:d|days?|backups?|copies)$/,
    write: "HERE > keep $1",
    note: "This is a number of backups, not a number of days.",
  },
  ...["SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN"].map((mechanism) => ({
    words: "sasl auth authentication",
    in: "external",
    when: new RegExp(`\\b${mechanism}\\b`, "i"),
    write: `HERE > sasl ${mechanism}`,
    note: login,
  })),
  {
    words: "sasl",
    in: "external",
    when: /^/,
    write: "HERE > sasl PLAIN",
    note: `The other mechanisms are SCRAM-SHA-256 and SCRAM-SHA-512. ${login}`,
  },
  ...[...schedules].map(([word, schedule]) => ({
    words: "schedule every frequency",
    in: "backup",
    when: new RegExp(`^@?${word}$`),
    write: `backup "${schedule}" { … }`,
  })),
  {
    words: "drives bookies brokers members servers replication replicationFactor",
    in: "storage",
    when: /^x?([1-9]\d?)$/,
    write: "storage COMPONENT($1)",
    note: "milvusc derives the data store's processes and replication factor from that number.",
  },
  {
    words: "account accountName storageAccount",
    in: "external",
    when: /^([a-z\d]{3,24})$/,
    note:
      "Remove this setting. On Azure, the account name is part of the address: `external azure " +
      '"$1.blob.core.windows.net:443"`.',
  },
  {
    words: "sync fsync heal",
    in: "external",
    when: /^/,
    note: "Remove this setting. milvusc doesn't configure external data stores, so set it on the data store itself.",
  },
  {
    words: "quota quotaBackendBytes",
    in: "storage",
    when: /^\d/,
    note:
      'To set etcd\'s quota, use `variables { ETCD_QUOTA_BACKEND_BYTES "BYTES" }`. To set the volume size, ' +
      "use `disk`.",
  },
  {
    words: "storage",
    in: "target",
    when: /^(\d+[GT]i)$/,
    write: "storage minio > disk $1",
    note: "Each data store has its own `disk` setting.",
  },
  {
    words: "bucket",
    in: "external",
    when: /^(?:s3:\/\/)?([a-z\d.-]+)\/(\w[\w/-]*\w)\/?$/,
    write: 'HERE > bucket $1; root-path "$2"',
  },
  {
    words: "bucket",
    when: /^s3:\/\/([a-z\d.-]+)\/?$/,
    in: "external to",
    write: "HERE > bucket $1",
  },
];
