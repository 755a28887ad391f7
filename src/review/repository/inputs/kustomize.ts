/** Picks the entries (see input.ts) of a kustomization that concern one deployment. No patch is applied here. */

import { isInline } from "../../../view/kubernetes/kustomization-references.ts";
import { isToolObject } from "../../../view/kubernetes/tool-object.ts";
import { documentsInside, type Leaf, leavesIn, spanInBlock } from "../../../view/leaves.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { maxWeight } from "../../changes/harmless.ts";
import { ruleOfField } from "../../changes/releases/fields.ts";
import {
  anyOf,
  entriesOf,
  entryAt,
  type Input,
  type InputEntry,
  inGroup,
  isEncrypted,
  type Weigh,
  weighObject,
  withoutKeys,
} from "./input.ts";
import { filesListedBy, isKustomizationFile, kustomizationIn } from "./neighbourhood.ts";
import { dataLeavesOf, generatedBy, weighData } from "./objects.ts";
import type { ObjectReference } from "./references.ts";
import type { Subject } from "./subject.ts";

/** The objects of a deployment that a kustomization deploys. */
export interface Deployed {
  readonly subject: Subject;
  readonly objects: readonly YamlNode[];
  readonly references: readonly ObjectReference[];
  /** The kustomizations that deploy the objects. They can add prefixes, suffixes and labels. */
  readonly context: readonly YamlNode[];
}

type Part = Pick<Input, "entries" | "files">;

function mergeParts(parts: readonly Part[]): Part {
  return {
    entries: parts.flatMap(({ entries }) => entries),
    files: parts.flatMap(({ files }) => files),
  };
}

/** The keys of a kustomization that other code handles, or that change no object. */
const skippedKeys =
  anyOf(`apiVersion kind metadata resources bases helm\\w+ \\w+Generator sortOptions buildMetadata openapi crds
  validators version`);
/** An edit of these keys restarts pods, or Kubernetes refuses it. */
const decorations = /^(?:commonLabels|labels|generatorOptions|configurations)$/;

export function kustomizationPart(
  deployed: Deployed,
  file: string,
  seen: readonly string[] = [],
): Part {
  const [node] = deployed.subject.tree.documents(file);
  if (node === undefined || seen.includes(file)) return { entries: [], files: [file] };
  return mergeParts([
    { entries: [], files: [file] },
    generatedBy(deployed.subject, file, deployed.references),
    fieldsPart(deployed, node, file, [...seen, file]),
  ]);
}

/** Reads fields such as `patches` and `images`, which Flux and Argo CD have too. Paths are relative to `file`. */
export function fieldsPart(
  deployed: Deployed,
  node: YamlNode,
  file: string,
  seen: readonly string[] = [],
): Part {
  return mergeParts(
    entriesAt(node).flatMap(([key, field]): readonly Part[] => {
      const items = field.items ?? [];
      const plain = (leaves: readonly Leaf[], weigh?: Weigh) => [
        { entries: entriesOf(leaves, weigh), files: [] },
      ];
      if (skippedKeys.test(key)) return [];
      if (decorations.test(key)) return plain(leavesIn(field, [key]), () => "harmless");
      if (key === "components")
        return items.map((item) => componentPart(deployed, item, file, seen));
      if (key.startsWith("patches")) return items.map((item) => patchPart(deployed, item, file));
      if (key === "images")
        return plain(
          leavesIn(
            { ...field, items: items.filter((one) => isOwnImage(deployed, one)), value: [] },
            [key],
          ),
        );
      if (key === "replicas")
        return plain(
          items.filter((one) => isTarget(deployed, one)).flatMap((one) => leavesIn(one, [key])),
        );
      if (/^(?:replacements|vars|transformers|generators)$/.test(key))
        return items.map((item) => configuredPart(deployed, key, item, file));
      return plain(leavesIn(field, [key]));
    }),
  );
}

function componentPart(
  deployed: Deployed,
  item: YamlNode,
  file: string,
  seen: readonly string[],
): Part {
  const { tree } = deployed.subject;
  const text = textAt(item) ?? "";
  const component = kustomizationIn(tree, tree.beside(file, text));
  if (component) return kustomizationPart(deployed, component, seen);
  return { entries: [entryAt(["components"], text, item.at, "unknown")], files: [] };
}

const serverImage = /(?:^|\/)(?:milvus|etcd|minio|pulsar|kafka|silo)(?:$|[:@=])/;

function isOwnImage({ subject, objects }: Deployed, item: YamlNode): boolean {
  const name = textAt(item, "name") ?? textAt(item)?.replace(/[=@].*|:[^/]*$/, "") ?? "";
  const written = objects
    .flatMap((object) => leavesIn(object))
    .filter(({ path }) => path.at(-1) === "image");
  const images = [
    ...written.map(({ value }) => value),
    ...(subject.view?.workloads ?? []).map(({ image }) => currentText(image)),
  ];
  return (
    serverImage.test(name) ||
    images.some((image) => `${image}:`.startsWith(`${name}:`) || image.startsWith(`${name}@`))
  );
}

/** Lists the deployment's objects that a patch's `target` may select. An empty target selects all of them. */
function targetsOf(
  { subject, objects, references, context }: Deployed,
  target: YamlNode | undefined,
): readonly YamlNode[] {
  const [kind, name] = [textAt(target, "kind"), textAt(target, "name")];
  const wanted = ["labelSelector", "annotationSelector"]
    .flatMap((key) => textAt(target, key)?.split(",") ?? [])
    .flatMap((term) => /^[^!=(]+==?\s*(\S+)\s*$/.exec(term)?.[1] ?? []);
  const added = (...keys: string[]) =>
    context.flatMap((one) => keys.flatMap((key) => get(one, key)?.value ?? []));
  const affixes = added("namePrefix", "nameSuffix").map(String);
  const isNamed = (own: string) =>
    name === undefined ||
    mayMatch(name, own) ||
    affixes.reduce((rest, affix) => rest.replace(affix, ""), name) === own;
  const found = objects.filter((object) => {
    const written = JSON.stringify([
      get(object, "metadata")?.value,
      added("labels", "commonLabels", "commonAnnotations"),
    ]);
    return (
      (kind === undefined || mayMatch(kind, textAt(object, "kind") ?? "")) &&
      isNamed(textAt(object, "metadata", "name") ?? "") &&
      wanted.every((value) => written.includes(value))
    );
  });
  const isReferenced =
    /^(?:ConfigMap|Secret|PersistentVolume|PersistentVolumeClaim|SealedSecret|OCIRepository)$/.test(
      kind ?? "",
    ) &&
    wanted.length === 0 &&
    references.some((reference) => isNamed(reference.name));
  // The objects of `helmCharts` are in no file, but their names contain the name of the release.
  const { installation, tree, main } = subject;
  const release =
    installation && isKustomizationFile(tree, main)
      ? (installation.place.release ?? "milvus")
      : undefined;
  const isOfChart =
    release !== undefined && (name === undefined || name.includes(release) || name.includes(".*"));
  return found.length === 0 && (isReferenced || isOfChart) && target ? [target] : found;
}

function isTarget(deployed: Deployed, target: YamlNode | undefined): boolean {
  return targetsOf(deployed, target).length > 0;
}

/** Tells whether a regular expression may match. It is untrusted and not run, so a complex one always matches. */
function mayMatch(pattern: string, text: string): boolean {
  return pattern.split("|").some((choice) => {
    const pieces = choice.replace(/^[(^]+|[)$]+$/g, "").split(/\.[*+]/);
    if (pieces.some((piece) => /[^\w.-]/.test(piece))) return true;
    return pieces.length === 1 ? pieces[0] === text : pieces.every((piece) => text.includes(piece));
  });
}

/** Reads YAML that is inline or in a named file. `moved` gives an inline value its position in the kustomization. */
function contentOf(deployed: Deployed, item: YamlNode | undefined, file: string) {
  const { tree } = deployed.subject;
  const text = textAt(item);
  if (item === undefined || text === undefined)
    return { documents: item ? [item] : [], files: [], moved: (leaf: Leaf) => leaf };
  if (isInline(item) || /^\s*[[-]|: /.test(text)) {
    const moved = (leaf: Leaf): Leaf => ({ ...leaf, at: spanInBlock(item.at, leaf.at) });
    return { documents: documentsInside(item), files: [], moved };
  }
  const path = tree.beside(file, text);
  const own = kustomizationIn(tree, path) ? tree.filesBelow(path) : [path];
  return {
    documents: own.flatMap((one) => tree.documents(one)),
    files: own,
    moved: (leaf: Leaf) => leaf,
  };
}

function patchPart(deployed: Deployed, item: YamlNode, file: string): Part {
  const written = item.fields ? (get(item, "patch") ?? get(item, "path")) : item;
  const { documents, files, moved } = contentOf(deployed, written, file);
  const entries = documents.flatMap((patch) => {
    const target = get(item, "target") ?? selectorOf(patch);
    return targetsOf(deployed, target).flatMap((object) => {
      const name = textAt(object, "metadata", "name") ?? textAt(object, "name");
      const kind = textAt(object, "kind") ?? "";
      const leaves = patch.items ? patch.items.flatMap(operationLeaves) : mergedLeaves(patch);
      const own = entriesOf(leaves.map(moved), weighPatch(deployed, object, name));
      const options = entriesOf(leavesIn(get(item, "options"), ["options"]));
      // A label or annotation by which the patch selects the object matters as much as the patch itself.
      const selector = `${textAt(target, "labelSelector")} ${textAt(target, "annotationSelector")}`;
      const selected = entriesOf(leavesIn(get(object, "metadata"), ["metadata"]), ([, , key]) =>
        key && selector.split(/[^\w./-]+/).includes(key)
          ? own.map(({ weight }) => weight).reduce(maxWeight, "silent")
          : undefined,
      );
      return inGroup(`${kind} ${name}`, [
        ...own,
        ...selected,
        ...options,
        ...renameEntries(item, patch, moved),
      ]);
    });
  });
  return { entries, files };
}

function selectorOf(patch: YamlNode): YamlNode {
  const fields = new Map(entriesAt(patch, "metadata").filter(([key]) => key === "name"));
  const kind = get(patch, "kind");
  return { ...patch, fields: kind ? fields.set("kind", kind) : fields };
}

/** Returns the name in a patch as an entry if `allowNameChange` is set, because the patch then renames its target. */
function renameEntries(
  item: YamlNode,
  patch: YamlNode,
  moved: (leaf: Leaf) => Leaf,
): readonly InputEntry[] {
  if (!get(item, "options", "allowNameChange")) return [];
  return entriesOf(leavesIn(get(patch, "metadata", "name"), ["metadata", "name"]).map(moved));
}

function mergedLeaves(patch: YamlNode): readonly Leaf[] {
  const data = /^(?:ConfigMap|Secret)$/.test(textAt(patch, "kind") ?? "")
    ? dataLeavesOf(patch)
    : [];
  const rest = withoutKeys(
    patch,
    data.length > 0 ? /^(?:apiVersion|kind|data|stringData)$/ : /^(?:apiVersion|kind)$/,
  );
  // The name of the object or of a container only selects what is patched.
  const isSelector = ({ path }: Leaf) =>
    /^metadata\.name|[cC]ontainers\.name$/.test(path.join("."));
  return [
    ...leavesIn(rest).filter((leaf) => !isSelector(leaf)),
    ...data.map((leaf) => ({ ...leaf, path: ["data", ...leaf.path] })),
  ];
}

function operationLeaves(operation: YamlNode): readonly Leaf[] {
  const pointer = textAt(operation, "path") ?? "";
  const path = pointer
    .split("/")
    .filter((key) => !/^(?:\d*|-)$/.test(key))
    .map((key) => key.replaceAll("~1", "/").replaceAll("~0", "~"));
  const kind = textAt(operation, "op") ?? "";
  if (kind === "test") return [];
  const leaves = leavesIn(get(operation, "value"), path, pointer);
  if (leaves.length > 0) return leaves;
  return [{ path, id: pointer, value: `${kind} ${textAt(operation, "from")}`, at: operation.at }];
}

/** Tells whether a patched field only says how Flux or Argo CD acts. Patches can nest, so the last `spec` counts. */
function isToolSetting(path: readonly string[]): boolean {
  const field = path.slice(Math.max(0, path.lastIndexOf("spec"))).join(".");
  return ["HelmRelease", "Kustomization", "Application"].some((kind) => {
    const verdict = ruleOfField(kind, field, "chart")?.verdict;
    return field.startsWith("spec.") && (verdict === "harmless" || verdict === "warning");
  });
}

function weighPatch(
  { subject, references }: Deployed,
  object: YamlNode,
  name: string | undefined,
): Weigh {
  const own = references.filter((reference) => reference.name === name);
  const isMilvus = subject.view?.workloads.some(
    ({ node, product }) => node === object && product === "milvus",
  );
  return (path) => {
    const [section, ...rest] = path;
    if (own.length > 0 && rest.length > 0 && (section === "data" || section === "stringData"))
      return weighData(subject, own)(rest);
    if (isToolObject(object) && isToolSetting(path)) return "harmless";
    return weighObject(object, isMilvus)(path);
  };
}

/** Reads a replacement or a plugin. It is left out only if all its targets are objects of other applications. */
function configuredPart(deployed: Deployed, key: string, item: YamlNode, file: string): Part {
  const { documents, files, moved } = contentOf(deployed, get(item, "path") ?? item, file);
  const own = documents
    .flatMap((one) => one.items ?? one)
    .filter((one) => {
      const targets = [
        ...itemsAt(one, "targets").map((each) => get(each, "select")),
        get(one, "target"),
      ].filter(Boolean);
      return targets.length === 0 || targets.some((target) => isTarget(deployed, target));
    });
  // A generator adds objects, as ksops adds Secrets. One of them may be named by the deployment.
  const weigh: Weigh = () => (key === "generators" ? "harmless" : "unknown");
  const sources = own.flatMap((one) => sourceLeaves(deployed, one, file));
  const leaves = [...own.flatMap((one) => leavesIn(one, [key]).map(moved)), ...sources];
  return {
    entries: entriesOf(
      leaves.filter((leaf) => !isEncrypted(leaf)),
      weigh,
    ),
    files,
  };
}

/** The field that a replacement or a variable copies, wherever the kustomization and its bases write or patch it. */
function sourceLeaves(deployed: Deployed, replacement: YamlNode, file: string): readonly Leaf[] {
  const { tree } = deployed.subject;
  const source = get(replacement, "source") ?? get(replacement, "objref");
  if (source === undefined) return [];
  const [name = "", kind = ""] = [textAt(source, "name"), textAt(source, "kind")];
  const field =
    textAt(source, "fieldPath") ??
    textAt(entriesAt(replacement, "fieldref")[0]?.[1]) ??
    "metadata.name";
  // A component copies from the resources of the kustomization that uses it.
  const files = filesListedBy(tree, [file, ...deployed.context.map(({ at }) => tree.fileOf(at))]);
  const candidates = files.filter((path) => tree.source(path)?.text.includes(name || kind));
  const objects = targetsOf(
    { ...deployed, objects: candidates.flatMap((path) => tree.documents(path)) },
    source,
  );
  const references = [{ name, key: field.replace(/^(?:data|stringData)\./, "") }];
  const kustomizations = files.filter((path) => isKustomizationFile(tree, path));
  const patched = kustomizations.flatMap((path) =>
    tree
      .documents(path)
      .flatMap(
        (node) =>
          fieldsPart({ ...deployed, objects, references }, withoutKeys(node, /^(?!patches)/), path)
            .entries,
      ),
  );
  const prefix = `${field.replace(/\.(?:\d+|\[[^\]=]*=[^\]]*\])|[[\]]/g, "")}.`;
  return [
    ...kustomizations.flatMap((path) => generatedBy(deployed.subject, path, references).entries),
    ...[...objects.flatMap((object) => leavesIn(object)), ...patched].filter(({ path }) =>
      `${path.join(".")}.`.startsWith(prefix),
    ),
  ];
}
