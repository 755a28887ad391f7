/** A size with a unit, for a key that takes a bare number. */
import { expect, test } from "vitest";
import { check, fix } from "../../src/index.ts";

const program = (setting) => [
  { name: "a.mvs", text: `cluster a standalone < milvus 2.6.27; config { ${setting} } >` },
];

test.each([
  ["proxy.grpc.serverMaxRecvSize", "512Mi", "536870912"],
  ["quotaAndLimits.limits.maxOutputSize", "200MB", "209715200"],
  ["dataCoord.segment.maxSize", "2Gi", "2048"],
  ["dataNode.import.maxImportFileSizeInGB", "32Gi", "32"],
])("%s %s is corrected to %s", async (key, size, number) => {
  const { sources, diagnostics } = await fix(program(`${key} ${size}`));
  expect(sources).toEqual(program(`${key} ${number}`));
  expect(diagnostics).toEqual([]);
});

test.each(["proxy.maxFieldNum 1Ki", "log.file.maxSize 100Ki"])("%s has no fix", async (setting) => {
  expect(await check(program(setting))).toMatchObject([{ code: "invalid-config", fixes: [] }]);
});
