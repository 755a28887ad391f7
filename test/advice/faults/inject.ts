/** Injects faults into programs, and compares the diagnostics before and after. */

import type { Diagnostic } from "../../../src/base/diagnostics/diagnostic.ts";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import type { Checked } from "../../../src/compiler/compile.ts";
import type { Document } from "../../../src/compiler/syntax/ast.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { described } from "../../support/compile.ts";
import { marked, markedText } from "../../support/marked.ts";
import type { Fault } from "./fault.ts";
import type { Edits, Subject } from "./subject.ts";

/** One copy of the program for each cluster, without the other clusters. */
export function textsOfClusters(text: string): readonly string[] {
  const { clusters } = parse({ name: "main.mvs", text }).value;
  const built = clusters.filter(({ mode }) => mode !== undefined);
  return built.map((one) =>
    built
      .filter((other) => other !== one)
      .reduceRight((rest, { span }) => rest.slice(0, span.start) + rest.slice(span.end), text),
  );
}

/** All clusters of this file that are not only parents. */
export function subjectsOf(document: Document, { resolved }: Checked): readonly Subject[] {
  return document.clusters.flatMap((cluster) => {
    const found = resolved.find(({ deployment }) => deployment.name === cluster.name?.text);
    return found === undefined ? [] : [{ source: document.source, cluster, ...found }];
  });
}

type Findings = ReadonlySet<string>;

export function findingsOf({ diagnostics }: Pick<Checked, "diagnostics">): Findings {
  return new Set(diagnostics.map(keyOf));
}

export function newFindings(
  before: Findings,
  { diagnostics }: Pick<Checked, "diagnostics">,
): readonly Diagnostic[] {
  return diagnostics.filter((one) => !before.has(keyOf(one)));
}

function keyOf({ code, message }: Diagnostic): string {
  return `${code} ${message}`;
}

export interface Injection {
  readonly subject: Subject;
  readonly edits: Edits;
  readonly before: Findings;
  readonly compile: (text: string) => Checked;
}

/**
 * Describes how the reported diagnostics differ from the expected ones: missing, at the wrong place, or additional.
 * Empty if they do not differ.
 */
export function missed({ code, follows = {} }: Fault, injection: Injection): string {
  const { subject, edits, before, compile } = injection;
  const wanted = applyEdits(subject.source.text, edits);
  const { text } = marked(wanted).source;
  const found = newFindings(before, compile(text));
  const own = found.filter((one) => one.code === code);
  const [first] = own;
  const reported =
    first === undefined
      ? text
      : markedText(
          first.primary.source,
          own.map(({ primary }) => primary),
        );
  // An earlier diagnostic may change its message, for example if it named several components.
  const isKnown = ({ code: other }: Diagnostic) =>
    [...before].some((key) => key.startsWith(`${other} `));
  const rest = found.filter(
    (one) =>
      one.code !== code &&
      !isKnown(one) &&
      !isNoteOfTarget(one) &&
      !Object.hasOwn(follows, one.code),
  );
  if (reported === wanted && rest.length === 0) return "";
  const places = reported === wanted ? [] : ["but", ...markedLines(reported)];
  return [code, ...markedLines(wanted), ...places, described({ diagnostics: rest })].join("\n  ");
}

/** Notes about settings that a format does not support are no mistakes. */
function isNoteOfTarget({ code, severity }: Diagnostic): boolean {
  return severity === "note" && /^unsupported-by-|^partial-effect$/.test(code);
}

/** The lines that have marks. */
function markedLines(text: string): string[] {
  const lines = text.split("\n").filter((line) => /[«»]/.test(line));
  return lines.length > 0 ? lines : ["nothing"];
}
