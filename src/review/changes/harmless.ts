/**
 * Judges by a key's name whether editing it can move or delete data, in any file format. For example,
 * `resources.limits.memory` is harmless. Only harmless keys are listed, so a key that nobody has thought of counts as
 * unknown.
 */
import { findKey } from "../../catalog/configuration.ts";
import { choosesDataPlace } from "../../catalog/data-names.ts";
import { lines } from "../../catalog/version.ts";

/**
 * How much an edit matters. A `silent` edit is not reported. A `harmless` edit may restart pods, but leaves the data
 * where it is. An `unknown` edit may move or delete data.
 */
export const weights = ["silent", "harmless", "unknown"] as const;
export type Weight = (typeof weights)[number];

/** Keys are compared in lower case and without `-` and `_`, so that one spelling serves YAML, flags and Terraform. */
function pattern(before: string, words: string, after: string): RegExp {
  return new RegExp(`${before}(?:${words.trim().split(/\s+/).join("|")})${after}`);
}

/** Matches keys that end in the name of a credential. A credential opens a store, but does not choose which one. */
const credentials = pattern(
  "",
  `password passwd secretkey secretaccesskey accesskey(?:id)? accesskeysecret token apikey rootuser username
  tls\\.(?:crt|key) ca\\.crt dockerconfigjson`,
  "$",
);
/** Keys about encryption are never harmless, because encrypted data is lost with its encryption key. */
const encryption = /kms|encrypt|cipher/;

/** Matches the harmless sections. Every key inside such a section is harmless too. */
const sections = pattern(
  "(?:^|\\.)",
  `resources limits requests reservations cpus? memory mem(?:limit|reservation|swaplimit) shmsize ulimits gpus? hpa
  autoscaling \\w*probes? healthcheck affinity \\w*antiaffinity\\w* tolerations? nodeselector topologyspreadconstraints
  priorityclassname schedulername runtimeclassname terminationgraceperiodseconds stopgraceperiod \\w*strategy restart
  restartpolicy revisionhistorylimit pdb poddisruptionbudget \\w*securitycontext securityopt capadd capdrop
  serviceaccount\\w* rbac \\w*pullsecrets? \\w*pullpolicy \\w*annotations \\w*labels ingress route networkpolicy
  service(?:type)? ports expose dns\\w* metrics \\w*monitor monitoring profiling heaptrack logging attu dependson
  log\\.(?:level|format|file|persistence)`,
  "(?:\\.|$)",
);
/** Annotations that tell a tool to delete, replace or bind something. */
const instructions =
  /helm\.sh\/|argoproj\.io\/(?!syncwave)|fluxcd\.io\/|(?:volume|pv)\.[\w.]*kubernetes\.io\//;

/** Matches single harmless settings by the end of their key, flag or environment variable. */
const settings = pattern(
  "",
  `loglevel loglvl debug (?:^|\\.)tz timezone gomemlimit gomaxprocs gogc heapopts pulsarmem timeouts? interval
  memory(?:limit|request)? cpu(?:limit|request)? autocompaction(?:mode|retention) quotabackendbytes snapshotcount
  max(?:txnops|requestbytes) browser\\w* prometheus\\w+ consoleaddress certsdir minioserverurl
  image\\.?registry (?:persistence|persistentvolumeclaim)\\.size
  (?:milvus|standalone|proxy|node|coord|coordinator)\\.?(?:spec\\.|deploy\\.)?replica(?:s|count)`,
  "$",
);

/** Milvus deletes the rows that are older than this many seconds. */
export const expirationKey = "common.entityExpiration";

/** Whether a key binds a pod to certain nodes. That is harmless unless the data is in a folder of the node. */
export function selectsNode(path: readonly string[]): boolean {
  return /(?:^|\.)(?:nodeName$|nodeSelector(?!\.kubernetes\.io\/(?:os|arch))|nodeAffinity\.required|affinity$)/.test(
    path.join("."),
  );
}

/** The weight of an edit of one key. `path` leads to the key from the top of a file, an object or a service. */
export function keyWeight(path: readonly string[]): Weight {
  const key = path.join(".").toLowerCase().replace(/[-_]/g, "");
  if (encryption.test(key) || instructions.test(key)) return "unknown";
  if (credentials.test(key)) return "silent";
  if (sections.test(key) || settings.test(key)) return "harmless";
  const ends = path.map((_, start) => path.slice(start).join("."));
  const name = ends.map(configurationKeyOf).find(Boolean);
  return name === undefined ||
    choosesDataPlace(name) ||
    name.includes("quorum") ||
    name === expirationKey
    ? "unknown"
    : "harmless";
}

/** The key of milvus.yaml that a name or an environment variable stands for, in any release series. */
export function configurationKeyOf(written: string): string | undefined {
  if (!keysByName.has(written)) keysByName.set(written, searchKey(written));
  return keysByName.get(written);
}

/** Caches `searchKey`, because the same names are looked up many times. */
const keysByName = new Map<string, string | undefined>();

function searchKey(written: string): string | undefined {
  const name = written.replace(/^MILVUS_CONF_/, "");
  for (const line of lines) {
    const found = findKey(line.name, name);
    if (found) return found.key.name;
  }
  return undefined;
}
