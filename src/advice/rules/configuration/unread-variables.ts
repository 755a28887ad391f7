/** Which variables Milvus, its stores and Attu do not read, in programs and in YAML files alike. */

import { suggest } from "../../../base/diagnostics/suggest.ts";
import { findKey, keyOfVariable } from "../../../catalog/configuration.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { isReleaseAtLeast, releaseOf } from "../../../catalog/images.ts";
import {
  bitnamiVariables,
  etcdFlags,
  flagOfVariable,
  isEtcdFlag,
  variableOfFlag,
} from "../../../catalog/options.ts";
import { isOnlyForBitnami } from "../../../catalog/stores/retention.ts";
import { isAtLeast, lineOf, lines, mayHaveNewKeys } from "../../../catalog/version.ts";

/** Names that are meant for Milvus. Any other variable may be read by a library or the runtime. */
const meantForMilvus = [
  /^(?:ETCD|MINIO|PULSAR|KAFKA|ROCKSMQ|MQ|COMMON|LOG|QUOTA|KNOWHERE|GPU|TLS|META\w*|STREAMING|TRACE)[_.]/i,
  /^(?:ROOT|DATA|QUERY|INDEX|MIX)_?(?:COORD|NODE)[_.]/i,
  /^(?:MILVUS|PROXY|NATSMQ|WOODPECKER|LOCAL_?STORAGE|S3|STORAGE|SECURITY|DATA|QUOTA_?AND_?LIMITS)[_.]/i,
  /(?:^|_)(?:CACHE|QUEUE|EMBED\w*|STANDALONE|CLUSTER|AUTH\w*|INDEX|SEGMENT|SEARCH|MMAP|ENABLE|TIMEZONE|MAX)(?:_|$)/,
  /(?:^|_)(?:MODE|DIR|PORT|ADDRESS|ENDPOINTS?|LEVEL|SIZE|LIMIT|TIMEOUT|THREADS?|MEMORY|CONFIG|TYPE|USERNAME|PASSWORD)$/,
  /_PATH$/,
];

/** What Milvus reads beside its keys, and what its libraries and the platform read. */
const readAnyway = [
  /^MILVUS_(?:SERVER_LABEL_|STREAMING_SERVICE_|OPERATOR_|ENABLE_PPROF|CONF(?:IG_REFRESH)?_|NAME$)/,
  // The logins of embedding providers (milvus-io/milvus internal/util/function).
  /^MILVUS_(?:(?:OPENAI|COHERE|DASHSCOPE|SILICONFLOW|VOYAGEAI|YC)_API_KEY$|AZURE_OPENAI_|BEDROCK_|GOOGLE_)/,
  /^(?:LOCAL_STORAGE_SIZE|DEPLOY_MODE|MEM_LIMIT|METRICS_PORT)$/,
  /^(?:AWS|AZURE|GOOGLE|GCP|ALIBABA|TKE|HUAWEICLOUD|NVIDIA|CUDA|OMP|MKL|MALLOC|OTEL|DD|XDG|MILVUSAI|GRPC_GO)_/,
  /^(?:LD|SSL|OPENSSL|OPENBLAS|KRB5|ASAN|GLOG|NCCL|JAEGER|HF|POD|K8S|KUBERNETES)_/,
  // The script of the data check reads this one.
  /^DATA_CHECK_SECONDS$/,
  // Other containers read these from outside: nginx-proxy and Coolify.
  /^(?:VIRTUAL|LETSENCRYPT|SERVICE)_/,
];

/** Keys that people mean by names which other programs use. */
const meantKeys: readonly (readonly [RegExp, string])[] = [
  [/^MINIO_(?:ACCESS_KEY|ROOT_USER)$/, "minio.accessKeyID"],
  [/^MINIO_(?:SECRET_KEY|ROOT_PASSWORD)$/, "minio.secretAccessKey"],
  [/^MINIO_BUCKET$/, "minio.bucketName"],
  [/^MINIO_(?:ENDPOINT|HOST)$/, "minio.address"],
  [/^ETCD_(?:ENDPOINT|ADDRESS|HOST)$/, "etcd.endpoints"],
  [
    /(?<!ETCD_)AUTH(?:ORIZATION|ENTICATION)?_?ENABLED?$|ENABLE_AUTH/i,
    "common.security.authorizationEnabled",
  ],
  [/^(?:MILVUS_)?STORAGE_TYPE$/, "common.storageType"],
  [/^MINIO_(?:SECURE|SSL)$/, "minio.useSSL"],
  [/^KAFKA_(?:ADDRESS|BROKERS|BOOTSTRAP_SERVERS)$/, "kafka.brokerList"],
  [/^(?:MILVUS_|ROOT_|MILVUS_ROOT_)PASSWORD$/, "common.security.defaultRootPassword"],
  [/^MESSAGE_QUEUE(?:_TYPE)?$/, "mq.type"],
];

/** Undefined if Milvus reads the variable, or if it may be for something else. `meant` is the key that was meant. */
export function unreadByMilvus(
  name: string,
  version: string | undefined,
): { readonly meant: string | undefined } | undefined {
  // The patterns come first, so that the table of keys is loaded only for a suspect name.
  if (!meantForMilvus.some((pattern) => pattern.test(name)) || keyOf(name, version))
    return undefined;
  if ((version ? [lineOf(version)] : lines).some(({ ownVariables }) => ownVariables.includes(name)))
    return undefined;
  const meant =
    keyOf(name.replace(/^MILVUS_(?:CONF_)?/, ""), version) ??
    meantKeys.find(([pattern]) => pattern.test(name))?.[1];
  if (meant === undefined && readAnyway.some((pattern) => pattern.test(name))) return undefined;
  return { meant: meant && keyOf(meant, version) };
}

function keyOf(name: string, version: string | undefined): string | undefined {
  const isListed = version !== undefined && !mayHaveNewKeys(version);
  // A patch that is newer than the table of its line may have keys of later lines.
  const later = lines.map(({ newest }) => newest).filter((one) => isAtLeast(one, version ?? one));
  for (const one of [...(version ? [version] : []), ...(isListed ? [] : later)]) {
    const found = findKey(one, keyOfVariable(name, one)) ?? findKey(one, name);
    if (found !== undefined && !found.key.unread) return found.key.name;
  }
  return undefined;
}

export interface IgnoredVariable {
  readonly because: string;
  /** The release is newer than the table of keys, and may read the variable after all. */
  readonly mayBeNew?: boolean;
  readonly dataWarning?: string | undefined;
  readonly help?: string | undefined;
}

/** Why the usual image of etcd, MinIO, Kafka or Attu ignores a variable. Undefined if it may read it. */
export function unreadByOther(name: string, image: string): IgnoredVariable | undefined {
  if (isOnlyForBitnami(name, image))
    return {
      because:
        "only Bitnami's Kafka image reads KAFKA_CFG_ variables, and this is the Apache image",
      help:
        "Remove the variable. If you renamed it for the Apache image, it would take effect, and an age or size " +
        "limit would then delete messages, including ones that Milvus hasn't flushed.",
    };

  const origin = originOf(image);
  if ((origin === "etcd" || origin === "minio") && bitnamiVariables.test(name))
    return { because: "only Bitnami's images read it" };
  if (origin === "etcd") return unreadByEtcd(name);
  const login = {
    MINIO_ACCESS_KEY_ID: "MINIO_ROOT_USER",
    MINIO_SECRET_ACCESS_KEY: "MINIO_ROOT_PASSWORD",
  }[name];
  if (origin === "minio" && name.startsWith("MINIO_") && login)
    return {
      because: "it's a Milvus variable, not a MinIO one",
      help: `MinIO's equivalent is ${login}.`,
    };
  if (origin === "minio")
    return /^MINIO_(?:BUCKET|USE_|PASSWORD|(?:USER|HOST|(?:\w+_)?PORT)$)/.test(name)
      ? { because: "MinIO doesn't read it" }
      : undefined;
  if (
    !/(?:^|\/)zilliz\/attu:v?\d/.test(image) ||
    !/^MILVUS_(?:UR[IL]|HOST|PORT|ADDRESS)$/.test(name)
  )
    return undefined;
  const own = isReleaseAtLeast(releaseOf(image), "3.0") ? "MILVUS_ADDRESS" : "MILVUS_URL";
  const help = `Set ${own} to Milvus's host and port.`;
  return name === own ? undefined : { because: `Attu ${releaseOf(image)} doesn't read it`, help };
}

function unreadByEtcd(name: string): IgnoredVariable | undefined {
  if (/^[a-z]/.test(name) && !name.endsWith("_proxy"))
    return { because: "etcd only reads options from variables that start with ETCD_" };
  const flag = flagOfVariable(name);
  if (!/^ETCD_(?!UNSUPPORTED_ARCH|CLIENT_DEBUG|VER)/.test(name) || isEtcdFlag(flag))
    return undefined;
  const near = suggest(flag, etcdFlags());
  return {
    because: "etcd has no such option",
    help: near && `Did you mean ${variableOfFlag(near.name)}?`,
  };
}
