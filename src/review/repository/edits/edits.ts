/**
 * Compares the old and the new inputs of a deployment. An input is something that affects the deployment, such as an
 * overlay. Its entries are its single values, and each entry that differs is an edit.
 *
 * An input with `links` is an installation: a chain of what deploys what, from the inside out, such as a manifest, the
 * overlay that lists it, and the Application of Argo CD that names the overlay.
 */

import { type Span, spanOf } from "../../../base/text/source.ts";
import { titleOf } from "../../../view/kubernetes/objects.ts";
import { type ChangedLeaf, changedLeaves } from "../../../view/leaves.ts";
import type { YamlNode } from "../../../view/node.ts";
import { minWeight, type Weight } from "../../changes/harmless.ts";
import type { Tree } from "../files/tree.ts";
import type { Input, InputEntry, Link } from "../inputs/input.ts";
import type { Subject } from "../inputs/subject.ts";
import type { RenderRoot } from "../session.ts";

export type OldAndNewFileTrees = readonly [old: Tree, now: Tree];

export interface InputEdit {
  /** The path of the changed file from the top of the repository. */
  readonly file: string;
  readonly key: string;
  readonly at: Span;
  /** How much the edit matters. `unknown` means that it may move data. */
  readonly weight: Weight;
  /** The old and the new version of the entry. They are missing if a whole installation was removed. */
  readonly entries?: ChangedLeaf<InputEntry>;
  /** The overlays and charts to render to learn the edit's effect. The list is empty if no render would show it. */
  readonly roots: readonly RenderRoot[];
}

/** The old or the new version of one deployment. */
export interface DeploymentSide {
  readonly subjects: readonly Subject[];
  readonly inputs: readonly Input[];
}

export type WeighEdit = (edit: ChangedLeaf<InputEntry>) => Weight;

export interface InputPair {
  readonly before: Input | undefined;
  readonly after: Input | undefined;
}

/** Pairs old and new inputs by their ids, and then the rest, which may be renamed or deployed in another way. */
export function pairInputs(old: readonly Input[], now: readonly Input[]): readonly InputPair[] {
  const [gone, fresh] = [new Set(old), new Set(now)];
  const pairs: InputPair[] = [];
  const match = (fits: (before: Input, after: Input) => boolean) => {
    for (const before of gone) {
      const after = [...fresh].find((one) => fits(before, one));
      if (after === undefined) continue;
      pairs.push({ before, after });
      gone.delete(before);
      fresh.delete(after);
    }
  };
  const known = new Set(old.flatMap(({ links = [] }) => links.map(({ from }) => from)));
  const deploysSameFile = (before: Input, after: Input) =>
    before.links?.[0]?.from === after.links?.[0]?.from;
  const outermost = ({ links }: Input) => links?.at(-1)?.from;
  const isWrapped = (before: Input, after: Input) =>
    after.links?.some(({ from }) => from === outermost(before)) ?? false;
  // If an overlay is deleted, the base that remains does not count as the new version of that installation.
  const mayFollow = (before: Input, after: Input) =>
    deploysSameFile(before, after) &&
    (!after.links || isWrapped(before, after) || !known.has(outermost(after) ?? ""));
  match((before, after) => before.id === after.id);
  match(
    (before, after) =>
      mayFollow(before, after) && changedLeaves(before.entries, after.entries).length === 0,
  );
  match((before, after) => deploysSameFile(before, after) && isWrapped(before, after));
  match((before, after) => before.links !== undefined && mayFollow(before, after));
  return [
    ...pairs,
    ...[...gone].map((before) => ({ before, after: undefined })),
    ...[...fresh].map((after) => ({ before: undefined, after })),
  ];
}

/** Lists the edits between the two versions of one input. `later` has all inputs of the new side. */
export function editsOf(
  trees: OldAndNewFileTrees,
  pair: InputPair,
  later: readonly Input[],
  weightOfEdit: WeighEdit,
): readonly InputEdit[] {
  const { before, after } = pair;
  if (before?.links && !after) return removalOf(trees, before, later);
  if (before && after && isHandedOver(trees, before, after)) return removalOf(trees, before, later);
  const isNewInstallation = before === undefined && after?.isInstance === true;
  const roots = isNewInstallation ? [] : rootsOf(trees, pair);
  return changedLeaves(before?.entries ?? [], after?.entries ?? []).flatMap((entries) => {
    const { path, isUnrendered } = (entries.after ?? entries.before) as InputEntry;
    const place =
      placeOf(trees, entries.before?.at, entries.after?.at) ?? firstChangeIn(trees, pair);
    const weight = isNewInstallation
      ? minWeight("harmless", weightOfEdit(entries))
      : weightOfEdit(entries);
    return place
      ? { ...place, key: path.join("."), weight, entries, roots: isUnrendered ? [] : roots }
      : [];
  });
}

/**
 * Tells whether the outermost object of Flux or Argo CD still exists, but no longer deploys these files. Whatever
 * deploys them now may do so to another cluster.
 */
function isHandedOver([old, now]: OldAndNewFileTrees, before: Input, after: Input): boolean {
  const outermost = before.controllers?.at(-1)?.node;
  if (!before.links || outermost === undefined) return false;
  const file = now.pathOf(old.idOf(old.fileOf(outermost.at)));
  const isSameObject = (node: YamlNode) =>
    now.fileOf(node.at) === file && titleOf(node) === titleOf(outermost);
  return (
    now.documents(file).some(isSameObject) &&
    !after.controllers?.some(({ node }) => isSameObject(node))
  );
}

type EditLocation = Pick<InputEdit, "file" | "at">;

function placeOf(
  [old, now]: OldAndNewFileTrees,
  before: Span | undefined,
  after: Span | undefined,
): EditLocation | undefined {
  const placeIn = (tree: Tree, at: Span | undefined) => {
    const file = at && tree.changed.get(tree.fileOf(at));
    return at && file ? { file: file.id, at } : undefined;
  };
  return placeIn(now, after) ?? placeIn(old, before);
}

/** Locates the edit of an entry whose own file is unchanged, such as a patch that an overlay starts to use. */
function firstChangeIn(
  [old, now]: OldAndNewFileTrees,
  { before, after }: InputPair,
): EditLocation | undefined {
  const idsOf = (tree: Tree, input: Input | undefined) =>
    [...(input?.files ?? []), ...(input?.links ?? []).map(({ at }) => tree.fileOf(at))].map(
      (path) => tree.idOf(path),
    );
  const ids = [...idsOf(now, after), ...idsOf(old, before)];
  const file = ids.find((id) => now.changed.has(now.pathOf(id)));
  const [earlier, later] =
    file === undefined ? [] : [old.source(old.pathOf(file)), now.source(now.pathOf(file))];
  const source = later ?? earlier;
  if (file === undefined || source === undefined) return undefined;
  let offset = 0;
  while (offset < source.text.length && earlier?.text[offset] === later?.text[offset]) offset += 1;
  return { file, at: spanOf(source, offset, offset) };
}

/** Reports a removed installation as one edit, at the first link of its chain that is gone. */
function removalOf(
  trees: OldAndNewFileTrees,
  before: Input,
  later: readonly Input[],
): readonly InputEdit[] {
  const links = before.links ?? [];
  // If the chain deployed a store or an object that Milvus no longer refers to, there is nothing to report.
  if (links[0]?.key === "" && !later.some((one) => one.links?.[0]?.from === links[0]?.from))
    return [];
  const isKept = (link: Link, index: number) =>
    later.some(({ links: others = [] }) =>
      others.some(
        (other, place) =>
          other.from === link.from && others[place - 1]?.from === links[index - 1]?.from,
      ),
    );
  const cut = links.length === 1 ? links[0] : links.find((link, index) => !isKept(link, index));
  // If the file with the broken link is unchanged, its target has moved, so another changed file is shown.
  const place =
    cut &&
    ([cut, ...links].map(({ at }) => placeOf(trees, at, undefined)).find(Boolean) ??
      firstChangeIn(trees, { before, after: undefined }));
  if (!cut || !place) return [];
  const isRendered = cut.key === "resources" || cut.key === "bases" || cut.key === "components";
  const isInner =
    isRendered && links.slice(1, links.indexOf(cut)).every(({ key }) => !key.includes("."));
  return [
    {
      ...place,
      key: cut.key,
      weight: "unknown",
      roots: isInner ? rootsOf(trees, { before, after: undefined }) : [],
    },
  ];
}

/** Returns the overlays and charts to render for an input, each with its old and its new folder. */
export function rootsOf(
  [old, now]: OldAndNewFileTrees,
  { before, after }: InputPair,
): readonly RenderRoot[] {
  const [earlier, later] = [before?.roots ?? [], after?.roots ?? []];
  return (later.length > 0 ? later : earlier).map(({ folder, ...root }, index) => {
    const id = later.length > 0 ? now.idOf(folder) : old.idOf(folder);
    const oldFolder = (root.tool === "kustomize" && earlier[index]?.folder) || old.pathOf(id);
    const oldArguments = root.isAssumed
      ? undefined
      : earlier.find(
          (one) =>
            one.release === root.release &&
            one.namespace === root.namespace &&
            (earlier.length !== later.length || one === earlier[index]),
        );
    return {
      ...root,
      oldArguments,
      oldFolder: old.nameOf(oldFolder),
      newFolder: now.nameOf(now.pathOf(id)),
    };
  });
}
