/** `diff` says when it judges a change by another version of the Helm chart. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

test.each([
  ["5.0.19", false],
  ["99.1.0", true],
])("a changed annotation with chart %s is listed as not checked: %s", async (chart, isListed) => {
  const values = (team: string) =>
    `image: { all: { tag: v2.6.27 } }\ncluster: { enabled: true }\nservice: { annotations: { team: ${team} } }\n`;
  const files = { "old.yaml": values("a"), "new.yaml": values("b") };
  const { output } = await milvusc(
    ["diff", "old.yaml", "new.yaml", "--chart", chart, "--format", "json"],
    { files },
  );

  expect(output).toContain("service.annotations");
  expect(/"gaps": ?\[[^\]]*\d\.\d+\.\d/.test(output)).toBe(isListed);
});
