/** The examples of all syntax errors are correct. */
import { expect, test } from "vitest";
import type { CodeDefinition } from "../../../src/base/diagnostics/define.ts";
import { syntaxCodes } from "../../../src/compiler/syntax/diagnostics.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";

function codesOf(text: string): string[] {
  return parse({ name: "a.mvs", text }).diagnostics.map(({ code }) => code);
}

// Found before parsing, when a file is read: test/cli/explain-examples.test.ts.
const { "invalid-encoding": _encoding, ...found } = syntaxCodes;

test.each(Object.entries<CodeDefinition>(found))("%s", (code, { examples, messages }) => {
  expect(codesOf(examples.wrong)).toEqual([code]);
  expect(codesOf(examples.right)).toEqual([]);
  for (const { parts } of Object.values(messages)) {
    expect(parts.join("")).not.toMatch(/\.$/);
    expect(parts[0]).not.toMatch(/^[A-Z]/);
  }
});
