/** Reads the full-width characters of Chinese and Japanese input methods as ASCII, and reports them. */
import type { ILexingResult, IToken } from "chevrotain";
import { BareText, ForeignText, Word } from "../../../grammar/tokens.ts";
import { safeFix } from "../../base/diagnostics/define.ts";
import { applyEdits } from "../../base/diagnostics/fix.ts";
import { spanOf, textOfSpan } from "../../base/text/source.ts";
import { errorLimit, type Reporter } from "./diagnostics.ts";
import { endOf, part } from "./tokens.ts";

/** Characters that Unicode does not map to ASCII, with the key that types them. */
const keys: Readonly<Record<string, string>> = {
  "。": ".",
  "、": ",",
  "《": "<",
  "》": ">",
  "〈": "<",
  "〉": ">",
  "【": "[",
  "】": "]",
  "×": "x",
};

/** Quotes are left out: `ForeignText` matches them in pairs. */
const wide = new RegExp(`[${Object.keys(keys).join("")}！＃-＆（-～]`);

/** After a word such as 测试, punctuation belongs to a sentence that lacks its quotes, unless it ends the statement. */
const mistyped = new RegExp(`[；｛｝《》＜＞]|(?<![\\u3040-\\u9FFF])${wide.source}`, "g");

/** A text with each full-width character replaced by the one ASCII character that its key types. */
export function asciiOf(text: string): string {
  return text.replace(new RegExp(wide, "g"), (found) => keys[found] ?? found.normalize("NFKC"));
}

/** Keeps the length, so that the offsets of tokens stay valid. */
function toAscii(text: string): string {
  return text
    .replace("、、", "//")
    .replace(/\u3002$/, ";")
    .replace(mistyped, asciiOf);
}

/** Tokenizes a file as it was meant. Only invalid words are converted, so texts in quotes and comments stay. */
export function tokenizeAsAscii(
  reporter: Reporter,
  tokenize: (text: string) => ILexingResult,
): ILexingResult {
  const { source } = reporter;
  const written = tokenize(source.text);
  const edits = written.tokens
    .filter(({ tokenType, image }) => tokenType === BareText && wide.test(image))
    .map((token) => ({
      span: spanOf(source, token.startOffset, endOf(token)),
      text: toAscii(token.image),
    }));
  if (edits.length === 0 && !source.text.includes("\u3000")) return written;
  const converted = applyEdits(source.text, edits);
  const result = tokenize(converted);
  // The conversion can uncover a comment or a text, as in `／／备注` and `a，“b，c”`. Its content stays.
  const contents = [
    ...Object.values(result.groups).flat(),
    ...result.tokens.filter(({ tokenType }) => tokenType === ForeignText),
  ].map((token) => {
    const start = token.startOffset + (token.image.startsWith("/") ? 2 : 1);
    const span = spanOf(source, start, endOf(token) - (/.{2}\*\/$/s.test(token.image) ? 2 : 0));
    return { span, text: textOfSpan(span) };
  });
  const meant = applyEdits(converted, contents);
  const { tokens, groups, errors } = tokenize(meant);
  reportCharacters(reporter, meant);
  reportSpaces(reporter, [...tokens, ...Object.values(groups).flat()]);
  return { tokens: tokens.flatMap((token) => splitAtCount(token, source.text)), groups, errors };
}

/** Makes two words of `querynode×3`. */
function splitAtCount(token: IToken, text: string): readonly IToken[] {
  const at =
    token.tokenType === Word ? text.slice(token.startOffset, endOf(token)).indexOf("×") : 0;
  return at > 0 ? [part(token, 0, at), part(token, at, token.image.length)] : [token];
}

/** Fixes with the same title are merged, so a file gets one error for each kind of character. */
function reportCharacters({ source, report }: Reporter, meant: string): void {
  const changed = [...source.text.matchAll(new RegExp(`[０-９Ａ-Ｚａ-ｚ]+|${wide.source}`, "g"))]
    .filter(({ 0: found, index }) => !meant.startsWith(found, index))
    .slice(0, errorLimit);
  for (const { 0: found, index } of changed) {
    const span = spanOf(source, index, index + found.length);
    const ascii = meant.slice(span.start, span.end);
    const gap = found === "×" && /\w/.test(meant[index - 1] ?? "") ? " " : "";
    const title = /\w/.test(ascii)
      ? "replace it with ASCII characters"
      : `replace \`${found}\` with \`${ascii}\``;
    report("full-width-character", found === "×" ? "times" : "characters", {
      at: span,
      params: { found, ascii },
      fixes: [safeFix(title, { span, text: gap + ascii })],
    });
  }
}

/** A full-width space separates words like any other. So the file gets one note, and no error. */
function reportSpaces({ source, report }: Reporter, tokens: IToken[]): void {
  tokens.sort((a, b) => a.startOffset - b.startOffset);
  const edits = [0, ...tokens.map(endOf)].flatMap((from, index) =>
    [...source.text.slice(from, tokens[index]?.startOffset).matchAll(/\u3000+/g)].map((found) => ({
      span: spanOf(source, from + found.index, from + found.index + found[0].length),
      text: " ".repeat(found[0].length),
    })),
  );
  if (edits[0] === undefined) return;
  report("full-width-character", "space", {
    at: edits[0].span,
    severity: "note",
    fixes: [{ title: "use ASCII spaces", safe: true, edits }],
  });
}
