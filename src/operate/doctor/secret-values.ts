/** Finds the values in a cluster's files and containers that are secret, or that may be. */

import { secretsInValue } from "../../base/diagnostics/secrets/find.ts";
import { leastUnknownLength, masked } from "../../base/diagnostics/secrets/hide.ts";
import { isPublicValue, kindOfName, kindToHide } from "../../base/diagnostics/secrets/names.ts";
import { secretParts } from "../../base/diagnostics/secrets/range.ts";
import { fieldsOf } from "../../base/fields.ts";
import { oncePerText } from "../../base/text/once.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { isSettingSection } from "../../catalog/public-values.ts";
import { readVariables } from "../../view/project/variables.ts";
import { isUnknownValue } from "../../view/secrets.ts";
import { currentText, resolvedOf } from "../../view/value.ts";
import type { View } from "../../view/view.ts";
import { asYaml, listNamedValues, listUnknownValues, loadYaml } from "../../view/yaml.ts";
import { referencesIn } from "../cluster/files.ts";
import type { Container, Files } from "../cluster/observations/observations.ts";
import { milvusAddressIn } from "./evidence/clients.ts";

interface Inspected {
  readonly files?: Pick<Files, "main" | "loaded"> | undefined;
  readonly containers?: readonly Container[] | undefined;
  readonly outsiders?: readonly Container[] | undefined;
}

export interface SecretValues {
  /** The texts to hide wherever they appear, such as in a log. */
  readonly texts: readonly string[];
  /** Whether a variable's name, or its use in the files, shows that its value is a password. */
  isPassword(name: string, value: string): boolean;
  /** Whether the rules need the value of this variable of `.env`, and it is known to be public. */
  isPublicInDotenv(name: string, value: string): boolean;
}

/** A name of each kind, for the values that only their place shows to be secret. */
const namesByKind = {
  password: "PASSWORD",
  login: "ROOT_USER",
  possible: "AUTH",
  webhook: "WEBHOOK",
  "secret-data": "AUTH",
  unknown: "",
} as const;

/** `view` is that of the files. `more` are the values of Kubernetes Secrets. */
export function findSecretValues(
  { files, containers = [], outsiders = [] }: Inspected,
  view: View | undefined,
  more: readonly string[],
): SecretValues {
  const loaded = Object.values(files?.loaded ?? {});
  const yamlFiles = [...(files?.main ?? []), ...loaded.filter((file) => !isDotenv(file))].map(
    asYaml,
  );
  const inDotenv = loaded
    .filter(isDotenv)
    .flatMap((file) => [...readVariables(file)])
    .map(([name, { value }]) => [name, currentText(value)] as const);
  const allContainers = [...containers, ...outsiders];
  const settings = [
    ...listWrittenSettings(view),
    ...allContainers.flatMap(({ variables }) => Object.entries(variables)),
  ];

  // A variable of any name is a password if the files put it in the place of one.
  const namedValues = yamlFiles.flatMap(listNamedValues);
  const passwordNames = new Map(
    namedValues.flatMap(({ kind, text }) =>
      referencesIn(text).map((name) => [name, namesByKind[kind]]),
    ),
  );

  const passwords = new Set(["minioadmin", ...more]);
  // Most containers have the same scripts and variables.
  const findPasswords = oncePerText(passwordsIn);
  const add: AddSecrets = (name, value) => {
    if (isWholeSecret(name, value)) passwords.add(value);
    for (const password of findPasswords(value)) passwords.add(password);
  };
  for (const file of yamlFiles)
    for (const document of loadYaml(file).value?.documents ?? []) collect(document.value, add);
  for (const { kind, text } of namedValues) collect(text, add, namesByKind[kind]);
  for (const { login } of view?.stores ?? [])
    if (login?.password) passwords.add(currentText(login.password));
  for (const container of allContainers) collect(withoutFreeText(container), add);
  for (const [name, value] of [...inDotenv, ...settings]) {
    add(name, value);
    add(passwordNames.get(name) ?? "", value);
  }

  const needed = listNeededVariables(view);
  const isPublicInDotenv = (name: string, value: string): boolean =>
    needed.has(name) || !isUnknownVariable(name, value);
  const ofImages = new Set(allContainers.flatMap(({ inherited = [] }) => inherited));
  const unknown = [
    ...inDotenv.flatMap(([name, value]) => (isPublicInDotenv(name, value) ? [] : value)),
    ...yamlFiles.flatMap(listUnknownValues).map((text) => text.replaceAll("$$", "$")),
    ...settings.flatMap(([name, value]) =>
      isUnknownVariable(name, value) && !ofImages.has(name) ? value : [],
    ),
  ];
  const publicTexts = [
    ...yamlFiles.map((file) => masked(file).text),
    ...inDotenv.flatMap(([name, value]) => (isPublicInDotenv(name, value) ? value : [])),
    ...allContainers.map(describePublicly),
  ].join("\n");
  // An unknown variable often repeats a name or an address of the cluster, which the rules must still recognize.
  const isTelling = (value: string): boolean =>
    value.length >= leastUnknownLength && !isWord(value) && !publicTexts.includes(value);

  const services = new Set(containers.map(({ service }) => service));
  return {
    texts: [...passwords, ...new Set(unknown).values().filter(isTelling)].filter(
      (text) => !services.has(text),
    ),
    isPassword: (name, value) => isNamedSecret(passwordNames.get(name) ?? name, value),
    isPublicInDotenv,
  };
}

/** Returns whether all of a variable's value may be secret. USER_YAML has keys, which are judged one by one. */
export function isUnknownVariable(name: string, text: string): boolean {
  return (
    isUnknownValue({ name, text }) &&
    !isSettingSection(name) &&
    !isPublicValue(text, "unknown") &&
    milvusAddressIn(name, text) === undefined
  );
}

/** `.env` may hold the secrets of a whole application. The rules only read what the cluster's own fields refer to. */
function listNeededVariables(view: View | undefined): ReadonlySet<string> {
  const { name, volumes, networks, configs } = fieldsOf(view?.root.value);
  const workloads = (view?.workloads ?? []).map(({ node, variables }) => [
    { ...fieldsOf(node?.value), environment: undefined },
    [...variables].flatMap(([variable, { value }]) =>
      isUnknownVariable(variable, currentText(value)) ? [] : value.text,
    ),
  ]);
  return new Set(referencesIn([name, volumes, networks, configs, workloads]));
}

/** Returns the Milvus keys and the variables that the files give a value. */
function listWrittenSettings(view: View | undefined): readonly (readonly [string, string])[] {
  const keys = [...(view?.settings.values() ?? [])].map(({ key, value }) => [key, value] as const);
  const variables = (view?.workloads ?? []).flatMap((workload) =>
    [...workload.variables].map(([name, { value }]) => [name, value] as const),
  );
  return [...keys, ...variables].flatMap(([name, value]) => {
    const text = resolvedOf(value);
    return text === undefined ? [] : [[name, text] as const];
  });
}

function withoutFreeText(container: Container): unknown {
  return { ...container, variables: undefined, log: undefined, lastLines: undefined };
}

function describePublicly({ name, image, mounts, networks, variables }: Container): string {
  const known = Object.entries(variables).filter(
    ([key, value]) => !isUnknownVariable(key, value) && !isSettingSection(key),
  );
  return JSON.stringify([name, image, mounts, networks, known]);
}

export function isDotenv({ name, text }: SourceFile): boolean {
  return name.endsWith(".env") || (!/\.ya?ml$/i.test(name) && /^(?:export )?\w+=/m.test(text));
}

/** Notes what must be hidden wherever it appears, such as in a log. */
type AddSecrets = (name: string, value: string) => void;

/** Adds the values that have a secret's name: `NAME: value`, `NAME=value`, `--name value`, `name:` with `value:`. */
function collect(value: unknown, add: AddSecrets, key = ""): void {
  if (typeof value === "object" && value !== null) {
    // A flag and its value are two words of a command.
    if (Array.isArray(value) && value.every((word) => typeof word === "string"))
      for (const text of [value.join(" "), ...value]) add("", text);

    const { name } = fieldsOf(value);
    const entries = Object.entries(value);
    for (const [index, [field, one]] of entries.entries()) {
      const before = String(entries[index - 1]?.[1]);
      const flag = Array.isArray(value) && before.startsWith("--") ? before : field;
      collect(one, add, field === "value" ? String(name) : flag);
    }
    return;
  }
  const [, name = key, text = String(value)] =
    (kindOfName(key) ? null : /^([\w.-]+)=(.*)$/s.exec(String(value))) ?? [];
  const literal = /^\$\{\w+:?-(.*)\}$/s.exec(text)?.[1] ?? text;
  if (referencesIn(literal).length === 0) add(name, literal.replaceAll("$$", "$"));
}

function isNamedSecret(name: string, value: string): boolean {
  const kind = kindToHide(name);
  if (kind === "webhook")
    return secretParts(value, { start: 0, end: value.length }, kind).length > 0;
  return kind !== undefined && !isPublicValue(value, kind);
}

/** `AUTH: none` says nothing about `network_mode: none`. */
function isWord(text: string): boolean {
  return /^[a-z]{1,10}$/.test(text);
}

function isWholeSecret(name: string, value: string): boolean {
  const mayBeWord = kindToHide(name) === "possible" && isWord(value);
  return isNamedSecret(name, value) && !mayBeWord;
}

function passwordsIn(value: string): readonly string[] {
  return secretsInValue(value)
    .filter(({ kind }) => kind === "password" || kind === "webhook")
    .map(({ start, end }) => value.slice(start, end))
    .filter((part) => !isWord(part));
}
