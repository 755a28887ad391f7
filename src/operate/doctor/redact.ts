/**
 * Removes passwords from observations, before any rule sees them. Each password becomes a word such as `HIDDEN_3`, the
 * same everywhere, so that rules can still tell whether two logins agree.
 */

import { secretsInValue } from "../../base/diagnostics/secrets/find.ts";
import { secretsOf } from "../../base/diagnostics/secrets/known.ts";
import { isPublicValue, kindOfName, kindToHide } from "../../base/diagnostics/secrets/names.ts";
import { byStart, type SecretRange, secretParts } from "../../base/diagnostics/secrets/range.ts";
import { positionAt } from "../../base/text/lines.ts";
import { oncePerText } from "../../base/text/once.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { findKey } from "../../compiler/catalog/configuration.ts";
import { productNames } from "../../compiler/catalog/products.ts";
import { stableVersion } from "../../compiler/catalog/version.ts";
import { assignment } from "../../compiler/project/env-files.ts";
import { readVariables } from "../../compiler/project/variables.ts";
import { fieldsOf } from "../../compiler/read/fields.ts";
import { currentText } from "../../compiler/read/value.ts";
import type { View } from "../../compiler/read/view.ts";
import { asYaml, listNamedValues, loadYaml } from "../../compiler/read/yaml.ts";
import { referencesIn } from "../cluster/files.ts";
import type { Container, Files, Observations } from "../cluster/observations/observations.ts";
import { milvusAddressIn } from "./evidence/clients.ts";
import { withoutOtherServices } from "./other-services.ts";

/** Stands for `minioadmin`, which Milvus and MinIO use if nothing is set. */
export const hiddenDefault = "HIDDEN_DEFAULT";

const trivial = /^(?:|true|false|null|yes|no|on|off|\d{1,5}|HIDDEN(?:_\w+)?)$/i;
/** As a password, such a word is hidden where it is assigned. Elsewhere it is a name, and gives nothing away. */
const commonWords = new Set([...productNames, "milvus", "root", "admin", "standalone", "data"]);
/** Fields with a fixed set of values. */
const fixedFields = new Set([
  "state",
  "health",
  "tool",
  "kind",
  "level",
  "target",
  "reason",
  "outcome",
  "unit",
  "spread",
  "goal",
  "code",
]);

/** A name of each kind, for the values that only their place shows to be secret. */
const namesByKind = {
  password: "PASSWORD",
  login: "ROOT_USER",
  possible: "AUTH",
  webhook: "WEBHOOK",
  "secret-data": "AUTH",
} as const;

/** `view` is that of the files. `more` are the values of Kubernetes Secrets. */
export function redact(
  seen: Observations,
  view: View | undefined,
  more: readonly string[],
): Observations {
  const words = new Map([["minioadmin", hiddenDefault]]);
  const wordFor = (value: string): string => {
    if (!words.has(value) && !trivial.test(value)) words.set(value, `HIDDEN_${words.size}`);
    return words.get(value) ?? value;
  };
  const secrets = new Set(["minioadmin", ...more]);
  // Most containers have the same scripts and variables.
  const findPasswords = oncePerText(passwordsIn);
  const add: AddSecrets = (name, value) => {
    if (isWholeSecret(name, value)) secrets.add(value);
    for (const password of findPasswords(value)) secrets.add(password);
  };

  const { files, containers, outsiders } = seen;
  const loaded = Object.values(files?.loaded ?? {});
  const yamlFiles = [...(files?.main ?? []), ...loaded.filter((one) => !isDotenv(one))];
  for (const file of yamlFiles)
    for (const document of loadYaml(file).value?.documents ?? []) collect(document.value, add);
  const namedValues = yamlFiles.flatMap(listNamedValues);
  for (const { kind, text } of namedValues) collect(text, add, namesByKind[kind]);
  for (const { stores = [] } of view ? [view] : [])
    for (const { login } of stores) if (login?.password) secrets.add(currentText(login.password));

  const unneeded = unneededNames(loaded.filter(isDotenv), view);
  // A variable of any name is a secret if the files put it in the place of one.
  const secretNames = new Map(
    namedValues.flatMap(({ kind, text }) =>
      referencesIn(text).map((name) => [name, namesByKind[kind]]),
    ),
  );
  const variable = (name: string, value: string): string => {
    add(name, value);
    add(secretNames.get(name) ?? "", value);
    return isNamedSecret(secretNames.get(name) ?? name, value) || unneeded.has(name)
      ? wordFor(value)
      : value;
  };
  const container = (one: Container): Container => {
    collect({ ...one, variables: undefined, log: undefined, lastLines: undefined }, add);
    const pairs = Object.entries(one.variables).map(([name, value]) => [
      name,
      variable(name, value),
    ]);
    return { ...one, variables: Object.fromEntries(pairs) };
  };
  const file = (one: SourceFile, path: string): SourceFile => ({
    name: one.name,
    text:
      path === ".env" || isDotenv(one)
        ? rewritten(one, variable)
        : withoutSecretObjects(withoutOtherServices(one, view)),
  });
  const named: Observations = {
    ...seen,
    containers: containers?.map(container),
    outsiders: outsiders?.map(container),
    files: files && {
      ...files,
      main: files.main.map((one) => ({
        name: one.name,
        text: withoutSecretObjects(withoutOtherServices(one, view)),
      })),
      loaded: Object.fromEntries(
        Object.entries(files.loaded).map(([path, one]) => [path, file(one, path)]),
      ),
    },
  };
  const services = new Set(containers?.map(({ service }) => service));
  const wanted = [...secrets].filter((one) => !services.has(one));
  const hidden = mapTexts(named, oncePerText(createHider(wanted, wordFor))) as Observations;
  return { ...hidden, files: hidden.files && withoutReadSecrets(hidden.files, wordFor) };
}

/** Hides what only the structure of a file shows, such as a short password behind an anchor. */
function withoutReadSecrets(files: Files, wordFor: (value: string) => string): Files {
  const hide = (file: SourceFile): SourceFile => {
    if (isDotenv(file)) return file;
    return { ...file, text: withoutRanges(file.text, secretsOf(asYaml(file)).ranges, wordFor) };
  };
  const loaded = Object.entries(files.loaded).map(([path, file]) => [path, hide(file)]);
  return { ...files, main: files.main.map(hide), loaded: Object.fromEntries(loaded) };
}

function isDotenv({ name, text }: SourceFile): boolean {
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

/** `.env` may hold the secrets of a whole application, under any names. Only what the rules read keeps its value. */
function unneededNames(files: readonly SourceFile[], view: View | undefined): ReadonlySet<string> {
  const { services, ...rest } = fieldsOf(view?.root.value);
  const sections = [rest.name, rest.volumes, rest.networks, rest.configs];
  const used = new Set(referencesIn([sections, view?.workloads.map(({ node }) => node?.value)]));
  const isNeeded = (name: string, value: string): boolean =>
    used.has(name) ||
    /^(?:COMPOSE|MILVUS|ETCD|MINIO|DEPLOY)_|_proxy$/i.test(name) ||
    findKey(stableVersion, name) !== undefined ||
    milvusAddressIn(name, value) !== undefined;
  const all = files.flatMap((file) => [...readVariables(file)]);
  return new Set(
    all.flatMap(([name, { value }]) => (isNeeded(name, currentText(value)) ? [] : name)),
  );
}

/** Keeps each variable on its line, and drops the comments, which often hold former passwords. */
function rewritten(file: SourceFile, variable: (name: string, value: string) => string): string {
  const lines: string[] = [];
  for (const [name, { value, at }] of readVariables(file))
    lines[positionAt(file, at.start).line - 1] = assignment(
      name,
      variable(name, currentText(value)),
    );
  return `${lines.join("\n")}\n`;
}

function withoutSecretObjects(text: string): string {
  return text
    .split(/^(?=---)/m)
    .map((one) => (/^kind: *["']?Secret\b/m.test(one) ? one.replace(/^(?!---).+/gm, "") : one))
    .join("");
}

function createHider(
  secrets: readonly string[],
  wordFor: (value: string) => string,
): (text: string) => string {
  const bySpelling = new Map<string, string>();
  for (const secret of secrets)
    if (secret.length >= 4 && !trivial.test(secret) && !commonWords.has(secret.toLowerCase()))
      for (const spelling of spellingsOf(secret)) bySpelling.set(spelling, secret);
  const patterns = [...bySpelling.keys()]
    .sort((one, other) => other.length - one.length)
    .map((one) => {
      const pattern = RegExp.escape(one);
      return one.length < 10 ? `(?<![A-Za-z0-9])${pattern}(?![A-Za-z0-9])` : pattern;
    });
  const known = new RegExp(patterns.join("|"), "g");
  return (text) => {
    const rest = text.replace(known, (spelling) => wordFor(bySpelling.get(spelling) as string));
    return withoutRanges(rest, secretsInValue(rest), wordFor);
  };
}

/** Replaces each secret by its word. YAML stays valid, because the rules read it again. */
function withoutRanges(
  text: string,
  ranges: readonly SecretRange[],
  wordFor: (value: string) => string,
): string {
  let [result, copied] = ["", 0];
  for (const { start, end } of ranges.toSorted(byStart)) {
    const from = Math.max(start, copied);
    const secret = text.slice(from, Math.max(from, end));
    const isAlias = secret.startsWith("*") && text.includes(`&${secret.slice(1)}`);
    if (secret === "" || isAlias) continue;

    const replacement = /^[[{]/.test(secret)
      ? secret.replace(/[^\s,[\]{}"']+(?![^\s,[\]{}"'])(?<!:)(?!["']:)/g, wordFor)
      : secret.replace(/\S(?:.*\S)?/g, (line) => wordFor(line.replaceAll("$$", "$")));
    result += text.slice(copied, from) + replacement;
    copied = end;
  }
  return result + text.slice(copied);
}

/** As it is, and as Compose, YAML, JSON and URLs escape it. */
function spellingsOf(secret: string): readonly string[] {
  const quoted = [secret, secret.replaceAll("$", "$$$$")].flatMap((one) => [
    one,
    one.replaceAll("'", "''"),
    JSON.stringify(one).slice(1, -1),
  ]);
  const inDotenv = assignment("", secret).slice(2, -1);
  return [...quoted, inDotenv, encodeURIComponent(secret.replace(/\p{Cs}/gu, ""))];
}

function mapTexts(value: unknown, change: (text: string) => string): unknown {
  if (typeof value === "string") return change(value);
  if (Array.isArray(value)) return value.map((one) => mapTexts(one, change));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [
      key,
      fixedFields.has(key) ? one : mapTexts(one, change),
    ]),
  );
}
