/** Diagnostics for other programs: JSON, SARIF and workflow commands of GitHub. */
import { expect, test } from "vitest";
import type { Diagnostic } from "../../../src/base/diagnostics/diagnostic.ts";
import { renderGithub } from "../../../src/base/diagnostics/render/github.ts";
import { renderJson } from "../../../src/base/diagnostics/render/json.ts";
import { renderSarif } from "../../../src/base/diagnostics/render/sarif.ts";
import { spanOf } from "../../../src/base/text/source.ts";
import { marked } from "../../support/marked.ts";

const { spans } = marked("🙂 «ab»\r\n  «cd\r\ne»f", "a dir/x,y.mvs");
const [first, second] = spans as [(typeof spans)[0], (typeof spans)[0]];
const diagnostic: Diagnostic = {
  code: "some-rule",
  severity: "error",
  message: "100% wrong:\nreally",
  primary: second,
  primaryLabel: "here",
  labels: [{ span: first, message: "and there" }],
  why: "It is so.",
  help: "Do it.",
  fixes: [{ title: "write `x`", safe: true, edits: [{ span: first, text: "x" }] }],
};
const note: Diagnostic = {
  code: "other-rule",
  severity: "note",
  message: "a note",
  primary: first,
  labels: [],
  fixes: [],
};

const firstRange = { start: { line: 1, column: 3 }, end: { line: 1, column: 5 } };
const secondRange = { start: { line: 2, column: 3 }, end: { line: 3, column: 2 } };

test("JSON has the documented form", () => {
  const file = "a dir/x,y.mvs";
  expect(JSON.parse(renderJson([diagnostic, note]))).toEqual({
    version: 1,
    diagnostics: [
      {
        code: "other-rule",
        severity: "note",
        message: "a note",
        file,
        range: firstRange,
        labels: [],
        fixes: [],
      },
      {
        code: "some-rule",
        severity: "error",
        message: "100% wrong:\nreally",
        file,
        range: secondRange,
        labels: [
          { file, range: secondRange, message: "here" },
          { file, range: firstRange, message: "and there" },
        ],
        why: "It is so.",
        help: "Do it.",
        fixes: [
          {
            title: "write `x`",
            safe: true,
            edits: [{ file, range: firstRange, text: "x" }],
          },
        ],
      },
    ],
  });
  expect(renderJson([])).toBe('{\n  "version": 1,\n  "diagnostics": []\n}\n');
});

test("other programs get 10,000 diagnostics, and the number of the rest", () => {
  const source = { name: "big.mvs", text: "x".repeat(20_000) };
  const all = Array.from({ length: 10_020 }, (_, index) => ({
    ...note,
    primary: spanOf(source, index, index + 1),
  }));
  const whole = JSON.parse(renderJson(all.slice(20)));
  expect(whole.diagnostics).toHaveLength(10_000);
  expect(whole.omitted).toBeUndefined();
  const json = JSON.parse(renderJson(all));
  expect(json.diagnostics).toHaveLength(10_000);
  expect(json.omitted).toBe(20);
  const [run] = JSON.parse(renderSarif(all, [], "1.2.3")).runs;
  expect(run.results).toHaveLength(10_000);
  const rest = run.invocations[0].toolExecutionNotifications[0].message.text;
  expect(rest).toMatchSnapshot();
  expect(renderGithub(all).endsWith(`\n::notice::${rest}\n`)).toBe(true);
});

test("GitHub's commands are escaped", () => {
  expect(renderGithub([diagnostic, note])).toBe(
    [
      "::notice file=a dir/x%2Cy.mvs,line=1,col=3,endLine=1,endColumn=5,title=other-rule::a note",
      "::error file=a dir/x%2Cy.mvs,line=2,col=3,endLine=3,endColumn=2,title=some-rule::" +
        "100%25 wrong:%0Areally%0Aa dir/x,y.mvs:1:3: and there%0AIt is so.%0ADo " +
        "it.%0Afix: write `x`",
      "",
    ].join("\n"),
  );
});

test("SARIF has rules, places and fixes", () => {
  const rule = {
    code: "some-rule",
    severity: "error" as const,
    summary: "a rule",
    why: "It is so.",
  };
  const log = JSON.parse(renderSarif([diagnostic, note], [rule], "1.2.3"));
  expect(log.version).toBe("2.1.0");
  const [run] = log.runs;
  expect(run.columnKind).toBe("unicodeCodePoints");
  expect(run.tool.driver).toEqual({
    name: "milvusc",
    version: "1.2.3",
    rules: [
      { id: "other-rule" },
      {
        id: "some-rule",
        shortDescription: { text: "a rule" },
        fullDescription: { text: "It is so." },
        help: { text: "It is so." },
        defaultConfiguration: { level: "error" },
      },
    ],
  });
  const [, result] = run.results;
  const artifactLocation = { uri: "a%20dir/x%2Cy.mvs" };
  const region = { startLine: 1, startColumn: 3, endLine: 1, endColumn: 5 };
  expect(result.ruleId).toBe("some-rule");
  expect(result.ruleIndex).toBe(1);
  expect(result.locations[0].physicalLocation).toEqual({
    artifactLocation,
    region: { startLine: 2, startColumn: 3, endLine: 3, endColumn: 2 },
  });
  expect(result.relatedLocations[0].physicalLocation.region).toEqual(region);
  expect(result.fixes).toEqual([
    {
      description: { text: "write `x`" },
      artifactChanges: [
        {
          artifactLocation,
          replacements: [{ deletedRegion: region, insertedContent: { text: "x" } }],
        },
      ],
    },
  ]);
});
