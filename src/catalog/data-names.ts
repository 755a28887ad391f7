/** The names under which a cluster stores its data. If one of them changes, Milvus no longer finds existing data. */
import type { Component, Configuration, DataNames, Dependency, Template } from "../model/schema.ts";
import type { DataKeys } from "./catalog.ts";
import { keyOfVariable, normalizeKey } from "./configuration.ts";
import { productOf } from "./products.ts";

/** The parts of a deployment that set configuration keys. */
export interface Configured {
  readonly milvusVersion: string;
  readonly components: readonly Component[];
  readonly configuration: Configuration;
}

/**
 * All values that the cluster sets, by the names that `normalizeKey` returns. Variables override a configuration file.
 */
export function valuesByKey(cluster: Configured): ReadonlyMap<string, Template> {
  const { configuration, components, milvusVersion } = cluster;
  const values = new Map<string, Template>();
  // All roles have the same variables, so each name is only read once.
  const seen = new Set<string>();
  for (const { product, variables } of components)
    for (const { name, value } of product === "milvus" ? variables : []) {
      if (seen.has(name)) continue;
      seen.add(name);
      const reduced = keyOfVariable(name, milvusVersion);
      if (!values.has(reduced)) values.set(reduced, value);
    }
  for (const { key, value } of configuration.settings) {
    const reduced = normalizeKey(key);
    if (!values.has(reduced)) values.set(reduced, String(value));
  }
  return values;
}

/**
 * Keys that decide where data is for all products of a kind, with the defaults of Milvus. Some products have further
 * ones in `dataKeys`.
 */
const otherKeys: Partial<Record<Dependency["kind"], DataKeys>> = {
  // The counters for IDs and timestamps are below `kvSubPath`.
  metadata: { "etcd.metaSubPath": "meta", "etcd.kvSubPath": "kv", "metastore.type": "etcd" },
  queue: { "msgChannel.chanNamePrefix.rootCoordDml": "rootcoord-dml" },
};

/**
 * Defaults are those of Milvus (configs/milvus.yaml). The Helm chart and the operator have others, so targets write all
 * names explicitly: otherwise, switching to another target would show an empty Milvus.
 */
export function dataNamesOf(
  cluster: Configured,
  dependencies: readonly Dependency[] = [],
): DataNames {
  const values = valuesByKey(cluster);
  const named = (key: string) => values.get(normalizeKey(key));
  const channels = named("msgChannel.chanNamePrefix.cluster");
  const others = dependencies.flatMap(({ kind, product }) => {
    const keys = { ...otherKeys[kind], ...productOf(product)?.dataKeys };
    return Object.entries(keys).flatMap(([key, standard]) => {
      const value = named(key);
      return value === undefined || value === standard ? [] : [{ kind, value }];
    });
  });
  return {
    metadataPrefix: named("etcd.rootPath") ?? "by-dev",
    bucket: named("minio.bucketName") ?? "a-bucket",
    objectPrefix: named("minio.rootPath") ?? "files",
    // Up to 2.4.0, Milvus reads `common.chanNamePrefix.cluster` instead of `msgChannel.chanNamePrefix.cluster`.
    channelPrefix: channels ?? named("common.chanNamePrefix.cluster") ?? "by-dev",
    ...(others.length === 0 ? {} : { others }),
  };
}
