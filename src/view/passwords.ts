/**
 * Verifies the file that `passwords` names. It is the last file of an installation, so any further key in it would beat
 * the program. No result has a value of the file.
 */

import { placeAt } from "../base/text/lines.ts";
import type { SourceFile, Span } from "../base/text/source.ts";
import { normalizeKey } from "../catalog/configuration.ts";
import {
  type PasswordKeys,
  passwordKeysIn,
  replacedPaths,
  userFilePath,
} from "../ir/own-values.ts";
import { isSamePath, isWithin, type KeyPath, keyText } from "../ir/value-keys.ts";
import { entriesAt, get, mapNode, type YamlNode } from "./node.ts";
import { ownValuesOf } from "./own-values.ts";
import type { View } from "./view.ts";
import { parseYaml, YamlProblem } from "./yaml.ts";

type Config = Readonly<Record<string, unknown>>;

export interface ExpectedPasswords extends PasswordKeys {
  /** The keys are below `milvus`, and the rest of the file belongs to the parent chart. */
  readonly hasParent: boolean;
  /** The keys of user.yaml in the values. A file that replaces this text must repeat them. */
  readonly config: Config;
}

export interface VerifiedPasswords {
  /** Clauses that follow the name of the file, such as "is missing minio.secretKey". */
  readonly problems: readonly string[];
  /** The keys whose value another tool still has to fill in. */
  readonly placeholders: readonly string[];
  /** False if the file is encrypted, or has only placeholders and blanks. */
  readonly isConfidential: boolean;
  /** The file has no key `milvus`, so it overrides nothing. The parent chart may get the passwords from another one. */
  readonly isOnlyForParent?: boolean;
}

/** Undefined for the output of milvusc 0.8, whose header does not name the keys. */
export function expectedPasswordsOf(view: View): ExpectedPasswords | undefined {
  const keys = passwordKeysIn(view.files);
  const { config = {} } = ownValuesOf(view.root);
  return keys && { ...keys, hasParent: view.hasParent === true, config };
}

/** Why the file must not be passed to an installation as it is. */
export function passwordProblems(
  file: SourceFile,
  expected: ExpectedPasswords | undefined,
): readonly string[] {
  if (expected === undefined) return [];

  const { problems, placeholders, isConfidential } = verifyPasswords(file, expected);
  const unfilled = placeholders.map((key) => `has a placeholder for ${key}`);
  const reasons = [...problems, ...unfilled];
  return reasons.length === 0 && !isConfidential ? ["is encrypted"] : reasons;
}

/** As envsubst, Flux, Argo CD's Vault plugin and templates of documentation write them. */
export function isPlaceholder(value: unknown): boolean {
  return typeof value === "string" && /^(?:\$\{[^{}]+\}|<[^<>]+>|\$?\{\{[^{}]+\}\})$/.test(value);
}

export function verifyPasswords(
  source: SourceFile,
  expected: ExpectedPasswords,
): VerifiedPasswords {
  const document = documentOf(source);
  if (typeof document === "string")
    return { problems: [document], placeholders: [], isConfidential: true };
  if (get(document, "sops", "mac"))
    return { problems: [], placeholders: [], isConfidential: false };

  const isOnlyForParent = expected.hasParent && get(document, "milvus") === undefined;
  const top = expected.hasParent ? ["milvus"] : [];
  const root = get(document, ...top) ?? mapNode([], document.at);
  const nameOf = (path: KeyPath): string => keyText([...top, ...path]);
  const config = configOf(root);
  const passwords = [
    ...expected.paths.map((path) => ({ name: nameOf(path), value: get(root, ...path)?.value })),
    ...expected.settings.map((key) => ({
      name: `${key} in user.yaml`,
      value: config?.get(normalizeKey(key))?.value,
    })),
  ];

  const missing = passwords.filter(({ value }) => isBlank(value));
  const placeholders = passwords.filter(({ value }) => isPlaceholder(value));
  const further = furtherKeys(root, replacedPaths(expected)).map(([path, node]) =>
    describedKey(nameOf(path), path, node),
  );
  const otherConfig = expected.settings.length > 0 ? configProblems(root, config, expected) : [];
  return {
    problems: [
      ...clause(
        "is missing",
        missing.map(({ name }) => name),
      ),
      ...clause("also sets", further),
      ...otherConfig,
    ],
    placeholders: placeholders.map(({ name }) => name),
    isConfidential:
      isOnlyForParent ||
      further.length > 0 ||
      missing.length + placeholders.length < passwords.length,
    isOnlyForParent,
  };
}

/** The map of the file, or why it has none. The parser's own message would quote the file. */
function documentOf(source: SourceFile): YamlNode | string {
  const file = parseYaml(source, "1.2");
  if (file instanceof YamlProblem) return `has invalid YAML on line ${lineOf(file.at)}`;

  const [repeated] = file.repeatedKeys;
  if (repeated) return `has a duplicate key on line ${lineOf(repeated)}`;

  const [document = mapNode([], { source, start: 0, end: 0 }), second] = file.documents;
  if (second) return "contains more than one YAML document";
  return document.fields ? document : "is not a map of keys";
}

function lineOf({ source, start }: Span): number {
  return placeAt(source, start).line;
}

function isBlank(value: unknown): boolean {
  return value === undefined || value === null || value === "";
}

/** The outermost keys that neither are one of `paths` nor lead to one. */
function furtherKeys(
  node: YamlNode,
  paths: readonly KeyPath[],
  parent: KeyPath = [],
): (readonly [KeyPath, YamlNode])[] {
  return entriesAt(node).flatMap(([key, inner]) => {
    const path = [...parent, key];
    if (paths.some((expected) => isSamePath(expected, path))) return [];

    const leadsToPassword = paths.some((expected) => isWithin(expected, path));
    return leadsToPassword ? furtherKeys(inner, paths, path) : [[path, inner] as const];
  });
}

/** After a forgotten space or colon, the password is a part of a key that has no value. */
function describedKey(name: string, path: KeyPath, { value, keyAt, at }: YamlNode): string {
  const key = path.at(-1) ?? "";
  if (value === null || !/^[\w./-]+$/.test(key)) return `a key on line ${lineOf(keyAt ?? at)}`;
  return path.length === 1 && key.includes(".") ? `"${key}" without nesting` : name;
}

type Settings = ReadonlyMap<string, { readonly key: string; readonly value: unknown }>;

function settingsIn(config: Config): Settings {
  const entries = Object.entries(config).filter(([, value]) => value !== null);
  return new Map(entries.map(([key, value]) => [normalizeKey(key), { key, value }]));
}

function configOf(root: YamlNode): Settings | undefined {
  const { config } = ownValuesOf(root);
  return config && settingsIn(config);
}

/** Helm cannot merge a text, so the file has all of user.yaml. Apart from the passwords, it must be the program's. */
function configProblems(
  root: YamlNode,
  config: Settings | undefined,
  expected: ExpectedPasswords,
): readonly string[] {
  if (get(root, ...userFilePath) === undefined) return [];
  if (config === undefined) return ["has a user.yaml that isn't a string containing a YAML map"];

  const passwords = expected.settings.map(normalizeKey);
  const own = settingsIn(expected.config);
  const differing = [...new Map([...config, ...own])].filter(([id]) => {
    const [ours, theirs] = [own, config].map((side) => JSON.stringify(side.get(id)?.value));
    return !passwords.includes(id) && ours !== theirs;
  });
  const keys = differing.map(([, { key }]) => (/^[\w./-]+$/.test(key) ? key : "a malformed key"));
  return clause("has a user.yaml that differs from your overrides in", keys);
}

const mostNames = 5;

function clause(words: string, names: readonly string[]): readonly string[] {
  const rest = names.length > mostNames ? ` and ${names.length - mostNames} more` : "";
  return names.length === 0 ? [] : [`${words} ${names.slice(0, mostNames).join(", ")}${rest}`];
}
