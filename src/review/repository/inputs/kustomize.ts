/** Makes inputs (see input.ts) of a kustomization's settings, and of the files that those name. */

import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { entriesAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { Tree } from "../files/tree.ts";
import { anyOf, type Input, namedFiles, valuesInput } from "./input.ts";
import { kustomizationIn } from "./neighbourhood.ts";
import type { Subject } from "./subject.ts";
import { textOf } from "./templates.ts";

/** The keys that only list objects, that a reader compares, or that change no object. */
const skippedKeys = anyOf(
  "apiVersion kind metadata resources bases helm\\w+ sortOptions buildMetadata openapi crds validators version",
);

const serverImage = /(?:^|\/)(?:milvus|etcd|minio|pulsar|kafka|silo)(?:$|[:@=])/;

export function kustomizationInputs(
  subject: Subject,
  file: string,
  seen: readonly string[] = [],
): readonly Input[] {
  const { tree } = subject;
  const leaves = settingsOf(subject, tree.documents(file)[0]);
  if (seen.includes(file)) return [];
  return [{ file, leaves }, ...namedInputs(subject, file, leaves, [...seen, file])];
}

/** Returns the values of fields such as `patches`, which Flux and Argo CD have too, without other images' tags. */
export function settingsOf(subject: Subject, node: YamlNode | undefined): readonly Leaf[] {
  const isOwnImage = (item: YamlNode): boolean => {
    const name = textAt(item, "name") ?? textAt(item)?.replace(/[=@].*|:[^/]*$/, "") ?? "";
    return (
      serverImage.test(name) ||
      subject.nodes.some((own) => `${textOf(own)}\n`.includes(`image: ${name}`))
    );
  };

  return entriesAt(node).flatMap(([key, field]) => {
    if (skippedKeys.test(key)) return [];
    if (key !== "images") return leavesIn(field, [key]);
    return (field.items ?? []).filter(isOwnImage).flatMap((item) => leavesIn(item, [key]));
  });
}

/** Returns the patches, components and generators' files that these settings of the kustomization `file` name. */
export function namedInputs(
  subject: Subject,
  file: string,
  settings: readonly Leaf[],
  seen: readonly string[] = [],
): readonly Input[] {
  const { tree } = subject;
  const inFolders = settings.flatMap(({ path: [key], value }) => {
    if (!/^(?:components|transformers|generators)$/.test(key ?? "")) return [];
    const folder = tree.beside(file, value);
    const component = key === "components" && kustomizationIn(tree, folder);
    return component
      ? kustomizationInputs(subject, component, seen)
      : inputsOfFiles(tree, tree.filesBelow(folder));
  });
  return [...inFolders, ...inputsOfFiles(tree, namedFiles(tree, file, settings))];
}

/** A generator may make a ConfigMap of Helm values. */
function inputsOfFiles(tree: Tree, files: readonly string[]): readonly Input[] {
  return files.map((path) => valuesInput(tree, path));
}
