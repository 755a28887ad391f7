/**
 * All statements and settings of the language. Binding, suggestions, the reference, `milvusc explain`, editor grammars,
 * completion and the program generator of the tests use this table. Roles and products come from the catalogue.
 */

import { targetBlocks } from "./blocks.ts";
import {
  after,
  alias,
  ca,
  changeFiles,
  common,
  cpu,
  credentials,
  healthcheck,
  image,
  logging,
  memory,
  mount,
  newValue,
  ownCredentials,
  restartMilvus,
  secret,
  sizes,
  stopTimeout,
  variables,
} from "./component-settings.ts";
import {
  type Entries,
  type Entry,
  entry,
  memberForms,
  type NamesIn,
  orOptionalEnv,
} from "./entry.ts";
import { backup, logFiles, monitor } from "./operations.ts";
import { groupStatement, roleStatement } from "./role-statements.ts";
import { standbyOf } from "./standby.ts";

export { roleStatement };

export const statements = {
  milvus: entry("Milvus version", "VERSION:version", {
    default: "the newest stable release that milvusc knows",
    example: "milvus 2.6.27",
  }),
  environment: entry(
    "where the cluster is used, which decides how strict the rules are",
    "development | test | production",
    { default: "`development`", example: "environment production" },
  ),
  survive: entry(
    "the loss that writes and searches must survive: one process, or one of COUNT hosts or zones, by default of 3",
    "process | host of COUNT:positive | host | zone of COUNT:positive | zone | off",
    { default: "`off`", example: "survive host of 5" },
  ),
  roles: entry("settings for all Milvus roles, unless the block of a role has its own", "", {
    example: 'roles { variables { TZ "Europe/Berlin" } }',
    child: "merges",
    settings: {
      cpu,
      memory,
      spread: common.spread,
      image,
      variables,
      healthcheck,
      logging,
      mount,
      "stop-timeout": stopTimeout,
    },
  }),
  group: groupStatement,
  storage: entry(
    "dependencies to deploy: metadata store, object store and message queue",
    "PRODUCT:product",
    {
      default: "etcd, MinIO and the queue that the Milvus version recommends, one replica each",
      example: "storage minio(4) { disk 500Gi }, etcd(3), kafka(3)",
      list: "items",
      child: "merges",
      settings: {
        ...sizes,
        ...common,
        version: entry(
          "release of the store, in its usual image. Helm and the operator choose their own etcd and Kafka",
          "RELEASE:release",
          {
            default: "the one that milvusc chooses for the Milvus version",
            example: "storage etcd(3) { version 3.5.35 }",
            inPlaceOf: "image",
          },
        ),
        credentials: ownCredentials("those in the documentation of MinIO", [
          newValue,
          "On Compose, run `milvusc apply`. On Kubernetes, restart all pods of the object store at once, and " +
            'then Milvus. The commands are under "Change a Secret" in `milvusc explain passwords`.',
        ]),
        sync: entry(
          "write to disk before answering, so that a power cut loses no acknowledged row. " +
            "`off` leaves the store as its image has it",
          "on | off",
          {
            default:
              "on. You must set it for a replicated object store that holds Woodpecker's log",
          },
        ),
        heal: entry(
          "MinIO and Silo with several replicas: each catches up on what was written while it was away",
          "on | off",
          {
            default:
              "on, if the store's image and layout support it. You must set it if the store holds Woodpecker's log",
          },
        ),
        "journal-disk": entry(
          "Pulsar with several replicas: disk that each bookie has for its journal, in addition to `disk`",
          "AMOUNT:quantity",
          { default: "50Gi" },
        ),
        "zookeeper-disk": entry(
          "Pulsar with several replicas: disk of each ZooKeeper",
          "AMOUNT:quantity",
          { default: "30Gi" },
        ),
        "cluster-name": entry(
          "Kafka and Pulsar: the name of the cluster at its first start, which their data records",
          "NAME:name",
          { default: "the name of the cluster" },
        ),
      },
    },
  ),
  external: entry(
    "existing dependencies to connect to. A child may leave out the addresses of its parent",
    "KIND:external-kind ENDPOINTS:endpoint… | KIND:external-kind",
    {
      example:
        'external s3 "s3.eu-central-1.amazonaws.com:443" { bucket milvus; region eu-central-1 }',
      list: "values",
      child: "merges",
      settings: {
        "root-path": entry(
          "prefix of all data of this cluster in the external service",
          "PATH:text",
        ),
        bucket: entry("bucket of the object store", "BUCKET:bucket"),
        region: entry("region of the object store", "REGION:text"),
        tls: entry("TLS towards the external service", "on | off", {
          default: "`on` for port 443 of an object store, otherwise `off`",
          settings: {
            certificate: entry(
              "Secret with the certificate and key that Milvus shows to etcd (`tls.crt`, `tls.key`)",
              secret,
              { change: [changeFiles, restartMilvus("restart")] },
            ),
            ca,
          },
        }),
        sasl: entry("how Milvus logs in to Kafka", "PLAIN | SCRAM-SHA-256 | SCRAM-SHA-512"),
        credentials: credentials("none, Milvus uses the cloud identity of its pod or host", [
          "Create a second user or key in the external service, so that both are valid.",
          newValue,
          restartMilvus("up -d --wait"),
          "Delete the old user or key.",
        ]),
        tenant: entry("Pulsar tenant", "TENANT:text"),
        namespace: entry("Pulsar namespace", "NAMESPACE:text"),
      },
    },
  ),
  "root-path": entry(
    "prefix of this cluster's keys, objects and topics in all `external` stores that have no `root-path` of their own",
    "PREFIX:name",
    {
      default: "those of Milvus, by-dev for keys and topics and files for objects",
      example: 'external etcd "etcd.example.com:2379"; root-path acme',
    },
  ),
  "standby-of": standbyOf,
  attu: entry("Attu, the web UI of Milvus", "| off", {
    example: "attu; expose attu 127.0.0.1:3000",
    child: "merges",
    settings: {
      image,
      cpu,
      memory,
      logging,
      alias,
      variables,
      "stop-timeout": stopTimeout,
      after,
      certificate: entry(
        "with `tls mutual`: Secret with the certificate and key that Attu shows to Milvus (`tls.crt`, `tls.key`)",
        secret,
      ),
    },
  }),
  monitor,
  backup,
  expose: entry(
    "publishes an endpoint outside the cluster. With port 0, Docker chooses a free one",
    [
      "WHAT:endpoint-name off",
      "WHAT:endpoint-name env VARIABLE:variable PORT:host-port",
      "WHAT:endpoint-name PORT:host-port and MORE:host-port…",
      "WHAT:endpoint-name PORT:host-port",
    ].join(" | "),
    {
      default: "the client port, for this host only. On Kubernetes, `clients` says who may connect",
      example: "expose minio.console 127.0.0.1:9001",
      keyBy: ["what"],
    },
  ),
  network: entry(
    "a network and the components that can connect to each other in it",
    "NAME:name internal | NAME:name",
    {
      default: "`backend` with all components, and `frontend` with published ones",
      example: "network frontend { members proxy }; network backend internal { members all }",
      keyBy: ["name"],
      child: "replaces-all",
      settings: {
        members: entry("components of the network, without those after `except`", memberForms, {
          list: "values",
        }),
        mtu: entry("largest packet size of the network, in bytes", "BYTES:mtu"),
      },
    },
  ),
  healthcheck,
  logging,
  "log-files": logFiles,
  workload: entry(
    "expected data, from which replicas and sizes are calculated. Workloads with different names add up",
    "off | NAME:name off | NAME:name |",
    {
      example: "workload { vectors 50M; dim 768; index hnsw { m 30 } }",
      keyBy: ["name"],
      child: "merges",
      settings: {
        vectors: entry("number of vectors, in all of its collections", "COUNT:amount"),
        dim: entry("dimensions of a dense vector", "COUNT:positive"),
        type: entry("type of the dense vectors", "float32 | float16 | bfloat16 | int8 | binary", {
          default: "`float32`",
        }),
        index: entry("index type of the dense vectors, with its parameters", "INDEX:index", {
          default: "sizes that hold both `hnsw` and `autoindex`",
          settings: {
            m: entry("HNSW: number of neighbours of a node", "COUNT:positive"),
            nlist: entry("IVF and SCANN: number of clusters", "COUNT:positive"),
            "pq-m": entry("IVF_PQ and HNSW_PQ: number of parts of a vector", "COUNT:positive"),
            bits: entry(
              "IVF_PQ and HNSW_PQ: bits for each part. HNSW_SQ: bits for each dimension",
              "COUNT:positive",
            ),
            refine: entry(
              "IVF_RABITQ, HNSW_SQ and HNSW_PQ: bits of the copy for refining results, 0 for none",
              "0 | 6 | 8 | 16 | 32",
            ),
            "raw-data": entry(
              "SCANN: keep the raw vectors in memory, as Milvus does by default",
              "on | off",
            ),
            "max-degree": entry(
              "DISKANN, AISAQ and GPU_CAGRA: largest number of neighbours of a node",
              "COUNT:positive",
            ),
          },
        }),
        sparse: entry("non-zero values in the sparse vectors of a row", "COUNT:positive"),
        bm25: entry("whether the text in `scalars` has an index for full-text search", "on | off", {
          default: "`off`",
        }),
        collections: entry("number of collections that share the vectors", "COUNT:amount", {
          default: "one",
        }),
        scalars: entry("size of the scalar fields of each vector", "SIZE:byte-size", {
          default: "`0B`",
        }),
        qps: entry(
          "queries per second, for information only: no sizing rule uses them",
          "COUNT:amount",
        ),
      },
    },
  ),
  config: entry("Milvus configuration, as keys of milvus.yaml", "file FILE:path |", {
    default: "the values in milvus.yaml of the Milvus version",
    example: "config { proxy.maxNameLength 128 }",
    child: "merges",
    open: entry(
      "a key of milvus.yaml; `file secret` mounts an entry of a Secret and sets the key to its path",
      `file ${secret} ENTRY:secret-key | ${secret} KEY:text | ${orOptionalEnv("VALUE:config-value…")}`,
      {
        keyword: "configuration",
        list: "values",
      },
    ),
  }),
  "data-check": entry("whether Milvus starts only with stores that belong together", "on | off", {
    default: "on, except with `defaults chart`",
    example: "data-check off",
  }),
  authorization: entry("whether clients must log in to Milvus", "on | off", {
    default: "`off`",
    example: 'authorization on { root secret "milvus-root" }',
    child: "merges",
    settings: {
      root: entry(
        "password of the Milvus user root. Without KEY, the key is `password`. `apply` creates a `generated` one",
        `${secret} KEY:secret-key | ${secret} | generated ${secret} | ` +
          "env VARIABLE:variable DEFAULT:optional-text | env VARIABLE:variable",
        {
          holds: "password",
          change: [
            newValue,
            "Run `milvusc apply --set-root-password`. Clients need the new password at once.",
          ],
        },
      ),
      management: entry(
        "whether port 9091 accepts management requests without a password. Probes and metrics stay open",
        "open | closed",
        {
          default: "closed, if the Milvus version can close it",
          example: "authorization on { root secret milvus-root; management open }",
        },
      ),
    },
  }),
  tls: entry(
    "TLS for clients, with a server certificate only or also with client certificates. REST moves to port 8080",
    "server | mutual | off",
    {
      default: "`off`",
      example: 'tls server { certificate secret "milvus-tls" }',
      child: "merges",
      settings: {
        certificate: entry(
          "Secret with certificate and key of the server (`tls.crt`, `tls.key`)",
          secret,
          { change: [changeFiles, restartMilvus("restart")] },
        ),
        ca: entry(
          "Secret with the CA that signs client certificates, which Attu trusts too (`ca.crt`)",
          secret,
        ),
      },
    },
  ),
  registry: entry(
    "your own registry for the default images; with UPSTREAM, only for images from that registry",
    "UPSTREAM:host-name REGISTRY:registry | REGISTRY:registry",
    { example: 'registry "quay.io" "registry.example.com/quay"', keyBy: ["upstream"] },
  ),
  host: entry(
    "name of the host, or of the Kubernetes cluster, that this cluster runs on",
    "HOST:text",
    {
      example: 'host "laptop"',
    },
  ),
  allow: entry(
    "suppresses a warning, or accepts that data is left behind, with a reason",
    "CODE:code for COMPONENT:member REASON:text | CODE:code REASON:text",
    { example: 'allow single-replica "a trial"', keyBy: ["code", "component"] },
  ),
  target: entry("settings for one output format", "TARGET:target", {
    example: "target compose { project demo }",
    keyBy: ["target"],
    child: "merges",
    settingsBy: targetBlocks,
  }),
} satisfies Entries;

/** The name of a setting in a `target` block. */
export type TargetKeyword = NamesIn<typeof targetBlocks>;

/** The name of any statement or setting. Look-ups take this type, so that `tsc` finds a misspelt name. */
export type Keyword =
  | NamesIn<typeof statements & { role: typeof roleStatement }>
  | TargetKeyword
  | NonNullable<Entry["keyword"]>;

export const modes = ["standalone", "distributed"] as const;
export const environments = ["development", "test", "production"] as const;
