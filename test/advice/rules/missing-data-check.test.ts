/** In production, `disabled-data-check` is reported exactly if the generated files lack the data check. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

const identity = 'external s3 "s3.us-east-1.amazonaws.com:443" { bucket vectors }';

test.each([
  ["helm", "", "", false],
  ["helm", identity, "", true],
  ["operator", identity, "", true],
  ["k8s", identity, "", false],
  ["helm", "", "defaults chart", true],
  ["helm", "data-check on", "defaults chart", false],
])("%s with `%s` and `%s`: %s", async (target, statements, block, isMissing) => {
  const files = {
    "a.mvs": `cluster a standalone < milvus 2.6.27; ${statements}
      target ${target} { out "deploy"; namespace a; ${block} } >`,
  };
  const built = await milvusc(["build", "a.mvs"], { files });
  const checked = await milvusc(["check", "a.mvs", "--as", "production"], { files });

  expect(built.exit, built.errors).toBe(0);
  expect(Object.values(built.files).join().includes("data-check.sh")).toBe(!isMissing);
  expect(checked.errors.includes("[disabled-data-check]")).toBe(isMissing);
});
