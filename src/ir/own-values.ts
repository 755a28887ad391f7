/** The settings `values`, `set`, `defaults`, `omit` and `passwords` of Helm and the operator. */
import type { TargetKeyword } from "../../grammar/vocabulary.ts";
import type { SourceFile, Span } from "../base/text/source.ts";
import type { Deployment, OwnValues } from "./schema.ts";
import { isWithin, itemName, type KeyPath, keyPath, keyText, type ValueMap } from "./value-keys.ts";

/** The key of the chart whose text is Milvus' configuration. */
export const userFilePath: KeyPath = ["extraConfigFiles", "user.yaml"];

/** A value with its position, as the YAML reader gives it. */
export interface PlacedValue {
  readonly value: unknown;
  readonly at: Span;
  readonly keyAt?: Span | undefined;
  readonly fields?: ReadonlyMap<string, PlacedValue>;
  readonly items?: readonly PlacedValue[];
}

/** Where the own values of one target are written. */
export interface OwnPlaces {
  readonly root: PlacedValue;
  /** Those that `values` names. */
  readonly files?: readonly SourceFile[];
  /** By dotted key of user.yaml. */
  readonly config: ReadonlyMap<string, Span | undefined>;
}

/** The file of a `values`, or the value of a `set`. */
export type OwnPart =
  | SourceFile
  | { readonly path: KeyPath; readonly text: string; readonly isYaml: boolean; readonly at: Span };

/** Lays the parts over each other. It is passed in, so that other programs load no YAML parser. */
export type OwnValuesReader = (
  parts: readonly OwnPart[],
) =>
  | { readonly own: OwnValues; readonly places?: OwnPlaces }
  | { readonly problem: string; readonly at: Span };

/** Where the key at `path` is written, or else its nearest parent. */
export function placeOfKey({ root, config }: OwnPlaces, path: KeyPath): Span {
  let node = root;
  for (const key of path) {
    const inner = node.fields?.get(key) ?? node.items?.find(({ value }) => itemName(value) === key);
    if (inner === undefined) return config.get(key) ?? node.keyAt ?? node.at;
    node = inner;
  }
  return node.keyAt ?? node.fields?.get("name")?.at ?? node.at;
}

function argumentsOf({ targets }: Deployment, target: string, setting: TargetKeyword) {
  return (targets[target] ?? []).filter(({ name }) => name === setting).map((one) => one.arguments);
}

export function hasChartDefaults(deployment: Deployment, target: string): boolean {
  return argumentsOf(deployment, target, "defaults").at(-1)?.choice === "chart";
}

export const ownSettings: readonly string[] = ["values", "set", "defaults", "omit", "passwords"];

/** Whether the output is anything else than what the statements alone give. */
export function hasOwnSettings({ targets }: Deployment, target: string): boolean {
  return (targets[target] ?? []).some(
    ({ name, arguments: { choice } }) => ownSettings.includes(name) && choice !== "milvusc",
  );
}

export interface Omission {
  readonly path: KeyPath;
  /** The two arguments of `omit`. */
  readonly key: string;
  readonly value: string;
}

/** What remains of existing values beside a program. */
export interface Split {
  readonly own: ValueMap;
  readonly omits: readonly Omission[];
  /** The own values that replace one of the program. They must be written even if they are a default. */
  readonly replacing: readonly { readonly path: KeyPath; readonly note: string }[];
}

export function omissionsOf(deployment: Deployment, target: string): readonly Omission[] {
  return argumentsOf(deployment, target, "omit").flatMap(({ key, value }) =>
    value === undefined
      ? []
      : { path: keyPath(String(key)) ?? [], key: String(key), value: String(value) },
  );
}

/** The keys that `passwords` names. */
export interface PasswordKeys {
  /** Whole values. */
  readonly paths: readonly KeyPath[];
  /** Keys of Milvus inside user.yaml. The own values have the rest of that text, and the file has all of it. */
  readonly settings: readonly string[];
}

function passwordKeys(keys: readonly string[]): PasswordKeys {
  const paths = keys.map((key) => keyPath(key) ?? [""]);
  const isSetting = (path: KeyPath): boolean =>
    path.length > userFilePath.length && isWithin(path, userFilePath);
  return {
    paths: paths.filter((path) => !isSetting(path)),
    settings: paths.filter(isSetting).map((path) => path.slice(userFilePath.length).join(".")),
  };
}

/** The keys as `passwords` spells them. */
export function passwordKeyTexts({ paths, settings }: PasswordKeys): readonly string[] {
  return [...paths, ...settings.map((key) => [...userFilePath, key])].map(keyText);
}

/** The values that the file replaces. */
export function replacedPaths({ paths, settings }: PasswordKeys): readonly KeyPath[] {
  return settings.length === 0 ? paths : [...paths, userFilePath];
}

/** The file that the user gives at installation, and the keys that it sets. */
export function passwordsOf(
  deployment: Deployment,
  target: string,
): (PasswordKeys & { readonly file: string }) | undefined {
  const { file, keys } = argumentsOf(deployment, target, "passwords").at(-1) ?? {};
  if (file === undefined) return undefined;
  return { file: String(file), ...passwordKeys([keys].flat().map(String)) };
}

/** Starts the header line that names this file. The values have no key for it, and the scripts must pass it. */
/** The keys of `passwords` that hold a whole file or list of Milvus' settings. */
export function givenSettings(deployment: Deployment, target: string): readonly KeyPath[] {
  const paths = passwordsOf(deployment, target)?.paths ?? [];
  return paths.filter(
    (path) =>
      path[0] !== "attu" &&
      /^(?:(?:user|default)\.yaml|extraEnv|env|groups|config)$/.test(path.at(-1) ?? ""),
  );
}

export const passwordsTitle = "milvusc:passwords ";

export const passwordKeysTitle = "milvusc:password-keys ";

type Files = readonly { readonly source: SourceFile }[];

function headerValue(files: Files, title: string): string | undefined {
  const line = new RegExp(`^# ?${title}(.+)`, "m");
  return files.map(({ source }) => line.exec(source.text)?.[1]).find(Boolean);
}

export function passwordsFileIn(files: Files): string | undefined {
  return headerValue(files, passwordsTitle);
}

/** Undefined for the output of milvusc 0.8. */
export function passwordKeysIn(files: Files): PasswordKeys | undefined {
  // A key in brackets may have spaces.
  const keys = headerValue(files, passwordKeysTitle)?.match(/(?:[^\s[]|\[[^\]]*\])+/g);
  return keys ? passwordKeys(keys) : undefined;
}

/** Whether Milvus is a dependency of the user's chart, which has its values below the key `milvus`. */
export function hasParentChart({ targets }: Deployment, target: string): boolean {
  return targets[target]?.some(({ name }) => name === "parent") === true;
}
