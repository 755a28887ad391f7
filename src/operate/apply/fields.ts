/** Words the values that change, so that the plan shows what a hotfix has set before it is undone. */

import { unsetSource } from "../../../targets/operator/names.ts";
import { placeholder } from "../../base/diagnostics/secrets/hide.ts";
import { surelyNamesSecret } from "../../base/diagnostics/secrets/names.ts";
import { compareValues, isEmptyValue, type ValueChange } from "../../base/fields.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { isPublicField } from "../../catalog/public-values.ts";
import { formatBytes } from "../../ir/quantity.ts";
import { isWithin, type KeyPath } from "../../ir/value-keys.ts";
import { loadYaml } from "../../view/yaml.ts";

const longestValue = 80;

/** An upgrade changes these labels on each object and each pod. */
const versionLabels = ["app.kubernetes.io/version", "helm.sh/chart"];

/** The checksums that restart a pod, and the mount of its configuration. */
const derivedField = /\.(?:checksum\/|milvusc\/config$|volume(?:s|Mounts)\.configuration\.)/;

export type Sign = "+" | "-" | "~";

/** One difference between what is installed and the files. */
export interface FieldChange {
  /** Such as `standalone` or `Service milvus`. Missing for a value of Helm. */
  readonly object?: string;
  /** Empty if the change concerns the whole object. */
  readonly path: KeyPath;
  readonly sign: Sign;
  /** Such as `8Gi becomes 4Gi`, as JSON has it. */
  readonly effect: string;
  /** The same after a sign, such as `8Gi -> 4Gi`. Empty if the sign says all. */
  readonly detail: string;
  /** Both values, if they may be shown. */
  readonly values?: readonly string[];
  /** Set if the change only follows from another one, as a checksum does. */
  readonly isSideEffect?: boolean;
}

/** Returns the change of a whole object. */
export function objectEffect(object: string, effect: string, sign: Sign = "~"): FieldChange {
  return { object, path: [], sign, effect, detail: sign === "~" ? effect : "" };
}

export function inObject(object: string, fields: readonly FieldChange[]): FieldChange[] {
  return fields.map((field) => ({ ...field, object }));
}

/** Returns a line such as `standalone, limits.memory: 8Gi becomes 4Gi`, as JSON and Markdown have it. */
export function printField({ object, path, effect }: FieldChange): string {
  const subject = [object, path.join(".")].filter(Boolean).join(", ");
  return subject === "" ? effect : `${subject}: ${effect}`;
}

/**
 * Returns the values that differ. No value that `hidden` has a key for is shown. The result is for display: `isSame`
 * decides whether something changes.
 */
export function changedFields(before: unknown, after: unknown, hidden?: unknown): FieldChange[] {
  const all = listChangedValues(before, after);
  const hiddenValues = listChangedValues(undefined, hidden);
  const isHidden = (change: ValueChange): boolean =>
    hiddenValues.some(
      ({ path, after: value }) =>
        !isEmptyValue(value) && (isWithin(path, change.path) || value === change.after),
    );

  const telling = all.filter((change) => !isVersionLabel(change) && !repeatsKey(change, all));
  const placeholders = all
    .filter((change) => [change.before, change.after].includes(unsetSource))
    .map(({ path }) => path.slice(0, -1));
  const fields = (telling.length > 0 ? telling : all.slice(0, 1)).map((change) => ({
    ...describeChange(change, isHidden(change)),
    isSideEffect:
      isVersionLabel(change) ||
      derivedField.test(change.path.join(".")) ||
      placeholders.some((path) => isWithin(change.path, path)),
  }));
  return uniqueBy(fields, printField);
}

/** Returns the values that differ, with those inside a YAML file that is stored as a string. */
export function listChangedValues(before: unknown, after: unknown): readonly ValueChange[] {
  return compareValues(before, after).flatMap(openSettingsFile);
}

function isVersionLabel({ path }: ValueChange): boolean {
  return path.at(-2) === "labels" && versionLabels.some((label) => label === path.at(-1));
}

/** The path of a new item has its key already, as in `env.TZ.name: unset becomes TZ`. */
function repeatsKey(change: ValueChange, all: readonly ValueChange[]): boolean {
  const { path, before, after } = change;
  const item = path.slice(0, -1);
  const isKey = [before, after].includes(undefined) && String(before ?? after) === item.at(-1);
  const isOtherField = (other: ValueChange): boolean =>
    isWithin(other.path, item) && String(other.before ?? other.after) !== item.at(-1);
  return isKey && all.some(isOtherField);
}

/** Returns the changed keys of a YAML file inside a string, or else the change itself. */
function openSettingsFile(change: ValueChange): readonly ValueChange[] {
  const { path, before, after } = change;
  if (!/[._]ya?ml$/i.test(path.join("."))) return [change];

  const [old, now] = [before, after].map((text) => {
    if (typeof text !== "string") return text;
    const documents = loadYaml({ name: "", text }).value?.documents;
    if (documents?.every(({ value }) => isEmptyValue(value))) return {};
    const settings = documents?.[0];
    return settings?.fields ? settings.value : text;
  });
  const changes = compareValues(old, now, path);
  return changes.length > 0 ? changes : [change];
}

function describeChange(change: ValueChange, isHidden: boolean): FieldChange {
  const { before, after, isReordered } = change;
  const inWords = (path: KeyPath, effect: string): FieldChange => ({
    path,
    sign: "~",
    effect,
    detail: effect,
  });
  // The rules of a network policy have no key. The ranked changes say who gains and who loses access.
  const [top, list] = change.path;
  if (top === "spec" && (list === "ingress" || list === "egress"))
    return inWords([top, list], "the rules change");

  // `env.TZ.value` reads better as `env.TZ`, and the name of the variable tells whether it is a secret.
  const path = change.path.at(-1) === "value" ? change.path.slice(0, -1) : change.path;
  if (isReordered) return inWords(path, "the order changes");

  const texts = [before, after].map((value) => formatValue(value, path));
  const sign = texts[0] === undefined ? "+" : texts[1] === undefined ? "-" : "~";
  const field = { path, sign, detail: "" } as const;
  if (before === undefined && isEmptyValue(after) && !Array.isArray(after))
    return { ...field, effect: "added" };
  if (after === undefined && isEmptyValue(before)) return { ...field, effect: "removed" };
  const hidden = { ...field, effect: `changes ${placeholder}`, detail: placeholder };
  if (isHidden) return hidden;
  if ([before, after].some(isSection) || texts.some(isLong)) return { ...field, effect: "changes" };
  if (texts.some((text) => mayBeSecret(path, text))) return hidden;

  // The number 1 and the string "1" differ for Helm.
  const [from, to] =
    texts[0] === texts[1] ? [before, after].map((value) => JSON.stringify(value)) : texts;
  const values = [from, to].filter((text) => text !== undefined);
  const effect = `${from ?? "unset"} -> ${to ?? "unset"}`;
  return { ...field, effect, values, detail: values.join(" -> ") };
}

function formatValue(value: unknown, path: KeyPath): string | undefined {
  if (value === undefined) return undefined;
  if (value === "" || isEmptyValue(value)) return JSON.stringify(value);
  // The word after an option such as `--password` is a secret, so the words of a command stay together.
  if (Array.isArray(value)) return value.join(" ");

  // Docker has limits in bytes, and 0 for none.
  const isBytes = path.at(-1) === "memory" && /^\d+$/.test(String(value));
  if (isBytes) return Number(value) === 0 ? undefined : formatBytes(Number(value));
  return String(value);
}

/** A section that replaces a scalar is not shown, because any of its keys may hold a secret. */
function isSection(value: unknown): boolean {
  if (Array.isArray(value)) return value.some(isSection);
  return typeof value === "object" && !isEmptyValue(value);
}

function isLong(text: string | undefined): boolean {
  return text !== undefined && (text.length > longestValue || text.includes("\n"));
}

function mayBeSecret(path: KeyPath, text: string | undefined): boolean {
  if (text === undefined) return false;
  // Compose fills such a value in from `.env`.
  const isFromEnvFile = text.includes("${");
  return isFromEnvFile || path.slice(0, -1).some(surelyNamesSecret) || !isPublicField(path, text);
}
