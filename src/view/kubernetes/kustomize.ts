/** What a kustomization among the files does to their objects. */
import type { Load, SourceFile } from "../../base/text/source.ts";
import { entriesAt, listNode, spanOfNode, type YamlFile, type YamlNode } from "../node.ts";
import type { Value } from "../value.ts";
import type { Unread } from "../view.ts";
import { knownAt, objectsIn, ofKind } from "./objects.ts";

interface Kustomized {
  /** Without the kustomization. */
  readonly objects: readonly YamlNode[];
  /** Replaces the namespace of all objects. */
  readonly namespace: Value | undefined;
  readonly unread: Unread[];
}

/** Kustomize knows its file by the name, so `apiVersion` and `kind` are optional. */
export function isKustomization({ source }: YamlFile): boolean {
  return /(?:^|[\\/])kustomization\.ya?ml$/.test(source.name);
}

/** Whether nothing in or beside the files, or in their paths, points to Kustomize. */
export function lackKustomize(files: readonly YamlFile[], load: Load | undefined): boolean {
  const isMissing = (name: string, from: SourceFile): boolean => {
    const found = load?.(name, from);
    return (
      found !== undefined && "problem" in found && found.problem === "missing" && !found.exists
    );
  };
  return files.every(
    ({ source }) =>
      !/patch|overlay|kustomiz/i.test(source.name) &&
      ["kustomization.yaml", "kustomization.yml"].every((name) => isMissing(name, source)),
  );
}

/** The entries of `images` that may be meant for Milvus or a store. A new tag of an application changes neither. */
function withoutApplications(images: YamlNode): YamlNode {
  const isServer = (item: YamlNode) =>
    /milvus|etcd|minio|silo|pulsar|kafka/i.test(JSON.stringify(item.value));
  return images.items ? listNode(images.items.filter(isServer), images.at, images.keyAt) : images;
}

/** Kustomize is not run, so whatever else it can change about data is unread. */
export function kustomized(files: readonly YamlFile[]): Kustomized {
  const all = objectsIn(files);
  const kustomization =
    ofKind(all, "Kustomization")[0] ?? files.find(isKustomization)?.documents[0];
  const unread = entriesAt(kustomization)
    .filter(([key]) =>
      /^(?:patches|name(?!space)|replica|replacements|components|transformers|images)/.test(key),
    )
    .map(([key, node]) => [key, key === "images" ? withoutApplications(node) : node] as const)
    .filter(([, node]) => node.items?.length !== 0)
    .map(
      ([key, node]): Unread => ({
        why: `milvusc doesn't apply the kustomization's \`${key}\``,
        cause: { kind: "field", subject: key, written: node.value },
        at: spanOfNode(node),
        hides: "all",
      }),
    );
  return {
    objects: all.filter((one) => one !== kustomization),
    namespace: knownAt(kustomization, "namespace"),
    unread,
  };
}
