/**
 * Decides which values milvusc may print. Its output ends up in CI logs and pull requests, and a secret can have any
 * name. So a value is printed only if it belongs to a key, variable or field that is known to hold no secret.
 */

import { hideValue, placeholder } from "../base/diagnostics/secrets/hide.ts";
import { isPublicValue } from "../base/diagnostics/secrets/names.ts";
import { type ConfigurationKey, findKey } from "./configuration.ts";
import { etcdFlags, flagOfVariable } from "./options.ts";
import { lines } from "./version.ts";

function anyOf(names: string): RegExp {
  return new RegExp(`^(?:${names.trim().split(/\s+/).join("|")})$`);
}

/**
 * The variables that milvusc generates or reads, and those of Go, Java and the stores. Milvus keys and etcd options are
 * looked up in the catalog. `is` is the entry of the ConfigMap in which the data check records the stores.
 */
const publicVariables = anyOf(String.raw`
  TZ LANG LC_ALL PATH LD_LIBRARY_PATH LD_PRELOAD SSL_CERT_(?:DIR|FILE) NODE_EXTRA_CA_CERTS POD_(?:NAME|INDEX|IP)
  (?:HTTPS?|NO|ALL)_PROXY (?:https?|no|all|grpc|no_grpc)_proxy AWS_(?:EC2_METADATA_DISABLED|(?:DEFAULT_)?REGION)
  NODE_ENV GOGC GOMAXPROCS GOMEMLIMIT OMP_NUM_THREADS (?:CUDA|NVIDIA)_VISIBLE_DEVICES
  COMPOSE_(?:FILE|PROFILES|PROJECT_NAME|PATH_SEPARATOR) DOCKER_VOLUME_DIRECTORY
  DEPLOY_MODE LOCAL_STORAGE_SIZE MEM_LIMIT METRICS_PORT MILVUSCONF MILVUS_SERVER_LABEL_RESOURCE_GROUP
  KNOWHERE_GPU_MEM_POOL_SIZE WOODPECKER_CLIENT_QUORUM_QUORUM_BUFFER_POOLS
  (?:\w+_)?MILVUS_(?:UR[IL]|HOST|HOSTNAME|ADDR|ADDRESS|ENDPOINT|SERVER|PORT|SECURE|SSL|TLS) MILVUS_USER(?:NAME)?
  DATA_CHECK(?:_(?:AFRESH|CA|DOES|RECORDED|SECONDS|STORES))? is MILVUSC_COMMAND COMMAND_TO_DELETE
  HAPROXY_CFG HEAL_(?:SCRIPT|SERVICE) RETENTION_SCRIPT GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH
  ATTU_(?:AUTH_MODE|DB_PATH|LOG_LEVEL) (?:ROOT_CERT|CERT_CHAIN|PRIVATE_KEY)_PATH ETCDCTL_(?:API|ENDPOINTS)
  CLUSTER_(?:ID|NAME) NODE_NAME ADVERTISE_(?:GOSSIP|SERVICE)_ADDR (?:SERVICE_)?SEEDS STORAGE_TYPE ZOOKEEPER_SERVERS
  MINIO_(?:BROWSER|BUCKET|DEFAULT_BUCKETS|FS_OSYNC|REGION_NAME|PROMETHEUS_AUTH_TYPE|CONFIG_ENV_FILE)
  MINIO_(?:(?:ROOT_USER|ROOT_PASSWORD|ACCESS_KEY|SECRET_KEY)_FILE|\w+_PORT_NUMBER|DATA_DIR|DISTRIBUTED_NODES)
  (?:MINIO|RUSTFS)_(?:ADDRESS|CONSOLE_ADDRESS|VOLUMES|ERASURE_SET_DRIVE_COUNT|STORAGE_CLASS_STANDARD)
  RUSTFS_(?:(?:NEW_BUCKET_)?DURABILITY_MODE|OBS_LOG_DIRECTORY) WEED_(?:LEVELDB2_DIR|MASTER_MAINTENANCE_SCRIPTS)
  WEED_GRPC_(?:CA|S3_CERT)
  KAFKA_(?:HEAP_OPTS|KRAFT_CLUSTER_ID|LOG4J_ROOT_LOGLEVEL)
  KAFKA_(?:CFG_)?(?:\w+_(?:BYTES|HOURS|MINUTES|MS|MESSAGES|FACTOR|PARTITIONS|REPLICAS|DIRS?)|MAX_REQUEST_SIZE)
  KAFKA_(?:CFG_)?(?:(?:ADVERTISED_)?LISTENERS|\w+_LISTENER_NAMES?|LISTENER_SECURITY_PROTOCOL_MAP|PROCESS_ROLES)
  KAFKA_(?:CFG_)?(?:CONTROLLER_QUORUM_VOTERS|ZOOKEEPER_CONNECT|(?:NODE|BROKER)_ID)
  PULSAR_MEM PULSAR_GC BOOKIE_MEM
  (?:PULSAR_PREFIX_)?(?:advertisedAddress|clusterName|dbStorage_\w+Size\w*|zooKeeperSessionTimeoutMillis)
  (?:PULSAR_PREFIX_)?(?:journalDirectory|(?:journal|ledger|index)Directories|data(?:Log)?Dir)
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
/**
 * The labels and annotations of Kubernetes, of the tools that install Milvus, of alerts and of milvusc. A hash
 * of the configuration would let somebody test guesses of its secrets.
 */
const standardLabel = anyOf(String.raw`
  milvusc[./](?!config$).* (?:(?:app|pod-security)\.kubernetes\.io|helm\.sh|argocd\.argoproj\.io)/.*
  [\w.]+\.fluxcd\.io/.* kube-score/.* kubernetes\.io/metadata\.name external-dns\.alpha\.kubernetes\.io/hostname
  release job-name summary description`);

/** Selectors and many annotations have a short word, a number or a component's name, which a plan must show. */
const labelWord =
  /^(?:[a-z]{1,10}|[A-Z]{1,5}|\d{1,5}|[a-z-]*(?:milvus|etcd|minio|pulsar|kafka|node|coord)[a-z-]*\d?)$/;

/** These sections hold environment variables, or the keys of Milvus' configuration. */
const settingSections = anyOf(String.raw`
  env environment extraEnv(?:Vars|s)? envVars httpHeaders configData USER_YAML (?:user|milvus|default)\.ya?ml`);

/** A switch, a level of logging, a small number or an amount with its unit cannot be a secret under any name. */
const harmlessValue = anyOf(String.raw`
  [Tt]rue [Ff]alse yes no on off null "" \[\] \{\} debug info warn error DEBUG INFO WARN ERROR
  -?\d{1,3} 0\.\d{1,3} \d{1,5}(?:[KMGT]i?B?|[kmg]b?|ms|[shd%])`);

/** The endings of names that say what a value is, each with the form that confirms it. */
const publicForms: readonly (readonly [name: RegExp, value: RegExp])[] = [
  [/port$/i, /^\d{1,5}$/],
  [/(?:path|dir|directory|file|home)$/i, /^\.?(?:\/[a-z._-]+\d?)+\/?$/],
  [
    /(?:ur[il]|host|hostname|addr|address|endpoints?|servers?|brokers)$/i,
    /^(?:(?:[a-z]+:\/\/)?[\w.-]+:\d{1,5}\/?(?:,|$))+$/,
  ],
];

/** Returns whether this key, below the key `parent`, has environment variables or the keys of Milvus. */
export function isSettingSection(key: string, parent = ""): boolean {
  if (key === "config") return parent === "spec";
  // In Compose, the keys of these sections are names.
  return (
    settingSections.test(key) && !/^(?:services|volumes|networks|configs|secrets)$/.test(parent)
  );
}

/** Returns the variable or Milvus key at this path of Helm values or of an object, or "" for a section of them. */
export function settingAt(path: readonly string[]): string | undefined {
  const section = path.findIndex((key, index) => isSettingSection(key, path[index - 1]));
  return section === -1 ? undefined : path.slice(section + 1).join(".");
}

/**
 * Returns whether milvusc knows what an environment variable, or a key in Milvus' configuration, holds. That may be a
 * password, which the name or the form of the value then shows. Any other value may be a secret as a whole.
 */
export function isKnownSetting(name: string, text: string): boolean {
  if (text === "" || harmlessValue.test(text) || isKnownName(name)) return true;
  if (publicForms.some(([ending, form]) => ending.test(name) && form.test(text))) return true;

  // Users choose the keys inside a map, such as those of `credential`.
  const map = findInAnyLine(name);
  return map?.type === "map" && amount.test(text) && map.name !== "credential";
}

/** Returns whether the value of an environment variable, or of a key in Milvus' configuration, may be printed. */
export function isPublicSetting(name: string, text: string): boolean {
  return isKnownSetting(name, text) && hideValue(name, text) === text;
}

/** Returns the value of a variable or a key, as the IR has it, with a placeholder for whatever may be secret. */
export function hideSetting(name: string, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((part) => hideSetting(name, part));
  if (typeof value !== "object" || value === null) {
    const text = String(value);
    const isReadable = isKnownSetting(name, text) || isPublicValue(text, "unknown");
    return isReadable ? hideValue(name, value) : placeholder;
  }

  if (!("default" in value) || !value.default) return value;
  const shown = hideSetting(name, value.default);
  return shown === value.default ? hideValue(name, value) : { ...value, default: shown };
}

/** Returns whether the value at this path of a manifest, a Compose service or Helm values may be printed. */
export function isPublicField(path: readonly string[], text: string): boolean {
  if (/^(?:true|false|null|""|\[\]|\{\})?$/.test(text)) return true;
  if (hideValue(path.join("."), text) !== text) return false;

  const section = path.findIndex((key) => namedByUser.test(key));
  if (section !== -1) {
    const file = path.findLastIndex((key) => /[._]ya?ml$/i.test(key));
    const name = path.slice(Math.max(section, file) + 1).join(".");
    const isKnown = isLabelSection(path[section] ?? "") ? isKnownLabel : isKnownSetting;
    return isKnown(name, text) && hideValue(name, text) === text;
  }

  const field = path.at(-1) ?? "";
  if (publicFields.test(field) || publicSections.test(path.at(-2) ?? "")) return true;
  return amount.test(text) && amountField.test(field);
}

/** Their entries are the paths of certificates, the names of servers, and the formats of the access log. */
const publicMaps = anyOf("tls.clusters grpc.clusters proxy.accessLog.formatters");

function isKnownName(name: string): boolean {
  if (publicVariables.test(name)) return true;

  // The address of etcd's discovery service ends in a token.
  const etcdOption = name.startsWith("ETCD_") ? flagOfVariable(name) : "";
  if (etcdFlags().includes(etcdOption)) return !/^(?:auth-token|discovery)$/.test(etcdOption);

  // The address of a model provider or a tracing service can have a token in its path.
  const key = findInAnyLine(name);
  return (
    key !== undefined &&
    (key.type !== "map" || publicMaps.test(key.name)) &&
    !key.name.endsWith(".url")
  );
}

/** Milvus and the data check also read a key from a variable with their own prefix. */
function findInAnyLine(name: string): ConfigurationKey | undefined {
  const written = name.replace(/^(?:MILVUS_CONF|DATA_CHECK)_/, "");
  let map: ConfigurationKey | undefined;
  for (const line of lines.toReversed()) {
    const found = findKey(line.name, written);
    if (found?.isWithin === false) return found.key;
    map ??= found?.key;
  }
  return map;
}

/** Returns whether this key has labels or annotations. */
export function isLabelSection(key: string): boolean {
  return /^\w*(?:[aA]nnotations|[lL]abels)$/.test(key);
}

/** Like `isKnownSetting`, for a label or an annotation. */
export function isKnownLabel(name: string, text: string): boolean {
  return standardLabel.test(name) || labelWord.test(text) || isKnownSetting(name, text);
}
