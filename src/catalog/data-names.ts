/** The names under which a cluster stores its data. If one of them changes, Milvus no longer finds existing data. */

import { once } from "../base/text/once.ts";
import type { Component, Configuration, DataNames, Dependency, Template } from "../ir/schema.ts";
import type { DataKeys } from "./catalog.ts";
import { keyOfVariable, normalizeKey } from "./configuration.ts";
import { yieldsToOldName } from "./keys/renamed.ts";
import { productOf } from "./products.ts";
import { defaultBucket } from "./stores/object-stores.ts";

/** The parts of a deployment that set configuration keys. */
export interface Configured {
  readonly milvusVersion: string;
  readonly components: readonly Component[];
  readonly configuration: Configuration;
}

/** The cluster's configuration values, keyed by `normalizeKey(name)`. Environment variables override the file. */
export const valuesByKey = once((cluster: Configured): ReadonlyMap<string, Template> => {
  const { configuration, components, milvusVersion } = cluster;
  const values = new Map<string, Template>();
  // Roles share most of their variables, so process each name only once.
  const seen = new Set<string>();
  for (const { product, variables } of components)
    for (const { name, value } of product === "milvus" ? variables : []) {
      if (seen.has(name)) continue;
      seen.add(name);
      const reduced = keyOfVariable(name, milvusVersion);
      if (!values.has(reduced)) values.set(reduced, value);
    }
  for (const { key, text } of normalizedSettings(configuration))
    if (!values.has(key)) values.set(key, text);
  return values;
});

/** Computed once, because the values are also looked up for each role by itself. */
const normalizedSettings = once(({ settings }: Configuration) =>
  settings.map(({ key, value }) => ({ key: normalizeKey(key), text: String(value) })),
);

/**
 * More keys that determine where data is stored, with Milvus' defaults. Product-specific keys are in
 * `Product.dataKeys`.
 */
const otherKeys: Partial<Record<Dependency["kind"], DataKeys>> = {
  // Milvus stores its ID and timestamp counters under `kvSubPath`.
  metadata: { "etcd.metaSubPath": "meta", "etcd.kvSubPath": "kv", "metastore.type": "etcd" },
  queue: { "msgChannel.chanNamePrefix.rootCoordDml": "rootcoord-dml" },
};

export function dataKeysOf(kind: Dependency["kind"], product: string): DataKeys {
  return { ...otherKeys[kind], ...productOf(product)?.dataKeys };
}

/** The keys that name the data, with Milvus' defaults (configs/milvus.yaml). Of several keys, the first counts. */
export const nameKeys = {
  metadataPrefix: { keys: ["etcd.rootPath"], standard: "by-dev" },
  bucket: { keys: ["minio.bucketName"], standard: defaultBucket },
  objectPrefix: { keys: ["minio.rootPath"], standard: "files" },
  // Up to 2.4.0, Milvus reads the second key.
  channelPrefix: {
    keys: ["msgChannel.chanNamePrefix.cluster", "common.chanNamePrefix.cluster"],
    standard: "by-dev",
  },
} as const;

/** Keys that name a store, or a prefix, folder or topic in one. */
const dataKeyPatterns: readonly RegExp[] = [
  /^(?:etcd|tikv)\.(?:endpoints|rootPath|metaSubPath|kvSubPath|data\.dir)$/,
  /^(?:metastore\.type|localStorage\.path|rocksmq\.path|natsmq\.server\.storeDir)$/,
  /^minio\.(?:address|port|bucketName|rootPath|cloudProvider)$/,
  /^(?:msgChannel|common)\.(?:chanNamePrefix|subNamePrefix)\./,
  /^(?:pulsar\.(?:address|tenant|namespace)|kafka\.brokerList|rootCoord\.dmlChannelNum)$/,
  /^common\.(?:preCreatedTopic\.|topicNames$|defaultPartitionName$)/,
  /^woodpecker\.(?:meta|storage)\./,
];

/** Whether Milvus looks for its data in another place if this key changes. `key` is spelled as in milvus.yaml. */
export function isDataKey(key: string): boolean {
  return dataKeyPatterns.some((pattern) => pattern.test(key));
}

/** Like `isDataKey`, but also true for the keys that choose the kind of a store. */
export function choosesDataPlace(key: string): boolean {
  return isDataKey(key) || ["mq.type", "common.storageType", "etcd.use.embed"].includes(key);
}

/**
 * Returns the bucket and prefixes, with Milvus' defaults (configs/milvus.yaml). Targets must set them all explicitly:
 * the Helm chart and the operator have different defaults, so switching targets would hide the existing data.
 */
export function dataNamesOf(
  cluster: Configured,
  dependencies: readonly Dependency[] = [],
): DataNames {
  const values = valuesByKey(cluster);
  const written = (key: string): Template | undefined => values.get(normalizeKey(key));
  // Of the keys that name data, only those of the channels were renamed.
  const used = (key: string): Template | undefined => {
    const [own, old] = [written(key), written(key.replace(/^msgChannel\./, "common."))];
    if (old === undefined || old === own) return own;
    return own === undefined || yieldsToOldName(cluster.milvusVersion, key, own) ? old : own;
  };
  const [names, recorded] = [namesFrom(used, dependencies), namesFrom(written, dependencies)];
  if (JSON.stringify(names) === JSON.stringify(recorded)) return names;
  return {
    ...names,
    recorded: { channelPrefix: recorded.channelPrefix, others: recorded.others ?? [] },
  };
}

function namesFrom(
  named: (key: string) => Template | undefined,
  dependencies: readonly Dependency[],
): DataNames {
  const nameOf = (name: keyof typeof nameKeys): Template =>
    nameKeys[name].keys.map(named).find((one) => one !== undefined) ?? nameKeys[name].standard;
  const others = dependencies.flatMap(({ kind, product }) => {
    const keys = dataKeysOf(kind, product);
    return Object.entries(keys).flatMap(([key, standard]) => {
      const value = named(key);
      return value === undefined || value === standard ? [] : [{ kind, value }];
    });
  });
  return {
    metadataPrefix: nameOf("metadataPrefix"),
    bucket: nameOf("bucket"),
    objectPrefix: nameOf("objectPrefix"),
    channelPrefix: nameOf("channelPrefix"),
    ...(others.length === 0 ? {} : { others }),
  };
}
