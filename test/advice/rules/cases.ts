/**
 * The programs on which a rule is tested: its own two examples, and its section `[CODE]` in cases/CATEGORY.txt. There,
 * each program starts with `right:` or `wrong:` and continues on indented lines.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { programOf } from "../../../src/advice/rules/examples.ts";
import type { ListedRule } from "../../../src/advice/rules/index.ts";

export function sectionsOf(category: string): ReadonlyMap<string, string> {
  const text = readFileSync(join(import.meta.dirname, "cases", `${category}.txt`), "utf8");
  const [, ...sections] = text.split(/^\[/m);
  return new Map(sections.map((section) => [section.slice(0, section.indexOf("]")), section]));
}

export function casesOf({
  category,
  code,
  examples,
}: ListedRule): Record<"right" | "wrong", string[]> {
  const cases = { right: [programOf(examples.right)], wrong: [programOf(examples.wrong)] };
  const [, ...entries] = (sectionsOf(category).get(code) ?? "").trim().split(/\n(?! )/);
  for (const entry of entries.filter((one) => !one.startsWith("//"))) {
    const [, kind, text = ""] = /^(\w+): (.*)$/s.exec(entry) ?? [];
    if (kind !== "right" && kind !== "wrong") throw new Error(`${code}: not a case: ${entry}`);
    cases[kind].push(programOf(text.replace(/\n +/g, "\n")));
  }
  return cases;
}
