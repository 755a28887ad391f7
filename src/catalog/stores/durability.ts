/**
 * When each store has an acknowledged write on disk, and what makes it so. The defaults, `unsynced-store`, `compare`,
 * the doctor and the manual's table read this. bench/cluster/README.md has the measured losses and prices.
 */

/** A variable that decides whether a store syncs before it answers. */
export interface SyncSwitch {
  /** milvusc writes the first name. The others are those of other images and of the charts. */
  readonly names: readonly [string, ...string[]];
  readonly value: string;
  /** All values with which the store syncs. */
  readonly harmless: RegExp;
  /** Which servers lose writes without the variable. `standalone` is a Pulsar in one process. */
  readonly neededBy: "all" | "standalone" | "none";
}

export interface Durability {
  /** Completes "By itself, the store has a write on disk". */
  readonly onDisk: string;
  /** Completes "a power cut can lose". Missing if another store, or a provider, keeps the data. */
  readonly loss?: string;
  readonly switches?: readonly SyncSwitch[];
  /** The data folder of a store that has no switch. With `chattr +S`, the kernel syncs each write below it. */
  readonly folder?: string;
  /** The key of milvus.yaml that moves that folder. */
  readonly folderKey?: string;
  /** Whether the store has the setting `sync`, which is on by default. */
  readonly hasSyncSetting?: true;
  /** What a user should know before `sync on`. */
  readonly caveat?: string;
  /** The option of ext4 and XFS that has the same effect. */
  readonly mountOption?: "sync" | "dirsync";
  readonly source: string;
}

const whenKernelWrites = "when the kernel flushes it, up to 30 seconds later";
const recentRows = "the rows written in the last 30 seconds";
const recentFiles =
  "the files written in the last 30 seconds, which makes their collections unusable";

const etcd: Durability = {
  onDisk: "before it acknowledges the write",
  source: "etcd-io/etcd server/wal/wal.go",
};

/** Its image has no `chattr`, and on XFS no attribute syncs a renaming. */
const minio: Durability = {
  onDisk: "up to 30 seconds later, because it syncs the file but not its directory entry",
  loss: "the most recently written object, which makes its collection unusable",
  switches: [{ names: ["MINIO_FS_OSYNC"], value: "on", harmless: /^on$/, neededBy: "all" }],
  hasSyncSetting: true,
  caveat:
    "Every upload will then sync all of the host's disks, which is slow if other processes write a lot to them.",
  mountOption: "dirsync",
  source: "minio/minio cmd/xl-storage.go, RenameData @RELEASE.2024-12-18",
};

const cloudStore: Durability = {
  onDisk: "as guaranteed by its provider",
  source: "not checked",
};

const insideMilvus = {
  onDisk: whenKernelWrites,
  hasSyncSetting: true,
  caveat: "This makes writes slower.",
  mountOption: "sync",
} as const satisfies Partial<Durability>;

function pulsarSwitch(key: string, value: string, neededBy: SyncSwitch["neededBy"]): SyncSwitch {
  const harmless = /^(?:true|yes)$/i;
  return { names: [`PULSAR_PREFIX_${key}`, key], value, harmless, neededBy };
}

export const durabilities: Readonly<Record<string, Durability>> = {
  etcd: {
    ...etcd,
    loss: "the metadata written in the last 30 seconds",
    switches: [
      {
        names: ["ETCD_UNSAFE_NO_FSYNC"],
        value: "false",
        harmless: /^(?:0|f|false|)$/i,
        neededBy: "none",
      },
    ],
  },
  "embedded-etcd": etcd,
  minio,
  silo: minio,
  rustfs: {
    onDisk: `in a new bucket, ${whenKernelWrites}`,
    loss: recentFiles,
    switches: [
      {
        names: ["RUSTFS_NEW_BUCKET_DURABILITY_MODE"],
        value: "strict",
        harmless: /^(?:strict|inherit)$/i,
        neededBy: "all",
      },
      {
        names: ["RUSTFS_DURABILITY_MODE"],
        value: "strict",
        harmless: /^strict$/i,
        neededBy: "none",
      },
      { names: ["RUSTFS_DRIVE_SYNC_ENABLE"], value: "true", harmless: /^true$/i, neededBy: "none" },
    ],
    hasSyncSetting: true,
    caveat:
      "An existing bucket keeps its durability mode until you change it through the RustFS admin API.",
    source: "rustfs/rustfs docs/operations/durability-modes.md at 20d1266496ba",
  },
  seaweedfs: {
    onDisk: whenKernelWrites,
    loss: recentFiles,
    folder: "/data",
    hasSyncSetting: true,
    mountOption: "sync",
    source: "seaweedfs/seaweedfs weed/s3api, weed/filer/leveldb2 @4.44",
  },
  local: {
    ...insideMilvus,
    loss: recentFiles,
    folder: "/var/lib/milvus/data",
    folderKey: "localStorage.path",
    source: "milvus-io/milvus internal/storage/local_chunk_manager.go",
  },
  s3: cloudStore,
  gcs: cloudStore,
  azure: cloudStore,
  rocksmq: {
    ...insideMilvus,
    loss: recentRows,
    folder: "/var/lib/milvus/rdb_data",
    folderKey: "rocksmq.path",
    source: "milvus-io/milvus pkg/mq/mqimpl/rocksmq/server/rocksmq_impl.go",
  },
  natsmq: {
    ...insideMilvus,
    loss: recentRows,
    folder: "/var/lib/milvus/nats",
    folderKey: "natsmq.server.storeDir",
    source: "the default `sync_interval` of NATS JetStream is two minutes",
  },
  pulsar: {
    onDisk:
      "before a bookie acknowledges it, or only afterwards if Pulsar runs as a single process",
    loss: "the most recently written rows",
    switches: [
      pulsarSwitch("journalSyncData", "true", "standalone"),
      pulsarSwitch("journalWriteData", "true", "none"),
      pulsarSwitch("forceSync", "yes", "none"),
    ],
    hasSyncSetting: true,
    source: "apache/pulsar conf/standalone.conf, conf/bookkeeper.conf, conf/zookeeper.conf",
  },
  kafka: {
    onDisk: whenKernelWrites,
    loss: recentRows,
    switches: [
      {
        names: ["KAFKA_LOG_FLUSH_INTERVAL_MESSAGES", "KAFKA_CFG_LOG_FLUSH_INTERVAL_MESSAGES"],
        value: "1",
        harmless: /^1$/,
        neededBy: "all",
      },
    ],
    hasSyncSetting: true,
    source: "Kafka's broker setting log.flush.interval.messages",
  },
  woodpecker: {
    onDisk: "once the object store has written it to disk",
    source: "zilliztech/woodpecker server/storage @2823159",
  },
};

export function durabilityOf(product: string | undefined): Durability | undefined {
  return product && Object.hasOwn(durabilities, product) ? durabilities[product] : undefined;
}

/** One server of a store, in a program, in a YAML file or in a running container. */
export interface StoreServer {
  readonly product: string;
  /** Whether it is a Pulsar in one process. */
  readonly isStandalone: boolean;
  /** Returns undefined for a variable that is not set. */
  readonly readVariable: (name: string) => string | undefined;
}

export function listNeededSwitches(product: string, isStandalone: boolean): readonly SyncSwitch[] {
  return (durabilityOf(product)?.switches ?? []).filter(
    ({ neededBy }) => neededBy === "all" || (neededBy === "standalone" && isStandalone),
  );
}

export interface WrongSwitch extends SyncSwitch {
  /** The name under which it has another value. Missing if it is not set. */
  readonly writtenName?: string;
}

/** Returns the first switch that lets a server answer before it syncs. */
export function findWrongSwitch(server: StoreServer): WrongSwitch | undefined {
  const { product, isStandalone, readVariable } = server;

  for (const syncSwitch of durabilityOf(product)?.switches ?? []) {
    const writtenName = syncSwitch.names.find((name) => {
      const value = readVariable(name);
      return value !== undefined && !syncSwitch.harmless.test(value);
    });
    if (writtenName !== undefined) return { ...syncSwitch, writtenName };
  }

  return listNeededSwitches(product, isStandalone).find(({ names }) =>
    names.every((name) => readVariable(name) === undefined),
  );
}

/** Returns all folders of a store. RocksMQ keeps its metadata beside the configured one. */
export function withSiblingFolders(product: string, folder: string): readonly string[] {
  return product === "rocksmq" ? [folder, `${folder}_meta_kv`] : [folder];
}

/** Returns the command that makes the kernel sync each write below the folders, which are words of a shell. */
export function printFolderSync(folders: readonly string[]): string {
  return `chattr -R +S ${folders.join(" ")}`;
}

/** Returns the paths that a script gives to `chattr +S`. */
export function listSyncedFolders(script: string): readonly string[] {
  const commands = script.matchAll(/^[^#\n]*?\bchattr (?:-\w+ )*\+\w*S\w* ([^;&|\n]+)/gm);
  const path = /(?<=')\/[^']*|(?<=")\/[^"]*|(?<!\S)\/[^\s'"]*/g;
  return [...commands].flatMap(([, words = ""]) => words.match(path) ?? []);
}
