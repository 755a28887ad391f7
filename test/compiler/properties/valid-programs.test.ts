/** Generated programs are valid: no combination has errors. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compileProgram, errorsOf } from "../../generator/compiled.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { starters, wholeProgram } from "../../generator/whole.ts";

const text = wholeProgram.map(printProgram);

test("valid programs have no errors", patience, async () => {
  await fc.assert(
    fc.property(text, (written) => {
      expect(errorsOf(compileProgram(written))).toBe("");
    }),
    runs(50, ...starters.map(printProgram)),
  );
});
