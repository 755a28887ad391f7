/** Lines that users often report, but from which the doctor cannot choose a remedy. */
import { minioWithoutFiles } from "../../catalog/stores/store-releases.ts";

export interface ReportedLine {
  readonly text: string;
  /** Continues a sentence that begins with the text. */
  readonly meaning: string;
  readonly help: string;
  /** The finding of the doctor that is about the same fault. */
  readonly code?: string | undefined;
}

export const reportedLines: readonly ReportedLine[] = [
  // milvus-io/milvus#39538, #40311
  {
    text: "bad resolver state",
    meaning:
      "means that a Milvus role doesn't know the address of any coordinator or streaming node.",
    help:
      "This is harmless during startup. If the line keeps repeating for minutes, check that those roles are " +
      "running, and that etcd doesn't advertise 127.0.0.1. See `milvusc explain advertised-loopback`.",
  },
  // minio/minio#15999
  {
    text: "found backend type fs",
    meaning: `means that MinIO's disk uses an old format, which MinIO ${minioWithoutFiles} and later can't read.`,
    help:
      "Your data is intact, so don't wipe the disk. Go back to the image that you ran before. To update " +
      "MinIO, stop Milvus and copy the bucket to a new server with `mc mirror`.",
  },
  // milvus-io/milvus#16894, #17007
  {
    text: "bad member ID arg",
    meaning:
      "means that a script in the Helm chart's etcd pod can't find the ID of its etcd member, usually after a " +
      "restart.",
    help:
      "If a majority of etcd members are healthy, replace this one: see `milvusc explain lost-etcd-member`. " +
      "Otherwise, copy all of their volumes first, and don't delete any of them. If Milvus starts with an " +
      "empty etcd, it will delete its data files.",
  },
  // zilliztech/milvus-backup#830, #923, #1036, #1145; milvus-io/milvus, ListBinlogImportRequestFiles
  {
    text: "no binlog to import",
    meaning:
      "means that Milvus found none of the backup's files at the paths that the restore gave it. Milvus only " +
      "looks in its own bucket, so the usual cause is that milvus-backup is set to another bucket or server.",
    help:
      "In backup.yaml, set the address, bucket and root path of Milvus's storage to those of the Milvus instance " +
      "that you're restoring into, and restore again. The Helm chart's default bucket is `milvus-bucket`, " +
      "Compose's is `a-bucket`, and the operator's has the name of the resource.",
  },
];
