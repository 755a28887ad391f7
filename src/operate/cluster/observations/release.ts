/** A Helm release, and how its values differ from the files. The values themselves have passwords, and are not kept. */
import * as z from "zod/mini";
import { holdsSecret } from "../../../base/diagnostics/secrets/find.ts";
import { placeholder } from "../../../base/diagnostics/secrets/hide.ts";
import { compareValues, fieldsOf, isEmptyValue } from "../../../base/fields.ts";
import { normalizeKey } from "../../../catalog/configuration.ts";
import { isPublicField, settingAt } from "../../../catalog/public-values.ts";
import { passwordKeysIn, userFilePath } from "../../../ir/own-values.ts";
import { parseQuantity } from "../../../ir/quantity.ts";
import { flowText, isSamePath, isWithin, type KeyPath, keyText } from "../../../ir/value-keys.ts";
import { get, type YamlNode } from "../../../view/node.ts";
import { ownValuesOf } from "../../../view/own-values.ts";
import type { View } from "../../../view/view.ts";
import { withoutHeldValues } from "../helm/held-values.ts";

const maybeText = z.optional(z.string());

/** A side that does not set the key has no text. */
const ValueDifference = z.object({
  path: z.array(z.string()),
  installed: maybeText,
  written: maybeText,
});

export const Release = z.object({
  name: z.string(),
  /** The latest revision. Its status is such as `deployed`, `failed` or `pending-upgrade`. */
  latest: z.optional(
    z.object({
      revision: z.number(),
      status: z.string(),
      description: maybeText,
      at: z.optional(z.number()),
    }),
  ),
  /** Of the revision that was deployed last, such as `milvus-5.0.19`. */
  chart: maybeText,
  /** Missing if the values were not compared. */
  differences: z.optional(z.array(ValueDifference)),
});

export type Release = z.infer<typeof Release>;
export type ValueDifference = z.infer<typeof ValueDifference>;

export interface InstalledValues {
  /** What the user passed to Helm. */
  readonly passed: YamlNode | undefined;
  /** The same with the chart's defaults. */
  readonly computed: YamlNode | undefined;
}

/** The repair of a first installation passes these once. */
const setUpKeys = ["initialClusterState", "initialize"];

export function valueDifferences(installed: InstalledValues, view: View): ValueDifference[] {
  const top = view.hasParent ? [keyOfParent(view)] : [];
  const files = treeOf(view.root);
  const passed = withoutHeldValues(fieldsOf(treeOf(get(installed.passed, ...top))));
  const computed = treeOf(get(installed.computed, ...top));

  return compareValues(passed, files).flatMap(({ path, before, after }) => {
    const written = after ?? undefined;
    const running = before ?? leafAt(computed, path);
    // Helm merges an empty map into the chart's default, while an empty list replaces it.
    const replaced = Array.isArray(written) ? running : before;
    if (isEmptyValue(written) && isEmptyValue(replaced)) return [];

    const isSecret = [running, written].some((value) => !isPublicAt(path, value));
    if (isEqual(running, written) || isPassedApart(path, view)) return [];

    if (written === undefined) {
      const isDefault = isEqual(running, view.values?.value(...path)?.text);
      // The header of milvusc 0.8 does not say which keys the file of passwords has.
      const isPassword = hasUnnamedPasswords(view) && isInSecretUnit(passed, path);
      // The owner of a parent chart passes further files.
      if (isDefault || isPassword || view.hasParent || setUpKeys.includes(path.at(-1) ?? ""))
        return [];
    }

    const shown = (value: unknown): string | undefined => {
      if (value === undefined) return undefined;
      return isSecret ? placeholder : shortText(value);
    };
    return { path: [...path], installed: shown(running), written: shown(written) };
  });
}

function keyOfParent({ root: { keyAt } }: View): string {
  return keyAt?.source.text.slice(keyAt.start, keyAt.end).replace(/["']/g, "") ?? "milvus";
}

/** The values as Helm reads them, with the keys of user.yaml in place of its text. */
function treeOf(root: YamlNode | undefined): unknown {
  if (root?.fields === undefined) return {};
  const { values, config } = ownValuesOf(root);
  if (config === undefined) return values;

  const [section = "", file = ""] = userFilePath;
  return { ...values, [section]: { ...fieldsOf(fieldsOf(values)[section]), [file]: config } };
}

/** An item of a list goes by its name, or else by its index. */
function leafAt(tree: unknown, path: KeyPath): unknown {
  const childOf = (parent: unknown, key: string): unknown =>
    Array.isArray(parent)
      ? parent.find((item, index) => String(fieldsOf(item).name ?? index) === key)
      : fieldsOf(parent)[key];
  return path.reduce(childOf, tree) ?? undefined;
}

function isEqual(installed: unknown, written: unknown): boolean {
  const [left, right] = [installed, written].map((value) =>
    typeof value === "object" ? JSON.stringify(value) : String(value),
  ) as [string, string];
  const isQuantity = [left, right].some((text) => /^\d+[KMGT]i$/.test(text));
  return left === right || (isQuantity && parseQuantity(left) === parseQuantity(right));
}

/** Whether the file of passwords sets it. */
function isPassedApart(path: KeyPath, view: View): boolean {
  const { paths = [], settings = [] } = passwordKeysIn(view.files) ?? {};
  const key = isWithin(path, userFilePath) ? normalizeKey(path.at(-1) ?? "") : undefined;
  return (
    paths.some((parent) => isWithin(path, parent)) ||
    settings.some((setting) => normalizeKey(setting) === key)
  );
}

function hasUnnamedPasswords({ passwords, files }: View): boolean {
  return passwords !== undefined && passwordKeysIn(files) === undefined;
}

/** Helm merges no list and no text, so the file of passwords has all of one that holds a password. */
function isInSecretUnit(tree: unknown, path: KeyPath): boolean {
  const parents = path.map((_, index) => path.slice(0, index + 1));
  const unit =
    parents.find(
      (parent) => isSamePath(parent, userFilePath) || Array.isArray(leafAt(tree, parent)),
    ) ?? path;
  return isSecretAt(unit, leafAt(tree, unit));
}

function isPublicAt(path: KeyPath, value: unknown): boolean {
  if (value === undefined || isEmptyValue(value)) return true;
  // An item of a list goes by its name, so that is in the path anyway.
  if (path.at(-1) === "name" && value === path.at(-2)) return true;
  if (typeof value !== "object") return isPublicField(variablePath(path), String(value));

  return Object.entries(value ?? {}).every(([key, inner]) =>
    isPublicAt(Array.isArray(value) ? path : [...path, key], inner),
  );
}

/** An item of `extraEnv` has its name in the path, before `value`. */
function variablePath(path: KeyPath): KeyPath {
  return path.at(-1) === "value" && settingAt(path) !== undefined ? path.slice(0, -1) : path;
}

function isSecretAt(path: KeyPath, value: unknown): boolean {
  if (value === undefined) return false;
  const text = typeof value === "object" ? JSON.stringify(value, null, 1) : String(value);
  // The name of a variable comes before `value`, and a Secret among further objects has any keys.
  const names = [path.join("."), ...path.slice(-2)];
  const isInSecret = path.includes("data") || path.includes("stringData");
  return isInSecret || names.some((name) => holdsSecret(name, text));
}

/** A part of a password would not be recognized, so a long value is left out whole. */
function shortText(value: unknown): string {
  const text = typeof value === "string" && /^\S+$/.test(value) ? value : flowText(value);
  return text.length > 100 ? "a long value (not shown)" : text;
}

/** Quotes a string that could be read as a word of the sentence. */
function quoteValue(text: string | undefined): string {
  if (text === undefined) return "not set";
  return /^(?!(?:true|false|null)$)[a-z]\S*$/i.test(text) ? `"${text}"` : text;
}

export function describeDifference({ path, installed, written }: ValueDifference): string {
  const key =
    isWithin(path, userFilePath) && path.length > 2 ? `${path.at(-1)} in user.yaml` : keyText(path);
  if (installed === written)
    return `${key} has a different value in the release than in your files`;
  return `${key} is ${quoteValue(installed)} in the release, but ${quoteValue(written)} in your files`;
}
