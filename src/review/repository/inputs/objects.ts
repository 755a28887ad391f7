/** Makes inputs (see input.ts) of the ConfigMaps, Secrets and other objects to which a deployment refers. */

import { isGenerated } from "../../../view/find/signs.ts";
import { dataOf } from "../../../view/kubernetes/manifests.ts";
import { isObject, titleOf } from "../../../view/kubernetes/objects.ts";
import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import {
  configurationKeyOf,
  keyWeight,
  maxWeight,
  minWeight,
  type Weight,
} from "../../changes/harmless.ts";
import type { Tree } from "../files/tree.ts";
import { isOfCopy } from "./copies.ts";
import {
  asValues,
  entriesOf,
  type Input,
  type InputEntry,
  inGroup,
  isEncrypted,
  leavesOfFile,
  type Weigh,
} from "./input.ts";
import { isNearby } from "./neighbourhood.ts";
import type { ObjectReference } from "./references.ts";
import type { Subject } from "./subject.ts";

/** Returns an input for each changed file that defines one of the referenced objects. */
export function objectInputs(
  subject: Subject,
  references: readonly ObjectReference[],
): readonly Input[] {
  const { tree } = subject;
  const names = [...new Set(references.map(({ name }) => name))];
  if (names.length === 0) return [];
  const files = [...tree.changed.keys()].filter((path) => /\.(?:ya?ml|json)$/.test(path));
  return files.flatMap((path) => {
    const text = tree.source(path)?.text ?? "";
    if (subject.emitted?.includes(path) || !names.some((name) => text.includes(name))) return [];
    const entries = objectsOfFile(tree, path).flatMap((object) => {
      const name = createdNameOf(object);
      const own = references.filter((one) => one.name === name);
      if (own.length === 0 || !isNearby(subject, path, textAt(object, "metadata", "namespace")))
        return [];
      if (isOfCopy(subject, path, object)) return [];
      return inGroup(name ?? "", entriesOfObject(subject, object, own));
    });
    // The deployment's own manifests have already been compared, except for their encrypted values.
    const isRead =
      subject.read.has(path) && subject.view !== undefined && subject.format !== "helm";
    const open = isRead ? entries.filter(isEncrypted) : entries;
    return open.length === 0
      ? []
      : { id: `objects ${tree.idOf(path)}`, files: [path], entries: open };
  });
}

/** An ExternalSecret can give its Secret another name than its own. */
function createdNameOf(object: YamlNode): string | undefined {
  return textAt(object, "spec", "target", "name") ?? textAt(object, "metadata", "name");
}

/** Returns whether the repository has this Secret for the deployment, or an object from which a controller makes it. */
export function definesSecret(subject: Subject, secret: string): boolean {
  const { tree } = subject;
  const files = tree.landmarks.objects
    .filter(({ names }) => names.split(" ").includes(secret))
    .map(({ name }) => tree.absolute(name));

  return files.some((path) =>
    objectsOfFile(tree, path).some(
      (object) =>
        secretNameOf(object) === secret &&
        isNearby(subject, path, textAt(object, "metadata", "namespace")),
    ),
  );
}

function secretNameOf(object: YamlNode): string | undefined {
  const kind = textAt(object, "kind") ?? "";
  if (kind === "Certificate") return textAt(object, "spec", "secretName");
  return /^(?:Sealed|External)?Secret$/.test(kind) ? createdNameOf(object) : undefined;
}

export function objectsOfFile(tree: Tree, path: string): readonly YamlNode[] {
  return tree
    .documents(path)
    .flatMap((one) => (textAt(one, "kind") === "List" ? itemsAt(one, "items") : one))
    .filter(isObject);
}

function entriesOfObject(
  subject: Subject,
  object: YamlNode,
  references: readonly ObjectReference[],
): readonly InputEntry[] {
  const weigh = weighData(subject, references);
  const spec = get(object, "spec");
  switch (textAt(object, "kind")) {
    case "ConfigMap":
    case "Secret":
      return asValues(entriesOf(dataLeavesOf(object), weigh));
    case "SealedSecret":
      return entriesOf(leavesIn(get(spec, "encryptedData")), (path) => atMostHarmless(weigh(path)));
    case "ExternalSecret":
      return entriesOf(
        leavesIn(get(spec, "data") ?? get(spec, "dataFrom"), ["spec"]),
        () => "harmless",
      );
    case "PersistentVolumeClaim":
    case "PersistentVolume":
      return entriesOf([
        ...leavesIn(get(object, "metadata", "namespace"), ["metadata", "namespace"]),
        ...leavesIn(spec, ["spec"]),
      ]);
    case "OCIRepository":
    case "HelmChart": {
      // Another version of the chart brings another Milvus, unless the values name the image.
      const isPinned = textAt(subject.view?.root, "image", "all", "tag") !== undefined;
      const version = get(spec, "ref") ?? get(spec, "version");
      return entriesOf(leavesIn(version, ["spec", "ref"]), () =>
        isPinned ? "harmless" : "unknown",
      );
    }
    default:
      return [];
  }
}

function atMostHarmless(weight: Weight | undefined): Weight | undefined {
  return weight && minWeight(weight, "harmless");
}

/** Lists the decoded values of a ConfigMap or Secret. Each path starts with a key of the object's data. */
export function dataLeavesOf(object: YamlNode): readonly Leaf[] {
  const plain = dataOf({ objects: [object], unread: [] }, titleOf(object)) ?? new Map();
  const written = [...entriesAt(object, "data"), ...entriesAt(object, "stringData")];
  return written.flatMap(([key, node]) => leavesIn(plain.get(key) ?? node, [key]));
}

/** Weighs the values of `dataLeavesOf` by how the deployment uses them. */
export function weighData(subject: Subject, references: readonly ObjectReference[]): Weigh {
  return ([key = "", ...inner]) => {
    const weights = references
      .filter((reference) => (reference.key ?? key) === key)
      .flatMap(({ target, weigh, image }): Weight | [] => {
        if (weigh) return weigh([key, ...inner]) ?? [];
        if (image !== undefined && !isReadBy(subject, image, key)) return [];
        // The key of a whole file, such as `values.yaml`, says nothing about what is in it.
        return keyWeight([...(target ?? (inner.length > 0 ? [] : [key])), ...inner]);
      });
    return weights.length === 0 ? undefined : weights.reduce(maxWeight);
  };
}

/** Tells whether a container may read a variable of `envFrom`. Milvus ignores those of other applications. */
function isReadBy({ tree, main }: Subject, image: string, variable: string): boolean {
  if (!image.includes("milvus") || variable === "MILVUSCONF") return true;
  return (
    configurationKeyOf(variable) !== undefined ||
    !!tree.source(main)?.text.includes(`$(${variable})`)
  );
}

/** Returns what the generators of the kustomization `path` put into the referenced ConfigMaps and Secrets. */
export function generatedBy(
  subject: Subject,
  path: string,
  references: readonly ObjectReference[],
): Pick<Input, "entries" | "files"> {
  const { tree } = subject;
  const [kustomization] = tree.documents(path);
  const files: string[] = [];
  const entries = ["configMapGenerator", "secretGenerator"]
    .flatMap((key) => itemsAt(kustomization, key))
    .flatMap((generator) => {
      const name = textAt(generator, "name") ?? "";
      const own = references.filter((one) => one.name === name);
      if (own.length === 0) return [];
      const read = (file: string) => {
        files.push(tree.beside(path, file));
        // Emitted values are compared as a part of the release.
        const source = tree.source(tree.beside(path, file));
        if (source && isGenerated(source) && subject.read.has(tree.beside(path, file))) return [];
        return leavesOfFile(tree, tree.beside(path, file));
      };
      const textsAt = (key: string) =>
        (get(generator, key)?.items ?? [get(generator, key)]).flatMap((one) => textAt(one) ?? []);
      const leaves = [
        ...leavesIn(get(generator, "literals")).map((leaf) => ({
          ...leaf,
          id: `/${leaf.path.join("/")}`,
        })),
        ...[...textsAt("envs"), ...textsAt("env")].flatMap(read),
        ...textsAt("files").flatMap((text) => {
          const [, key = text.replace(/.*\//, ""), file = text] = /^([^=]+)=(.+)$/.exec(text) ?? [];
          return read(file).map((leaf) => ({
            ...leaf,
            path: [key, ...leaf.path],
            id: key + leaf.id,
          }));
        }),
      ];
      const behavior = entriesOf(leavesIn(get(generator, "behavior"), ["behavior"]));
      return inGroup(name, [...asValues(entriesOf(leaves, weighData(subject, own))), ...behavior]);
    });
  return { entries, files };
}

/** Finds referenced objects that are generated by other kustomizations than the `known` ones that deploy Milvus. */
export function generatorInputs(
  subject: Subject,
  references: readonly ObjectReference[],
  known: ReadonlySet<string>,
): readonly Input[] {
  const { tree } = subject;
  return tree.landmarks.kustomizations
    .filter(
      ({ text }) =>
        text.includes("Generator") && references.some(({ name }) => text.includes(name)),
    )
    .map(({ name }) => tree.absolute(name))
    .filter((path) => !known.has(path))
    .flatMap((path) => {
      const { entries, files } = generatedBy(subject, path, references);
      if (entries.length === 0 || !isNearby(subject, path, undefined)) return [];
      return { id: `generators ${tree.idOf(path)}`, files, entries };
    });
}
