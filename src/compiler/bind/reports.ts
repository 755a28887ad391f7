/** Reports wrong values and arguments, with a fix where the intention is clear. */

import { argumentTypes } from "../../../grammar/arguments.ts";
import { argumentsOf } from "../../../grammar/describe.ts";
import type { Argument, Entry } from "../../../grammar/entry.ts";
import { statements } from "../../../grammar/vocabulary.ts";
import { nearestFix, unsafeFix, using, writeFix } from "../../base/diagnostics/define.ts";
import type { Fix } from "../../base/diagnostics/diagnostic.ts";
import { type Suggestion, suggest } from "../../base/diagnostics/suggest.ts";
import { joinSpans, type Span, spanOf, textOfSpan } from "../../base/text/source.ts";
import { roleNames } from "../../catalog/products.ts";
import type * as ast from "../syntax/ast.ts";
import { asciiOf } from "../syntax/full-width.ts";
import { quoted } from "../syntax/tokens.ts";
import { correctAddresses, exampleAddress } from "./addresses.ts";
import type { BindReport } from "./diagnostics.ts";
import { isName, types } from "./evaluate.ts";
import { describeForms, describeUsages, listChoices, type matchForms } from "./forms.ts";
import { literalKafkaUser, offWord, zeroReplicas } from "./hints.ts";
import type { Scope } from "./scope.ts";
import { ownValues } from "./surroundings.ts";

/** The arguments and block of one statement, such as `minio(4) { … }` in `storage etcd, minio(4) { … }`. */
export interface Group {
  readonly values: readonly ast.Value[];
  readonly block?: ast.Block | undefined;
  readonly span: Span;
}

/** The argument that a statement expects at this position. */
export interface ExpectedArgument {
  readonly argument: Argument;
  /** The name of the statement or setting, as written in the program. */
  readonly name: string;
  readonly written: ast.Entry;
  readonly scope: Scope;
}

export function reportWrongValue(
  report: BindReport,
  { argument, name, written: statement, scope: { adviser } }: ExpectedArgument,
  value: ast.Value,
): void {
  const { text } = value.text;
  const at = value.span;
  const type = types[argument.type];
  const ascii = asciiOf(text);
  if (ascii !== text && type.read(ascii, value) !== undefined) {
    const index = [...text].findIndex((character, place) => character !== ascii[place]);
    report("invalid-value", "wide", {
      at,
      params: { found: text[index] ?? "", meant: ascii[index] ?? "" },
      fixes: [writeFix(value.text.span, asciiOf(textOfSpan(value.text.span)))],
    });
    return;
  }
  const meant = type.meant?.(text);
  const fixes: Fix[] = [];
  // A product keeps its number of members.
  const replaced = argument.type === "product" ? value.text.span : at;
  if (meant !== undefined && type.read(meant, value) !== undefined) {
    const isQuoted = ["cidr", "endpoint", "url", "container-path", "registry"].includes(
      argument.type,
    );
    const written = gapBefore(at) + (isQuoted ? quoted(meant) : meant);
    const safe = type.isAmbiguous?.(text) !== true;
    fixes.push({ ...using(meant), safe, edits: [{ span: replaced, text: written }] });
  }
  if (argument.type === "endpoint" && fixes.length === 0 && /[.:]/.test(text)) {
    const addresses = correctAddresses(text, ownValues(statement)[0] as string);
    if (addresses !== undefined) fixes.push(writeFix(at, addresses, false));
  }
  if (argument.type === "memory-range" && /^\d+m$/.test(text) && meant !== undefined)
    report("invalid-value", "unit", { at, params: { found: text, meant }, fixes });
  else if (/^(?:memory-range|quantity)$/.test(argument.type) && /^\d+$/.test(text)) {
    // Few containers have 128Gi of memory, and none of ours runs with less than 128Mi.
    const withUnit = text + (argument.type === "memory-range" && Number(text) >= 128 ? "Mi" : "Gi");
    const fixes = [unsafeFix(using(withUnit), { span: at, text: withUnit })];
    report("invalid-value", "bytes", { at, params: { found: text, meant: withUnit }, fixes });
  } else if (argument.type === "host-port" && meant !== undefined)
    report("invalid-value", "inside", { at, params: { found: text }, fixes });
  else if (argument.type === "replicas" && meant !== undefined)
    report("invalid-value", "count", { at, params: { count: meant.slice(1) }, fixes });
  else if (argument.type === "replicas" && /^x0(?:\.\.\d+)?$/.test(text))
    report("invalid-value", "zero", { at, params: { name }, help: zeroReplicas });
  else if (argument.type === "product" && value.members?.text === "0")
    report("invalid-value", "zero", {
      at,
      params: { name: text },
      help: "Use at least 1, or remove it from `storage`.",
    });
  else if (argument.type === "name" && text !== text.toLowerCase())
    reportUpperCase(report, value.text);
  else if (value.members !== undefined && type.read(text, value) !== undefined) {
    const end = spanOf(at.source, value.text.span.end, at.end);
    const fixes = [unsafeFix("remove the number", { span: end, text: "" })];
    report("invalid-value", "parentheses", { at, params: { name }, fixes });
  } else
    report("invalid-value", "wrong", {
      at,
      params: { found: text, expected: describeExpected(argument, statement) },
      ...(adviser?.adviseOnArguments(statement) ?? adviseOnValue(argument, text)),
      fixes,
    });
}

function describeExpected({ type }: Argument, statement: ast.Entry): string {
  const example = type === "endpoint" && exampleAddress(ownValues(statement)[0] ?? "");
  return example ? `a host and port such as "${example}"` : argumentTypes[type];
}

/** Returns the help for a mistake that an example of the statement wouldn't show. */
function adviseOnValue({ type }: Argument, text: string): { readonly help: string } | undefined {
  if (/port$/.test(type) && Number(/(?:^|:)(\d+)$/.exec(text)?.[1]) > 65535)
    return { help: "Use a port from 1 to 65535." };

  const [, server, bucket] = /^(https?:\/\/[^/@]+)\/([a-z\d][a-z\d.-]+)\/?$/.exec(text) ?? [];
  const address = type === "endpoint" && server && correctAddresses(server, "s3");
  if (address)
    return {
      help: `Use ${address} here, and put \`bucket ${quoted(bucket ?? "")}\` in the block.`,
    };

  const plain = text.toLowerCase().replace(/[^a-z\d]+/g, "-");
  const isLabel = /lower-case/.test(argumentTypes[type]) && plain !== text && isName(plain);
  return isLabel ? { help: `Use \`${plain}\`.` } : undefined;
}

/** Returns a space if a replacement would touch the previous word, as in `querynode(4)` → `querynode x4`. */
function gapBefore({ source, start }: Span): string {
  return /[\w"]/.test(source.text[start - 1] ?? "") ? " " : "";
}

export function reportUpperCase(report: BindReport, { text, span }: ast.Text): void {
  const lower = text.toLowerCase();
  const meant = lower.replaceAll("_", "-");
  const fixes = isName(meant) ? [writeFix(span, meant, meant === lower)] : [];
  report("invalid-name", "upper", { at: span, params: { found: text }, fixes });
}

export function reportWrongArguments(
  report: BindReport,
  written: ast.Entry,
  entry: Entry,
  group: Group,
  match: Exclude<ReturnType<typeof matchForms>, { kind: "fits" }>,
  { adviser }: Scope,
): void {
  const name = written.name.text;
  const usages = describeUsages(name, entry);
  if (match.kind === "missing") {
    const last = group.values.at(-1)?.span ?? written.name.span;
    report("invalid-arguments", "missing", {
      at: joinSpans(written.name.span, last),
      params: { name, usages },
      ...(adviser?.adviseOnArguments(written) ?? {
        help: adviseReason(entry, group) ?? exampleOf(entry) ?? describeArguments(entry),
      }),
    });
    return;
  }
  const value = group.values[match.index] as ast.Value;
  const found = value.text.text;
  if (match.kind === "word") {
    // The nearest spelling can mean something else: `spread node` is not `spread zone`.
    const advice = adviser?.adviseOnArguments(written);
    // `and` would only go on with a list that is complete.
    const isSurplus = match.words.join() === "and";
    // A long list of forms would only distract from the one that the help gives.
    const isAnswered = advice !== undefined && entry.forms.length > 3;
    const isPassword = name === "root" && /^root\s+"[^$]/.test(textOfSpan(written.span));
    const variant = isSurplus || isAnswered ? "guess" : "word";
    report("invalid-arguments", isPassword ? "password" : variant, {
      at: value.span,
      params: {
        name,
        found,
        words:
          match.index === 0 && entry.forms.length < 5
            ? describeForms(entry)
            : listChoices(match.words),
      },
      ...advice,
      fixes: advice ? [] : nearestFix(value.span, suggestWord(found, match.words)),
    });
    return;
  }
  // A longer number without `x` is more likely a port.
  const members = /^(?:x|(?=\d\d?$))([1-9]\d*)$/.exec(found)?.[1];
  const product = group.values[match.index - 1];
  if (entry === statements.storage && members !== undefined && product && !product.members) {
    const example = `${product.text.text}(${members})`;
    const span = joinSpans(product.span, value.span);
    report("invalid-value", "members", {
      at: span,
      params: { example },
      fixes: [writeFix(span, example)],
    });
    return;
  }
  const [word, count] = group.values;
  if (
    word?.text.text === "replicas" &&
    roleNames.includes(name) &&
    /^\d+$/.test(count?.text.text ?? "")
  ) {
    const at = joinSpans(word.span, (count as ast.Value).span);
    const text = `x${count?.text.text}`;
    const fixes = [writeFix(at, text)];
    report("unknown-statement", "replicas", { at, params: { example: `${name} ${text}` }, fixes });
    return;
  }
  const outside = settingsOutside(entry, group, match.index);
  report("invalid-arguments", "surplus", {
    at: outside?.at ?? value.span,
    params: { found: outside?.name ?? found, usages },
    ...(adviser?.adviseOnArguments(written) ?? { help: surplusHelp(name, entry, group) }),
    fixes: outside?.fixes ?? [],
  });
}

function adviseReason(entry: Entry, { values: [code, more] }: Group): string | undefined {
  if (entry !== statements.allow || code === undefined || more !== undefined) return undefined;
  return `Add your reason in quotes: \`allow ${code.text.text} "REASON"\`.`;
}

function suggestWord(found: string, words: readonly string[]): Suggestion | undefined {
  const isOn = /^(?:true|yes|enabled?)$/.test(found);
  const name = isOn ? "on" : offWord.test(found) ? "off" : undefined;
  return name && words.includes(name) ? { name, only: false } : suggest(found, words);
}

function surplusHelp(name: string, entry: Entry, { values }: Group): string | undefined {
  if (entry === statements.network)
    return "List the members in a block, such as `{ members all }`.";
  if (/^(?:access|secret)-key$/.test(name) && values[0]?.text.text === "secret")
    return `Put the user name and password in one Secret, and use \`credentials secret NAME\`. ${literalKafkaUser}`;
  return exampleOf(entry);
}

/** Detects settings without braces, as in `querynode x2 memory 8Gi`, and returns a fix that adds the braces. */
function settingsOutside(
  entry: Entry,
  { values, block }: Group,
  misfit: number,
): { readonly at: Span; readonly name: string; readonly fixes: readonly Fix[] } | undefined {
  const isSetting = ({ text }: ast.Value) =>
    !text.quoted && Object.hasOwn(entry.settings ?? {}, text.text);
  const start = values.findIndex(isSetting);
  const first = values[start];
  if (first === undefined || start > misfit || block !== undefined) return undefined;
  const words = values.slice(start).map((value, index) => {
    const lead = index === 0 ? "" : isSetting(value) ? "; " : " ";
    return lead + textOfSpan(value.span);
  });
  const span = joinSpans(first.span, (values.at(-1) as ast.Value).span);
  const text = `{ ${words.join("")} }`;
  const fixes = [writeFix(span, text, false)];
  return { at: first.span, name: first.text.text, fixes };
}

/** Returns a help sentence such as "REASON is a string." */
function describeArguments(entry: Entry): string | undefined {
  const descriptions = argumentsOf(entry).map(([name, description]) => `${name} is ${description}`);
  return descriptions.length === 0 ? undefined : `${descriptions.join(", ")}.`;
}

function exampleOf({ example }: Entry): string | undefined {
  return example && `Example: \`${example}\`.`;
}
