/** Helps that must not lead to a smaller cluster, or to a promise that the target does not keep. */
import { expect, test } from "vitest";
import { describeOmitted } from "../../../src/advice/dictionary/advice.ts";
import { compileText } from "../../support/compile.ts";

function reportOf(statement) {
  const text = `cluster a distributed < milvus 2.6.27; ${statement} >`;
  return compileText(text, { rules: [] })
    .diagnostics.map(({ message, help, fixes }) => `${message}. ${help} (${fixes.length} fixes)`)
    .join("\n");
}

test.each(["monitoring prometheus", "config { common.retentionDuration 86400 }"])(
  "the report on %s",
  (statement) => expect(reportOf(statement)).toMatchSnapshot(),
);

test.each([
  ["workload { vectors 8M; dim 768; dim 512 }", /`workload images /],
  ["workload { collection docs { vectors 4M; dim 8 } }", /`workload docs .* \(0 fixes\)/],
  ['expose client ingress "milvus.example.com"', /^[\w ]+ "milvus.example.com"/],
])("%s", (statement, report) => {
  expect(reportOf(statement)).toMatch(report);
});

test("a setting whose value the user must fill in is not left out", () => {
  expect(reportOf("collection docs { dim 768; vectors 10M }")).not.toContain(
    describeOmitted(["vectors"]),
  );
});
