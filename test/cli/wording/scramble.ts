/** Bundles the command line twice: as it is, and with the words of its own messages replaced by nonsense. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "esbuild";
import { parseAst } from "vitest/node";
import { compiledTemplates, onlyVersion, shared } from "../../../scripts/bundle.mjs";
import type { applyProgram, destroyProgram } from "../../../src/cli/apply/run.ts";
import type { run } from "../../../src/cli/run.ts";

export interface Bundle {
  readonly run: typeof run;
  readonly applyProgram: typeof applyProgram;
  readonly destroyProgram: typeof destroyProgram;
}

const entryPoint = `
  export { run } from "./src/cli/run.ts";
  export { applyProgram, destroyProgram } from "./src/cli/apply/run.ts";`;

/** A node of the syntax tree. Its other fields depend on its type. */
// biome-ignore lint/suspicious/noExplicitAny: the walk below visits nodes of every type
type Node = { type: string; start: number; end: number } & Record<string, any>;

/**
 * A text is one of our messages if it is tagged with `message`, or is given to a property, variable or function with
 * one of these names. The texts that code searches for stay as they are, so such a search no longer finds anything.
 */
const messageNames = new Set(
  `message advising why help helpForProgram consequence remedy reason what summary note advice fact label warning
  warnings caveat caveats gap gaps unchecked dataWarning passed failed unknown skipped noteReply`.split(
    /\s+/,
  ),
);

export async function bundleTwice(): Promise<{ original: Bundle; scrambled: Bundle }> {
  const { outputFiles } = await build({
    ...shared,
    stdin: { contents: entryPoint, resolveDir: "." },
    format: "cjs",
    platform: "node",
    write: false,
    // Messages are recognized by the names around them.
    minify: false,
    plugins: [compiledTemplates, onlyVersion],
  });
  const code = outputFiles[0].text;
  return { original: load(code), scrambled: load(scrambleMessages(code)) };
}

function load(code: string): Bundle {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-wording-"));
  try {
    writeFileSync(join(folder, "run.cjs"), code);
    return createRequire(import.meta.url)(join(folder, "run.cjs"));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function scrambleMessages(code: string): string {
  const literals = new Set<Node>();
  walk(parseAst(code) as Node, (node) => {
    for (const literal of messagesOf(node).flatMap(literalsIn)) literals.add(literal);
  });

  const edits = [...literals].flatMap((literal) => scrambleLiteral(literal, code));
  let position = 0;
  const pieces = edits
    .sort((one, other) => one.start - other.start)
    .map(({ start, end, text }) => {
      const before = code.slice(position, start);
      position = end;
      return before + text;
    });
  return pieces.join("") + code.slice(position);
}

function walk(node: Node, visit: (node: Node) => void): void {
  visit(node);
  for (const child of Object.values(node).flat()) if (child?.type) walk(child, visit);
}

/** Returns the expressions that this node uses as messages. */
function messagesOf(node: Node): Node[] {
  // The bundler numbers the names that several files declare.
  const isMessage = (name?: Node): boolean => messageNames.has(name?.name?.replace(/\d+$/, ""));

  switch (node.type) {
    case "TaggedTemplateExpression":
      return isMessage(node.tag) ? [node.quasi] : [];
    case "Property":
      return isMessage(node.key) ? [node.value] : [];
    case "VariableDeclarator":
      return isMessage(node.id) && node.init ? [node.init] : [];
    case "CallExpression": {
      const { object, property } = node.callee;
      const isAdded = property?.name === "push" && isMessage(object);
      return isAdded || isMessage(property ?? node.callee) ? node.arguments : [];
    }
    default:
      return [];
  }
}

/** Returns the literals that make up an expression's value. A single word is an identifier, and not a message. */
function literalsIn(node: Node): Node[] {
  switch (node.type) {
    case "Literal":
      return typeof node.value === "string" && node.value.includes(" ") ? [node] : [];
    case "TemplateLiteral":
      return node.quasis.some(({ value }: Node) => /[a-z] | [a-z]/.test(value.raw)) ? [node] : [];
    case "ConditionalExpression":
      return [node.consequent, node.alternate].flatMap(literalsIn);
    case "LogicalExpression":
    case "BinaryExpression":
      return /^[!=]=/.test(node.operator) ? [] : [node.left, node.right].flatMap(literalsIn);
    case "ArrayExpression":
      return node.elements.flatMap(literalsIn);
    case "SpreadElement":
      return literalsIn(node.argument);
    default:
      return [];
  }
}

/** Adds a word at the start, and rotates the letters. Code in backticks is not wording, so it stays. */
function scrambleLiteral(literal: Node, code: string) {
  const bounds: number[] = [literal.start + 1];
  for (const { start, end } of literal.expressions ?? [])
    bounds.push(code.lastIndexOf("${", start), code.indexOf("}", end) + 1);
  bounds.push(literal.end - 1);

  let isCode = false;
  const scramble = (token: string): string => {
    if (token.endsWith("`")) isCode = !isCode;
    if (isCode || !/^[a-z]$/i.test(token)) return token;
    return String.fromCharCode(token.charCodeAt(0) + (/[a-m]/i.test(token) ? 13 : -13));
  };

  return bounds.flatMap((start, index) => {
    if (index % 2 === 1) return [];
    const end = bounds[index + 1];
    const text = code.slice(start, end).replace(/\\(?:u\{\w+\}|u\w{4}|x\w\w|.)|./gs, scramble);
    return { start, end, text: index === 0 ? `zz ${text}` : text };
  });
}
