/**
 * Programs in the style of other languages compile, or have one or two errors that show the correct form, and `--fix`
 * writes it.
 */
import { expect, test } from "vitest";
import { applyFixes } from "../../../src/base/diagnostics/fix.ts";
import type { SourceFile } from "../../../src/base/text/source.ts";
import { phaseOf } from "../../../src/review/program-codes.ts";
import { compileSources, described } from "../../support/compile.ts";
import { otherStyles } from "./other-styles.ts";

const check = (sources: readonly SourceFile[]) => compileSources(sources).diagnostics;

function workspaceOf(text: string) {
  return compileSources([{ name: "test.mvs", text }]).workspace;
}

function outcomeOf(written) {
  const sources = [{ name: "test.mvs", text: written }];
  const errors = check(sources).filter(({ severity }) => severity === "error");
  const fixed = applyFixes(sources, { check, phase: ({ code }) => phaseOf(code) });
  return { errors, text: fixed.sources[0].text, left: fixed.diagnostics };
}

const [hcl, swift] = ["the mode as a setting of HCL", "calls of Swift"].map((name) =>
  otherStyles.find((style) => style.name === name),
);

test.each(otherStyles.filter((style) => style !== hcl && style !== swift))(
  "$name is what was meant, or is after `--fix`",
  ({ written, meant }) => {
    const { errors, text } = outcomeOf(written);
    expect(workspaceOf(text), `${described({ diagnostics: errors })}\n${text}`).toEqual(
      workspaceOf(meant),
    );
    expect(errors.length, described({ diagnostics: errors })).toBeLessThanOrEqual(2);
  },
);

test("a mode written as a setting is left for the user to move", () => {
  const { left } = outcomeOf(hcl.written);
  expect(left.map(({ message, help }) => [message, help])).toMatchInlineSnapshot(`
    [
      [
        "unknown statement "mode"",
        "Put the mode after the cluster's name: \`cluster NAME distributed <\`.",
      ],
    ]
  `);
});

test("each count in parentheses is reported and fixed", () => {
  const { errors, text } = outcomeOf(swift.written);
  expect(errors.map(({ message }) => message)).toMatchInlineSnapshot(`
    [
      "use < > for the body of a cluster, not { }",
      "the replica count must be written as x2",
      "the replica count must be written as x4",
    ]
  `);
  expect(workspaceOf(text)).toEqual(workspaceOf(swift.meant));
});
