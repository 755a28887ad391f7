import { expect, test } from "vitest";
import { compileText } from "../../support/compile.ts";

test.each([
  ["host", "minio", true],
  ["zone", "seaweedfs", true],
  ["process", "minio", false],
  ["host", "minio(4) { heal off }", false],
  ["host", 'minio { image "example.com/own:1" }', false],
])("the line for `survive %s` with `%s` has `heal on`: %s", (unit, store, heals) => {
  const { diagnostics } = compileText(
    `cluster a distributed < milvus 2.6.27; survive ${unit}; storage kafka, ${store}; target k8s { } >`,
  );
  const { help } = diagnostics.find(
    (finding) => finding.code === "unmet-survival" && finding.help.includes("`storage "),
  );
  expect(help.includes("heal on"), help).toBe(heals);
});
