/**
 * What Milvus demands of its configuration when it starts or loads a collection. Sources are files of milvus-io/milvus.
 * An entry applies to the releases that read all of its keys.
 */

interface Check {
  readonly source: string;
  /** Milvus runs, but not as the key says. */
  readonly isTolerated?: true;
}

const yaml = "configs/milvus.yaml";
const params = "pkg/util/paramtable/component_param.go @2.6.16";
const core = "internal/util/initcore/init_core.go, InitTieredStorage";
const tiered = "queryNode.segcore.tieredStorage";
const protection = "quotaAndLimits.limitWriting.memProtection";

interface Range extends Check {
  readonly keys: readonly string[];
  readonly least: number;
  readonly most: number;
  /** What happens with a number outside the range. */
  readonly why: string;
}

const count = { least: 1, most: Number.POSITIVE_INFINITY };
const share = { least: 0, most: 1 };
const replaced = { isTolerated: true, why: "Milvus won't use this value as written." } as const;
const panics = "Milvus will crash at startup.";
const session = "internal/util/sessionutil/session_util.go @2.6.11";

export const ranges: readonly Range[] = [
  {
    keys: ["common.session.ttl"],
    ...count,
    why:
      "Milvus won't have time to renew its lease in etcd, so a process can exit right after it registers, with " +
      '"session expired at client side".',
    source: session,
  },
  {
    keys: ["common.session.retryTimes"],
    ...count,
    isTolerated: true,
    why: "A process that can't register in etcd will keep retrying instead of exiting.",
    source: session,
  },
  {
    keys: ["dataCoord.segment.maxSize"],
    ...count,
    why: "Segments will be too small to store any rows.",
    source: "internal/datacoord/segment_allocation_policy.go @2.6.11",
  },
  {
    keys: ["proxy.grpc.serverMaxRecvSize", "proxy.grpc.serverMaxSendSize"],
    ...count,
    why: "Every request or response will exceed this limit.",
    source: yaml,
  },
  {
    keys: ["quotaAndLimits.limits.topK"],
    ...count,
    why: "Milvus will reject every search.",
    source: "internal/proxy/util.go @2.6.11",
  },
  {
    keys: ["rootCoord.maxPartitionNum"],
    ...count,
    isTolerated: true,
    why: "Milvus will refuse to create partitions, or collections with a partition key.",
    source: "internal/rootcoord/ddl_callbacks_create_partition.go @2.6.11",
  },
  {
    keys: ["proxy.http.port"],
    least: 1,
    most: 65535,
    why: "Clients won't be able to reach the REST API on this port.",
    source: yaml,
  },
  {
    keys: ["queryNode.maxDiskUsagePercentage"],
    least: 1,
    most: 100,
    why: "At 0, query nodes won't load anything onto their disks. Above 100, they can fill their disks completely.",
    source: yaml,
  },
  {
    keys: ["dataNode", "queryNode"].flatMap((node) => [
      `${protection}.${node}MemoryLowWaterLevel`,
      `${protection}.${node}MemoryHighWaterLevel`,
    ]),
    ...share,
    ...replaced,
    source: "pkg/util/paramtable/quota_param.go @2.6.11",
  },
  { keys: ["proxy.maxVectorFieldNum"], ...count, why: panics, source: params },
  { keys: ["common.clusterID"], least: 0, most: 7, why: panics, source: params },
  {
    keys: ["rootCoord.dmlChannelNum", "proxy.maxShardNum"],
    least: 1,
    most: 2 ** 31 - 1,
    why: "Milvus will refuse to create collections.",
    source: "internal/rootcoord/create_collection_task.go",
  },
  {
    keys: [
      "memoryLowWatermark",
      "memoryHighWatermark",
      "diskLowWatermark",
      "diskHighWatermark",
      "evictableMemoryCache",
      "evictableDiskCache",
    ].map((name) => `${tiered}.${name}Ratio`),
    ...share,
    ...replaced,
    source: params,
  },
  { keys: ["proxy.maxPasswordLength"], least: 1, most: 72, ...replaced, source: params },
  {
    keys: ["rootCoord.maxGeneralCapacity"],
    ...count,
    least: 512,
    ...replaced,
    source: params,
  },
  {
    keys: ["queryNode.segcore.chunkRows"],
    ...count,
    least: 128,
    ...replaced,
    source: params,
  },
  {
    keys: ["dataNode.import.memoryLimitPercentage"],
    least: 1,
    most: 100,
    ...replaced,
    source: params,
  },
  {
    keys: ["common.diskWriteBufferSizeKb"],
    least: 4,
    most: 65536,
    ...replaced,
    source: params,
  },
];

interface Choice extends Check {
  readonly keys: readonly string[];
  readonly words: readonly string[];
  /** Milvus compares most values letter by letter. It reads these in capitals too. */
  readonly ignoresCase?: true;
}

const levels = ["debug", "info", "warn", "error", "panic", "fatal"];
const documented = (key: string, ...words: readonly string[]): Choice => ({
  keys: [key],
  words,
  source: yaml,
});
const tracer = { isTolerated: true, source: "pkg/tracer/tracer.go @2.6.16" } as const;

export const choices: readonly Choice[] = [
  documented("common.simdType", "auto", "avx512", "avx2", "avx", "sse4_2"),
  { ...documented("etcd.log.level", ...levels), ignoresCase: true },
  documented("etcd.ssl.tlsMinVersion", "1.0", "1.1", "1.2", "1.3"),
  documented(
    "kafka.saslMechanisms",
    "PLAIN",
    "SCRAM-SHA-256",
    "SCRAM-SHA-512",
    "GSSAPI",
    "OAUTHBEARER",
  ),
  {
    ...documented("kafka.securityProtocol", "PLAINTEXT", "SASL_PLAINTEXT", "SSL", "SASL_SSL"),
    ignoresCase: true,
  },
  documented("log.format", "text", "json"),
  { ...documented("log.level", "trace", ...levels), ignoresCase: true },
  documented("metastore.type", "etcd", "tikv"),
  documented("minio.logLevel", "fatal", "error", "warn", "info", "debug", "trace", "off"),
  documented("woodpecker.logstore.fencePolicy.conditionWrite", "auto", "enable", "disable"),
  {
    keys: ["common.diskWriteMode"],
    words: ["buffered", "direct"],
    isTolerated: true,
    source: params,
  },
  {
    keys: ["scalarField", "scalarIndex", "vectorField", "vectorIndex"].map(
      (kind) => `${tiered}.warmup.${kind}`,
    ),
    // Not every release knows `async`, but the first that does is not established.
    words: ["sync", "async", "disable"],
    source: core,
  },
  { keys: ["trace.exporter"], words: ["noop", "stdout", "jaeger", "otlp"], ...tracer },
  { keys: ["trace.otlp.method"], words: ["grpc", "http"], ...tracer },
  {
    keys: ["minio.cloudProvider"],
    words: ["aws", "minio", "gcp", "gcpnative", "azure", "aliyun", "tencent", "huawei"],
    isTolerated: true,
    source: "pkg/objectstorage/util.go @2.6.16",
  },
];

/** A condition on the values of several keys, whether they are set or defaults. */
export interface Relation extends Check {
  readonly keys: readonly string[];
  /** The values that other keys must have for the condition to apply. */
  readonly when?: readonly (readonly [key: string, value: string])[];
  /** Gets the values in the order of `keys`. */
  readonly holds: (...values: string[]) => boolean;
  /** The condition in words. */
  readonly demand: string;
  /** What happens otherwise. */
  readonly why: string;
}

const ascending = (low: string, high: string) => !(Number(low) > Number(high));

function watermarks(resource: "memory" | "disk", limit: string): Relation[] {
  const [low, high] = [
    `${tiered}.${resource}LowWatermarkRatio`,
    `${tiered}.${resource}HighWatermarkRatio`,
  ];
  const common = { why: "Query nodes and standalone instances will fail to start.", source: core };
  return [
    {
      keys: [low, high],
      holds: ascending,
      demand: "the low watermark can't be above the high watermark",
      ...common,
    },
    {
      keys: [limit, high],
      holds: (percent, ratio) => !(Number(percent) / 100 < Number(ratio) || Number(percent) >= 100),
      demand: `the ${resource} limit must be at least the high watermark and below 100%`,
      ...common,
    },
  ];
}

const rates = [
  "dml.insertRate",
  "dml.deleteRate",
  "dml.bulkLoadRate",
  "dql.searchRate",
  "dql.queryRate",
].flatMap((rate) =>
  ["", ".db", ".collection", ".partition"].map((scope) => `quotaAndLimits.${rate}${scope}`),
);

export const relations: readonly Relation[] = [
  ...watermarks("memory", "queryCoord.overloadedMemoryThresholdPercentage"),
  ...watermarks("disk", "queryNode.maxDiskUsagePercentage"),
  {
    keys: ["queryCoord.clusterLevelLoadResourceGroups", "queryCoord.clusterLevelLoadReplicaNumber"],
    holds: (groups, replicas) =>
      Number(replicas) <= 0 || [1, Number(replicas)].includes(groups.split(",").length),
    demand: "there must be either one resource group, or one for each in-memory replica",
    why: "Milvus will refuse to load collections that use these defaults.",
    source: "internal/querycoordv2/utils/meta.go",
  },
  {
    keys: ["msgChannel.chanNamePrefix.cluster"],
    holds: (prefix) => !`${prefix}-`.includes("-partition-"),
    demand: 'channel names can\'t contain "-partition-"',
    why: "Milvus will crash at startup.",
    source: params,
  },
  {
    keys: ["common.ttMsgEnabled"],
    holds: (isEnabled) => !/^(?:false|f|0)$/i.test(isEnabled),
    demand: "time tick messages must be enabled, unless this cluster is a Milvus-CDC target",
    why:
      "Without them, Milvus 2.5 and earlier will reject writes and won't load any collection. Later versions " +
      "don't need this key for replication.",
    isTolerated: true,
    source: "pkg/mq/msgstream/mq_msgstream.go; zilliztech/milvus-operator#129",
  },
  {
    keys: ["kafka.saslUsername", "kafka.saslPassword"],
    when: [["mq.type", "kafka"]],
    holds: (user, password) => (user === "") === (password === ""),
    demand: "the Kafka user name and password must be set together",
    why: "Milvus will crash when it connects to Kafka.",
    source: "pkg/mq/msgstream/mqwrapper/kafka/kafka_client.go @2.6.16",
  },
  {
    keys: ["proxy.maxShardNum", "rootCoord.dmlChannelNum"],
    when: [["common.preCreatedTopic.enabled", "false"]],
    // Fewer channels with the default of 16 shards are a usual way to save topics.
    holds: (shards, channels) => Number(shards) <= 16 || ascending(shards, channels),
    demand: "there must be at least as many channels as shards",
    why: "Milvus will refuse to create a collection that has more shards than there are channels.",
    isTolerated: true,
    source: "internal/rootcoord/create_collection_task.go",
  },
  {
    keys: ["queryNode.segcore.interimIndex.nprobe", "queryNode.segcore.interimIndex.nlist"],
    holds: ascending,
    demand: "nprobe can't be greater than nlist",
    why: "Milvus will use the nlist value for both.",
    isTolerated: true,
    source: params,
  },
  {
    keys: ["rocksmq.compressionTypes"],
    when: [["mq.type", "rocksmq"]],
    holds: (types) => types.split(",").every((type) => [0, 7].includes(Number(type))),
    demand: "the compression type for each RocksMQ level must be 0 or 7",
    why: "Milvus will fail to start.",
    source: "pkg/mq/mqimpl/rocksmq/server/rocksmq_impl.go @2.6.16",
  },
  {
    keys: ["autoIndex.params.build"],
    // A group of keys in a configuration file is no JSON text.
    holds: (json) => !json.startsWith("{") || json.includes('"index_type"'),
    demand: "the AUTOINDEX parameters must include an index_type",
    why: "Milvus will crash at startup.",
    source: "internal/util/indexparamcheck, CheckAutoIndexConfig",
  },
  ...rates.map(
    (rate): Relation => ({
      keys: [`${rate}.min`, `${rate}.max`],
      holds: (least, most) => Number(most) < 0 || ascending(least, most),
      demand: "the minimum rate can't be above the maximum rate",
      why: "Milvus will ignore the minimum rate.",
      isTolerated: true,
      source: "pkg/util/paramtable/quota_param.go @2.6.16",
    }),
  ),
  ...[["otlp", "trace.otlp.endpoint"] as const, ["jaeger", "trace.jaeger.url"] as const].map(
    ([name, key]): Relation => ({
      keys: [key, "trace.exporter"],
      holds: (address, exporter) => address === "" || exporter === name,
      demand: `this address is only used with the ${name} trace exporter`,
      why: "Milvus won't send any traces to this address.",
      ...tracer,
    }),
  ),
  {
    keys: ["trace.exporter", "trace.sampleFraction"],
    holds: (exporter, fraction) => !["otlp", "jaeger"].includes(exporter) || Number(fraction) > 0,
    demand: "a trace exporter needs a sample fraction above 0",
    why: "Milvus won't start any traces itself.",
    ...tracer,
  },
];

/** Keys that name a file that Milvus opens (configs/milvus.yaml). */
export const fileKeys: readonly string[] = [
  "etcd.ssl.tlsCACert",
  "etcd.ssl.tlsCert",
  "etcd.ssl.tlsKey",
  "minio.ssl.tlsCACert",
  "kafka.ssl.tlsCaCert",
  "kafka.ssl.tlsCert",
  "kafka.ssl.tlsKey",
  "tikv.ssl.tlsCACert",
  "tikv.ssl.tlsCert",
  "tikv.ssl.tlsKey",
  "internaltls.caPemPath",
  "internaltls.serverPemPath",
  "internaltls.serverKeyPath",
  "proxy.soPath",
  "queryNode.soPath",
];
