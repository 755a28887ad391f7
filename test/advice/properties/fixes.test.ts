/** Fixes converge: fixing twice equals fixing once, no fix causes a new error, and comments are kept. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Diagnostic } from "../../../src/base/diagnostics/diagnostic.ts";
import { applyEdits, applyFixes } from "../../../src/base/diagnostics/fix.ts";
import type { SourceFile } from "../../../src/base/text/source.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { allCodes } from "../../../src/review/codes.ts";
import { phaseOf } from "../../../src/review/program-codes.ts";
import { readYamlKeys } from "../../../src/view/config-keys.ts";
import { compileProgram } from "../../generator/compiled.ts";
import { layOut, layout } from "../../generator/layout.ts";
import { oneCluster } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { compileSources } from "../../support/compile.ts";
import { faults } from "../faults/index.ts";
import { subjectsOf } from "../faults/inject.ts";

/**
 * The diagnostics of each text, because tests check it several times. Fixes only fit the text object that was checked.
 */
const answers = new WeakMap<SourceFile, readonly Diagnostic[]>();

function check(source: SourceFile): readonly Diagnostic[] {
  const known =
    answers.get(source) ?? compileSources([source], { readKeys: readYamlKeys }).diagnostics;
  answers.set(source, known);
  return known;
}

const sourceOf = (text: string): SourceFile => ({ name: "main.mvs", text });

function commentsOf(text: string): string[] {
  return parse({ name: "main.mvs", text }).value.comments.map((one) => one.text.trimEnd());
}

/** Errors of the phases that were reached before the fix. Errors of later phases may appear after it. */
function errorsOf(diagnostics: readonly Diagnostic[], reached: number): string[] {
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  return errors.filter(({ code }) => phaseOf(code) <= reached).map(({ code }) => code);
}

function reachedBy(diagnostics: readonly Diagnostic[]): number {
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  return Math.min(2, ...errors.map(({ code }) => phaseOf(code)));
}

/**
 * Expects that the text still has all these comments, in the same order. A fix may add some, for example if `#` becomes
 * `//`.
 */
function expectSurvival(before: readonly string[], text: string, context: string): void {
  const after = commentsOf(text);
  let at = 0;
  for (const comment of before) {
    at = after.indexOf(comment, at) + 1;
    expect(at, `${comment} is gone: ${context}`).toBeGreaterThan(0);
  }
}

function expectNoNewErrors(
  before: readonly Diagnostic[],
  changed: SourceFile,
  context: string,
): void {
  const reached = reachedBy(before);
  // If a role is removed but still named elsewhere, that place needs a change, too.
  const known = [...errorsOf(before, reached), "unknown-component"];
  const found = errorsOf(check(changed), reached).filter((code) => !known.includes(code));
  expect(found, context).toEqual([]);
}

const plan = {
  check: (sources: readonly SourceFile[]) => sources.flatMap(check),
  phase: ({ code }: Diagnostic) => phaseOf(code),
};

/** Expects that a second `--fix` changes nothing. Returns how many diagnostics the first one solved. */
function expectConvergence(text: string): number {
  const source = sourceOf(text);
  const before = check(source);
  if (!before.some(({ fixes }) => fixes.some(({ safe }) => safe))) return 0;
  const once = applyFixes([source], plan);
  const [fixed = source] = once.sources;
  expect(applyFixes(once.sources, plan).sources, fixed.text).toEqual(once.sources);
  expectSurvival(commentsOf(text), fixed.text, fixed.text);
  expectNoNewErrors(before, fixed, fixed.text);
  return once.count;
}

/** The last patch of an old series closes some vulnerabilities. Those that remain need another series. */
const lacksPatch = ({ code, fixes }: Diagnostic) =>
  code === "known-vulnerability" && fixes.length === 0;

/** Expects that each fix alone solves its diagnostic. Returns the number of fixes. */
function expectAnswers(text: string): number {
  const before = check(sourceOf(text));
  const fixes = before.flatMap(({ code, fixes: all }) => all.map((fix) => ({ code, ...fix })));
  for (const { code, title, edits } of fixes) {
    const changed = sourceOf(applyEdits(text, edits));
    const context = `${title}: ${changed.text}`;
    const count = (list: readonly Diagnostic[]) =>
      list.filter((one) => one.code === code && !lacksPatch(one)).length;
    expect(count(check(changed)), context).toBeLessThan(count(before));
    expectNoNewErrors(before, changed, context);
    const kept = parse(sourceOf(text)).value.comments.filter(
      ({ span: { start, end } }) =>
        !edits.some((edit) => edit.span.start < end && start < edit.span.end),
    );
    const comments = kept.map((one) => one.text.trimEnd());
    expectSurvival(comments, changed.text, context);
  }
  return fixes.length;
}

const invalid = join(import.meta.dirname, "../../../fixtures/invalid");
const fixtures = readdirSync(invalid).map((name) =>
  readFileSync(join(invalid, name, "main.mvs"), "utf8"),
);
/** Invalid programs. test/advice/rules/examples.test.ts checks the fixes of rules in the same way. */
const examples = [
  ...fixtures,
  ...allCodes().flatMap(({ wrong, code }) => (phaseOf(code) < 2 ? (wrong ?? []) : [])),
];

test("fixes of all examples converge, and each solves its diagnostic", patience, () => {
  const sum = (counts: readonly number[]) => counts.reduce((total, count) => total + count, 0);
  expect(sum(examples.map(expectConvergence))).toBeGreaterThan(70);
  expect(sum(examples.map(expectAnswers))).toBeGreaterThan(150);
});

/** Only faults that rules report. Fixes of misspelt names can create duplicate names, which other tests cover. */
const byRules = faults.filter(({ code }) => phaseOf(code) === 2);

/**
 * Valid programs with random comments, into which up to `most` faults are injected. The first fault may hide others.
 */
const faulty = (most: number) =>
  fc
    .tuple(
      oneCluster,
      layout,
      fc.uniqueArray(fc.nat({ max: byRules.length - 1 }), { maxLength: most }),
    )
    .map(([program, chosen, kinds]) =>
      kinds.reduce(
        (text, kind) => {
          const { value } = parse({ name: "main.mvs", text });
          const [subject] = subjectsOf(value, compileProgram(text));
          const edits = subject && byRules[kind]?.inject(subject);
          return edits === undefined ? text : applyEdits(text, edits).replace(/[«»]/g, "");
        },
        layOut(program, chosen),
      ),
    );

/** Random faults may all lack a fix. */
const fixable = "cluster a standalone < milvus v2.6.27 >";
const sharedSizes = `cluster a distributed < milvus 2.6.27; environment production; roles { cpu 500m; memory 3Gi }
  storage minio { credentials secret keys } >`;

test("fixes of random programs converge", patience, async () => {
  let corrected = 0;
  const converges = (text: string) => {
    corrected += expectConvergence(text);
  };
  await fc.assert(fc.property(faulty(4), converges), runs(12, fixable));
  expect(corrected).toBeGreaterThan(0);
});

test("each suggested fix for a random program solves its diagnostic", patience, async () => {
  let answered = 0;
  const isAnswered = (text: string) => {
    answered += expectAnswers(text);
  };
  await fc.assert(fc.property(faulty(1), isAnswered), runs(15, fixable, sharedSizes));
  expect(answered).toBeGreaterThan(0);
});
