/**
 * The compiler in a web worker, so that typing does not wait for it. Its answers are plain data, with positions as
 * offsets.
 */
import type { Diagnostic, Edit } from "../src/base/diagnostics/diagnostic.ts";
import { positionAt } from "../src/base/text/lines.ts";
import type { SourceFile, Span } from "../src/base/text/source.ts";
import { highlights } from "../src/editor/highlight.ts";
import type { Facts } from "../src/editor/pasted.ts";
import {
  clusterSummaries,
  filesFor,
  hasSecret,
  pictureFor,
  statementOf,
} from "../src/editor/preview.ts";
import { type Analysis, Program } from "../src/editor/program.ts";
import { targetEntries } from "../src/review/targets.ts";
import type { ShownFile } from "./output.ts";

const noFile = { problem: "missing", text: "the playground has only one file" } as const;

let target: string | undefined;
let program: Program;
let file: SourceFile = { name: "cluster.mvs", text: "" };

/** The same text is analysed only once. */
function ask<T>(text: string, answer: (analysis: Analysis) => T | Promise<T>): Promise<T> {
  if (text !== file.text) file = { ...file, text };
  const [asked, source] = [program, file];
  return withLateModules(() => asked.ask(source, answer));
}

/** A module that is not loaded yet throws the promise of its loading (scripts/playground.mjs). */
async function withLateModules<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (thrown) {
    if (!(thrown instanceof Promise)) throw thrown;
    await thrown;
    return await withLateModules(work);
  }
}

/** Copy takes one text, so the main file is copied as `build` prints it, if that is the whole cluster. */
async function listFiles(
  analysis: Analysis,
  cluster: string,
  targetName: string,
): Promise<readonly ShownFile[]> {
  const { files } = await filesFor(analysis, cluster, targetName);
  const [main, ...others] = files;
  if (main === undefined || others.length === 0) return files;

  const [whole, needed] = (await filesFor(analysis, cluster, targetName, "stream")).files;
  return whole && !needed ? [{ ...main, copiedText: whole.text }, ...others] : files;
}

const answers = {
  targets: () => targetEntries.map(({ name, summary }) => ({ name, summary })),

  /** The problems of a program, including settings that the target does not support. */
  check(text: string, checkedFor: string) {
    if (checkedFor !== target) program = new Program(() => noFile, [checkedFor]);
    target = checkedFor;
    return ask(text, (analysis) => ({
      problems: analysis.diagnostics.map(problemOf),
      // The arguments of a statement with an error may be anything.
      hasSecret: hasSecret(analysis) || analysis.diagnostics.some(hasQuotedText),
      clusters: clusterSummaries(analysis).map(({ cluster }) => cluster),
      words: highlights(analysis).map(({ span, meaning }) => ({ ...rangeOf(span), meaning })),
    }));
  },

  /** The targets for which the clusters of a program have a block. */
  ownTargets: (text: string) =>
    withLateModules(() =>
      new Program(() => noFile, []).ask({ name: file.name, text }, ({ resolved }) =>
        resolved.flatMap(({ deployment }) => Object.keys(deployment.targets)),
      ),
    ),

  /** The readers are loaded only when somebody pastes YAML. */
  async yaml(text: string, facts: Facts) {
    const { previewYaml } = await import("../src/editor/pasted.ts");
    const source = { name: "pasted.yaml", text };
    const { diagnostics, ...shown } = await previewYaml(source, facts);
    return { ...shown, problems: diagnostics.map(problemOf) };
  },

  preview: (text: string, cluster: string, target: string) =>
    ask(text, async (analysis) => ({
      picture: await pictureFor(analysis, cluster, target),
      files: await listFiles(analysis, cluster, target),
    })),

  statement: (text: string, cluster: string, component: string) =>
    ask(text, (analysis) => {
      const span = statementOf(analysis, cluster, component);
      return span && rangeOf(span);
    }),

  /** Completion and hover describe all codes, so they are loaded only when somebody asks. */
  complete: (text: string, offset: number) =>
    ask(text, async (analysis) => {
      const { complete } = await import("../src/editor/completion.ts");
      const { span, suggestions } = complete(analysis, offset);
      return { ...rangeOf(span), suggestions };
    }),

  hover: (text: string, offset: number) =>
    ask(text, async (analysis) => {
      const { hover } = await import("../src/editor/hover.ts");
      const found = hover(analysis, offset);
      return found && { ...rangeOf(found.span), text: found.text };
    }),
};

export type Answers = typeof answers;

export type Problem = ReturnType<typeof problemOf>;

function problemOf({ severity, code, message, why, help, primary, fixes }: Diagnostic) {
  return {
    ...rangeOf(primary),
    ...{ severity, code, message, why, help },
    line: positionAt(primary.source, primary.start).line,
    fixes: fixes.map(({ title, edits }) => ({ title, changes: edits.map(changeOf) })),
  };
}

function hasQuotedText({ severity, primary: { source, start } }: Diagnostic): boolean {
  const line = source.text.slice(source.text.lastIndexOf("\n", start) + 1).split("\n", 1)[0];
  return severity === "error" && /["']/.test(line ?? "");
}

function changeOf({ span, text }: Edit) {
  return { ...rangeOf(span), insert: text };
}

function rangeOf({ start, end }: Span) {
  return { from: start, to: end };
}

addEventListener("message", async ({ data: { id, question, words } }) => {
  try {
    const answer = answers[question as keyof Answers] as (...words: unknown[]) => unknown;
    postMessage({ id, answer: await answer(...words) });
  } catch (error) {
    postMessage({ id, error: String(error) });
  }
});
