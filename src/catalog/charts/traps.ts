/** Limits of the Milvus chart and the operator. The emitters respect them, and `check` finds files that do not. */

/** Keys that the chart's MinIO and the operator require in the Secret with the login (minio templates/_helpers.tpl). */
export const objectKeys = { user: "accesskey", password: "secretkey" } as const;

/** Keys of the Secret with the login for Kafka (milvus-operator pkg/controllers/deployments.go @1.3.8). */
export const brokerKeys = { user: "username", password: "password" } as const;

/** Maximum length of a StatefulSet name. Its pods get the label value `NAME-HASH`, which must fit in 63 characters. */
export const longestStatefulName = 52;

/**
 * Release names must not start with this, or Kubernetes injects `MINIO_…` Service variables into every pod. Milvus
 * reads `MINIO_PORT` as a setting, and MinIO exits on unknown variables (zilliztech/milvus-helm #99).
 */
export const reservedPrefix = "minio";

/** Values that the chart inserts into YAML without quotes (templates/config.tpl). */
export const unquotedTexts: readonly (readonly [section: string, keys: readonly string[]])[] = [
  ["minio", ["accessKey", "secretKey", "bucketName", "rootPath", "region"]],
  [
    "externalS3",
    ["host", "accessKey", "secretKey", "bucketName", "rootPath", "cloudProvider", "region"],
  ],
  ["externalPulsar", ["host", "namespace", "tenant"]],
  ["externalKafka", ["brokerList", "securityProtocol", "mechanisms", "username", "password"]],
  ["externalEtcd", ["endpoints"]],
];

/** Sections that earlier charts deploy by default, with the first chart that does not. */
export const offSince: Readonly<Record<string, string>> = {
  rootCoordinator: "4.2.4",
  queryCoordinator: "4.2.4",
  dataCoordinator: "4.2.4",
  indexCoordinator: "4.2.4",
  pulsar: "4.2.27",
  indexNode: "5.0.0",
};
