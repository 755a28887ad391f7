/** The objects that a container may refer to: ConfigMaps, Secrets and claims in the same files. */
import { once } from "../../base/text/once.ts";
import { type Entry, entriesAt, get, type YamlNode } from "../node.ts";
import type { Unread } from "../view.ts";
import { titleOf } from "./objects.ts";

export interface Manifests {
  readonly objects: readonly YamlNode[];
  /** Readers add to this what a container refers to, and the files lack. */
  readonly unread: Unread[];
}

const objectsByTitle = once(
  (objects: readonly YamlNode[]) => new Map(objects.map((object) => [titleOf(object), object])),
);

/** `title` is the kind and the name, such as `Secret s3`. */
export function objectTitled({ objects }: Manifests, title: string): YamlNode | undefined {
  return objectsByTitle(objects).get(title);
}

/** The keys of a ConfigMap or Secret with their plain values. Undefined if it is not in the files, or encrypted. */
export function dataOf(
  manifests: Manifests,
  title: string,
): ReadonlyMap<string, YamlNode> | undefined {
  const object = objectTitled(manifests, title);
  if (object === undefined || get(object, "sops")) return undefined;
  const data = entriesAt(object, "data");
  const plain = title.startsWith("Secret") ? data.flatMap(decoded) : data;
  // Kubernetes lets `stringData` win over `data`.
  return new Map([...plain, ...entriesAt(object, "stringData")]);
}

/** Leaves out what is not Base64, such as an encrypted value. */
function decoded([key, node]: Entry): readonly Entry[] {
  try {
    return [[key, { ...node, value: asUtf8(atob(String(node.value))) }]];
  } catch {
    return [];
  }
}

/** `atob` returns a character for each byte. What is not UTF-8 stays so, to keep different values apart. */
function asUtf8(bytes: string): string {
  try {
    const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
    return decoder.decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
  } catch {
    return bytes;
  }
}
