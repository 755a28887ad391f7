/**
 * Every rule that applies to YAML files finds its wrong examples, and not its right ones. rendered/yaml.txt has the
 * findings. `UPDATE=1` overwrites it: read the changes as a user would.
 */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { fileRules, rulesWithYaml as rules } from "../../../src/advice/yaml-rules/index.ts";
import { renderDiagnostic } from "../../../src/base/diagnostics/render/pretty.ts";
import { check } from "../../../src/index.ts";

/** Each file has `wrong` and `right` examples by code. */
const cases = Object.values(import.meta.glob("./yaml-*.ts", { eager: true }));

const all = [...rules, ...fileRules];
const applied = all.filter(({ yaml }) => yaml.via !== "never");

/** Several tests, and several rules, have the same example. */
const known = new Map();
afterAll(() => known.clear());

function checked({ severity }, example) {
  const environment = severity.development === "off" ? "production" : "development";
  const text = yamlOf(example);
  const key = `${environment}\n${text}`;
  if (!known.has(key)) known.set(key, check([{ name: "a.yaml", text }], { environment }));
  return known.get(key);
}

const examplesOf = ({ code, yaml }, kind) => [
  yaml.examples[kind],
  ...cases.flatMap((one) => one[kind][code] ?? []),
];
const codes = (diagnostics) => diagnostics.map(({ code }) => code);

test.each(applied.map((rule) => [rule.code, rule]))("%s", async (code, rule) => {
  for (const example of examplesOf(rule, "wrong"))
    expect
      .soft(codes(await checked(rule, example)), JSON.stringify(example).slice(-200))
      .toContain(code);
  for (const example of examplesOf(rule, "right"))
    expect
      .soft(codes(await checked(rule, example)), JSON.stringify(example).slice(-200))
      .not.toContain(code);
  const found = await checked({ severity: "warning" }, rule.yaml.examples.right);
  expect(codes(found.filter(({ severity }) => severity === "error"))).toEqual([]);
});

test("the findings are those of the golden", async () => {
  const parts = [];
  for (const rule of applied)
    for (const example of examplesOf(rule, "wrong"))
      for (const one of await checked(rule, example))
        if (one.code === rule.code)
          parts.push(renderDiagnostic(one, { colour: false, ascii: false }));
  const [text, golden] = [parts.join("\n"), join(import.meta.dirname, "rendered/yaml.txt")];
  if (process.env.UPDATE === "1") writeFileSync(golden, text);
  expect(text).toBe(readFileSync(golden, "utf8"));
});

test("each rule for YAML files is in the file of its name, and each code is used once", () => {
  for (const { code, category } of fileRules)
    expect(existsSync(`src/advice/yaml-rules/${category}/${code}.ts`), code).toBe(true);
  expect(new Set(codes(all)).size).toBe(all.length);
  expect(codes(applied)).toEqual(
    expect.arrayContaining(
      cases.flatMap(({ wrong, right }) => Object.keys({ ...wrong, ...right })),
    ),
  );
});
