/** The values of a program, taken apart so that each can be left out, or held against the user's own. */

import { plain, type Yaml } from "../../../src/compiler/artifact.ts";
import type { IrPath } from "../../../src/ir/origins.ts";
import type { Component, OwnValues } from "../../../src/ir/schema.ts";
import {
  flowText,
  isValueMap,
  itemName,
  type KeyPath,
  valueAt,
  valueEntries,
} from "../../../src/ir/value-keys.ts";
import type { Installation } from "../charts/installation.ts";

/**
 * - `decided`: a statement says or implies it, or it protects data. It is always written.
 * - `assumed`: the same, but it is the installer's default. `defaults chart` does not write it, and own values may
 *   repeat it.
 * - `opinion`: a default of milvusc. `defaults chart` does not write it, and own values replace it.
 */
export type Standing = "decided" | "assumed" | "opinion";

export interface Leaf {
  readonly path: KeyPath;
  readonly value: unknown;
  readonly standing: Standing;
  /** It is written even if it is `assumed`, because another default would hide the data. */
  readonly locatesData?: boolean | undefined;
  /** An item of a list, or a key in the text of user.yaml. The path ends with its name. */
  readonly within?: "list" | "text" | undefined;
  /** The value under `defaults chart`, which spells quantities and images as the program does. */
  readonly spelt?: unknown;
  readonly component?: Component | undefined;
  /** The statement that it comes from. */
  readonly from?: IrPath | undefined;
  /** The key or variable, if it configures Milvus. */
  readonly setting?: string | undefined;
  /** For an opinion: further keys of the own values that replace it. */
  readonly yieldsTo?: readonly KeyPath[];
  /** For an opinion: it is written if a value below this key is. */
  readonly neededBy?: KeyPath;
  /** Keys with which own values would take its effect away. */
  readonly hiddenBy?: readonly KeyPath[] | undefined;
  /** A key for all roles, which no longer counts for this role. */
  readonly replaces?: KeyPath | undefined;
  /** A statement only brings this value along, so an own value may take its place. */
  readonly implication?: Implication | undefined;
  /** For an item: the installer's default for its list. */
  readonly usualItems?: readonly unknown[] | undefined;
}

export interface Implication {
  /** The key of the own values that replaces the leaf. */
  readonly path: KeyPath;
  /** What counts at that key if nothing is written. Undefined if that is not known. */
  readonly usual: unknown;
  /** Tells the reader of the own values what the key means. */
  readonly note: string;
}

/** A key or variable of Milvus in the own values. */
export interface OwnSetting {
  readonly path: KeyPath;
  readonly name: string;
  /** Undefined if it comes from a Secret or a ConfigMap. */
  readonly text: string | undefined;
  /** Undefined if it is for all roles. */
  readonly component?: Component | undefined;
}

/** What a program gives to the chart or to the operator. */
export interface ProgramValues {
  readonly layout: Installation;
  readonly leaves: readonly Leaf[];
  readonly settingsIn: (own: OwnValues) => readonly OwnSetting[];
  /** Whether writing this value surely gives the same as leaving it out. */
  readonly isDefault: (leaf: Leaf) => boolean;
  /** Keys on which the names in commands and scripts depend, with the setting that writes each. */
  readonly reserved: Readonly<Record<string, string>>;
}

/** Both sides may add items to these lists. Any other list is one value. */
const joinedLists =
  /^(?:env|extraEnv|extraEnvVars|tolerations|volumes|volumeMounts|initContainers)$/;

/** All leaves start as decided. */
export function leavesIn(values: Yaml): readonly Leaf[] {
  return valueEntries(plain(values)).flatMap(([path, value]): Leaf[] => {
    if (!Array.isArray(value) || !joinedLists.test(path.at(-1) ?? ""))
      return [{ path, value, standing: "decided" }];
    return value.map((item) => ({
      path: [...path, itemName(item)],
      value: item,
      standing: "decided",
      within: "list",
    }));
  });
}

export function opinionIf(isOpinion: boolean, leaf: Leaf): Leaf {
  return isOpinion ? { ...leaf, standing: "opinion" } : leaf;
}

export function assumedIf(isAssumed: boolean, leaf: Leaf): Leaf {
  return isAssumed && leaf.standing === "decided" ? { ...leaf, standing: "assumed" } : leaf;
}

/** The VALUE of `omit`. For a variable, it is the variable's value. */
export function textOfLeaf({ value, spelt = value, within }: Leaf): string {
  const shown = (within === "list" ? valueAt(spelt, ["value"]) : undefined) ?? spelt;
  return typeof shown === "string" && !/\p{Cc}/u.test(shown) ? shown : flowText(shown);
}

/** The variables in the list at `path`. */
export function variablesIn(own: OwnValues, path: KeyPath, component?: Component): OwnSetting[] {
  const list = valueAt(own.values, path);
  return (Array.isArray(list) ? list : []).filter(isValueMap).map(({ name, value, valueFrom }) => ({
    path: [...path, String(name)],
    name: String(name),
    text: valueFrom ? undefined : String(value ?? ""),
    component,
  }));
}

/** Kubernetes reads `cpu: 2` and `cpu: "2"` alike, and the chart prints these ports without quotes. */
const untypedKeys = /\.resources\.(?:requests|limits)\.|(?:^|\.)external(?:S3|Pulsar)\.port$/;

/** Whether two values at this key have the same effect. The order of keys does not count. */
export function isSameValue(path: KeyPath, one: unknown, other: unknown): boolean {
  if (one instanceof Object && other instanceof Object) {
    const [ours, theirs] = [new Map(Object.entries(one)), new Map(Object.entries(other))];
    return (
      Array.isArray(one) === Array.isArray(other) &&
      ours.size === theirs.size &&
      [...ours].every(([key, value]) => isSameValue([...path, key], value, theirs.get(key)))
    );
  }
  // The operator upgrades a store for any difference in its values.
  const isUntyped = untypedKeys.test(path.join(".")) && !path.includes("inCluster");
  return one === other || (isUntyped && String(one) === String(other));
}
