/** A place that has an error is not checked again; all other places are. */
import { expect, test } from "vitest";
import { compileText } from "../../support/compile.ts";

const codes = (text: string) => compileText(text).diagnostics.map(({ code }) => code);

test("a rule does not report at a place with an error, but at all others", () => {
  // `milvus latest` is only reported as invalid, not also as missing. The error about `rocksmq` is at another place, so
  // it is reported too.
  expect(codes("cluster a distributed < milvus latest; storage rocksmq >")).toEqual([
    "invalid-version",
    "unsupported-queue",
  ]);
});

test("many errors and findings: each finding depends only on its own place", () => {
  const one = (index: number) =>
    `cluster c${index} distributed < milvus latest; storage rocksmq; expose client off >`;
  const text = Array.from({ length: 50 }, (_, index) => one(index)).join("\n");
  expect(codes(text)).toHaveLength(100);
});

test("a finding in a parent has the severity of its strictest child", () => {
  const { diagnostics } = compileText(`
    cluster base < milvus 2.6.27; storage woodpecker, minio { image "example.com/minio:latest" }, etcd >
    cluster a standalone extends base < >
    cluster b standalone extends base < environment production >
    cluster c standalone extends base < allow unpinned-image "a demonstration" >`);
  const found = diagnostics.filter(({ code }) => code === "unpinned-image");
  expect(found.map(({ severity }) => severity)).toEqual(["error"]);
  expect(diagnostics.map(({ code }) => code)).not.toContain("unused-allow");
});
