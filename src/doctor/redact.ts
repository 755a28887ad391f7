/**
 * Removes passwords from observations, before any rule sees them. Each password becomes a word such as `HIDDEN_3`, the
 * same everywhere, so that rules can still tell whether two logins agree.
 */

import { readVariables } from "../../targets/compose/read/variables.ts";
import { findKey } from "../catalog/configuration.ts";
import { productNames } from "../catalog/products.ts";
import { stableVersion } from "../catalog/version.ts";
import { fieldsOf } from "../read/fields.ts";
import { currentText } from "../read/value.ts";
import type { View } from "../read/view.ts";
import { loadYaml } from "../read/yaml.ts";
import { positionAt } from "../text/lines.ts";
import type { SourceFile } from "../text/source.ts";
import { milvusAddressIn } from "./evidence/clients.ts";
import { assignment, referencesIn } from "./files.ts";
import type { Container, Observations } from "./observations.ts";
import { withoutOtherServices } from "./other-services.ts";

/** Stands for `minioadmin`, which Milvus and MinIO use if nothing is set. */
export const hiddenDefault = "HIDDEN_DEFAULT";

/** Wider than `isSecretName`: here, hiding too much costs little. The cluster token of etcd is only a name. */
const secretEnd =
  "(?:pass(?:word|wd|phrase)?|pwd?|secret|(?<!cluster[-_])token|salt|credentials?(?:json)?|root_?user|_key|" +
  "(?:secret|access|api|private|account)[_-]?key(?:_?id)?)";
const secretName = new RegExp(`${secretEnd}$`, "i");
/** `NAME=`, `NAME: `, `"NAME":"`, the default in `${NAME:-`, and Kubernetes' `value:` on the next line. */
const sign = String.raw`\\?["']?(?:=|: +|:-|:(?=\\?")|\s+value: +)\\?["']?(?:\$\{\w+:?-)?`;
/** Not a variable, and nothing with which YAML starts a structure. */
const plainValue = String.raw`[^\s"'\\,\]}$&{[|>*!#][^\s"'\\,\]}]*`;
const assigned = new RegExp(`(${secretEnd}${sign})(${plainValue})`, "gi");
const inAddress = /(:\/\/[^\s:/@]*:)([^\s/@$]+)(?=@)/g;
const privateKey = /(?<=-----BEGIN [A-Z ]*PRIVATE KEY-----)[^-]+/g;
const trivial = /^(?:|true|false|null|yes|no|on|off|\d{1,5}|HIDDEN_\w+)$/i;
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
]);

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
  const { files, containers, outsiders } = seen;
  const loaded = Object.values(files?.loaded ?? {});
  for (const file of [...(files?.main ?? []), ...loaded.filter((one) => !isDotenv(one))])
    for (const document of loadYaml(file).value?.documents ?? []) collect(document.value, secrets);
  for (const { stores = [] } of view ? [view] : [])
    for (const { login } of stores) if (login?.password) secrets.add(currentText(login.password));

  const unneeded = unneededNames(loaded.filter(isDotenv), view);
  const variable = (name: string, value: string): string => {
    if (secretName.test(name)) secrets.add(value);
    return secretName.test(name) || unneeded.has(name) ? wordFor(value) : value;
  };
  const container = (one: Container): Container => {
    collect(one.command, secrets);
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
  return mapTexts(named, createHider(wanted, wordFor)) as Observations;
}

function isDotenv({ name, text }: SourceFile): boolean {
  return name.endsWith(".env") || (!/\.ya?ml$/i.test(name) && /^(?:export )?\w+=/m.test(text));
}

/** Adds the values that have a secret's name: `NAME: value`, `NAME=value`, `--name value`, `name:` with `value:`. */
function collect(value: unknown, secrets: Set<string>, key = ""): void {
  if (typeof value === "object" && value !== null) {
    const { name } = fieldsOf(value);
    const entries = Object.entries(value);
    for (const [index, [field, one]] of entries.entries()) {
      const before = String(entries[index - 1]?.[1]);
      const flag = Array.isArray(value) && before.startsWith("--") ? before : field;
      collect(one, secrets, field === "value" ? String(name) : flag);
    }
    return;
  }
  const [, name = key, text = String(value)] =
    (secretName.test(key) ? null : /^([\w.-]+)=(.*)$/s.exec(String(value))) ?? [];
  if (!secretName.test(name)) return;
  const literal = /^\$\{\w+:?-(.*)\}$/s.exec(text)?.[1] ?? text;
  if (referencesIn(literal).length === 0) secrets.add(literal.replaceAll("$$", "$"));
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
      const pattern = one.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
      return one.length < 10 ? `(?<![A-Za-z0-9])${pattern}(?![A-Za-z0-9])` : pattern;
    });
  const known = new RegExp(patterns.join("|"), "g");
  return (text) =>
    text
      .replace(known, (found) => wordFor(bySpelling.get(found) as string))
      .replace(
        assigned,
        (_, before: string, value: string) => before + wordFor(value.replaceAll("$$", "$")),
      )
      .replace(inAddress, (_, before: string, value: string) => before + wordFor(value))
      .replace(privateKey, (key) => key.replace(/\S+/g, "HIDDEN"));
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
