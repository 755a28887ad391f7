/** A line break ends a statement like `;`: a program means the same with and without `;` at line ends. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { spanOf } from "../../../src/base/text/source.ts";
import type * as ast from "../../../src/compiler/syntax/ast.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { print } from "../../../src/compiler/syntax/print.ts";
import { compileProgram, outputOf } from "../../generator/compiled.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { someStarters, wholeCluster } from "../../generator/whole.ts";
import { compileFixture } from "../../support/fixture.ts";

/** With a `;` after each statement and setting, also after and before blocks. */
function withSemicolons(text: string): string {
  const source = { name: "main.mvs", text };
  const ends = (entries: readonly ast.Entry[]): number[] =>
    entries.flatMap(({ span, items }) => [
      span.end,
      ...items.flatMap(({ block }) => ends(block?.entries ?? [])),
    ]);
  const places = parse(source).value.clusters.flatMap(({ entries }) => ends(entries));
  const edits = places.map((end) => ({ span: spanOf(source, end, end), text: ";" }));
  return applyEdits(text, edits);
}

const fixtures = join(import.meta.dirname, "../../../fixtures/valid");

test.each(readdirSync(fixtures))("%s means the same with `;` at line ends", (name) => {
  const folder = join(fixtures, name);
  const text = readFileSync(join(folder, "main.mvs"), "utf8");
  const ended = withSemicolons(text);
  const plain = compileFixture(folder);
  const other = compileFixture(folder, ended);
  expect(other.workspace).toEqual(plain.workspace);
  expect(other.diagnostics.map(({ message }) => message)).toEqual(
    plain.diagnostics.map(({ message }) => message),
  );
  const { value } = parse({ name: "main.mvs", text: ended });
  expect(print(value)).toBe(text);
});

test(
  "the output of a program is the same with and without `;` at line ends",
  patience,
  async () => {
    await fc.assert(
      fc.property(wholeCluster, (written) => {
        const ended = printProgram(written);
        const plain = ended.replaceAll(";\n", "\n");
        expect(outputOf(compileProgram(plain))).toEqual(outputOf(compileProgram(ended)));
      }),
      runs(10, ...(await someStarters(7))),
    );
  },
);
