/** Suggests what can be written at a position. */
import type { IToken } from "chevrotain";
import type { Entry } from "../../grammar/entry.ts";
import { Cluster } from "../../grammar/tokens.ts";
import { modes } from "../../grammar/vocabulary.ts";
import { terms, translate, wordsOf } from "../advice/dictionary/index.ts";
import { type SourceFile, type Span, textOfSpan } from "../base/text/source.ts";
import { keysOf } from "../catalog/configuration.ts";
import type { RoleName } from "../catalog/lines.ts";
import { roleNamed } from "../catalog/milvus/roles.ts";
import { roleNames } from "../catalog/products.ts";
import { lineOf, stableVersion } from "../catalog/version.ts";
import { plainWord, surroundingsIn } from "../compiler/bind/surroundings.ts";
import type * as ast from "../compiler/syntax/ast.ts";
import { lex } from "../compiler/syntax/lex.ts";
import type { Deployment } from "../ir/schema.ts";
import { argumentsAt, positionsAfter, wordsBefore } from "./arguments.ts";
import { choicesFor, freeProducts } from "./choices.ts";
import { describeEntry, resolvedAt } from "./hover.ts";
import { clusterNames } from "./names.ts";
import { blockScope, type Level, type Place, placeAfter, wordBefore } from "./place.ts";
import type { Analysis } from "./program.ts";

export interface Suggestion {
  readonly label: string;
  readonly kind: "statement" | "setting" | "value" | "keyword" | "cluster";
  /** Text to insert instead of the label, with `$0` where the cursor goes. */
  readonly snippet?: string;
  readonly detail?: string;
  /** Markdown. */
  readonly documentation?: string;
}

export interface Completion {
  /** The text to replace: the word before the cursor. */
  readonly span: Span;
  /** The most useful ones first. */
  readonly suggestions: readonly Suggestion[];
}

export function complete(analysis: Analysis, offset: number): Completion {
  const { span, before } = wordBefore(analysis, offset);
  const word = textOfSpan(span).replaceAll('"', "").toLowerCase();
  const all = suggestionsAt(analysis, before);
  // Milvus has more than a thousand configuration keys, so return only those that contain the word.
  const matching = all.filter(({ label }) => label.toLowerCase().includes(word));
  if (matching.length > 0 || all.length === 0) return { span, suggestions: matching };
  return { span, suggestions: translations(analysis, before, word) };
}

/** For the start of a word of Kubernetes: our statement, or where to write it if it belongs in another block. */
function translations(
  analysis: Analysis,
  before: SourceFile,
  start: string,
): readonly Suggestion[] {
  const place = placeAfter(before);
  if (place?.kind !== "setting" || place.scope.open !== undefined) return [];
  const around = place.levels
    .slice(0, -1)
    .map(({ written, item }) => ({ name: written.name.text, values: item?.values ?? [] }));
  const surroundings = { ...surroundingsIn(wholeCluster(analysis, place)), around };
  const words = terms.flatMap(
    (term) => wordsOf(term).find((word) => plainWord(word).startsWith(plainWord(start))) ?? [],
  );
  return [...new Set(words)].flatMap((word): Suggestion[] => {
    const { help, inPlace } = translate({ ...surroundings, word }) ?? {};
    if (help === undefined) return [];
    // An editor hides a label that does not match the typed letters, as `nodeSelector` after `node-s`.
    const label = start.includes("-")
      ? word.replace(/(?<=[a-z])(?=[A-Z])/g, "-").toLowerCase()
      : word;
    const snippet = inPlace?.replace("…", "$$0");
    return [
      {
        label,
        kind: "setting",
        detail: inPlace ?? help,
        documentation: help,
        ...(snippet && { snippet }),
      },
    ];
  });
}

/** `Place` only covers the text before the cursor. */
function wholeCluster({ document }: Analysis, { cluster }: Place): ast.Cluster | undefined {
  return document.clusters.find(({ name }) => name?.text === cluster?.name?.text);
}

/** What can follow the text before the cursor. */
function suggestionsAt(analysis: Analysis, before: SourceFile): readonly Suggestion[] {
  const { significant, comments, hasOpenComment } = lex(before).value;
  const comment = comments.at(-1);
  if (hasOpenComment || (comment?.image.startsWith("//") && endOf(comment) === before.text.length))
    return [];
  const keyword = significant.findLastIndex(({ tokenType }) => tokenType === Cluster);
  const head = significant.slice(keyword + 1).map(({ image }) => image);
  if (keyword !== -1 && !head.some((image) => /^[<{]$/.test(image)))
    return headSuggestions(analysis, head);
  const place = placeAfter(before);
  if (place === undefined) return declarations;
  return place.kind === "setting" ? names(analysis, place) : values(analysis, place);
}

function endOf({ startOffset, image }: IToken): number {
  return startOffset + image.length;
}

const declarations: readonly Suggestion[] = [
  ...modes.map(
    (mode): Suggestion => ({
      label: `cluster ${mode}`,
      kind: "keyword",
      detail: `a ${mode} Milvus cluster`,
      snippet: `cluster $1 ${mode} <\n  $0\n>`,
    }),
  ),
  {
    label: "import",
    kind: "keyword",
    detail: "use the clusters from another file",
    snippet: 'import "$0"',
  },
];

function headSuggestions(analysis: Analysis, words: readonly string[]): Suggestion[] {
  if (words.length === 0) return [];
  if (words.at(-1) === "extends") {
    const others = clusterNames(analysis).filter((name) => name !== words[0]);
    return others.map((label) => ({ label, kind: "cluster" }));
  }
  const hasMode = words.some((word) => (modes as readonly string[]).includes(word));
  const labels = [...(hasMode ? [] : modes), ...(words.includes("extends") ? [] : ["extends"])];
  return labels.map((label) => ({ label, kind: "keyword" }));
}

function values(analysis: Analysis, place: Place): Suggestion[] {
  const level = place.levels.at(-1);
  if (place.kind !== "value" || level?.entry === undefined) return [];
  const { forms } = level.entry;
  const deployment = resolvedAt(analysis, place)?.deployment;
  const found = argumentsAt(level, place.text).flatMap((part): Suggestion[] => {
    if (typeof part !== "string")
      return choicesFor(part, place, deployment, analysis).map((one) => ({
        ...one,
        kind: "value",
      }));
    const isLast = forms.some((form) => form.at(-1) === part);
    return [{ label: part, kind: "keyword", ...(isLast ? {} : { snippet: `${part} ` }) }];
  });
  const isWord = ({ kind }: Suggestion) => Number(kind === "keyword");
  found.sort((a, b) => isWord(a) - isWord(b));
  const block = blockAfter(level, place.text);
  return [...new Map([...found, ...block].map((one) => [one.label, one])).values()];
}

/** Suggests `{ }` if the arguments are complete and the statement accepts a block of settings. */
function blockAfter(level: Level, text: ast.Text): Suggestion[] {
  const { entry, item } = level;
  if (entry === undefined || item === undefined) return [];
  const { entries, open } = blockScope(entry, item);
  const names = Object.keys(entries);
  const before = wordsBefore(level, text);
  const isComplete = entry.forms.some((form) => positionsAfter(form, before).includes(form.length));
  if (!isComplete || (names.length === 0 && open === undefined)) return [];
  const detail = names.length > 4 ? `${names.slice(0, 4).join(", ")}, …` : names.join(", ");
  return [{ label: "{ }", kind: "keyword", detail, snippet: "{ $0 }" }];
}

/** The most common statements, in the order people usually write them. They are suggested first. */
const usual = "milvus environment storage workload role expose authorization tls target".split(" ");

function rankOf([name, { keyword }]: readonly [string, Entry]): number {
  const index = usual.indexOf(keyword ?? name);
  return index === -1 ? usual.length : index;
}

function names(analysis: Analysis, place: Place): Suggestion[] {
  const { scope, levels, cluster } = place;
  const deployment = resolvedAt(analysis, { cluster })?.deployment;
  if (scope.open !== undefined)
    return scope.open.keyword === "configuration" ? keys(deployment) : [];
  const siblings = [
    ...place.siblings,
    ...statementsAfter(analysis, place),
    ...settingsOfRepeats(analysis, place),
  ];
  const written = new Set(siblings.map(({ name }) => name.text));
  const roles: readonly string[] =
    deployment === undefined ? roleNames : lineOf(deployment.milvusVersion).roles[deployment.mode];
  const entries = Object.entries(scope.entries);
  if (levels.length === 1) entries.sort((a, b) => rankOf(a) - rankOf(b));
  return entries.flatMap(([label, entry]): Suggestion[] => {
    const isRepeatable =
      entry.keyBy !== undefined || ["storage", "external", "config"].includes(label);
    if (written.has(label) && !isRepeatable) return [];
    if (label === "storage" && freeProducts(siblings).length === 0) return [];
    if (entry.keyword === "role" && !roles.includes(label)) return [];
    return [
      {
        label,
        kind: levels.length === 1 ? "statement" : "setting",
        detail: entry.keyword === "role" ? roleNamed(label as RoleName).summary : entry.summary,
        documentation: describeEntry(label, entry),
        ...snippetFor(label, entry),
      },
    ];
  });
}

/** Returns the cluster's statements after the cursor. */
function statementsAfter(analysis: Analysis, place: Place): ast.Entry[] {
  const { levels, text } = place;
  if (levels.length !== 1) return [];
  const whole = wholeCluster(analysis, place);
  return whole?.entries.filter(({ name }) => name.span.start > text.span.start) ?? [];
}

/** Returns the settings in the other blocks of the statement around the cursor, with which its block is merged. */
function settingsOfRepeats(analysis: Analysis, place: Place): readonly ast.Entry[] {
  const owners = place.levels.slice(0, -1);
  let entries = wholeCluster(analysis, place)?.entries ?? [];
  let blocks: readonly ast.Block[] = [];

  for (const { written, entry, item } of owners) {
    const isNamed =
      entry?.keyBy !== undefined || ["storage", "external"].includes(written.name.text);
    blocks = entries
      .flatMap(({ name, items }) => (name.text === written.name.text ? items : []))
      .filter(({ values }) => !isNamed || values[0]?.text.text === item?.values[0]?.text.text)
      .flatMap(({ block }) => block ?? []);
    entries = blocks.flatMap((block) => block.entries);
  }

  const ownStart = owners.at(-1)?.item?.block?.span.start;
  return blocks.flatMap((block) => (block.span.start === ownStart ? [] : block.entries));
}

/** Appends a space to a name that takes arguments, or `{ }` to a name that needs a block. */
function snippetFor(name: string, { forms, example }: Entry): Pick<Suggestion, "snippet"> {
  if (forms.some((form) => form.length > 0)) return { snippet: `${name} ` };
  return example?.startsWith(`${name};`) ? {} : { snippet: `${name} { $0 }` };
}

function keys(deployment: Deployment | undefined): Suggestion[] {
  const line = lineOf(deployment?.milvusVersion ?? stableVersion).name;
  return [...(keysOf(line)?.values() ?? [])].map(({ name, type, default: value }) => ({
    label: name,
    kind: "setting",
    detail: value === undefined ? type : `${type}, default ${value}`,
  }));
}
