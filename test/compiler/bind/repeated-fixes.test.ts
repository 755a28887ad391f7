/** A fix edits each of repeated statements. */
import { expect, test } from "vitest";
import { rules } from "../../../src/advice/rules/index.ts";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { documentOf } from "../../../src/compiler/syntax/parse.ts";
import { casesOf } from "../../advice/rules/cases.ts";
import { compileText } from "../../support/compile.ts";

const program = (body) => `cluster a distributed < milvus 2.6.27; ${body} >`;

/** Returns the deployments and the codes after each fix of the first finding with this code. */
function followFixes(text, code) {
  const { fixes = [] } =
    compileText(text).diagnostics.find((finding) => finding.code === code) ?? {};
  return fixes.map(({ edits }) => {
    const { workspace, diagnostics } = compileText(applyEdits(text, edits));
    return { codes: new Set(diagnostics.map((finding) => finding.code)), workspace };
  });
}

function writeTwice(text) {
  const statements = documentOf({ name: "a.mvs", text }).clusters.flatMap(({ entries }) => entries);
  const edits = statements.map(({ span }) => {
    const statement = text.slice(span.start, span.end);
    return { span, text: `${statement}; ${statement}` };
  });
  return applyEdits(text, edits);
}

test("the fixes of each rule give the same cluster if each statement stands twice", () => {
  let count = 0;
  for (const rule of rules)
    for (const text of casesOf(rule).wrong.slice(0, process.env.SAMPLE ? 1 : undefined)) {
      const results = followFixes(text, rule.code);
      if (results.length > 0)
        expect
          .soft(followFixes(writeTwice(text), rule.code), `${rule.code}: ${text}`)
          .toEqual(results);
      count += results.length;
    }
  expect(count).toBeGreaterThan(60);
}, 600_000);

test.each([
  ["even-quorum", "storage etcd { cpu 1 }; storage etcd(2)", "storage etcd(2) { cpu 1 }"],
  ["unsupported-role", "indexnode x2; indexnode { cpu 2 }", "indexnode x2 { cpu 2 }"],
  [
    "unused-queue-key",
    "config { pulsar.tenant t }; config { log.level warn; pulsar.tenant t }",
    "config { log.level warn; pulsar.tenant t }",
  ],
])("the fixes of %s keep the other settings of `%s`", (code, repeated, merged) => {
  const results = followFixes(program(merged), code);
  expect(results).not.toEqual([]);
  expect(followFixes(program(repeated), code)).toEqual(results);
});
