/**
 * In any valid program, an injected fault adds one diagnostic, at its place. After the fault is removed, the diagnostics
 * are those of the original program.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Edit } from "../../../src/base/diagnostics/diagnostic.ts";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { spanOf } from "../../../src/base/text/source.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { compileAnew, compileProgram } from "../../generator/compiled.ts";
import { oneCluster } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { faults } from "../faults/index.ts";
import { findingsOf, missed, subjectsOf } from "../faults/inject.ts";

const text = oneCluster.map(printProgram);
/** The index of the kind of fault to try first. */
const first = fc.nat({ max: faults.length - 1 });

/** Edits that restore the old text. */
function inverted(edits: readonly Edit[], changed: string): readonly Edit[] {
  const source = { name: "main.mvs", text: changed };
  let shift = 0;
  return [...edits]
    .sort((a, b) => a.span.start - b.span.start)
    .map(({ span, text: by }) => {
      const plain = by.replace(/[«»]/g, "");
      const start = span.start + shift;
      shift += plain.length - (span.end - span.start);
      const old = span.source.text.slice(span.start, span.end);
      return { span: spanOf(source, start, start + plain.length), text: old };
    });
}

test(
  "an injected fault is reported at its place and nowhere else, and disappears with the fault",
  patience,
  async () => {
    await fc.assert(
      fc.property(text, first, (written, start) => {
        const checked = compileProgram(written);
        const [subject] = subjectsOf(parse({ name: "main.mvs", text: written }).value, checked);
        if (subject === undefined) throw new Error("nothing was resolved");
        const before = findingsOf(checked);
        // Leaves out faults whose code is already reported or allowed.
        const known = [...checked.diagnostics, ...subject.deployment.allowances];
        const turned = [...faults.slice(start), ...faults.slice(0, start)];
        const possible = turned.filter((fault) => known.every(({ code }) => code !== fault.code));
        let injected = 0;
        for (const fault of possible) {
          const edits = fault.inject(subject);
          if (edits === undefined) continue;
          expect(missed(fault, { subject, edits, before, compile: compileProgram })).toBe("");
          const changed = applyEdits(written, edits).replace(/[«»]/g, "");
          expect(applyEdits(changed, inverted(edits, changed))).toBe(written);
          injected += 1;
          if (injected === 3) break;
        }
        const again = compileAnew(written);
        expect(JSON.stringify(again.workspace)).toBe(JSON.stringify(checked.workspace));
        expect(findingsOf(again)).toEqual(before);
      }),
      runs(20),
    );
  },
);
