/** The formatter does not change the meaning: a formatted program has the same IR. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { print } from "../../../src/compiler/syntax/print.ts";
import { compileProgram } from "../../generator/compiled.ts";
import { layOut, layout } from "../../generator/layout.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { someStarters, wholeProgram } from "../../generator/whole.ts";

const anyLayout = fc
  .tuple(wholeProgram, layout)
  .map(([written, chosen]) => layOut(written, chosen));

test(
  "a formatted program resolves to the same IR, and formatting it again changes nothing",
  patience,
  async () => {
    await fc.assert(
      fc.property(anyLayout, (text) => {
        const { value, diagnostics } = parse({ name: "main.mvs", text });
        expect(diagnostics).toEqual([]);
        const formatted = print(value);
        expect(compileProgram(formatted).workspace).toEqual(compileProgram(text).workspace);
        expect(print(parse({ name: "main.mvs", text: formatted }).value)).toBe(formatted);
      }),
      runs(20, ...(await someStarters(1)).map(printProgram)),
    );
  },
);
