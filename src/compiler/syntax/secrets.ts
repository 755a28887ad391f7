/**
 * Finds the secrets of a program: the values of the settings that the vocabulary calls secret, and those of keys and
 * variables that aren't known to be public. It reads tokens, because the tree lacks what an invalid statement has too
 * much.
 */
import type { IToken } from "chevrotain";
import type { Entries, Entry } from "../../../grammar/entry.ts";
import * as tokenTypes from "../../../grammar/tokens.ts";
import { roleStatement, statements } from "../../../grammar/vocabulary.ts";
import { readSecretsWith } from "../../base/diagnostics/secrets/known.ts";
import { kindToHide, type NameKind } from "../../base/diagnostics/secrets/names.ts";
import { type SecretRange, secretParts } from "../../base/diagnostics/secrets/range.ts";
import { editDistance } from "../../base/diagnostics/suggest.ts";
import { once } from "../../base/text/once.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { isKnownLabel, isKnownSetting, settingAt } from "../../catalog/public-values.ts";
import { lex } from "./lex.ts";
import { closes, endOf, isBelow, opens } from "./tokens.ts";

const { Bracket, Comma, ForeignText, Semicolon, Sign, Text, UnterminatedText } = tokenTypes;

/** The names of all statements and settings, with the kind of those that hold a secret. */
const kindsByKeyword = once((table: Entries) => {
  const kinds = new Map<string, NameKind | undefined>();
  const add = ({
    settings = {},
    settingsBy = {},
  }: Pick<Entry, "settings" | "settingsBy">): void => {
    for (const [name, entry] of [...Object.entries(settings), ...Object.entries(settingsBy)]) {
      kinds.set(name, kinds.get(name) ?? entry.holds);
      add(entry);
    }
  };
  add({ settings: table });
  add(roleStatement);
  return kinds;
});

/** Only names and reasons follow these words. */
const beforeNames = new Set(
  "allow cluster file generated given import keys off passwords secret unmanaged".split(" "),
);

/** Returns `source`, of which the secrets of a program are hidden from now on. */
export function asProgram(source: SourceFile): SourceFile {
  readSecretsWith(source, secretsInProgram);
  return source;
}

function secretsInProgram(source: SourceFile): readonly SecretRange[] {
  const { significant, comments } = lex(source).value;
  const inCode = splitStatements(significant).flatMap((statement) => [
    ...secretsIn(source.text, statement.words),
    ...unknownValuesIn(source.text, statement),
  ]);
  return [...inCode, ...comments.flatMap(secretsInComment)];
}

/** A statement in a comment keeps its password. Words without quotes are prose there. */
function secretsInComment({ image, startOffset }: IToken): readonly SecretRange[] {
  if (!image.includes('"')) return [];
  const text = image.replace(/^\/[/*]+/, (mark) => " ".repeat(mark.length));
  return splitStatements(lex({ name: "comment", text }).value.significant)
    .flatMap(({ words }) => {
      const [name, value] = words;
      const isSetting = name && value && isQuoted(value) && /\w[._]\w/.test(name.image);
      return [
        ...secretsIn(text, words, true),
        ...(isSetting ? unknownAmong(text, name.image, [value]) : []),
      ];
    })
    .map((range) => ({ ...range, start: startOffset + range.start, end: startOffset + range.end }));
}

interface Statement {
  readonly words: IToken[];
  /** It is in a block of variables or keys. */
  readonly isSetting: boolean;
}

/** The statements that have variables or keys, and what people write instead. */
const settingKeyword = /^(?:variables?|config|env|environment)$/;

function opensSettings({ words }: Statement): boolean {
  return settingKeyword.test(words[0]?.image ?? "") || words.at(-1)?.image === "variables";
}

function splitStatements(tokens: readonly IToken[]): readonly Statement[] {
  let statement: Statement = { words: [], isSetting: false };
  const all = [statement];
  const blocks: boolean[] = [];

  for (const [index, token] of tokens.entries()) {
    if (opens(token)) blocks.push(opensSettings(statement) || statement.isSetting);
    if (closes(token)) blocks.pop();

    const isEnd = token.tokenType === Semicolon || opens(token) || closes(token);
    if (isEnd || startsStatement(token, tokens[index - 1], tokens[index + 1])) {
      statement = { words: [], isSetting: blocks.at(-1) ?? false };
      all.push(statement);
    }
    if (!isEnd && ![Bracket, Comma, Sign].includes(token.tokenType)) statement.words.push(token);
  }
  return all;
}

/** Returns the values of a variable, a key or a `set` whose name isn't known to be public. */
function unknownValuesIn(text: string, { words, isSetting }: Statement): readonly SecretRange[] {
  const [keyword, ...rest] = words;
  if (keyword?.image === "set" && !isSetting) return unknownOverrides(text, rest);
  if (/^(?:label|annotate)$/.test(keyword?.image ?? "") && !isSetting)
    return unknownLabel(text, rest);

  // Without braces, the statement is invalid, and a diagnostic quotes it.
  const isWithoutBraces = settingKeyword.test(keyword?.image ?? "");
  const [name, ...values] = isSetting ? words : isWithoutBraces ? rest : [];
  if (name === undefined || name.image === "file") return [];

  // After a missing brace, ordinary statements seem to be in the block.
  if (kindsByKeyword(statements).has(name.image) && !values.some(isQuoted)) return [];

  const [, variable, value] = /^([\w.]+)=(.+)/.exec(contentOf(name)) ?? [];
  if (variable === undefined || value === undefined)
    return unknownAmong(text, contentOf(name).replace(/[:=]$/, ""), values);

  // `NAME=value` is a single token.
  const start = name.startOffset + name.image.indexOf("=") + 1;
  const own = isKnownSetting(variable, value)
    ? []
    : secretParts(text, { start, end: endOf(name) }, "unknown");
  return [...own, ...unknownAmong(text, variable, values)];
}

/** The statement ends with the key and its value. */
function unknownLabel(text: string, words: readonly IToken[]): readonly SecretRange[] {
  const [key, value] = words.slice(-2);
  const isKnown = !key || !value || isKnownLabel(contentOf(key), contentOf(value));
  return isKnown ? [] : partsOf(text, value, "unknown");
}

/** `set` can reach a key of Milvus, or give a whole list of variables as YAML. */
function unknownOverrides(
  text: string,
  [key, ...values]: readonly IToken[],
): readonly SecretRange[] {
  const path = key
    ? contentOf(key)
        .replace(/\[?\w+\.yaml\]?/, ".USER_YAML")
        .split(/[.[\]]+/)
    : [];
  const name = settingAt(path.filter((part) => part !== ""));
  if (name === undefined) return [];

  const isPublicLine = (value: IToken): boolean => {
    const [, key, rest = ""] = /^ *([\w.-]+):(?: (.*))?$/.exec(contentOf(value)) ?? [];
    return value.image === "lines" || (key !== undefined && isKnownSetting(key, rest));
  };
  return unknownAmong(
    text,
    name,
    name === "" ? values.filter((value) => !isPublicLine(value)) : values,
  );
}

function unknownAmong(
  text: string,
  name: string,
  values: readonly IToken[],
): readonly SecretRange[] {
  const [first] = values;
  if (first === undefined || first.image === "secret" || first.image === "file") return [];

  return values
    .slice(first.image === "env" ? 2 : 0)
    .filter((value) => !isKnownSetting(name, contentOf(value)))
    .filter((value) => kindToHide(name) !== "webhook" || !value.image.includes("://"))
    .flatMap((value) => partsOf(text, value, "unknown"));
}

function contentOf(token: IToken): string {
  return isQuoted(token) ? token.image.slice(1, -1) : token.image;
}

/** What follows a comma belongs to the line above. So does a text that is alone, or that a word may be waiting for. */
function startsStatement(token: IToken, before?: IToken, after?: IToken): boolean {
  if (!isBelow(token, before) || before?.tokenType === Comma || token.image === "env") return false;
  const isAlone =
    after === undefined || isBelow(after, token) || after.tokenType === Semicolon || closes(after);
  const isAwaited = before !== undefined && !isQuoted(before);
  return !(isQuoted(token) && (isAlone || isAwaited));
}

function secretsIn(
  text: string,
  words: readonly IToken[],
  needsQuotes = false,
): readonly SecretRange[] {
  const keywords = kindsByKeyword(statements);
  const secrets: (readonly SecretRange[])[] = [];
  /** The kind of the values from here on, and whether one has come. */
  let open: { kind: NameKind; hasValue: boolean } | undefined;

  for (const [index, word] of words.entries()) {
    const [before, after] = [words[index - 1], words[index + 1]];
    if (word.image === "env") continue;
    const variable = before?.image === "env" ? /^"?(\w+)"?$/.exec(word.image)?.[1] : undefined;
    if (variable !== undefined) {
      const kind = open?.kind ?? kindToHide(variable);
      open = kind && { kind, hasValue: false };
      continue;
    }

    if (open?.hasValue && keywords.has(word.image)) open = undefined;
    if (beforeNames.has(word.image)) break;

    if (open === undefined) {
      const kind =
        after && kindOfWord(word, index === 0 || isQuoted(after) || after.image === "env");
      open = kind && { kind, hasValue: false };
    } else if (isQuoted(word) || !needsQuotes) {
      secrets.push(partsOf(text, word, open.kind));
      // What follows a user is its password.
      open = { kind: open.kind === "login" ? "password" : open.kind, hasValue: true };
    }
  }
  return secrets.flat();
}

/** `startsSetting` is false for a word among others, such as the network `auth`. There, only a key counts. */
function kindOfWord(word: IToken, startsSetting: boolean): NameKind | undefined {
  const keywords = kindsByKeyword(statements);
  const name = contentOf(word);
  if (!/^[\w./=[\]-]+$/.test(name) || !(startsSetting || /[._A-Z]/.test(name))) return undefined;
  if (keywords.has(word.image)) return keywords.get(name);

  const kind = kindToHide(name.replace(/[=\]]$/, ""));
  if (kind !== undefined || !/^[a-z]{3,6}$/.test(word.image)) return kind;
  return listSecretKeywords(keywords).find(([keyword]) => editDistance(name, keyword, 1) <= 1)?.[1];
}

const listSecretKeywords = once((keywords: ReadonlyMap<string, NameKind | undefined>) =>
  [...keywords].filter(([, kind]) => kind !== undefined),
);

function isQuoted({ tokenType }: IToken): boolean {
  return tokenType === Text || tokenType === ForeignText || tokenType === UnterminatedText;
}

function partsOf(text: string, value: IToken, kind: NameKind): readonly SecretRange[] {
  const { tokenType, image, startOffset: start } = value;
  const end = endOf(value);
  if (tokenType === Text)
    return secretParts(text, { start, end }, kind, image.slice(1, -1).replace(/\\(.)/g, "$1"));
  if (tokenType === ForeignText) return secretParts(text, { start: start + 1, end: end - 1 }, kind);

  // Without proper quotes, the token ends at a sign such as `;` or `#` within the password.
  const [rest = ""] = /^\S*[a-z\d]/i.exec(text.slice(end, end + 100)) ?? [];
  return secretParts(text, { start, end: end + rest.length }, kind);
}
