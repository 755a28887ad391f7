/** The YAML loader: text → trees with positions, or the one problem that prevents it. */

import {
  type Alias,
  Composer,
  type CST,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  type ParsedNode,
  Parser,
  type YAMLMap,
} from "yaml";
import { diagnosticOf } from "../base/diagnostics/define.ts";
import type { Diagnostic, Result } from "../base/diagnostics/diagnostic.ts";
import { hideSecrets, masked } from "../base/diagnostics/secrets/hide.ts";
import { readSecretsWith } from "../base/diagnostics/secrets/known.ts";
import type { SecretRange } from "../base/diagnostics/secrets/range.ts";
import { once } from "../base/text/once.ts";
import { RecentTexts } from "../base/text/recent.ts";
import { type SourceFile, type Span, spanOf, textOfSpan } from "../base/text/source.ts";
import { pasteHelp, readCodes, startScriptIn } from "./diagnostics.ts";
import { isTolerated, lenient } from "./go-yaml.ts";
import { limits, listNode, mapNode, type YamlFile, type YamlNode } from "./node.ts";
import {
  isUnknownValue,
  type NamedValue,
  namedValuesIn,
  secretsAmong,
  settingValuesIn,
} from "./secrets.ts";

export class YamlProblem extends Error {
  readonly code: keyof typeof readCodes;
  readonly at: Span;
  constructor(code: keyof typeof readCodes, text: string, at: Span) {
    super(text);
    this.code = code;
    this.at = at;
  }
}

/** Reads all documents of a file. After a problem there is no value, and exactly one diagnostic. */
export const loadYaml = once((source: SourceFile): Result<YamlFile | undefined> => {
  const script = startScriptIn(source);
  if (script !== undefined) return { value: undefined, diagnostics: [script] };
  const file = parseYaml(source, "1.2");
  if (file instanceof YamlProblem) return { value: undefined, diagnostics: [explained(file)] };
  return { value: file, diagnostics: [] };
});

/** In version 1.1, which Milvus reads, `yes` is true and `0123` is 83. */
export function parseYaml(source: SourceFile, version: "1.1" | "1.2"): YamlFile | YamlProblem {
  return version === "1.2" ? parsedOnce(asYaml(source)) : parsed(asYaml(source), version);
}

const parsedOnce = once((source: SourceFile) => parsed(source, "1.2"));

/** Returns `source`, of which the secrets of a YAML file are hidden from now on. */
export function asYaml(source: SourceFile): SourceFile {
  readSecretsWith(source, secretsInYaml);
  return source;
}

const settingsFiles = new WeakSet<SourceFile>();

/** Like `asYaml`, for a file that has only keys of Milvus. */
export function asSettings(source: SourceFile): SourceFile {
  settingsFiles.add(source);
  // A further reader makes `secretsOf` forget what it found before.
  readSecretsWith(asYaml(source), unknownInYaml);
  return source;
}

/** Returns whether the file was read as a configuration file of Milvus, or has the name of one. */
export function hasSettings(source: SourceFile): boolean {
  return settingsFiles.has(source) || /(?:^|[\\/])user\.yaml$/.test(source.name);
}

function secretsInYaml(source: SourceFile): readonly SecretRange[] {
  return [...secretsAmong(listNamedValues(source), source), ...unknownInYaml(source)];
}

function unknownInYaml(source: SourceFile): readonly SecretRange[] {
  const values = settingValuesIn(source, documentsOrNone, hasSettings(source)).filter(
    isUnknownValue,
  );
  return secretsAmong(
    values.map((value) => ({ ...value, kind: "unknown" })),
    source,
  );
}

/** Returns the values of the variables and Milvus keys that aren't known to be public. */
export function listUnknownValues(source: SourceFile): readonly string[] {
  return unknownInYaml(source).map((range) => range.decoded ?? textOfSpan({ ...range, source }));
}

/** Returns the values of a file that their names or places make secrets. */
export function listNamedValues(source: SourceFile): readonly NamedValue[] {
  return namedValuesIn(source, documentsOrNone);
}

function documentsOrNone(source: SourceFile): readonly YamlNode[] | undefined {
  const file = parsedOnce(source);
  return file instanceof YamlProblem ? undefined : file.documents;
}

function parsed(source: SourceFile, version: "1.1" | "1.2"): YamlFile | YamlProblem {
  const strict = attempt(source, version, new Lexer());
  if (!(strict instanceof YamlProblem) || strict.code !== "invalid-yaml") return strict;
  // The strict lexer stops nearer to a quote or bracket that is really missing.
  const second = attempt(source, version, lenient(new Lexer()));
  return second instanceof YamlProblem ? strict : second;
}

function attempt(source: SourceFile, version: "1.1" | "1.2", lexer: Lexer): YamlFile | YamlProblem {
  try {
    return fileIn(source, version, lexer);
  } catch (problem) {
    if (problem instanceof YamlProblem) return problem;
    throw problem;
  }
}

/** `apply` and `doctor` read copies of the same files several times, and the library takes most of that time. */
const contentsByText = new RecentTexts<readonly ParsedNode[]>(300_000);

function fileIn(source: SourceFile, version: "1.1" | "1.2", lexer: Lexer): YamlFile {
  const state: State = {
    source,
    anchors: new Map(),
    repeatedKeys: [],
    values: 0,
    repeated: 0,
    deepest: 0,
  };
  const compose = () => composeAll(source, version, lexer);
  const contents = version === "1.2" ? contentsByText.answer(source.text, compose) : compose();
  const documents = contents
    .map((content) => convert(content, state, 0))
    .filter(({ value }) => value !== null);
  return { source, documents, repeatedKeys: state.repeatedKeys };
}

function composeAll(
  source: SourceFile,
  version: "1.1" | "1.2",
  lexer: Lexer,
): readonly ParsedNode[] {
  const all: ParsedNode[] = [];
  // The library's check for repeated keys is quadratic.
  const composer = new Composer({ version, uniqueKeys: false });
  for (const { errors, contents } of composer.compose(tokensOf(source, lexer), true)) {
    const error = errors.find((one) => !isTolerated(one));
    if (error !== undefined)
      throw new YamlProblem(
        "invalid-yaml",
        error.message,
        spanOf(source, error.pos[0], error.pos[0]),
      );
    if (contents) all.push(contents);
  }
  return all;
}

/** Feeds the parser by hand, to stop at a limit or a stray token before the rest has cost anything. */
function* tokensOf(source: SourceFile, lexer: Lexer): Generator<CST.Token> {
  const parser = new Parser();
  const here = () => spanOf(source, parser.offset, parser.offset);
  if (source.text.length > limits.characters)
    throw tooLarge(`more than ${limits.characters} characters`, here());
  let count = 0;
  // The library takes no lone CR as a line end. `helm get values` prints a title, which becomes a comment.
  const text = source.text
    .replace(/\r(?!\n)/g, "\n")
    .replace(/^(?:USER-SUPPLIED|COMPUTED) VALUES:/, (title) => `#${title.slice(1)}`);
  for (const lexeme of lexer.lex(text)) {
    if (parser.stack.length > 2 * limits.depth) throw tooDeep(here());
    if (++count > limits.tokens) throw tooLarge(`more than ${limits.tokens} tokens`, here());
    for (const token of parser.next(lexeme)) {
      yield token;
      if (token.type === "error") return;
    }
  }
  yield* parser.end();
}

/** The comments of a file. A `#` in a string or in a block of text is none. */
export function commentsIn(source: SourceFile): readonly Span[] {
  const comments: Span[] = [];
  let [offset, previous] = [0, ""];
  for (const lexeme of new Lexer().lex(source.text.replace(/\r(?!\n)/g, "\n"))) {
    if (lexeme.startsWith("#") && previous !== scalarMark)
      comments.push(spanOf(source, offset, offset + lexeme.length));
    if (!marks.includes(lexeme)) offset += lexeme.length;
    previous = lexeme;
  }
  return comments;
}

/** What the lexer puts before a scalar, before a document and after a broken flow. It is not in the text. */
const scalarMark = "\x1f";
const marks = [scalarMark, "\x02", "\x18"];

interface Anchor {
  readonly node: YamlNode;
  readonly values: number;
  readonly levels: number;
}

interface State {
  readonly source: SourceFile;
  /** An anchor is `open` while its own content is read. */
  readonly anchors: Map<string, Anchor | "open">;
  readonly repeatedKeys: Span[];
  values: number;
  repeated: number;
  /** Within the node that is being read. */
  deepest: number;
}

function convert(node: ParsedNode, state: State, depth: number, keyAt?: Span): YamlNode {
  const at = spanOf(state.source, node.range[0], node.range[1]);
  if (depth > limits.depth) throw tooDeep(at);
  if (isAlias(node)) return { ...expand(node.source, at, state, depth), keyAt };
  const { values, deepest } = state;
  state.values += isScalar(node) ? Math.ceil((at.end - at.start + 1) / 100) : 1;
  state.deepest = depth;
  if (node.anchor !== undefined) state.anchors.set(node.anchor, "open");
  const content = contentOf(node, at, keyAt, state, depth + 1);
  const result = node.tag === undefined ? content : { ...content, tag: node.tag };
  if (node.anchor !== undefined)
    state.anchors.set(node.anchor, {
      node: result,
      values: state.values - values,
      levels: state.deepest - depth,
    });
  state.deepest = Math.max(deepest, state.deepest);
  return result;
}

function contentOf(
  node: Exclude<ParsedNode, Alias>,
  at: Span,
  keyAt: Span | undefined,
  state: State,
  depth: number,
): YamlNode {
  if (isMap(node)) return mapNode(fieldsOf(node, state, depth), at, keyAt);
  // Dates and binary data stay text.
  if (!isSeq(node))
    return { value: node.value instanceof Object ? node.source : node.value, at, keyAt };
  // The items of `!!omap` and `!!pairs` are no nodes.
  return listNode(
    node.items.filter((item) => item.range).map((item) => convert(item, state, depth)),
    at,
    keyAt,
  );
}

function expand(name: string, at: Span, state: State, depth: number): YamlNode {
  const anchor = state.anchors.get(name);
  if (anchor === undefined)
    throw new YamlProblem("invalid-yaml", `no anchor &${name} is defined before this alias`, at);
  if (anchor === "open") throw tooLarge("an alias that contains itself", at);
  state.values += anchor.values;
  state.repeated += anchor.values;
  state.deepest = Math.max(state.deepest, depth + anchor.levels);
  if (state.deepest > limits.depth) throw tooDeep(at);
  if (state.repeated > limits.values)
    throw tooLarge(`aliases that repeat more than ${limits.values} values`, at);
  return anchor.node;
}

/** Own keys win over merged ones, and of several merged maps the first wins. */
function fieldsOf(map: YAMLMap.Parsed, state: State, depth: number): Map<string, YamlNode> {
  const fields = new Map<string, YamlNode>();
  const inherited: YamlNode[] = [];
  for (const pair of map.items) {
    const key = convert(pair.key, state, depth);
    if (key.value instanceof Object)
      throw new YamlProblem("invalid-yaml", "a key must be text", key.at);
    const name = isScalar(pair.key) ? pair.key.source : String(key.value);
    const node: YamlNode = pair.value
      ? convert(pair.value, state, depth, key.at)
      : { value: null, at: key.at, keyAt: key.at };
    if (textOfSpan(key.at) === "<<") inherited.push(...(node.items ?? [node]));
    else {
      if (fields.has(name)) state.repeatedKeys.push(key.at);
      fields.set(name, node);
    }
  }
  for (const one of inherited) {
    if (one.fields === undefined)
      throw new YamlProblem("invalid-yaml", "`<<` can merge only maps", one.at);
    for (const [name, node] of one.fields) if (!fields.has(name)) fields.set(name, node);
  }
  return fields;
}

function tooLarge(text: string, at: Span): YamlProblem {
  return new YamlProblem("oversized-yaml", text, at);
}

function tooDeep(at: Span): YamlProblem {
  return tooLarge(`more than ${limits.depth} levels of nesting`, at);
}

/** Marks of Go templates, Jinja, ERB and Terraform, outside quotes and comments. */
const templateMark = /^([^#"'\n]*?)((?:\{\{|\{%|<%|%\{)[^\n}>]{0,80}[}>]{0,2})/gm;

export function explained({ code, message, at }: YamlProblem): Diagnostic {
  const problem = message.replace(/^[A-Z](?=[a-z ])/, (letter) => letter.toLowerCase());
  const place = { at, params: { problem } };
  if (code === "oversized-yaml") return diagnosticOf(code, readCodes[code], "found", place);
  // An indented mark is the cause only near the problem: alert rules in valid files have such marks too.
  for (const { 1: before = "", 2: mark = "", index } of at.source.text.matchAll(templateMark)) {
    const start = index + before.length;
    if (before === "" || Math.abs(start - at.start) < 200)
      return diagnosticOf("unfilled-template", readCodes["unfilled-template"], "found", {
        at: spanOf(at.source, start, start + mark.length),
        // A long mark is cut, and half a password would not be recognized later.
        params: {
          mark: /["']/.test(mark) ? masked(at.source).text.slice(start, start + mark.length) : mark,
        },
      });
  }
  // The parser quotes the file, and reports about other files repeat this message.
  const [safe, help] = [hideSecrets(problem, [at.source]), pasteHelp(at) ?? adviseIndent(problem)];
  const params = {
    problem: help?.includes("no-break") ? `${safe}, near a no-break or full-width space` : safe,
  };
  return diagnosticOf(code, readCodes[code], "syntax", { at, params, help });
}

function adviseIndent(problem: string): string | undefined {
  if (/^tabs /.test(problem)) return "Indent this line with spaces.";
  if (/^nested mappings/.test(problem))
    return (
      "If the next line is a key of the same block, indent it exactly as far as this one. If this value " +
      "contains a colon, put it in quotes."
    );
  return /same column/.test(problem)
    ? "Indent this line exactly as far as the other keys of its block."
    : undefined;
}
