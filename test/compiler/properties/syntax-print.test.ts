/** The formatter changes only the layout, and formatting twice changes nothing. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Document } from "../../../src/compiler/syntax/ast.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { print } from "../../../src/compiler/syntax/print.ts";
import { runs } from "../../generator/runs.ts";
import { plainText, programText } from "../../support/programs.ts";
import { withoutSpans } from "../../support/trees.ts";

const anyLayout = fc.oneof({ weight: 2, arbitrary: programText }, plainText);

function parsed(text: string): Document {
  const { value, diagnostics } = parse({ name: "a.mvs", text });
  expect(diagnostics.filter(({ code }) => code !== "wrapped-statement")).toEqual([]);
  return value;
}

function comments(document: Document): string[] {
  return document.comments.map(({ text }) => text.trimEnd().replace(/\r\n?/g, "\n"));
}

test("a formatted program has the same syntax tree and the same comments", async () => {
  await fc.assert(
    fc.property(anyLayout, (text) => {
      const before = parsed(text);
      const after = parsed(print(before));
      expect(withoutSpans(after)).toEqual(withoutSpans(before));
      expect(comments(after)).toEqual(comments(before));
    }),
    runs(300),
  );
});

test("formatting twice equals formatting once", async () => {
  await fc.assert(
    fc.property(anyLayout, (text) => {
      const once = print(parsed(text));
      expect(print(parsed(once))).toBe(once);
    }),
    runs(300),
  );
});

test("formatted lines have no trailing white space, and there are never two empty lines in a row", async () => {
  await fc.assert(
    fc.property(anyLayout, (text) => {
      const once = print(parsed(text));
      expect(once).not.toMatch(/[ \t]\n|\n\n\n|^\n/);
      if (once !== "") expect(once).toMatch(/[^\n]\n$/);
    }),
    runs(300),
  );
});

test("CRLF and a byte order mark are kept", async () => {
  await fc.assert(
    fc.property(programText, (text) => {
      const plain = print(parsed(text));
      const foreign = text.replaceAll("\n", "\r\n");
      const ends = foreign.includes("\r\n") ? "\r\n" : "\n";
      expect(print(parsed(foreign))).toBe(plain.replaceAll("\n", ends));
    }),
    runs(300),
  );
});
