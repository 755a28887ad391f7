/** Picks the entries (see input.ts) of a template that concern Milvus, and skips other services and objects. */

import { chartOfMilvus, deploysMilvus, hasNestedResource } from "../../../view/find/signs.ts";
import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { Tree } from "../files/tree.ts";
import { entriesOf, type InputEntry, inGroup, weighObject } from "./input.ts";

const image = /(?:milvusdb|bitnami\w*)\/milvus(?![\w-])/;
const resource = /\bkind["']?\s*[=:]\s*"Milvus(?:Cluster)?"/;

/** Whether a text names Milvus' image, chart or resource. The operator alone is no Milvus. */
export function namesMilvus(text: string): boolean {
  const code = text.replace(/^\s*(?:#|\/\/).*/gm, "");
  return (
    [chartOfMilvus, image, resource].some((one) => one.test(code)) ||
    hasNestedResource(code) ||
    deploysMilvus({ name: "", text: code })
  );
}

export function namesStore(text: string): boolean {
  return /\bimage["']?: .{0,200}?\b(?:etcd|minio|pulsar)(?![\w-]*\/mc\b)/i.test(text);
}

/** A top-level part of a file, such as a Compose service, a Helm release or a Kubernetes object. */
export interface Block {
  /** The name by which other blocks refer to this one. */
  readonly name: string;
  /** The key path of the block for messages, such as `services`, `etcd`. */
  readonly path: readonly string[];
  readonly node: YamlNode;
}

export function textOf(node: YamlNode): string {
  return leavesIn(node)
    .map(({ path, value }) => `${path.at(-1)}: ${value}`)
    .join("\n");
}

export function entriesOfBlock({ path, node }: Block): readonly InputEntry[] {
  const entries = entriesOf(leavesIn(node), weighObject(node));
  return inGroup(path.join("/"), entries).map((entry) => ({
    ...entry,
    path: [...path, ...entry.path],
  }));
}

/** Returns `first` and the blocks that they name, directly or not, in keys that may say where data is. */
export function withNamedBlocks(first: readonly Block[], all: readonly Block[]): readonly Block[] {
  const found = new Set(first);
  for (const block of found) {
    const entries = entriesOfBlock(block).filter(({ weight }) => weight === "unknown");
    const words = new Set(entries.flatMap(({ value }) => value.split(/[^\w-]+/)));
    for (const other of all) if (words.has(other.name)) found.add(other);
  }
  return [...found];
}

/** The services of a Compose file, and the sections that they can name. */
export function composeBlocks(document: YamlNode): readonly Block[] {
  const named = ["services", "volumes", "configs", "secrets"].flatMap((section) =>
    entriesAt(document, section).flatMap(([name, node]) =>
      name === "" ? [] : { name, path: [section, name], node },
    ),
  );
  const anchors = entriesAt(document)
    .filter(([key]) => key.startsWith("x-"))
    .map(([key, node]) => ({
      name: /&([\w-]+)/.exec(textOf(node))?.[1] ?? key,
      path: [key],
      node,
    }));
  return [...named, ...anchors];
}

export function templateEntries(tree: Tree, file: string): readonly InputEntry[] {
  const documents = tree.documents(file);
  const blocks = documents.flatMap((document): readonly Block[] => {
    if (get(document, "services")?.fields) return composeBlocks(document);
    const list = document.items ?? get(document, "releases")?.items;
    if (list)
      return list.map((node) => ({ name: "", path: document.items ? [] : ["releases"], node }));
    if (get(document, "releases")) return [];
    return [{ name: textAt(document, "metadata", "name") ?? "", path: [], node: document }];
  });
  const runsServer = ({ node }: Block) => namesMilvus(textOf(node)) || namesStore(textOf(node));
  const own = withNamedBlocks(
    blocks.filter(runsServer),
    blocks.filter(({ name }) => name !== ""),
  );
  // If no block deploys Milvus, the file may be Helm values, so all of it counts.
  if (own.length === 0) return entriesOf(documents.flatMap((document) => leavesIn(document)));
  return [...own.flatMap(entriesOfBlock), ...entriesOf(documents.flatMap(surroundingsOf))];
}

/** Returns the values outside all blocks that apply to Milvus too, such as the name of a Compose project. */
function surroundingsOf(document: YamlNode): readonly Leaf[] {
  if (!get(document, "services")?.fields && itemsAt(document, "releases").length === 0) return [];
  return [
    ...leavesIn(get(document, "")),
    ...leavesIn(get(document, "services", ""), ["services"]),
    ...leavesIn(get(document, "name"), ["name"]),
    ...leavesIn(get(document, "helmDefaults", "kubeContext"), ["helmDefaults", "kubeContext"]),
  ];
}
