/** White space, comments, final semicolons and line ends do not matter. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compileProgram, outputOf } from "../../generator/compiled.ts";
import { layOut, layout } from "../../generator/layout.ts";
import { oneCluster } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { wholeProgram } from "../../generator/whole.ts";

test("the layout of a program changes neither the IR nor the diagnostics", patience, async () => {
  await fc.assert(
    fc.property(wholeProgram, layout, (written, chosen) => {
      const plain = compileProgram(printProgram(written));
      const laidOut = compileProgram(layOut(written, chosen));
      expect(laidOut.workspace).toEqual(plain.workspace);
      const said = ({ diagnostics }: typeof plain) =>
        diagnostics.map(({ code, message }) => `${code} ${message}`);
      expect(said(laidOut)).toEqual(said(plain));
    }),
    runs(25),
  );
});

test("the layout of a program does not change the output", patience, async () => {
  await fc.assert(
    fc.property(oneCluster, layout, (written, chosen) => {
      const plain = compileProgram(printProgram(written));
      expect(outputOf(compileProgram(layOut(written, chosen)))).toEqual(outputOf(plain));
    }),
    runs(10),
  );
});
