/** The statement `root-path`, which separates a cluster from others in all the stores that it shares with them. */
import { textArgument } from "../bind/bound.ts";
import { isWithin } from "../syntax/find.ts";
import type { BoundDependency, DeployContext } from "./context.ts";

/** `stores` are the metadata store, the object store and the queue, in this order. */
export function withRootPath(
  { cluster, record, report }: DeployContext,
  stores: readonly BoundDependency[],
): readonly BoundDependency[] {
  const written = cluster.body.get("root-path");
  if (written === undefined) return stores;
  const prefix = textArgument(written, "prefix");
  const etcd = stores[0]?.selected.external;
  const result = stores.map((store): BoundDependency => {
    const { external, product } = store.selected;
    // Topics follow the root path in etcd, as they do without this statement.
    const rootPath = store.kind === "queue" ? (etcd?.rootPath ?? prefix) : prefix;
    // Before Milvus 3.0, only the names of its channels separate Woodpecker's keys in etcd.
    if (product.name === "woodpecker" && etcd !== undefined)
      return { ...store, selected: { ...store.selected, channelPrefix: rootPath } };
    if (external === undefined || external.rootPath !== undefined) return store;
    record.written(["externals", product.name, "root-path"], written.words);
    return { ...store, selected: { ...store.selected, external: { ...external, rootPath } } };
  });
  // A child with stores of its own cannot remove what it inherits.
  const isUnused = result.every((one, index) => one === stores[index]);
  if (isUnused && isWithin(written.words, cluster.nameSpan))
    report("unused-setting", "rootPath", {
      at: written.words,
      help:
        "Remove `root-path`. Data stores that milvusc deploys belong to a single cluster, so " +
        "they don't need a prefix.",
    });
  return result;
}
