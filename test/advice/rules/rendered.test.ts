/**
 * Runs each rule alone on its own examples: valid ones have no findings, and test/advice/rules/rendered/CATEGORY.txt has those
 * of the invalid ones. `UPDATE=1` overwrites it: read the changes as a user would.
 */

import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { type ListedRule, rules } from "../../../src/advice/rules/index.ts";
import { reviseFixes } from "../../../src/advice/rules/production-patch.ts";
import { renderPretty } from "../../../src/base/diagnostics/render/pretty.ts";
import { check } from "../../../src/compiler/compile.ts";
import type { Rule } from "../../../src/compiler/passes/rule.ts";
import { targets } from "../../../targets/all.ts";
import { resolveSources } from "../../support/compile.ts";
import { casesOf } from "./cases.ts";

const folder = join(import.meta.dirname, "rendered");
const isUpdate = process.env.UPDATE === "1";
const style = { colour: false, ascii: false };

/** Runs only this rule on a text. test/advice/rules/examples.test.ts runs all rules on the examples. */
function ofText(rule: Rule, text: string): string {
  const resolution = resolveSources([{ name: "example.mvs", text }]);
  const { diagnostics } = check(resolution, { reviseFixes, rules: [rule], targets, request: {} });
  const own = diagnostics.filter(({ code }) => code === rule.code);
  return renderPretty(own, style);
}

function rendered(rule: ListedRule): string {
  const parts = casesOf(rule).wrong.map((text) => ofText(rule, text));
  return `${parts.map((part) => part.replace(/\n+1 (?:error|warning|note)\n$/, "\n")).join("\n")}`;
}

const heading = (code: string) => `──── ${code} ────\n\n`;

function sectionsOf(category: string): ReadonlyMap<string, string> {
  const file = join(folder, `${category}.txt`);
  const text = existsSync(file) ? readFileSync(file, "utf8") : "";
  const parts = text.split(/^──── (\S+) ────\n\n/m).slice(1);
  return new Map(
    parts.flatMap((part, index) => (index % 2 === 0 ? [[part, parts[index + 1] ?? ""]] : [])),
  );
}

describe.each([...new Set(rules.map(({ category }) => category))])("%s", (category) => {
  const own = rules.filter((rule) => rule.category === category);
  const golden = isUpdate
    ? new Map(own.map((rule) => [rule.code, `${rendered(rule)}\n`]))
    : sectionsOf(category);

  it.each(own)("$code", (rule) => {
    for (const text of casesOf(rule).right) expect(ofText(rule, text)).toBe("");
    expect(`${rendered(rule)}\n`).toBe(golden.get(rule.code));
  });

  it("has no examples of removed rules", () => {
    expect([...golden.keys()]).toEqual(own.map(({ code }) => code));
  });

  afterAll(() => {
    if (!isUpdate) return;
    mkdirSync(folder, { recursive: true });
    const text = [...golden].map(([code, section]) => heading(code) + section).join("");
    writeFileSync(join(folder, `${category}.txt`), text);
  });
});
