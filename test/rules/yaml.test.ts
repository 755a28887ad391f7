/** Every rule that applies to YAML files finds its wrong example, and not its right one. */
import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { check } from "../../src/index.ts";
import { fileRules, rules } from "../../src/rules/index.ts";
import { yamlOf } from "../../src/rules/yaml-examples.ts";

const all = [...rules, ...fileRules];
const applied = all.filter(({ yaml }) => yaml.via !== "never");

test.each(applied.map((rule) => [rule.code, rule]))("%s", async (code, { severity, yaml }) => {
  const environment = severity.development === "off" ? "production" : "development";
  const checked = (example) => check([{ name: "a.yaml", text: yamlOf(example) }], { environment });
  const [wrong, right] = [await checked(yaml.examples.wrong), await checked(yaml.examples.right)];
  const codes = (list) => list.map((one) => one.code);
  expect(codes(wrong)).toContain(code);
  expect(codes(right)).not.toContain(code);
  expect(
    codes(right.filter((one) => one.severity === "error" && environment !== "production")),
  ).toEqual([]);
});

test("each rule for YAML files is in the file of its name, and each code is used once", () => {
  for (const { code, category } of fileRules)
    expect(existsSync(`src/rules/${category}/${code}.ts`), code).toBe(true);
  expect(new Set(all.map(({ code }) => code)).size).toBe(all.length);
});
