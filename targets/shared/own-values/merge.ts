/** Merges the values of a program with the user's own, and takes existing values apart into the two. */

import { uniqueBy } from "../../../src/base/text/lists.ts";
import {
  type Omission,
  omissionsOf,
  passwordsOf,
  replacedPaths,
  type Split,
  userFilePath,
} from "../../../src/ir/own-values.ts";
import type { OwnValues } from "../../../src/ir/schema.ts";
import {
  isSamePath,
  isValueMap,
  isWithin,
  itemName,
  type KeyPath,
  keyText,
  type ValueMap,
  valueAt,
  valueEntries,
  withValue,
} from "../../../src/ir/value-keys.ts";
import type { Installation } from "../charts/installation.ts";
import { nestSettings } from "../settings-file.ts";
import { printYaml } from "../yaml.ts";
import { isSameValue, type Leaf, type ProgramValues, textOfLeaf } from "./leaves.ts";
import { isSetElsewhere } from "./settings.ts";

export function ownValuesIn({ deployment, target }: Installation): OwnValues {
  return deployment.ownValues?.[target] ?? { values: {} };
}

/** The key with which the own values take the place of a leaf: its own, or a parent that is no map. */
export function takenKey(
  values: ValueMap,
  { path, within }: Pick<Leaf, "path" | "within">,
): KeyPath | undefined {
  if (within === "text") return undefined;
  for (let length = 1; length < path.length; length += 1) {
    const parent = valueAt(values, path.slice(0, length));
    if (parent === undefined) return undefined;
    const isOpen = within && length === path.length - 1 ? Array.isArray : isValueMap;
    if (!isOpen(parent)) return path.slice(0, length);
  }
  return valueAt(values, path) === undefined ? undefined : path;
}

export function isGiven(
  { path }: Pick<Leaf, "path">,
  { deployment, target }: Installation,
): boolean {
  const passwords = passwordsOf(deployment, target);
  return passwords !== undefined && replacedPaths(passwords).some((given) => isWithin(path, given));
}

/** The leaves that count beside these own values, in the spelling of the output. */
export function leavesInForce(
  program: ProgramValues,
  own: OwnValues,
  omissions: readonly Omission[],
): readonly Leaf[] {
  const { layout } = program;
  const settings = program.settingsIn(own);
  const yields = (leaf: Leaf): boolean =>
    takenKey(own.values, leaf) !== undefined ||
    isGiven(leaf, layout) ||
    (leaf.yieldsTo ?? []).some(
      (path) => valueAt(own.values, path) !== undefined || isGiven({ path }, layout),
    );
  const kept = program.leaves.filter(
    (leaf) =>
      !omissions.some(({ path }) => isSamePath(path, leaf.path)) &&
      !isSetElsewhere(leaf, settings, program) &&
      !(leaf.standing === "opinion" && yields(leaf)) &&
      !(leaf.implication && valueAt(own.values, leaf.implication.path) !== undefined),
  );
  if (!layout.hasChartDefaults) return kept;
  const isNeeded = ({ neededBy }: Leaf) =>
    neededBy && kept.some((one) => one.standing === "decided" && isWithin(one.path, neededBy));
  return kept
    .filter((leaf) => leaf.standing !== "opinion" || isNeeded(leaf))
    .map((leaf) => ({ ...leaf, value: leaf.spelt ?? leaf.value }));
}

/** The items among the leaves, by list. */
function listsOf(leaves: readonly Leaf[]): readonly (readonly [KeyPath, readonly Leaf[]])[] {
  const items = leaves.filter(({ within }) => within === "list");
  const lists = Map.groupBy(items, ({ path }) => keyText(path.slice(0, -1))).values();
  return [...lists].map((list) => [list[0]?.path.slice(0, -1) ?? [], list]);
}

function isLeftToInstaller({ standing, locatesData }: Leaf): boolean {
  return standing === "assumed" && !locatesData;
}

/** Where both sides have a key, `check` reports it, and the own value is used. */
export function mergedValues(program: ProgramValues): ValueMap {
  const { deployment, target, hasChartDefaults } = program.layout;
  const own = ownValuesIn(program.layout);
  const leaves = leavesInForce(program, own, omissionsOf(deployment, target)).filter(
    (leaf) => !(hasChartDefaults && isLeftToInstaller(leaf)) && !takenKey(own.values, leaf),
  );
  let tree: ValueMap = {};
  for (const { path, value, within } of leaves) if (!within) tree = withValue(tree, path, value);
  for (const [path, value] of valueEntries(own.values))
    if (valueAt(tree, path) === undefined) tree = withValue(tree, path, value);
  for (const [path, items] of listsOf(leaves)) {
    const names = items.map((item) => item.path.at(-1));
    const usual = (hasChartDefaults && items[0]?.usualItems) || [];
    const first = (valueAt(own.values, path) ?? usual) as readonly unknown[];
    const others = first.filter((item) => !names.includes(itemName(item)));
    tree = withValue(tree, path, [...others, ...items.map(({ value }) => value)]);
  }
  const added = leaves.filter(({ within }) => within === "text");
  // The text is in a checksum of the pods, so it keeps its bytes until the program adds a key.
  return added.length === 0 ? tree : withValue(tree, userFilePath, extendedText(own, added));
}

/** New sections go below the user's text. A section that both have cannot, since Milvus would read only one of them. */
function extendedText({ values, config = {} }: OwnValues, added: readonly Leaf[]): string {
  const ours = added.map(({ setting = "", value }) => ({ key: setting, value: value as string }));
  const text = String(valueAt(values, userFilePath) ?? "");
  const isPlainMap =
    /^\w/.test(text.replace(/^\s*#.*|^\s*\n/gm, "").replace(/^\n+/, "")) &&
    !/^(?:---|\.\.\.)/m.test(text);
  const sections = text.toLowerCase().match(/(?<=^["']?)\w+/gm) ?? [];
  const isApart = ours.every(({ key }) =>
    sections.every((one) => !key.toLowerCase().startsWith(one)),
  );
  if (isPlainMap && isApart && text.endsWith("\n")) return text + printYaml([nestSettings(ours)]);
  const theirs = Object.entries(config).map(([key, value]) => ({ key, value }));
  return printYaml([nestSettings([...theirs, ...ours])]);
}

/** The own values and the `omit` settings with which a program under `defaults chart` gives `old`. */
export function splitValues(program: ProgramValues, old: OwnValues): Split {
  const leaves = program.leaves.map((leaf) => ({ ...leaf, implication: undefined }));
  let { own, omits } = splitByOmitting({ ...program, leaves }, old);
  const isOmitted = (leaf: Leaf) => omits.some(({ path }) => isSamePath(path, leaf.path));

  // An own value says what runs, which is easier to read than an `omit`.
  const replacing: Split["replacing"][number][] = [];
  const implications = program.leaves.flatMap(({ implication }) => implication ?? []);
  for (const { path, usual, note } of uniqueBy(implications, ({ path }) => keyText(path))) {
    const group = program.leaves.filter(
      ({ implication }) => implication && isSamePath(implication.path, path),
    );
    const value = valueAt(old.values, path) ?? usual;
    const losesItem = group.some((leaf) => leaf.within && !isOmitted(leaf));
    const isRemoved =
      takenKey(old.values, { path }) && (valueAt(old.values, path) ?? null) === null;
    if (!group.some(isOmitted) || value === undefined || losesItem || isRemoved) continue;

    own = withValue(own, path, value);
    omits = omits.filter((omit) => !group.some((leaf) => isSamePath(leaf.path, omit.path)));
    replacing.push({ path, note });
  }
  return { own, omits, replacing };
}

function splitByOmitting(program: ProgramValues, old: OwnValues): Omit<Split, "replacing"> {
  const { layout } = program;
  const given = passwordsOf(layout.deployment, layout.target)?.paths ?? [];
  let own = given.reduce((tree: ValueMap, path) => withValue(tree, path, undefined), old.values);
  const omits: Omission[] = [];
  const omit = (leaf: Leaf) =>
    omits.push({ path: leaf.path, key: keyText(leaf.path), value: textOfLeaf(leaf) });
  const visible = { ...old, values: own } as OwnValues;
  const leaves = leavesInForce(program, visible, []);
  const isOurs = (key: KeyPath) =>
    leaves.some(
      ({ path, value }) =>
        isWithin(path, key) && isSameValue(path, value, valueAt(old.values, path)),
    );
  for (const leaf of leaves.filter(({ within, neededBy }) => within !== "list" && !neededBy)) {
    const { path, value, standing } = leaf;
    const isSame = isSameValue(path, value, valueAt(own, path));
    const isSilent = !takenKey(own, leaf) && !isGiven(leaf, layout);
    if (leaf.hiddenBy?.some((other) => valueAt(old.values, other) && !isOurs(other))) omit(leaf);
    else if (isSame && standing === "decided") own = withValue(own, path, undefined);
    else if (!isSame && !(isSilent && (standing === "assumed" || program.isDefault(leaf))))
      omit(leaf);
  }
  for (const [path, items] of listsOf(leaves)) {
    const list = valueAt(own, path);
    const rest = Array.isArray(list) ? [...list] : [];
    // The merge puts our items last, and another order would restart the pods.
    for (const item of items.toReversed())
      if (isSameValue(path, item.value, rest.at(-1))) rest.pop();
      else omit(item);
    if (!Array.isArray(list) || rest.length === list.length) continue;
    // An empty list keeps the chart's default items away.
    own = withValue(own, path, rest.length > 0 || items[0]?.usualItems ? rest : undefined);
  }
  for (const leaf of leavesInForce(program, visible, omits)) if (leaf.neededBy) omit(leaf);
  return { own, omits };
}
