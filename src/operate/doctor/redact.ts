/**
 * Removes secrets from observations, before any rule sees them, and from logs. In the observations, each secret becomes
 * a word such as `HIDDEN_3`, the same everywhere, so that rules can still tell whether two logins agree.
 */

import { secretsInValue } from "../../base/diagnostics/secrets/find.ts";
import { secretsOf } from "../../base/diagnostics/secrets/known.ts";
import { byStart, type SecretRange } from "../../base/diagnostics/secrets/range.ts";
import { positionAt } from "../../base/text/lines.ts";
import { oncePerText } from "../../base/text/once.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { productNames } from "../../catalog/products.ts";
import { isSettingSection } from "../../catalog/public-values.ts";
import { assignment } from "../../view/project/env-files.ts";
import { readVariables } from "../../view/project/variables.ts";
import { currentText, resolvedOf } from "../../view/value.ts";
import type { View } from "../../view/view.ts";
import { asSettings, asYaml, hasSettings } from "../../view/yaml.ts";
import { hiddenAsWritten } from "../cluster/docker/running-view.ts";
import type { Container, Files, Observations } from "../cluster/observations/observations.ts";
import { withoutOtherServices } from "./other-services.ts";
import { findSecretValues, isDotenv, isUnknownVariable } from "./secret-values.ts";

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
  const { texts, isPassword, isPublicInDotenv } = findSecretValues(seen, view, more);

  const container = (one: Container): Container => {
    const written = view?.workloads.find(({ name }) => name === one.service)?.variables;
    const hide = (name: string, value: string): string => {
      if (isPassword(name, value)) return wordFor(value);
      if (isSettingSection(name))
        return withoutSecretsOf(asSettings({ name, text: value }), wordFor);
      // Of an application, only the addresses of Milvus and of proxies were collected.
      if (one.application !== undefined || !isUnknownVariable(name, value)) return value;
      return resolvedOf(written?.get(name)?.value) === value ? hiddenAsWritten : wordFor(value);
    };
    const pairs = Object.entries(one.variables).map(([name, value]) => [name, hide(name, value)]);
    return { ...one, variables: Object.fromEntries(pairs) };
  };
  const inDotenv = (name: string, value: string): string =>
    isPassword(name, value) || !isPublicInDotenv(name, value) ? wordFor(value) : value;
  const file = (one: SourceFile, path = ""): SourceFile => ({
    name: one.name,
    text:
      path === ".env" || (path !== "" && isDotenv(one))
        ? rewritten(one, inDotenv)
        : withoutSecretObjects(withoutOtherServices(one, view)),
  });

  const { files, containers, outsiders } = seen;
  const named: Observations = {
    ...seen,
    containers: containers?.map(container),
    outsiders: outsiders?.map(container),
    files: files && {
      ...files,
      main: files.main.map((one) => file(one)),
      loaded: Object.fromEntries(
        Object.entries(files.loaded).map(([path, one]) => [path, file(one, path)]),
      ),
    },
  };
  const hidden = mapTexts(named, oncePerText(createHider(texts, wordFor))) as Observations;
  return {
    ...hidden,
    files: files && hidden.files && withoutReadSecrets(hidden.files, files, wordFor),
  };
}

/**
 * Returns a function that takes a cluster's secrets out of whole lines of a log. `view` is that of the cluster's files,
 * and `installed` is what the pods take from Secrets and ConfigMaps.
 */
export function createLogHider(
  containers: readonly Container[],
  view: View | undefined,
  installed: { readonly values: readonly string[]; readonly files: readonly SourceFile[] } = {
    values: [],
    files: [],
  },
): (lines: string) => string {
  const files = { main: installed.files.map(asSettings), loaded: {} };
  const { texts } = findSecretValues({ containers, files }, view, installed.values);
  // Each line of a log has a prefix, so a value with several lines never appears in one piece.
  const lines = texts.flatMap((text) => text.split(/\r?\n/)).map((line) => line.trim());
  return createHider(lines, (value) =>
    trivial.test(value) || value === "minioadmin" ? value : "HIDDEN",
  );
}

/** Hides what only the structure of a file shows, such as a short password behind an anchor. */
function withoutReadSecrets(
  files: Files,
  originals: Files,
  wordFor: (value: string) => string,
): Files {
  const hide = (file: SourceFile, original: SourceFile | undefined): SourceFile => {
    if (isDotenv(file)) return file;
    const source = original && hasSettings(original) ? asSettings(file) : asYaml(file);
    return { ...file, text: withoutSecretsOf(source, wordFor) };
  };
  const loaded = Object.entries(files.loaded).map(([path, file]) => [
    path,
    hide(file, originals.loaded[path]),
  ]);
  return {
    ...files,
    main: files.main.map((file) => hide(file, undefined)),
    loaded: Object.fromEntries(loaded),
  };
}

function withoutSecretsOf(source: SourceFile, wordFor: (value: string) => string): string {
  return withoutRanges(source.text, secretsOf(source).ranges, wordFor);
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
