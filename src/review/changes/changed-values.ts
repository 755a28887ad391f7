/** Reads the old and the new value of what changes in a component, such as `memory 8Gi -> 16Gi`. */

import { compareValues, type ValueChange } from "../../base/fields.ts";
import type { Span } from "../../base/text/source.ts";
import { findKey } from "../../catalog/configuration.ts";
import { isPublicField, isPublicSetting } from "../../catalog/public-values.ts";
import { checkPrefix } from "../../ir/data-check.ts";
import type { IrPath } from "../../ir/origins.ts";
import { formatBytes, formatCpu, formatDuration } from "../../ir/quantity.ts";
import { catalogVersion } from "../../view/cluster/cluster.ts";
import { get } from "../../view/node.ts";
import { isSameValue, resolvedOf, type Value } from "../../view/value.ts";
import type { Setting, View, Workload } from "../../view/view.ts";
import { type ChangedValue, type ComponentChange, labelOfPath } from "./components.ts";
import { findEditedKey } from "./edited-keys.ts";
import { fieldLabels } from "./field-labels.ts";

type Pair<T> = readonly [old: T, now: T];

const longestValue = 60;

/**
 * Returns the values that may be printed, and that change alike in each replaced workload. Sizes come first.
 * If the new side `isGenerated`, a variable of Milvus is named by its key, as a cluster file has it.
 */
export function listChangedValues(
  { replaced, after, what }: ComponentChange,
  views: Pair<View>,
  isGenerated = false,
): readonly ChangedValue[] {
  const [first = [], ...others] = replaced.flatMap((old) => {
    const now = after.find(({ name }) => name === old.name);
    return now === undefined ? [] : [valuesOfPair([old, now], views, isGenerated)];
  });

  const shared = first
    .filter(({ labels }) => labels.some((label) => what.includes(label)))
    .filter(({ text }) => others.every((values) => values.some((value) => value.text === text)));
  return isGenerated ? withoutMechanics(shared, what) : shared;
}

/** What milvusc generates to deliver a setting. */
function isMechanics(label: string): boolean {
  const fields = ["command", "configs", "cap_add", "cap_drop", "security_opt"];
  return [...fields, "NO_PROXY", "no_proxy"].includes(label) || label.startsWith(checkPrefix);
}

/** Lets the first value stand for the mechanics too, because the user wrote only that value. */
function withoutMechanics(
  values: readonly ChangedValue[],
  what: readonly string[],
): readonly ChangedValue[] {
  const own = values.filter(({ labels }) => !labels.every(isMechanics));
  const [first, ...others] = own;
  if (first === undefined || first.isOnlyNamed) return values;
  return [{ ...first, labels: [...first.labels, ...what.filter(isMechanics)] }, ...others];
}

function valuesOfPair(
  pair: Pair<Workload>,
  views: Pair<View>,
  isGenerated: boolean,
): readonly ChangedValue[] {
  const nameOf = (variable: string): string =>
    isGenerated && pair[1].product === "milvus"
      ? (findKey(catalogVersion(views[1].milvus), variable)?.key.name ?? variable)
      : variable;
  const known = [
    ...compareAmounts(pair, "cpu"),
    ...compareAmounts(pair, "memory"),
    ...compareImages(pair),
    ...compareSettings(pair, views),
    ...compareStopTimes(pair),
    ...compareVariables(pair, nameOf),
  ];
  const labels = known.flatMap((value) => value.labels);
  const fields = compareFields(pair, views);
  return [...known, ...fields.filter((field) => !labels.includes(field.labels[0] ?? ""))];
}

function describe(
  name: string,
  [old, now]: Pair<string>,
  labels: readonly string[],
  at?: Span,
): readonly ChangedValue[] {
  return old === now ? [] : [{ text: `${name} ${old} -> ${now}`, labels, at }];
}

function mapPair<From, To>([old, now]: Pair<From>, convert: (side: From) => To): Pair<To> {
  return [convert(old), convert(now)];
}

function compareAmounts(pair: Pair<Workload>, resource: "cpu" | "memory"): readonly ChangedValue[] {
  const format = (value: Value | undefined): string => {
    if (value === undefined) return "none";
    const amount = Number(resolvedOf(value));
    if (Number.isNaN(amount)) return "unknown";
    return resource === "cpu"
      ? formatCpu(Math.round(amount * 1000))
      : formatBytes(Math.ceil(amount));
  };
  const limits = mapPair(pair, ({ limits }) => format(limits[resource]));
  // Kubernetes takes the limit for a missing request.
  const requests = mapPair(pair, ({ limits, requests }) =>
    format(requests[resource] ?? limits[resource]),
  );

  const [, now] = pair;
  const labels = [resource, `${resource}s`];
  const followsLimit = requests.join() === limits.join();
  return [
    ...describe(`${resource} limit`, limits, labels, now.limits[resource]?.at),
    ...(followsLimit
      ? []
      : describe(`${resource} request`, requests, labels, now.requests[resource]?.at)),
  ];
}

function compareImages([{ image: old }, { image: now }]: Pair<Workload>): readonly ChangedValue[] {
  if (old?.kind !== "known" || now?.kind !== "known") return [];

  const names = mapPair([old, now], ({ text }) => text.replace(/(@sha256:\w{12})\w+/, "$1"));
  const repositories = mapPair(names, (name) => name.replace(/:[^/]*$/, ""));
  const tags = mapPair(names, (name) => /:([^/]*)$/.exec(name)?.[1] ?? "latest");
  const shown = repositories[0] === repositories[1] ? tags : names;
  return describe("image", shown, ["image", "images", "repository", "tag"], now.at);
}

function compareStopTimes(pair: Pair<Workload>): readonly ChangedValue[] {
  const times = mapPair(pair, ({ stopSeconds }) =>
    stopSeconds === undefined ? "unset" : formatDuration(stopSeconds),
  );
  return describe(fieldLabels.stopTimeout, times, [fieldLabels.stopTimeout]);
}

/** The keys of Milvus' configuration file. */
function compareSettings(pair: Pair<Workload>, views: Pair<View>): readonly ChangedValue[] {
  return listChangedSettings(pair, views)
    .filter((settings) => settings.some((setting) => setting?.from === "file"))
    .map(describeSetting);
}

/** Returns the old and the new version of each Milvus setting that has another value for this workload. */
export function listChangedSettings(
  pair: Pair<Workload>,
  views: Pair<View>,
): readonly Pair<Setting | undefined>[] {
  const settingsOf = (side: 0 | 1): ReadonlyMap<string, Setting> =>
    views[side].roleSettings?.get(pair[side].name) ?? new Map();
  const [old, now] = [settingsOf(0), settingsOf(1)];

  return [...new Set([...old.keys(), ...now.keys()])]
    .map((id) => [old.get(id), now.get(id)] as const)
    .filter(([before, after]) => !isSameValue(before?.value, after?.value));
}

/** Returns a changed setting with its values, or with only its name if they may be secret. */
export function describeSetting(settings: Pair<Setting | undefined>): ChangedValue {
  const inFile = settings.find((setting) => setting?.from === "file");
  const key = (inFile ?? settings[1] ?? settings[0])?.key ?? "";
  const values = mapPair(settings, (setting) => setting?.value);
  const texts = printable(key, values);
  const causes: readonly IrPath[] = [["configuration", key]];

  return {
    text: texts ? `${key} ${texts.join(" -> ")}` : key,
    labels: configurationLabels,
    causes,
    at: values[1]?.at,
    isOnlyNamed: texts === undefined,
  };
}

/** The labels in `ComponentChange.what` that stand for Milvus' configuration file. */
export const configurationLabels: readonly string[] = [fieldLabels.configuration, "USER_YAML"];

/** A variable from a file is left out, because that file may be outside of Git. */
function compareVariables(
  [old, now]: Pair<Workload>,
  nameOf: (variable: string) => string,
): readonly ChangedValue[] {
  return [...new Set([...old.variables.keys(), ...now.variables.keys()])].flatMap((name) => {
    const variables = [old.variables.get(name), now.variables.get(name)] as const;
    const values = mapPair(variables, (variable) => variable?.value);
    const isFromFile = variables.some((variable) => variable?.isShared);
    const texts = isFromFile ? undefined : printable(name, values);
    if (texts) return describe(nameOf(name), texts, [name], values[1]?.at);

    const isEdited = !isFromFile && values[0]?.text !== values[1]?.text;
    return isEdited
      ? [{ text: nameOf(name), labels: [name], at: values[1]?.at, isOnlyNamed: true }]
      : [];
  });
}

/** Returns undefined for a possible secret, for a long text, and for a value that comes from outside of the files. */
function printable(name: string, values: Pair<Value | undefined>): Pair<string> | undefined {
  const isPrintable = (value: Value | undefined): boolean =>
    value === undefined ||
    (value.kind === "known" && isReadable(value.text) && isPublicSetting(name, value.text));
  if (!values.every(isPrintable)) return undefined;

  return mapPair(values, (value) => (value === undefined ? "unset" : value.text || '""'));
}

function isReadable(text: string): boolean {
  const isChecksum = /^[\da-f]{16,}$/.test(text);
  return text.length <= longestValue && !text.includes("\n") && !isChecksum;
}

/** Returns the other changed fields. In Helm values and the operator's resource, each is named as the user wrote it. */
function compareFields([old, now]: Pair<Workload>, views: Pair<View>): readonly ChangedValue[] {
  const byLabel = Map.groupBy(compareValues(old.definition, now.definition), ({ path }) =>
    labelOfPath(path),
  );
  const values = [...byLabel].flatMap(([label, changes]): readonly ChangedValue[] => {
    const [change, another] = changes;
    if (change === undefined) return [];

    const edit = now.isInstalled ? findEditedKey(change.path, now, views) : undefined;
    const name = edit?.isSingleValue ? edit.key : nameField(label, change.path);
    const at = edit?.at ?? get(now.node, ...change.path)?.at;
    // Where the user's file lacks the key, the definition may have the installer's default.
    const shown = edit && {
      path: edit.path,
      before: edit.before ?? change.before,
      after: edit.after ?? change.after,
    };
    const texts = another ? undefined : printableField(shown ?? change, views[1]);
    if (texts) return describe(name, texts, [label], at);

    const text = another || !edit?.isSingleValue ? label : name;
    return edit ? [{ text, labels: [label], at, isOnlyNamed: true }] : [];
  });

  // An installer can use one key in several fields of a pod.
  return [...Map.groupBy(values, ({ text }) => text).values()].flatMap(([first, ...repeats]) =>
    first ? { ...first, labels: [first, ...repeats].flatMap(({ labels }) => labels) } : [],
  );
}

/** A text of Compose is left out, because `.env` may have filled it in. */
function printableField(
  { path, before, after }: ValueChange,
  { place }: View,
): Pair<string> | undefined {
  const isCompose = place.project !== undefined;
  const types = isCompose ? ["number", "boolean"] : ["number", "boolean", "string"];
  const isPrintable = (value: unknown): boolean =>
    value === undefined ||
    (types.includes(typeof value) &&
      isReadable(String(value)) &&
      isPublicField(path, String(value)));
  if (!isPrintable(before) || !isPrintable(after)) return undefined;

  return mapPair([before, after], (value) => String(value ?? "unset") || '""');
}

/** A label such as `health check` does not say which of its fields changes. */
function nameField(label: string, path: readonly string[]): string {
  const key = path.at(-1) ?? "";
  const isSameName = key.toLowerCase().startsWith(label.replaceAll(" ", "").toLowerCase());
  return isSameName || path.join(".").endsWith(label) ? label : `${label} ${key}`;
}
