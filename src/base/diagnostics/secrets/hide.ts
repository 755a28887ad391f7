/**
 * Keeps secrets out of what milvusc prints, because reports end up in CI logs and pull requests. Quoted lines come
 * from `masked`, and sentences pass through `hideSecrets`.
 */
import { groupBy, uniqueBy } from "../../text/lists.ts";
import { once } from "../../text/once.ts";
import type { SourceFile, Span } from "../../text/source.ts";
import { loginInAddress, type SecretRange, secretsIn } from "./find.ts";

/** Stars would be a pattern in a pasted command. A shell refuses these words. */
export const placeholder = "(not shown)";

/** The file with a star for each character of a secret, so that all positions stay. */
export const masked = once((source: SourceFile): SourceFile => {
  const text = replaceValues(withStars(source), source, stars);
  return text === source.text ? source : { name: source.name, text };
});

/** Removes the login of any address from `text`, and the secrets of the files that it may quote. */
export function hideSecrets(text: string, sources: readonly SourceFile[]): string {
  const withoutLogins = text.replace(loginInAddress, (login) =>
    /^(?:\$\{\w+\}|HIDDEN_\w+)$/.test(login) ? login : placeholder,
  );
  return sources.reduce(
    (rest, source) => replaceValues(rest, source, () => placeholder),
    withoutLogins,
  );
}

/** Ends the path of a key at the secret that it lies in: the keys of a file inside a Secret are secret too. */
export function pathOutsideSecrets(path: string, { source, start }: Span): string {
  const around = secretsIn(source).filter((range) => range.start <= start && start < range.end);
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

const withStars = once((source: SourceFile): string => {
  const { text } = source;
  let result = "";
  for (const { start, end } of secretsIn(source).toSorted(
    (one, other) => one.start - other.start,
  )) {
    const from = Math.max(start, result.length);
    result += text.slice(result.length, from) + stars(text.slice(from, end));
  }
  return result + text.slice(result.length);
});

interface SecretValue {
  /** In lower case, as messages print addresses. */
  readonly text: string;
  /** It may be an ordinary name, such as the password `milvus` or a bucket in a Secret. */
  readonly mayBeName: boolean;
}

/** A shorter value would match by chance. It is hidden only where it is written. */
const leastLength = 4;

/** The values by their first characters, the longest first. */
const valuesOf = once((source: SourceFile) => {
  const values = secretsIn(source).flatMap((range) =>
    spellingsOf(source.text.slice(range.start, range.end), range.kind).map(
      (text): SecretValue => ({
        text: text.toLowerCase(),
        mayBeName: range.kind === "secret-data" || /^(?:[a-z._-]+|\d+)$/.test(text),
      }),
    ),
  );
  const long = uniqueBy(values, ({ text, mayBeName }) => `${mayBeName} ${text}`).filter(
    ({ text }) => text.length >= leastLength,
  );
  return groupBy(
    long.sort((one, other) => other.text.length - one.text.length),
    ({ text }) => text.slice(0, leastLength),
  );
});

/** The forms in which a message may quote a secret. */
function spellingsOf(written: string, kind: SecretRange["kind"]): readonly string[] {
  if (kind === "private") return [];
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
  (source: SourceFile) =>
    new Set(
      withStars(source)
        .toLowerCase()
        .match(/[a-z\d]+/g),
    ),
);

function replaceValues(
  text: string,
  source: SourceFile,
  replacementOf: (found: string) => string,
): string {
  const values = valuesOf(source);
  if (values.size === 0) return text;
  const isAt = (index: number, { text: value, mayBeName }: SecretValue): boolean => {
    const end = index + value.length;
    if (text.slice(index, end).toLowerCase() !== value || /[a-z\d]/i.test(text[end] ?? ""))
      return false;
    if (!mayBeName) return true;
    // Hiding a word that the file or our own sentence uses anyway would only reveal that it is the password.
    const isProse = /^[a-z]{1,10}$/.test(value) && !/["&*!@/:$]/.test(text[index - 1] ?? "");
    return (
      !isProse && !value.match(/[a-z\d]+/g)?.every((word) => wordsOutsideSecrets(source).has(word))
    );
  };
  let [result, copied] = ["", 0];
  for (const { index } of text.matchAll(/\w+/g)) {
    const candidates =
      index < copied ? [] : values.get(text.slice(index, index + leastLength).toLowerCase());
    const length = candidates?.find((value) => isAt(index, value))?.text.length;
    if (length === undefined) continue;
    result += text.slice(copied, index) + replacementOf(text.slice(index, index + length));
    copied = index + length;
  }
  return result + text.slice(copied);
}
