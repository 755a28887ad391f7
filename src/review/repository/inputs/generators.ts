/** Expands an ApplicationSet of Argo CD into Applications. Parameters are filled in, but no function is run. */
import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import {
  entriesAt,
  flagAt,
  get,
  itemsAt,
  listNode,
  mapNode,
  textAt,
  type YamlNode,
} from "../../../view/node.ts";
import { templateMarks } from "../../../view/outline.ts";
import type { Tree } from "../files/tree.ts";
import { leavesOfFile, patternOf } from "./input.ts";
import { variablesIn } from "./templates.ts";

export interface Generated {
  /** The template with its parameters filled in. A filled value has the source position of its parameter. */
  readonly application: YamlNode;
  /** The values of the generators that cannot be evaluated from files, such as `clusters`. */
  readonly open: readonly Leaf[];
}

interface Parameters {
  readonly values: readonly Leaf[];
  readonly open: readonly Leaf[];
}

const mostApplications = 1000;

export function applicationsOf(tree: Tree, set: YamlNode): readonly Generated[] {
  const template = get(set, "spec", "template");
  if (template === undefined) return [];
  return itemsAt(set, "spec", "generators")
    .flatMap((generator) => parametersOf(tree, generator))
    .slice(0, mostApplications)
    .map(({ values, open }) => ({ application: fillIn(template, values), open }));
}

function parametersOf(tree: Tree, generator: YamlNode): readonly Parameters[] {
  const openAt = (node: YamlNode | undefined, ...path: string[]) =>
    leavesIn(node, ["spec", "generators", ...path]);
  const [list, git] = [get(generator, "list"), get(generator, "git")];
  const inner = itemsAt(get(generator, "matrix") ?? get(generator, "merge"), "generators");
  const open = [
    ...openAt(get(generator, "selector"), "selector"),
    ...openAt(get(list ?? git, "template"), "template"),
  ];
  if (inner.length > 0)
    return inner.reduce<readonly Parameters[]>(
      (all, one) => crossProduct(all, parametersOf(tree, one)),
      [{ values: [], open }],
    );
  if (get(list, "elements"))
    return itemsAt(list, "elements").map((element) => ({ values: leavesIn(element), open }));
  const more = leavesIn(get(git ?? entriesAt(generator)[0]?.[1], "values"), ["values"]);
  if (git === undefined) return [{ values: more, open: openAt(generator) }];
  return [...matching(tree, git, "directories"), ...matching(tree, git, "files")].map(
    ({ path, item }) => {
      const isFile = tree.isFile(path);
      const folder = tree.idOf(isFile ? tree.paths.dirname(path) : path);
      const content = isFile ? leavesOfFile(tree, path) : [];
      return { values: [...content, ...pathParameters(folder, item), ...more], open };
    },
  );
}

function crossProduct(
  first: readonly Parameters[],
  second: readonly Parameters[],
): readonly Parameters[] {
  return first
    .flatMap((one) =>
      second.map((other) => ({
        values: [...one.values, ...other.values],
        open: [...one.open, ...other.open],
      })),
    )
    .slice(0, mostApplications);
}

function matching(
  tree: Tree,
  git: YamlNode,
  key: string,
): readonly { path: string; item: YamlNode }[] {
  const items = itemsAt(git, key);
  const isAt = (item: YamlNode, path: string) =>
    patternOf(textAt(item, "path") ?? "").test(tree.idOf(path));
  return items
    .filter((item) => !flagAt(item, "exclude"))
    .flatMap((item) =>
      candidatesOf(tree, textAt(item, "path") ?? "").map((path) => ({ path, item })),
    )
    .filter(({ path, item }) => isAt(item, path) && tree.isFile(path) === (key === "files"))
    .filter(({ path }) => !items.some((item) => flagAt(item, "exclude") && isAt(item, path)));
}

function candidatesOf(tree: Tree, pattern: string): readonly string[] {
  let paths: readonly string[] = [tree.top];
  for (const part of pattern.split("/")) {
    if (part.includes("**")) return paths.flatMap((path) => tree.filesBelow(path));
    const isWild = /[*{]/.test(part);
    paths = paths.flatMap((path) => (isWild ? tree.list(path) : tree.paths.join(path, part)));
  }
  return paths.filter((path) => tree.isFile(path) || tree.isFolder(path));
}

function pathParameters(folder: string, { at }: YamlNode): readonly Leaf[] {
  const parts = folder.split("/");
  const last = parts.at(-1) ?? "";
  const values = {
    path: folder,
    "path.path": folder,
    "path.basename": last,
    "path.basenameNormalized": last,
  };
  const segments = parts.map((part, index) => [`path.segments.${index}`, part] as const);
  return [...Object.entries(values), ...segments].map(([id, value]) => ({
    path: [id],
    id,
    value,
    at,
  }));
}

function fillIn(node: YamlNode, parameters: readonly Leaf[]): YamlNode {
  const { at, keyAt, fields, items, value } = node;
  if (items)
    return listNode(
      items.map((item) => fillIn(item, parameters)),
      at,
      keyAt,
    );
  if (fields)
    return mapNode(
      [...fields].map(([key, one]) => [key, fillIn(one, parameters)] as const),
      at,
      keyAt,
    );
  if (typeof value !== "string") return node;
  const used: Leaf[] = [];
  const text = value.replace(templateMarks, (written) => {
    const mark = written.replace(
      /path\[(\d+)\]|index \.path\.segments (\d+)/,
      "path.segments.$1$2",
    );
    const names = variablesIn(mark);
    const exact = parameters.filter(({ path }) => names.includes(path.join(".")));
    const below = parameters.filter(({ path }) =>
      names.some((name) => path.join(".").startsWith(`${name}.`)),
    );
    const own = exact.length > 0 ? exact : below;
    used.push(...own);
    const values = own.map((one) => one.value).join(" ");
    return own.length === 1 && /^\{\{-?\s*[\w.-]+\s*-?\}\}$/.test(mark) ? values : written + values;
  });
  return { value: text, keyAt, at: text.includes("\n") ? at : (used.at(-1)?.at ?? at) };
}
