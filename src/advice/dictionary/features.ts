/** The dictionary's words for what people want of Milvus and its stores, in no tool's spelling. */
import type { Term } from "./term.ts";

const general = "cluster role";

export const featureTerms: readonly Term[] = [
  { words: "| dimensions", in: "workload cluster", write: "workload > dim $COUNT" },
  {
    words: "| rows entities embeddings documents count",
    in: "workload",
    write: "workload > vectors $COUNT",
  },
  { words: "| queries searches rps throughput", in: "workload", write: "workload > qps $COUNT" },
  {
    words: "| datatype dtype precision",
    in: "workload",
    note: "Use `type`, as in `type float16`.",
  },
  { words: "| metadata payload", in: "workload", write: "workload > scalars $SIZE" },
  {
    words: "| replicas copies",
    in: "workload",
    write: "querynode > copies $COUNT",
    note: "Milvus will then load that many in-memory replicas of each collection.",
  },
  {
    words: "| partitions shards tenants growth latency metric topk inserts writes",
    in: "workload",
    note:
      "Remove this setting. milvusc calculates the sizes from the vectors, their index and `scalars`. See " +
      "`milvusc explain sizes`.",
  },
  {
    words: "| mmap",
    in: `${general} workload`,
    write: "config > queryNode.mmap.vectorField true; queryNode.mmap.vectorIndex true",
    note: "To see how much disk space this needs, run `milvusc explain sizes`.",
  },
  {
    words: "| tracing traces otlp opentelemetry otel jaeger",
    in: `${general} monitor`,
    write:
      'config > trace.exporter otlp; trace.otlp.endpoint "HOST:PORT"; trace.sampleFraction 0.1',
  },
  {
    words: "| rateLimit throttle",
    in: general,
    write: "config > quotaAndLimits.dql.enabled true; quotaAndLimits.dql.searchRate.max COUNT",
    note:
      "This limits how many vectors are searched per second. For other limits, see `milvusc explain " +
      "quotaAndLimits`.",
  },
  {
    words: "| rbac",
    in: "cluster",
    write: "authorization on > root generated secret milvus-root",
    note: "Declare each application's login with `user`. See `milvusc explain users`.",
  },
  {
    words: "| users roles rbac grant",
    in: "authorization",
    note: "Remove this setting, and declare each login with a `user` statement. See `milvusc explain users`.",
  },
  {
    words: "| databases collections schema partitions",
    in: "cluster",
    note:
      "Remove this, and create it with a Milvus client instead. To size the cluster, describe your data: " +
      "`workload { vectors 10M; dim 768 }`.",
  },
  {
    words: "| encryption encrypt",
    in: `${general} storage external`,
    note:
      "`tls server { certificate secret NAME }` encrypts client connections. To encrypt stored data, turn on " +
      "encryption for the disks or the bucket.",
  },
  {
    words: "| upgrade update rollout",
    in: general,
    note:
      "Remove this setting. To upgrade, change the version in the `milvus` statement. See `milvusc explain " +
      "upgrades`.",
  },
  {
    words: "| ephemeral temporary inMemory",
    write: "ROLE > disk off",
    in: "role storage",
  },
  {
    words: "| ephemeral temporary inMemory",
    in: "cluster",
    note: "To run without persisting any data, add `disk off` to the block of each data store and of `standalone`.",
  },
  {
    words: "| extends inherits base like include",
    in: "cluster",
    note:
      "Put the parent in the cluster's first line: `cluster NAME distributed extends PARENT <`. If the parent " +
      'is in another file, put `import "FILE"` above the cluster.',
  },
  {
    words: "| replication replicate replicaOf failover",
    in: "cluster",
    note:
      "To replicate to a second cluster, see `milvusc explain standby`. For redundancy within one cluster, " +
      "add `survive host`.",
  },
  {
    words: "| prefix path root folder topicPrefix topics keyPrefix",
    in: "external",
    write: "external KIND > root-path $PREFIX",
  },
  { words: "| container", in: "external", write: "external KIND > bucket $BUCKET" },
  { words: "| secure https", in: "external", write: "external KIND > tls on" },
  { words: "| insecure plaintext", in: "external", write: "external KIND > tls off" },
  {
    words: "| securityProtocol protocol",
    in: "external",
    note:
      "The protocol is determined by two settings: `tls on` for encryption, and `sasl PLAIN` for Kafka " +
      "authentication.",
  },
  {
    words: "| pathStyle forcePathStyle",
    in: "external",
    write: "config > minio.useVirtualHost false",
  },
  {
    words: "| virtualHost useVirtualHost",
    in: "external",
    write: "config > minio.useVirtualHost true",
  },
  {
    words: "| provider cloudProvider",
    in: "external",
    note:
      "Remove this setting. milvusc works it out from the product and its address. See `milvusc explain " +
      "object-stores`.",
  },
  {
    words: "| token jwt",
    in: "external",
    write: "config > pulsar.authPlugin token; pulsar.authParams secret NAME params",
    note:
      "This is for Pulsar, and the Secret's `params` key must contain `token:TOKEN`. Other data stores use " +
      "`credentials`.",
  },
  {
    words: "| every interval frequency at time hourly daily nightly weekly",
    in: "backup",
    note: 'Put a cron schedule before the block. For example, `backup "0 2 * * *" { … }` runs every day at 02:00.',
  },
  {
    words: "| durability durable fsync",
    in: "cluster",
    write: "environment production",
    note: "`milvusc check` will then report every data store that can lose writes in a power failure.",
  },
  { words: "| fsync durable durability", in: "storage", write: "storage PRODUCT > sync on" },
  {
    words: "| offline airgap airgapped",
    in: "cluster",
    write: 'registry "$REGISTRY"',
    note: "See `milvusc explain offline`.",
  },
  {
    words: "| restore snapshots",
    in: "cluster backup",
    note: "Remove this setting. Use `backup` to make backups. To restore one, see `milvusc explain restore`.",
  },
  {
    words: "| embedding rerank openai",
    in: general,
    note: "Model providers are configured with keys in `config`. See `milvusc explain embedding`.",
  },
  {
    words: "| createNamespace",
    in: "target",
    note: "Remove this setting. To use a namespace without creating it, put `namespace NAME existing` in `target k8s`.",
  },
  {
    words: "| quantization indexType",
    in: "workload",
    note: "Specify it in `index`. See `milvusc explain workload index`.",
  },
  { words: "| keep", in: "logging", note: "Use `max-file`, as in `max-file 3`." },
  {
    words: "| file path folder",
    in: "logging",
    note: "Log files have their own statement. See `milvusc explain log-files`.",
  },
  {
    words: "| heap jvm",
    in: "storage",
    note: "Set `memory`, or set the data store's own environment variable in `variables`.",
  },
  {
    words: "| token apiKey",
    in: "authorization",
    note: "Remove this setting. Clients use the token `root:PASSWORD`, and you set that password with `root`.",
  },
];
