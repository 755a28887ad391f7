import { expect, test } from "vitest";
import { decodeText } from "../../../src/base/text/decode.ts";
import { build, check } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";

const bytes = (...parts: (string | number[])[]) =>
  Buffer.concat(parts.map((part) => Buffer.from(part)));
const wide = (text: string) => Buffer.from(`\ufeff${text}`, "utf16le");

test.each([
  ["nothing", bytes(), { text: "" }],
  ["a byte order mark", bytes("\ufeff向量"), { text: "向量", byteOrderMark: "utf-8" }],
  ["a real replacement character", bytes("a\ufffd"), { text: "a\ufffd" }],
  ["an invalid byte", bytes("é\ufffd", [0xe9], "a"), { text: "é\ufffd\ufffda", invalidAt: 2 }],
  [
    "an invalid byte after a mark",
    bytes("\ufeff\ufffd", [0xe9]),
    { text: "\ufffd\ufffd", invalidAt: 1, byteOrderMark: "utf-8" },
  ],
  ["little-endian UTF-16", wide("a😀"), { text: "a😀", byteOrderMark: "utf-16le" }],
  ["big-endian UTF-16", wide("a😀").swap16(), { text: "a😀", byteOrderMark: "utf-16be" }],
  [
    "half a character of UTF-16",
    wide("a").subarray(0, 3),
    expect.objectContaining({ invalidAt: 0 }),
  ],
  ["UTF-32", bytes([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0]), expect.objectContaining({ invalidAt: 0 })],
])("decodes %s", (_, input, expected) => {
  expect(decodeText(input)).toEqual(expected);
});

test("the API gives the same results with and without a byte order mark", async () => {
  const resultsWith = async (mark: string) => {
    const cluster = {
      name: "a.mvs",
      text: `${mark}cluster a standalone < config file "own.yaml" >`,
    };
    const files = { "own.yaml": `${mark}log: { level: warn }\n` };
    const yaml = {
      name: "a",
      text: `${mark}services:\n  milvus: { image: "milvusdb/milvus:v2.6.27" }\n`,
    };
    const built = await build([cluster], { targets: ["compose"], files });
    return [built.files, await check([yaml])];
  };

  const plain = await resultsWith("");
  expect(plain.map(({ length }) => length)).not.toContain(0);
  expect(await resultsWith("\ufeff")).toEqual(plain);
});

test("build repairs a generated script with a byte order mark, which would not run", async () => {
  const text = 'cluster a standalone < target compose { out "deploy"; data-check-script file } >';
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": text } });
  const marked = { ...files, "deploy/data-check.sh": `\ufeff${files["deploy/data-check.sh"]}` };

  expect((await milvusc(["build", "--check"], { files: marked })).exit).toBe(1);
  expect((await milvusc(["build"], { files: marked })).files).toEqual(files);
});

test("a generated file with a byte order mark is up to date, and still protects its data", async () => {
  const text = 'cluster a standalone < target compose { out "deploy" } >';
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": text } });
  const marked = { ...files, "deploy/compose.yaml": `\ufeff${files["deploy/compose.yaml"]}` };
  expect((await milvusc(["build", "--check"], { files: marked })).exit).toBe(0);

  const moved = text.replace("<", "< config { etcd.rootPath other };");
  const { errors } = await milvusc(["build"], { files: { ...marked, "cluster.mvs": moved } });
  expect(errors).toContain("error[data-left-behind]");
});
