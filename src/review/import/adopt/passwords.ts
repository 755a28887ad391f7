/**
 * Finds the passwords in values or in a resource, so that no new file gets them. An unknown variable or key counts
 * as a password unless Git has its value.
 */

import { holdsSecret } from "../../../base/diagnostics/secrets/find.ts";
import type { Span } from "../../../base/text/source.ts";
import { choosesDataPlace } from "../../../catalog/data-names.ts";
import { settingAt } from "../../../catalog/public-values.ts";
import { userFilePath } from "../../../ir/own-values.ts";
import {
  isSamePath,
  isValueMap,
  type KeyPath,
  keyText,
  type ValueMap,
  valueEntries,
} from "../../../ir/value-keys.ts";
import { get } from "../../../view/node.ts";
import type { Setting, View } from "../../../view/view.ts";
import { loadYaml } from "../../../view/yaml.ts";
import type { Obstacle } from "../draft.ts";
import { isUnknownOutsideGit } from "../statements/passwords.ts";
import { keysOf, textsWithOnly, withBlanks } from "./user-file.ts";

/** A value that the user passes again at each installation. */
export interface Password {
  readonly path: KeyPath;
  readonly span: Span | undefined;
  /** What `passwords` names: the value, or the passwords inside user.yaml. */
  readonly keys: readonly string[];
  /** The value without its passwords, for the user to fill in. */
  readonly blank: unknown;
  /** The rest of user.yaml, which stays among the own values. */
  readonly publicText?: string;
}

export interface Passwords {
  readonly apart: readonly Password[];
  readonly obstacles: readonly Obstacle[];
}

/** Returns whether Git has a value already. */
type GitTest = (text: string) => boolean;

/** Kubernetes fills it in from another variable. */
const variableReference = /^\$\(\w+\)$/;

export function passwordsIn(values: ValueMap, view: View, isInGit: GitTest): Passwords {
  const apart: Password[] = [];
  const obstacles: Obstacle[] = [];
  for (const [path, value] of valueEntries(values)) {
    const [name] = namesOfPasswords(path, value, isInGit);
    if (name === undefined) continue;

    const [key, span] = [keyText(path), get(view.root, ...path)?.keyAt];
    const inUserFile = isSamePath(path, userFilePath)
      ? splitUserFile(String(value), isInGit)
      : undefined;
    const hidden = inUserFile ? undefined : dataKeyIn(path, view);
    if (hidden === undefined)
      apart.push({ path, span, keys: [key], blank: blanked(path, value, isInGit), ...inUserFile });
    else
      obstacles.push({
        what:
          `${key} contains both ${name}, which may be a secret and must stay out of the cluster file, ` +
          `and ${hidden}, which the cluster file needs`,
        span,
        help:
          "First move that value into a Secret, and pass it as an environment variable with `valueFrom`. " +
          "That restarts Milvus once. If the value is no secret and its name doesn't look like a password's, " +
          "add the file to Git instead. See `milvusc explain existing-deployments`.",
      });
  }
  return { apart, obstacles };
}

/** Undefined if the passwords are no keys of their own, but only in comments, or also a name of the data. */
function splitUserFile(
  text: string,
  isInGit: GitTest,
): Pick<Password, "keys" | "blank" | "publicText"> | undefined {
  const all = keysOf(text) ?? [];
  const passwords = all.filter(({ key, value }) =>
    hasPassword([...userFilePath, ...key.split(".")], value, isInGit),
  );
  if (passwords.length === 0 || passwords.some(({ key }) => choosesDataPlace(key)))
    return undefined;

  const others = all.filter((key) => !passwords.includes(key));
  // An alias or a comment may repeat a password under a harmless name.
  const isPublic = (rest: string): boolean =>
    !hasPassword(userFilePath, rest, isInGit) &&
    !passwords.some(({ value }) => String(value).length > 5 && rest.includes(String(value)));
  const publicText = textsWithOnly(text, others, passwords).find(isPublic);
  if (publicText === undefined) return undefined;

  const blank = withBlanks(text, passwords);
  return {
    keys: passwords.map(({ key }) => keyText([...userFilePath, key])),
    // Words after a password may be an earlier one.
    blank: isPublic(blank) && !/(?:: +|["'] +)#/.test(blank) ? blank : "",
    publicText,
  };
}

/** A list keeps what is no password. */
function blanked(path: KeyPath, value: unknown, isInGit: GitTest): unknown {
  if (!hasPassword(path, value, isInGit)) return value;
  if (Array.isArray(value)) return value.map((item) => blanked(path, item, isInGit));
  if (!isValueMap(value) || value.kind === "Secret") return "";
  if (isVariable(value)) return { ...value, value: "" };

  const entries = Object.entries(value).map(([key, inner]) => [
    key,
    blanked([...path, key], inner, isInGit),
  ]);
  return Object.fromEntries(entries);
}

/** A list or a text can only be passed as a whole. It must not take along what says where the data is. */
function dataKeyIn(path: KeyPath, { settings }: View): string | undefined {
  const last = path[0] === "attu" ? "" : (path.at(-1) ?? "");
  const isInside = ({ from }: Setting): boolean =>
    from === "variable"
      ? /^(?:extraEnv|env|groups)$/.test(last)
      : from !== "installer" && /^(?:user|default)\.yaml$/.test(last);
  return [...settings.values()].find((one) => isInside(one) && choosesDataPlace(one.key))?.key;
}

function hasPassword(path: KeyPath, value: unknown, isInGit: GitTest): boolean {
  return namesOfPasswords(path, value, isInGit).length > 0;
}

function isVariable(value: ValueMap): boolean {
  return typeof value.name === "string" && "value" in value;
}

function namesOfPasswords(path: KeyPath, value: unknown, isInGit: GitTest): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => namesOfPasswords(path, item, isInGit));
  if (isValueMap(value)) {
    if (value.kind === "Secret") return ["of a Secret"];
    if ("valueFrom" in value) return [];
    const entries = Object.entries(
      isVariable(value) ? { [String(value.name)]: value.value } : value,
    );
    return entries.flatMap(([key, inner]) => namesOfPasswords([...path, key], inner, isInGit));
  }
  const [name = "", text] = [path.at(-1), String(value ?? "")];
  if (/\.ya?ml$/.test(name)) return inFile(name, text, isInGit);
  if (variableReference.test(text)) return [];

  const setting = settingAt(path) ?? "";
  const mayBeSecret = setting !== "" && isUnknownOutsideGit(setting, text, isInGit);
  return mayBeSecret || holdsSecret(path.join("."), text) ? [name] : [];
}

/** The text keeps its bytes, so a key that is only a comment counts too. */
function inFile(name: string, text: string, isInGit: GitTest): string[] {
  const documents = loadYaml({ name, text }).value?.documents ?? [];
  const lines = [...text.matchAll(/^[ #]*([\w.-]+): +["']?([^\s"'#{[]+)["']? *$/gm)];
  const comments = text.match(/^.*#.*/gm) ?? [];
  return [
    ...documents.flatMap(({ value }) => namesOfPasswords([name], value, isInGit)),
    ...lines.flatMap(([, key = "", value]) => namesOfPasswords([key], value, isInGit)),
    ...(comments.some((line) => holdsSecret("", line)) ? ["in a comment"] : []),
  ];
}
