/**
 * Decides which values a report or a plan may print. Both end up in CI logs and pull requests, and a secret can have
 * any name. So a value is printed only if it belongs to a key, variable or field that is known to hold no secret.
 */

import { hideValue } from "../../base/diagnostics/secrets/hide.ts";
import { findKey } from "../../compiler/catalog/configuration.ts";
import { etcdFlags } from "../../compiler/catalog/options.ts";
import { lines } from "../../compiler/catalog/version.ts";

function anyOf(names: string): RegExp {
  return new RegExp(`^(?:${names.trim().split(/\s+/).join("|")})$`);
}

/** The variables of Go, Java and the stores. Milvus keys and etcd options are looked up in the catalog. */
const publicVariables = anyOf(`
  TZ LANG GOGC GOMAXPROCS GOMEMLIMIT OMP_NUM_THREADS (?:CUDA|NVIDIA)_VISIBLE_DEVICES NO_PROXY no_proxy
  DEPLOY_MODE LOCAL_STORAGE_SIZE MILVUSCONF MILVUS_URL CLUSTER_ID PULSAR_MEM PULSAR_GC BOOKIE_MEM KAFKA_HEAP_OPTS
  MINIO_(?:BROWSER|FS_OSYNC|REGION_NAME|PROMETHEUS_AUTH_TYPE|ERASURE_SET_DRIVE_COUNT|STORAGE_CLASS_STANDARD)
  KAFKA_(?:CFG_)?(?:LOG_RETENTION_(?:BYTES|HOURS|MS)|MESSAGE_MAX_BYTES|NUM_PARTITIONS|MIN_INSYNC_REPLICAS)
  KAFKA_(?:CFG_)?(?:DEFAULT_REPLICATION_FACTOR|REPLICA_FETCH_MAX_BYTES|LOG_FLUSH_INTERVAL_MESSAGES)
  (?:PULSAR_PREFIX_)?(?:maxMessageSize|nettyMaxFrameSizeBytes|defaultRetention(?:TimeInMinutes|SizeInMB))`);

/** The fields of Kubernetes, Compose and the charts whose text is a name, an address or one of a few choices. */
const publicFields = anyOf(String.raw`
  image images tag repository registry imageRegistry \w*[pP]ullPolicy pull_policy version the\schart
  restart restartPolicy type mode kind protocol scheme operator effect topologyKey whenUnsatisfiable driver
  name namespace \w+(?:Class|Account|Claim|Container)Name \w*[nN]ameOverride claimName container_name hostname
  storageClass existingClaim accessModes? mountPath subPath source target host hosts address endpoints clusterIP
  loadBalancerIP loadBalancerSourceRanges externalTrafficPolicy dnsPolicy deletionPolicy podManagementPolicy
  imageUpdateMode schedule timeZone level format messageQueue msgStreamType bucketName rootPath region
  cloudProvider tenant brokerList heapOpts autoCompactionMode cap_add cap_drop security_opt network_mode aliases`);

/** A field whose name ends like this holds an amount, if its value looks like one. */
const amountField = new RegExp(
  "(?:cpus?|memory|gpu|storage|size|limit|reservation|replicas|count|ports?|published|seconds|timeout|interval|" +
    "period|retries|threshold|retention|hours|bytes|age|backups|length|surge|available|user|group|percentage|" +
    "value|weight|skew|soft|hard)$",
  "i",
);
const amount = /^-?\d+(?:\.\d+)?(?:[a-zA-Z]{1,2}|%)?$|^(?:\d+[hms])+$/;

/** In these sections, users choose the names, so the name of a field says nothing about its value. */
const namedByUser = anyOf(String.raw`
  env environment extraEnv\w* data stringData binaryData configData config conf extraConfigFiles args options
  driver_opts \w*[aA]nnotations \w*[lL]abels USER_YAML .*[._]ya?ml`);

/** These sections have only labels of nodes and pods, or the mounts and ports of a container. */
const publicSections = /^(?:nodeSelector|matchLabels|selector|volumes|ports)$/;
const standardLabel = /^(?:app\.kubernetes\.io\/|helm\.sh\/chart$)/;

/** A switch or an empty value cannot be a secret under any name. */
const switchOrEmpty = /^(?:true|false|null|""|\[\]|\{\})?$/;

/** Returns whether the value of an environment variable, or of a key in Milvus' configuration, may be printed. */
export function isPublicSetting(name: string, text: string): boolean {
  if (switchOrEmpty.test(text)) return true;
  return isKnownSetting(name, text) && hideValue(name, text) === text;
}

/** Returns whether the value at this path of a manifest, a Compose service or Helm values may be printed. */
export function isPublicField(path: readonly string[], text: string): boolean {
  if (switchOrEmpty.test(text)) return true;
  if (hideValue(path.join("."), text) !== text) return false;

  const section = path.findIndex((key) => namedByUser.test(key));
  if (section !== -1) {
    const file = path.findLastIndex((key) => /[._]ya?ml$/i.test(key));
    const name = path.slice(Math.max(section, file) + 1).join(".");
    return standardLabel.test(name) || isPublicSetting(name, text);
  }

  const field = path.at(-1) ?? "";
  if (publicFields.test(field) || publicSections.test(path.at(-2) ?? "")) return true;
  return amount.test(text) && amountField.test(field);
}

function isKnownSetting(name: string, text: string): boolean {
  if (publicVariables.test(name)) return true;

  const etcdOption = /^ETCD_(\w+)$/.exec(name)?.[1]?.toLowerCase().replaceAll("_", "-");
  if (etcdOption !== undefined && etcdFlags().includes(etcdOption))
    return !etcdOption.includes("token");

  const written = name.replace(/^MILVUS_CONF_/, "");
  return lines.some((line) => {
    const found = findKey(line.name, written);
    // The address of a model provider or a tracing service can have a token in its path.
    if (found === undefined || found.key.name.endsWith(".url")) return false;

    // Users choose the keys inside a map or a JSON text, such as those of `credential`.
    const isFreeForm = found.isWithin || found.key.type === "map" || found.key.type === "json";
    return !isFreeForm || (amount.test(text) && !found.key.name.startsWith("credential"));
  });
}
