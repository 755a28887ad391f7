/** A rule that is missing from its list never runs, and neither do the tests of its examples. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { rules } from "../../src/advice/rules/index.ts";
import * as yamlChecks from "../../src/advice/yaml-rules/checks.ts";
import { fileRules } from "../../src/advice/yaml-rules/index.ts";
import { passRules } from "../../src/compiler/passes/index.ts";
import { systemRules } from "../../src/operate/doctor/rules/index.ts";
import { changeKinds } from "../../src/review/changes/compare.ts";
import { deletedDeployment } from "../../src/review/changes/kinds/deletions.ts";

const definition = /= define(?:\w*Rule|Change)\(\{.*?\bcode: "([^"]+)"/gs;

function codesDefinedIn(folder) {
  const top = join(import.meta.dirname, "../..", folder);
  return readdirSync(top, { recursive: true })
    .filter((path) => path.endsWith(".ts"))
    .flatMap((path) => [...readFileSync(join(top, path), "utf8").matchAll(definition)])
    .map(([, code]) => code);
}

test.each([
  ["src/compiler/passes", passRules],
  ["src/advice/rules", rules.slice(passRules.length)],
  ["src/advice/yaml-rules", fileRules],
  ["src/operate/doctor", systemRules],
  // A deleted deployment has no second view, so difference.ts reports it.
  ["src/review/changes", [...changeKinds, deletedDeployment]],
])("each rule of %s is in its list once", (folder, listed) => {
  expect(listed.map(({ code }) => code).sort()).toEqual(codesDefinedIn(folder).sort());
});

test("a rule has a separate check for YAML exactly if it says so", () => {
  const codesOf = (list) => list.map(({ code }) => code).sort();
  const expecting = rules.filter(({ yaml }) => yaml.via === "yaml-rules");
  expect(codesOf(Object.values(yamlChecks))).toEqual(codesOf(expecting));
});
