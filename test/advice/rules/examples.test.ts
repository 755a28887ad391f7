/** All rules: their examples, fixes, names and places. */

import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { rules } from "../../../src/advice/rules/index.ts";
import { applyFixes } from "../../../src/base/diagnostics/fix.ts";
import { passRules } from "../../../src/compiler/passes/index.ts";
import type { Rule } from "../../../src/compiler/passes/rule.ts";
import { phaseOf } from "../../../src/review/program-codes.ts";
import { compileSources, compileText, described } from "../../support/compile.ts";
import { casesOf, sectionsOf } from "./cases.ts";

/** Lower case except names, and no full stop. */
const lowerCase =
  /^(?:[^A-Z]|[A-Z_]{3}|(?:Attu|Garage|Helm|Kafka|Kubernetes|Milvus|MinIO|Pulsar|RustFS|SeaweedFS|Woodpecker)(?:'s)? ).*[^.]$/;

/** Saves time, because each example is checked several times. */
const known = new Map<string, Pick<ReturnType<typeof compileText>, "diagnostics">>();
function compiled(text: string) {
  const found = known.get(text) ?? { diagnostics: compileText(text).diagnostics };
  known.set(text, found);
  return found;
}

describe("the list of rules", () => {
  it("has each code once, in the file and folder of its name", () => {
    const codes = rules.map(({ code }) => code);
    expect(codes).toEqual([...new Set(codes)]);
    for (const rule of rules) {
      const folder = passRules.includes(rule) ? "src/compiler/passes" : "src/advice/rules";
      expect(existsSync(`${folder}/${rule.category}/${rule.code}.ts`), rule.code).toBe(true);
    }
  });

  it("has no cases for unknown rules", () => {
    for (const [category, own] of Map.groupBy(rules, (rule) => rule.category))
      expect(own.map(({ code }) => code)).toEqual(
        expect.arrayContaining([...sectionsOf(category).keys()]),
      );
  });

  it("has no invalid example twice", () => {
    const invalid = rules.flatMap((rule) => casesOf(rule).wrong);
    expect(invalid).toEqual([...new Set(invalid)]);
  });
});

describe.each(rules.map((rule) => [rule.code, rule] as const))("%s", (code, rule) => {
  const cases = casesOf(rule);

  it.each(cases.right)("has no findings in %s", (text) => {
    const { diagnostics } = compiled(text);
    expect(
      described({ diagnostics: diagnostics.filter(({ severity }) => severity === "error") }),
    ).toBe("");
    expect(diagnostics.map((one) => one.code)).not.toContain(code);
  });

  it.each(cases.wrong)("has findings in %s", (text) => {
    if (code !== "unpinned-version") expect(text).toMatch(/milvus \d+\.\d+\.\d+/);
    const checked = compiled(text);
    // Each example for production with the default etcd has that note.
    const own = checked.diagnostics.filter(
      (finding) =>
        finding.code === code || finding.code !== "known-data-loss" || finding.severity !== "note",
    );
    expect(onlyCodes(own), described(checked)).toEqual([code]);
    for (const { message, why, help } of checked.diagnostics) {
      expect(message).toMatch(lowerCase);
      expect(why).toMatch(/[.:]$/);
      expect(help).toMatch(/[.:]$/);
    }
  });

  const fixable = cases.wrong.filter((text) => hasFix(rule, text));
  const safelyFixable = fixable.filter((text) =>
    compiled(text).diagnostics.some(({ fixes }) => fixes.some(({ safe }) => safe)),
  );

  it.each(safelyFixable)("has safe fixes that solve the problem in %s", (text) => {
    const sources = [{ name: "test.mvs", text }];
    const check = (texts: typeof sources) => compileSources(texts).diagnostics;
    const plan = {
      check: (texts: readonly (typeof sources)[number][]) => check([...texts]),
      phase: (one: { code: string }) => phaseOf(one.code),
    };
    const fixed = applyFixes(sources, plan);
    expect(described(fixed)).toBe("");
    expect(applyFixes(fixed.sources, plan).sources).toEqual(fixed.sources);
  });

  it.each(fixable)("has fixes that each solve the problem in %s", (text) => {
    const { diagnostics } = compiled(text);
    for (const { fixes } of diagnostics.filter((one) => one.code === code))
      for (const { title, edits } of fixes) {
        const changed = [...edits]
          .sort((a, b) => b.span.start - a.span.start)
          .reduce(
            (now, { span, text: by }) => now.slice(0, span.start) + by + now.slice(span.end),
            text,
          );
        const after = compileText(changed);
        // The last patch of an old series leaves a finding that only another series ends.
        const count = (list: typeof diagnostics) =>
          list.filter(
            (one) =>
              one.code === code && !(code === "known-vulnerability" && one.variant === "line"),
          ).length;
        expect(count(after.diagnostics), `${title}: ${changed}`).toBeLessThan(count(diagnostics));
        expect(
          described({
            diagnostics: after.diagnostics.filter(
              (one) => one.severity === "error" && one.code !== code,
            ),
          }),
          `${title}: ${changed}`,
        ).toBe("");
      }
  });
});

function onlyCodes(diagnostics: readonly { code: string }[]): string[] {
  return [...new Set(diagnostics.map(({ code }) => code))];
}

function hasFix({ code }: Rule, text: string): boolean {
  return compiled(text).diagnostics.some((one) => one.code === code && one.fixes.length > 0);
}
