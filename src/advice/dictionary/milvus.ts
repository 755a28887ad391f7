/** The dictionary's words for what the chart and the operator say about Milvus, its stores and its operation. */

import { storeLoginNote } from "../../compiler/bind/placeholders.ts";
import { authorizationSwitch, chartMonitor, monitorSettings, rootSecret } from "./conversions.ts";
import type { Term } from "./term.ts";
import { userIdNote } from "./topics/access.ts";

export const milvusTerms: readonly Term[] = [
  {
    words: "| labels additionalLabels selector",
    in: "monitor",
    write: "monitor > label $KEY $VALUE",
  },
  { words: "| namespace", in: "monitor", write: "monitor > from $NAMESPACE" },
  {
    words: "ServiceMonitor | PodMonitor PrometheusRule metrics monitoring metricLabels",
    write: "monitor { from NAMESPACE; label KEY VALUE }",
    convert: monitorSettings,
    note:
      "On Compose, this adds Prometheus and Grafana. On Kubernetes, it connects Milvus to your own Prometheus " +
      "(see `milvusc explain monitoring`).",
    alternative: chartMonitor,
  },
  { words: "| uid gid user-id non-root", note: userIdNote },
  {
    words: "| ipv6 dual-stack",
    note:
      "On Compose, put an IPv6 address in brackets: `expose client [::1]:19530`. On Kubernetes, see `milvusc " +
      "explain ipFamilyPolicy`.",
  },
  {
    words: "| bulk-insert bulk-import bulk-load BulkWriter",
    note:
      "Bulk import needs no setting, but the client must upload its files to the Milvus bucket. On Compose, " +
      "`expose minio 127.0.0.1:9000` makes MinIO reachable from the host.",
  },
  {
    words: "schedule | CronJob cron",
    write: 'backup "$SCHEDULE" { … }',
    note:
      'Its block needs a destination, such as `to s3 "HOST:PORT" { bucket BUCKET; credentials secret NAME }`, or ' +
      '`to "./backups"` on Compose.',
  },
  { words: "| retention retain", in: "backup", write: "backup > keep $COUNT" },
  {
    words: "extraConfigFiles | customConfigMap user.yaml extraConfig",
    write: 'config file "user.yaml"',
    note: "You can also set individual keys with `config { KEY VALUE }`.",
  },
  {
    words: "| log logLevel",
    write: "config > log.level $LEVEL",
    note: "To keep log files after the pods are gone, see `milvusc explain log-files`.",
  },
  {
    words: "externalS3",
    write: 'external s3 "$ENDPOINT" { bucket $BUCKET }',
    fields: { ENDPOINT: "host endpoint", BUCKET: "bucketName bucket" },
    note: "The address must include a port, such as `:443`.",
  },
  { words: "| externalGcs", write: 'external gcs "storage.googleapis.com:443" { bucket BUCKET }' },
  { words: "| externalEtcd", write: 'external etcd "$ENDPOINT"' },
  {
    words: "| externalKafka",
    write: 'external kafka "$ENDPOINT"',
    fields: { ENDPOINT: "brokerList" },
  },
  { words: "| externalPulsar", write: 'external pulsar "$ENDPOINT"' },
  { words: "| bucketName", in: "external", write: "external KIND > bucket $BUCKET" },
  { words: "| useSSL ssl", in: "external", write: "external KIND > tls on" },
  {
    words: "| sasl-mechanism mechanisms",
    in: "external",
    write: "external KIND > sasl $MECHANISM",
  },
  {
    words: "| host port address endpoints brokers brokerList",
    in: "external",
    note: 'Put the address after the product: `external s3 "HOST:PORT" { … }`.',
  },
  {
    words: "| existingSecret secretRef secretName secret password rootPassword key",
    in: "authorization root",
    write: 'authorization on > root secret NAME "KEY"',
    convert: rootSecret,
  },
  {
    words: "| auth authentication authorizationEnabled",
    write: "authorization on",
    convert: authorizationSwitch,
    keepsBlock: true,
  },
  {
    words: "| rootPassword defaultRootPassword rootPasswordSecret rootSecret",
    write: 'authorization on > root secret NAME "KEY"',
    convert: rootSecret,
  },
  {
    words: "| existingSecret secretRef secret",
    in: "external storage to",
    note:
      "Use `credentials secret NAME`, with the name of your Secret. If its entries aren't called `accesskey` and " +
      '`secretkey`, add their names, as in `{ keys "username" "password" }`.',
  },
  {
    words: "| user username password auth accessKey secretKey",
    in: "external storage to",
    note: `Replace the credentials with \`credentials secret NAME\`. ${storeLoginNote}`,
  },
  {
    words: "ExternalSecret existingSecret | SealedSecret secretStoreRef",
    note:
      "Let your own tool create the Secret, and refer to it with `credentials secret NAME` or `root secret " +
      'NAME "KEY"`. See `milvusc explain other-tools`.',
  },
  { words: "messageQueue | msgStreamType", write: "storage $PRODUCT" },
  { words: "| pulsarv3", write: "storage pulsar(3)" },
  {
    words: "| streaming streamingMode",
    note: "Remove this setting. It is determined by the Milvus version.",
  },
  { words: "| replicaResourceGroups resourceGroups", write: "group NAME > querynode x2" },
  {
    words: "| cdc",
    note: "milvusc adds this role automatically when you set up a standby cluster. See `milvusc explain standby`.",
  },
  ...["mix", "root", "data", "query", "index"].map((kind) => ({
    words: `| ${kind}Coordinator`,
    write: `${kind}coord { … }`,
  })),
  {
    words: "| release",
    in: "target",
    note: "Remove this setting, because only `target helm` has a release. `target operator` has `name` instead.",
  },
  {
    words: "| kubernetes kubeVersion kubernetesVersion",
    in: "target",
    write: "target k8s > version $MINOR_VERSION",
  },
  { words: "| releaseName", write: "target helm > release $NAME" },
  { words: "| chartVersion targetRevision", write: "target helm > chart $VERSION" },
  {
    words: "| mode",
    in: "cluster target",
    note: "Put the mode after the cluster's name: `cluster NAME distributed <`.",
  },
  {
    words: "| name",
    in: "cluster",
    note: "Put the name after `cluster`: `cluster NAME distributed <`.",
  },
  { words: "| all", in: "cluster", note: "Put settings for all Milvus roles in `roles { … }`." },
  {
    words: "| components workers",
    note: "Give each component its own statement, such as `proxy x2`.",
  },
];
