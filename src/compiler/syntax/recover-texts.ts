/** Error recovery for wrong or missing quotes, and for shell-style variables such as `$NAME`. */
import type { IToken } from "chevrotain";
import {
  BareText,
  Comma,
  ForeignText,
  Sign,
  Text,
  UnterminatedText,
  Variable,
  Word,
} from "../../../grammar/tokens.ts";
import { safeFix, unsafeFix, using, writeFix } from "../../base/diagnostics/define.ts";
import type { Reporter } from "./diagnostics.ts";
import { tokenSpan } from "./lex.ts";
import {
  asLiteral,
  endOf,
  isBelow,
  isText,
  part,
  quoted,
  quoteTruncated,
  retyped,
} from "./tokens.ts";

/** The context in which a word or string appears. */
interface Place {
  /** True if the token is the first of a statement or setting. */
  readonly atName: boolean;
  /** The name of the enclosing statement. */
  readonly statement?: string | undefined;
}

const textTypes = [Word, Text, BareText, ForeignText, UnterminatedText, Variable];

/** Whether the token is a word or string, even a malformed one such as `'abc'` or `$NAME`. */
export function isTextual(token: IToken | undefined): token is IToken {
  return token !== undefined && textTypes.includes(token.tokenType);
}

/** Returns whether the token continues what `opener` has begun, as in `(cpu=4, memory: 8Gi)`. */
export function mayBeInParentheses(token: IToken | undefined, opener: IToken): boolean {
  const type = token?.tokenType;
  const isOnSameLine = !isBelow(token, opener);
  return type === Comma || isText(token) || (isOnSameLine && (type === Sign || isTextual(token)));
}

/** Returns whether the token is the `>` of `etcd -> proxy` or `order etcd > proxy`, and closes nothing. */
export function isArrow(
  input: readonly IToken[],
  index: number,
  name: IToken | undefined,
): boolean {
  const [shaft, tip, next] = [input[index - 1], input[index], input[index + 1]];
  if (shaft === undefined || tip?.image !== ">" || !isTextual(next) || isBelow(next, tip))
    return false;
  if (
    name !== undefined &&
    /^(?:(?:start.?)?order|startup)$/.test(name.image) &&
    next.tokenType === Word
  )
    return true;
  return /[-=]$/.test(shaft.image) && endOf(shaft) === tip.startOffset;
}

/** Reports a malformed word or string and returns the corrected tokens. Valid tokens pass through unchanged. */
export function readTexts(reporter: Reporter, token: IToken, place: Place): IToken[] {
  switch (token.tokenType) {
    case ForeignText:
      return replaced(reporter, token, "quotes", token.image.slice(1, -1));
    case UnterminatedText:
      return unterminated(reporter, token);
    case Variable:
      return variable(reporter, token);
    case BareText:
      return bareText(reporter, token, place);
    default:
      return [token];
  }
}

type Variant = "quotes" | "bare" | "localhost" | "range";

function replaced(
  { source, report }: Reporter,
  token: IToken,
  variant: Variant,
  meant: string,
): IToken[] {
  const span = tokenSpan(source, token);
  const isWord = variant === "localhost" || variant === "range";
  const text = isWord ? meant : quoted(meant);
  const fix = isGuess(variant, meant) ? unsafeFix : safeFix;
  const title = variant === "quotes" ? "use double quotes" : using(text);
  const place = {
    at: span,
    params: { found: quoteTruncated(token.image, 40) },
    fixes: [fix(title, { span, text })],
  };
  report("unquoted-text", variant, { ...place, help: helpFor(variant, meant) });
  return [retyped(token, isWord ? Word : Text, text)];
}

function helpFor(variant: Variant, text: string): string | undefined {
  if (variant === "localhost") return "Use `127.0.0.1` for this host.";
  if (variant === "bare" && text.endsWith("\\"))
    return "A backslash doesn't continue a line. To continue a list on the next line, just end the line with `,`.";
  return undefined;
}

/** Whether the writer may have meant something else than exactly these characters. */
function isGuess(variant: Variant, text: string): boolean {
  // Some languages read escapes in single quotes, and others do not.
  if (variant === "quotes") return /\\[\\"]|\\$/.test(text);
  if (variant !== "bare") return false;
  // Signs alone, a line continuation, a stray quote, and the syntax of shells and templates.
  const isOtherSyntax =
    !/[\p{L}\p{N}/]/u.test(text) || /\\$|["'`$|&!^]|%\w+%|^[-+*@%?:=]/.test(text);
  return isOtherSyntax || /[*@%?:+]$/.test(text) || isSlip(text);
}

/** A sign such as `·` among ASCII is more likely a slip of the input method than a text. Quotes would hide it. */
function isSlip(text: string): boolean {
  const foreign = text.replace(/[ -~]/g, "");
  return foreign !== "" && !/\p{L}/u.test(foreign);
}

function unterminated({ source, report }: Reporter, token: IToken): IToken[] {
  const written = part(token, 0, token.image.trimEnd().length);
  const span = tokenSpan(source, written);
  // In `"deploy\"`, the backslash of a Windows folder has escaped the closing quote. A comment may follow it.
  const [whole, folder] = /^"([^"]*\\)"(?=\s*(?:$|\/\/))/.exec(written.image) ?? [];
  if (whole !== undefined && folder !== undefined) {
    const at = tokenSpan(source, part(token, 0, whole.length));
    const text = quoted(folder.replaceAll("\\\\", "\\"));
    report("unquoted-text", "open", {
      at,
      why: "The backslash escapes the quote, so the quote becomes part of the string instead of closing it.",
      fixes: [writeFix(at, text, false)],
    });
    return [retyped(token, Text, text)];
  }
  const content = written.image.slice(1);
  const text = quoted(token.image.startsWith('"') ? content.replace(/\\([\\"])/g, "$1") : content);
  report("unquoted-text", "open", {
    at: span,
    fixes: [unsafeFix("add the closing quote here", { span, text })],
  });
  return [retyped(token, Text, text)];
}

/** Corrects the shell syntax `$NAME` or `${NAME}` to `env NAME`, and `${NAME:-x}` to `env NAME "x"`. */
function variable({ source, report }: Reporter, token: IToken): IToken[] {
  const [, name = "", fallback] =
    /^\$\{?(\w+)(?::?-(.*))?\}?$/.exec(token.image.replace("}", "")) ?? [];
  const span = tokenSpan(source, token);
  const text = `env ${name}${fallback ? ` ${quoted(fallback)}` : ""}`;

  // `$ecret` may be a password, and `$HOME/data` a path.
  const isName = token.image.includes("{") || name === name.toUpperCase();
  const isWholeValue = /^[\s;,}>]?$/.test(source.text.charAt(span.end));
  report("unquoted-text", "variable", {
    at: span,
    params: { name },
    help: `Use \`env ${name}\`. That only works on Compose, and only for some settings.`,
    fixes: [writeFix(span, text, isName && isWholeValue)],
  });
  const end = part(token, token.image.length, token.image.length);
  const output = [asLiteral(token, "env"), asLiteral(end, name)];
  return fallback ? [...output, retyped(end, Text, quoted(fallback))] : output;
}

/** Recovers unquoted text with special characters: splits `cpu=2` or `=2` at the sign, and quotes anything else. */
function bareText(reporter: Reporter, token: IToken, place: Place): IToken[] {
  const [, name = "", sign = "", rest = ""] = /^([\w.-]*)([:=]+)(.+)$/s.exec(token.image) ?? [];
  if (sign !== "" && (place.atName || name === "")) {
    const at = name.length;
    const end = at + sign.length;
    const value = part(token, end, token.image.length);
    const values = /^[\w.-]+$/.test(rest)
      ? [asLiteral(value, rest)]
      : bareText(reporter, value, { ...place, atName: false });
    const signs = [retyped(part(token, at, end), Sign), ...values];
    return name === "" ? signs : [asLiteral(part(token, 0, at), name), ...signs];
  }
  // In `linkerd.io/inject: enabled`, the sign is no part of the key.
  const [, key, after] = /^([\w.-]+\/[\w.-]+)([:=].*)$/s.exec(token.image) ?? [];
  if (place.atName && key && after) {
    const tail = part(token, key.length, token.image.length);
    return [
      ...replaced(reporter, part(token, 0, key.length), "bare", key),
      ...(after.length === 1 ? [retyped(tail, Sign)] : bareText(reporter, tail, place)),
    ];
  }
  const port = /^localhost:(\d+)$/i.exec(token.image)?.[1];
  if (port !== undefined && place.statement === "expose")
    return replaced(reporter, token, "localhost", `127.0.0.1:${port}`);
  // An ellipsis, a tilde or a dash.
  const [, least, most] = /^(x?\d[\w.]*)[\u2026~\u2014\u2013]+(\d[\w.]*)$/.exec(token.image) ?? [];
  const takesRange = /^(?:cpu|memory|proxy|[a-z]+node)$/.test(place.statement ?? "");
  if (most !== undefined && takesRange)
    return replaced(reporter, token, "range", `${least}..${most}`);
  // Do not suggest quotes for `expose client 8080:19530`. The real mistake is the container port, which
  // src/compiler/bind reports as `invalid-value`.
  const isPublished = place.statement === "expose" && /^[\d.]+(?::\d+)+$/.test(token.image);
  if (isPublished) return [retyped(token, Text, quoted(token.image))];
  return replaced(reporter, token, "bare", token.image);
}
