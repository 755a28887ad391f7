/**
 * All statements and settings of the language. Binding, suggestions, the reference, `milvusc explain`, editor grammars,
 * completion and the program generator of the tests use this table. Roles and products come from the catalogue.
 */

import { targetBlocks } from "./blocks.ts";
import { authorization, tls, user } from "./client-security.ts";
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
import { workload } from "./workload.ts";

export { roleStatement };

export const statements = {
  milvus: entry("the Milvus version to deploy", "VERSION:version", {
    default: "the newest stable release that milvusc knows",
    example: "milvus 2.6.27",
  }),
  environment: entry(
    "what the cluster is used for, which determines how strict the checks are",
    "development | test | production",
    { default: "`development`", example: "environment production" },
  ),
  tuning: entry(
    "`small` makes a small cluster start faster and use less CPU. It has 2 message channels instead of 16, so a " +
      "collection can have at most 2 shards. Query nodes get their segments sooner after a restart, and health " +
      "checks run more often. Your own `config` and `healthcheck` take precedence. Choose it before the first " +
      "start, because Milvus can add channels later, but can't remove them",
    "small | off",
    { default: "`off`", example: "tuning small" },
  ),
  survive: entry(
    "the failure that writes and searches must survive: one process, or one of COUNT hosts or zones (3 by default)",
    "process | host of COUNT:positive | host | zone of COUNT:positive | zone | off",
    { default: "`off`", example: "survive host of 5" },
  ),
  roles: entry(
    "default settings for all Milvus roles, which each role's own block can override",
    "",
    {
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
    },
  ),
  group: groupStatement,
  storage: entry(
    "dependencies to deploy: metadata store, object store and message queue",
    "PRODUCT:product",
    {
      default:
        "etcd, MinIO and the message queue recommended for the Milvus version, with one replica each",
      details: [
        "If you set `image` for SeaweedFS, it must be 4.18 or later. Releases before 4.43 can lose data.",
        "With `storage woodpecker(4)`, Woodpecker puts the object store's password into YAML without quotes. " +
          "The password must therefore start with a letter or digit, contain no spaces, and not end with a " +
          "colon.",
        "MinIO and Kafka report that they're ready before they can serve requests. On Kubernetes 1.34 and " +
          "later, their pods therefore restart at least 30 seconds apart. The `k8s` target always includes that " +
          "pause. With Helm, `milvusc apply` and `gitops` add it, but a plain `helm upgrade` doesn't. With the " +
          "operator, only `milvusc apply` adds it.",
      ],
      example: "storage minio(4) { disk 500Gi }, etcd(3), kafka(3)",
      list: "items",
      child: "merges",
      settings: {
        ...sizes,
        ...common,
        version: entry(
          "version of the data store, using its default image. Helm and the operator choose their own etcd " +
            "and Kafka versions",
          "RELEASE:release",
          {
            default: "the version that milvusc recommends for your Milvus version",
            example: "storage etcd(3) { version 3.5.35 }",
            inPlaceOf: "image",
          },
        ),
        credentials: ownCredentials("the default credentials from MinIO's documentation", [
          newValue,
          "On Compose, run `milvusc apply`. On Kubernetes, restart all object store pods at the same time, " +
            'and then restart Milvus. For the commands, see "Change a Secret" in `milvusc explain passwords`.',
        ]),
        sync: entry(
          "flush each write to disk before acknowledging it, so a power failure can't lose acknowledged rows. " +
            "`off` keeps the image's default behavior",
          "on | off",
          {
            acceptsRisk: true,
            details: [
              "On Compose and `k8s`, `sync on` also protects a new bookie's identity and Kafka's " +
                "`bootstrap.checkpoint`.",
            ],
            default:
              "on. You must set it explicitly for a replicated object store that stores Woodpecker's log",
          },
        ),
        heal: entry(
          "for MinIO and Silo with several replicas: makes each server catch up on the writes that it missed " +
            "while it was down",
          "on | off",
          {
            acceptsRisk: true,
            default:
              "on, if the object store's image and layout support it. You must set it explicitly if the " +
              "object store stores Woodpecker's log",
          },
        ),
        "journal-disk": entry(
          "for Pulsar with several replicas: size of each bookie's journal disk, in addition to `disk`",
          "AMOUNT:quantity",
          {
            default: "50Gi",
            details: [
              "With Helm and the operator, milvusc adds `disk` and `journal-disk` together, and gives 80% to the " +
                "data and 20% to the journal.",
            ],
          },
        ),
        "zookeeper-disk": entry(
          "for Pulsar with several replicas: disk size of each ZooKeeper server",
          "AMOUNT:quantity",
          { default: "30Gi" },
        ),
        "cluster-name": entry(
          "for Kafka and Pulsar: the cluster name that they were first started with, which is recorded in " +
            "their data",
          "NAME:name",
          { default: "the name of the cluster" },
        ),
      },
    },
  ),
  external: entry(
    "existing dependencies to connect to. A child cluster can omit the addresses and inherit its parent's",
    "KIND:external-kind ENDPOINTS:endpoint… | KIND:external-kind",
    {
      example:
        'external s3 "s3.eu-central-1.amazonaws.com:443" { bucket milvus; region eu-central-1 }',
      list: "values",
      child: "merges",
      settings: {
        "root-path": entry(
          "prefix for all of this cluster's data in the external service",
          "PATH:text",
        ),
        bucket: entry("bucket in the object store", "BUCKET:bucket"),
        region: entry("region of the object store", "REGION:text"),
        tls: entry("whether to connect to the external service with TLS", "on | off", {
          default: "`on` for an object store on port 443, otherwise `off`",
          settings: {
            certificate: entry(
              "Secret with the client certificate and key that Milvus presents to etcd (`tls.crt`, `tls.key`)",
              secret,
              { change: [changeFiles, restartMilvus("restart")] },
            ),
            ca,
            verify: entry(
              "for S3 with `ca`: whether Milvus verifies the certificate when it transfers segments and indexes",
              "on | off",
              { default: "`on`", acceptsRisk: true },
            ),
          },
        }),
        sasl: entry(
          "SASL mechanism that Milvus uses to authenticate to Kafka",
          "PLAIN | SCRAM-SHA-256 | SCRAM-SHA-512",
        ),
        credentials: credentials("none, so Milvus uses the cloud identity of its pod or host", [
          "Create a second user or key in the external service, so the old and new credentials both work.",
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
    "prefix for this cluster's keys, objects and topics in every `external` data store that doesn't set its " +
      "own `root-path`",
    "PREFIX:name",
    {
      default:
        "the Milvus defaults, which are `by-dev` for keys and topics and `files` for objects",
      example: 'external etcd "etcd.example.com:2379"; root-path acme',
    },
  ),
  "standby-of": standbyOf,
  attu: entry("Attu, the web UI for Milvus", "| off", {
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
        "with `tls mutual`: Secret with the client certificate and key that Attu presents to Milvus " +
          "(`tls.crt`, `tls.key`)",
        secret,
      ),
    },
  }),
  monitor,
  backup,
  expose: entry(
    "publishes an endpoint outside the cluster. If you use port 0, Docker chooses a free port",
    [
      "WHAT:endpoint-name off",
      "WHAT:endpoint-name env VARIABLE:variable PORT:host-port",
      "WHAT:endpoint-name PORT:host-port and MORE:host-port…",
      "WHAT:endpoint-name PORT:host-port",
    ].join(" | "),
    {
      default:
        "the client port, reachable from this host only. On Kubernetes, `clients` controls who can connect",
      example: "expose minio.console 127.0.0.1:9001",
      keyBy: ["what"],
      acceptsRisk: true,
    },
  ),
  network: entry(
    "a network, and the components that can connect to each other over it",
    "NAME:name internal | NAME:name",
    {
      default: "`backend` for all components, and `frontend` for those with published ports",
      details: [
        "On Kubernetes, members of an `internal` network can still use DNS, and Prometheus and the operator " +
          "can still reach them.",
      ],
      example: "network frontend { members proxy }; network backend internal { members all }",
      keyBy: ["name"],
      child: "replaces-all",
      settings: {
        members: entry(
          "components on this network, excluding any listed after `except`",
          memberForms,
          {
            list: "values",
          },
        ),
        mtu: entry("maximum packet size on the network, in bytes", "BYTES:mtu"),
      },
    },
  ),
  healthcheck,
  logging,
  "log-files": logFiles,
  workload,
  config: entry("Milvus settings, using the keys from milvus.yaml", "file FILE:path |", {
    default: "the defaults in your Milvus version's milvus.yaml",
    details: [
      "Keys that determine where the data is stored, such as `etcd.rootPath`, aren't allowed in the block " +
        'of `config file "milvus.yaml" { … }`.',
      "If a key such as `log.file.rootPath` specifies a folder, the files in it are lost when Kubernetes " +
        "replaces the pod.",
    ],
    example: "config { proxy.maxNameLength 128 }",
    child: "merges",
    open: entry(
      "a milvus.yaml key. `file secret` mounts one entry of a Secret as a file, and sets the key to that " +
        "file's path",
      `file ${secret} ENTRY:secret-key | ${secret} KEY:text | ${orOptionalEnv("VALUE:config-value…")}`,
      {
        keyword: "configuration",
        list: "values",
      },
    ),
  }),
  "data-check": entry(
    "whether to check at startup that the data in etcd, the object store and the message queue matches, and " +
      "keep Milvus from starting if it doesn't",
    "on | off",
    {
      default: "on, except with `defaults chart`",
      example: "data-check off",
    },
  ),
  authorization,
  user,
  tls,
  registry: entry(
    "pull the default images from your own registry. With UPSTREAM, this only applies to images from that registry",
    "UPSTREAM:host-name REGISTRY:registry | REGISTRY:registry",
    { example: 'registry "quay.io" "registry.example.com/quay"', keyBy: ["upstream"] },
  ),
  host: entry("name of the host or Kubernetes cluster that this cluster runs on", "HOST:text", {
    example: 'host "laptop"',
  }),
  allow: entry(
    "suppresses a warning, or accepts a change that leaves data behind. You must give a reason",
    "CODE:code for COMPONENT:member REASON:text | CODE:code REASON:text",
    { example: 'allow single-replica "a trial"', keyBy: ["code", "component"], acceptsRisk: true },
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
