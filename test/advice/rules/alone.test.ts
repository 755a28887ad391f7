/**
 * Runs each rule alone on the valid fixtures: the findings must be those in `expected/`. Rules that are stricter in
 * production also run on all fixtures with `--as production`: `as-production.txt` has the result. `UPDATE=1` overwrites
 * it: read the changes as a user would.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { rules } from "../../../src/advice/rules/index.ts";
import type { Resolution } from "../../../src/compiler/compile.ts";
import { described } from "../../support/compile.ts";
import { checkFixture, checkForAllTargets, resolveFixture } from "../../support/fixture.ts";

const root = join(import.meta.dirname, "../../../fixtures");

const below = (folder: string): string[] =>
  existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];

const resolved = new Map<string, Resolution>();

/** Each fixture is resolved once for all rules. */
function resolution(folder: string): Resolution {
  const known = resolved.get(folder) ?? resolveFixture(folder);
  resolved.set(folder, known);
  return known;
}

it.each(rules)("$code", (rule) => {
  for (const folder of below(join(root, "valid"))) {
    const golden = join(folder, "expected/diagnostics.txt");
    const shown = existsSync(golden) ? readFileSync(golden, "utf8").split("\n") : [];
    const { diagnostics } = checkForAllTargets(resolution(folder), [rule]);
    const own = diagnostics.filter(({ code }) => code === rule.code);
    const expected = shown.filter((line) => line.includes(`[${rule.code}] `));
    expect(
      own.map((one) => described({ diagnostics: [one] })),
      folder,
    ).toEqual(expected);
  }
});

/** Names at most three fixtures: otherwise, each new fixture would change the text. */
function shortly(names: readonly string[]): string {
  const shown = names.slice(0, 3).map((name) => `    ${name}\n`);
  return shown.join("") + (names.length > 3 ? "    …\n" : "");
}

describe("--as production", () => {
  const file = join(import.meta.dirname, "rendered/as-production.txt");
  const isUpdate = process.env.UPDATE === "1";
  const golden = new Map<string, string>();
  if (!isUpdate)
    for (const section of readFileSync(file, "utf8")
      .split(/^──── /m)
      .slice(1)) {
      const [heading = "", ...rest] = section.split(" ────\n\n");
      golden.set(heading, rest.join(""));
    }
  const fixtures = [...below(join(root, "valid")), ...below(join(root, "invalid"))];
  const stricter = rules.filter(({ severity }) => typeof severity !== "string");

  it.each(stricter)("$code", (rule) => {
    const fixturesByText = new Map<string, string[]>();
    for (const folder of fixtures) {
      const { diagnostics } = checkFixture(resolution(folder), [rule], "production");
      for (const one of diagnostics.filter(({ code }) => code === rule.code)) {
        const fixes = one.fixes.map(({ title }) => `\n  fix: ${title}`).join("");
        const said = described({ diagnostics: [one] }) + fixes;
        fixturesByText.set(said, [...(fixturesByText.get(said) ?? []), relative(root, folder)]);
      }
    }
    const text = [...fixturesByText]
      .map(([said, names]) => `${said}\n${shortly(names)}\n`)
      .join("");
    if (isUpdate) golden.set(rule.code, text);
    else expect(text).toBe(golden.get(rule.code));
  });

  it("has no removed rules", () => {
    expect([...golden.keys()]).toEqual(stricter.map(({ code }) => code));
  });

  afterAll(() => {
    if (!isUpdate) return;
    const sections = [...golden].map(([code, text]) => `──── ${code} ────\n\n${text}`);
    writeFileSync(file, sections.join(""));
  });
});
