/**
 * Keeps secrets out of what milvusc prints, because reports end up in CI logs and pull requests. Quoted lines come
 * from `masked`, and sentences pass through `hideSecrets`.
 */
import { uniqueBy } from "../../text/lists.ts";
import { once } from "../../text/once.ts";
import type { SourceFile, Span } from "../../text/source.ts";
import { loginInAddress, secretsInValue } from "./find.ts";
import { type Secrets, secretsAt, secretsOf } from "./known.ts";
import { kindToHide } from "./names.ts";
import { byStart, type SecretRange, secretParts } from "./range.ts";

/** Stars would be a pattern in a pasted command. A shell refuses these words. */
export const placeholder = "(not shown)";

/** The file with a star for each character of a secret, so that all positions stay. */
export function masked(source: SourceFile): SourceFile {
  return maskedOnce(secretsOf(source));
}

/** Returns a warning for someone who copies the added lines of a diff, if `masked` has put stars into one of them. */
export function warnOfStars(difference: string, edited: SourceFile): readonly string[] {
  const added = difference.match(/(?<=^\+).*\*.*/gm) ?? [];
  return added.every((line) => edited.text.includes(line.trim()))
    ? []
    : [
        `The asterisks stand for values that may be secret. Keep your own values there when you edit ${edited.name}.`,
      ];
}

export function inMasked(span: Span): Span {
  return { ...span, source: masked(span.source) };
}

const maskedOnce = once((secrets: Secrets): SourceFile => {
  const { source } = secrets;
  const text = replaceValues(withStars(secrets), secrets, stars);
  return text === source.text ? source : { name: source.name, text };
});

/** Removes the login of any address from `text`, and the secrets of the files that it may quote. */
export function hideSecrets(text: string, sources: readonly SourceFile[]): string {
  const withoutLogins = text.replace(loginInAddress, (login) =>
    /^(?:\$\{\w+\}|HIDDEN_\w+)$/.test(login) ? login : placeholder,
  );
  return sources.reduce(
    (rest, source) => replaceValues(rest, secretsOf(source), () => placeholder, sources),
    withoutLogins,
  );
}

/** Returns the value of a key or a variable, as the IR has it, without the secrets that its name or its form shows. */
export function hideValue(name: string, value: unknown): unknown {
  if (Array.isArray(value)) return value.map((part) => hideValue(name, part));
  if (typeof value === "object") {
    if (value === null || !("default" in value && "variable" in value)) return value;
    const telling = kindToHide(name) === undefined ? String(value.variable) : name;
    return { ...value, default: value.default && hideValue(telling, value.default) };
  }

  const text = String(value);
  const kind = kindToHide(name);
  const named = kind === undefined ? [] : secretParts(text, { start: 0, end: text.length }, kind);
  const ranges = named.length > 0 ? named : secretsInValue(text).toSorted(byStart);
  return ranges.length === 0 ? value : replaceRanges(text, ranges, () => placeholder);
}

/** Ends the path of a key at the secret that it lies in: the keys of a file inside a Secret are secret too. */
export function pathOutsideSecrets(path: string, { source, start }: Span): string {
  const around = secretsAt({ source, start, end: start + 1 });
  if (around.length === 0) return path;
  const outermost = Math.min(...around.map((range) => range.start));
  const before = source.text.slice(Math.max(0, outermost - 200), outermost);
  const [, key] = /([\w.-]+)["']?: +["']?$/.exec(before) ?? [];
  return key !== undefined && path.includes(key)
    ? path.slice(0, path.lastIndexOf(key) + key.length)
    : path;
}

function stars(text: string): string {
  return text.replace(/\S.*/g, (line) => "*".repeat(line.length));
}

const withStars = once(({ source, ranges }: Secrets) => replaceRanges(source.text, ranges, stars));

/** The ranges are sorted by their start. */
function replaceRanges(
  text: string,
  ranges: readonly SecretRange[],
  replacementOf: (secret: string) => string,
): string {
  let [result, copied] = ["", 0];
  for (const { start, end } of ranges) {
    if (end <= copied) continue;
    const from = Math.max(start, copied);
    result += text.slice(copied, from) + replacementOf(text.slice(from, end));
    copied = end;
  }
  return result + text.slice(copied);
}

interface SecretValue {
  /** In lower case, as messages print addresses. */
  readonly text: string;
  /** It may be an ordinary name, such as the password `milvus` or a bucket in a Secret. */
  readonly mayBeName: boolean;
  /** It is spelt like one too, so another file that has it outside its secrets uses it as a name. */
  readonly looksLikeName: boolean;
  /** It is only hidden where a message puts it in quotes. */
  readonly needsQuotes: boolean;
}

const plainName = /^(?:[a-z._-]+|\d+)$/;

/** A shorter value would match by chance. It is hidden only where it is written. */
export const leastLength = 4;

/** Most unknown values are harmless, and a short one is more likely a word or a number that a message needs. */
export const leastUnknownLength = 8;

/** These limits keep the search linear in a file with thousands of values that start alike. */
const [headLength, mostWithOneHead, mostLength] = [48, 20, 2000];

/** The values by their heads, the longest first, and the lengths of the heads by their first characters. */
const valuesOf = once(({ source, ranges }: Secrets) => {
  const values = ranges.flatMap(({ start, end, kind, decoded }) =>
    [source.text.slice(start, end), decoded ?? []]
      .flat()
      .flatMap((spelt) => spellingsOf(spelt, kind))
      .filter(({ length }) => length >= leastLength)
      .map(
        (text): SecretValue => ({
          text: lowerCase(text),
          mayBeName: kind === "secret-data" || kind === "unknown" || plainName.test(text),
          looksLikeName: kind === "unknown" || plainName.test(text),
          needsQuotes: kind === "unknown" && text.length < leastUnknownLength,
        }),
      ),
  );
  const distinct = uniqueBy(values, ({ text, mayBeName }) => `${mayBeName} ${text}`)
    .filter(({ text }) => text.length <= mostLength || /^\w[\w.-]*$/.test(text))
    .sort((one, other) => other.text.length - one.text.length);

  const byHead = Map.groupBy(distinct, ({ text }) => text.slice(0, headLength));
  const heads = Map.groupBy(byHead.keys(), (head) => head.slice(0, leastLength));
  const lengths = new Map(
    [...heads].map(([start, list]) => [start, [...new Set(list.map(({ length }) => length))]]),
  );
  return { byHead, lengths };
});

/** Keeps the length, which `toLowerCase` does not for all letters. */
function lowerCase(text: string): string {
  return text.replace(/[^\u0130]+/g, (letters) => letters.toLowerCase());
}

/** The forms in which a message may quote a secret. */
function spellingsOf(written: string, kind: SecretRange["kind"]): readonly string[] {
  if (kind === "private") return [];
  if (kind === "unknown") return [written];
  // The words of a path, such as `alerts`, are no secret.
  if (kind === "webhook")
    return [written, ...(written.match(/\w[\w.-]{5,}/g) ?? [])].filter(
      (part) => !part.includes("://") && !/^[a-z/]{1,12}$/.test(part),
    );
  // A parser that stumbles over `pa$s1Word` quotes only a part of it.
  // The `Milvus` of `root:Milvus` is public, and is in most names and commands.
  const parts = (written.match(/\w[\w.-]{5,}/g) ?? []).filter((part) => part !== "Milvus");
  if (kind === "password") return [written.replace(/^\W+/, ""), ...parts];
  const plain = written.trim().replace(/^["']|["']$/g, "");
  const decoded = plain.length % 4 === 0 && /^[A-Za-z\d+/]+={0,2}$/.test(plain) ? atob(plain) : "";
  // The value of each line of a file, and the host of an address.
  return `${plain}\n${decoded}`.split(/\r?\n/).flatMap((line) => {
    const value = line.replace(/^\s*(?:- +)?(?:[\w.-]+(?::(?: +|$)|=))?["']?\W*|["']$/g, "");
    const host = value.replace(/^\w+:\/\//, "").replace(/[:/].*/, "");
    return [value, host].filter((one) => !/^(?:\d+|true|false)$/.test(one));
  });
}

const wordsOutsideSecrets = once(
  (secrets: Secrets) =>
    new Set(
      withStars(secrets)
        .toLowerCase()
        .match(/[a-z\d]+/g),
    ),
);

const textOutsideSecrets = once((secrets: Secrets) => withStars(secrets).toLowerCase());

/** Whether a file has the value as a name, or as whole words of one, as `milvusdb/milvus` has `milvus`. */
function usesAsName(source: SourceFile, value: string): boolean {
  const name = new RegExp(`(?<![a-z\\d])${RegExp.escape(value)}(?![a-z\\d])`);
  return name.test(textOutsideSecrets(secretsOf(source)));
}

/** `neighbours` are the other files that the text may quote, such as the Compose file of a `.env`. */
function replaceValues(
  text: string,
  secrets: Secrets,
  replacementOf: (found: string) => string,
  neighbours: readonly SourceFile[] = [],
): string {
  const { byHead, lengths } = valuesOf(secrets);
  if (byHead.size === 0) return text;
  const lower = lowerCase(text);

  const isAt = (
    index: number,
    { text: value, mayBeName, looksLikeName, needsQuotes }: SecretValue,
  ): boolean => {
    if (/[a-z\d]/.test(lower[index + value.length] ?? "") || !lower.startsWith(value, index))
      return false;
    if (needsQuotes && (text[index - 1] !== '"' || text[index + value.length] !== '"'))
      return false;
    if (!mayBeName) return true;
    // Hiding a word that the file or our own sentence uses anyway would only reveal that it is the password.
    const isProse = /^[a-z]{1,10}$/.test(value) && !/["&*!@/:$]/.test(text[index - 1] ?? "");
    const outside = wordsOutsideSecrets(secrets);
    if (isProse || value.match(/[a-z\d]+/g)?.every((word) => outside.has(word))) return false;
    return !(looksLikeName && neighbours.some((source) => usesAsName(source, value)));
  };
  const valueAt = (index: number): SecretValue | undefined => {
    for (const length of lengths.get(lower.slice(index, index + leastLength)) ?? []) {
      const candidates = byHead.get(lower.slice(index, index + length))?.slice(-mostWithOneHead);
      const value = candidates?.find((candidate) => isAt(index, candidate));
      if (value !== undefined) return value;
    }
    return undefined;
  };

  let [result, copied] = ["", 0];
  for (const { index } of text.matchAll(/\w+/g)) {
    const length = index < copied ? undefined : valueAt(index)?.text.length;
    if (length === undefined) continue;
    result += text.slice(copied, index) + replacementOf(text.slice(index, index + length));
    copied = index + length;
  }
  return result + text.slice(copied);
}
