/** When a record still speaks for the data, and how it spells a folder. */
import { readFileSync } from "node:fs";
import { win32 } from "node:path";
import { expect, test } from "vitest";
import { resolveFolder } from "../../../../src/operate/apply/record/docker.ts";
import { findValidRecord, listDisks } from "../../../../src/operate/apply/record/records.ts";

const stored = JSON.parse(readFileSync(new URL("../record-1.json", import.meta.url), "utf8"));
const names = listDisks(stored.cluster).map(({ source }) => source);
const record = { ...stored, claims: names.map((name) => ({ name, uid: "kept" })) };

test.each([
  ["kept", "kept", true],
  ["deleted", "kept", true],
  ["replaced", "kept", true],
  ["deleted", "deleted", false],
  ["replaced", "replaced", false],
  ["replaced", "deleted", false],
])("with one disk %s and the others %s, the record counts: %s", (first, others, isValid) => {
  const find = ({ source: name }) => {
    const uid = name === names[0] ? first : others;
    return uid === "deleted" ? [] : [{ name, uid }];
  };
  expect(findValidRecord({ record, find }) !== undefined).toBe(isValid);
});

test.each(["./volumes/etcd", "C:/shop/volumes/etcd", "C:\\shop\\volumes\\etcd"])(
  "on Windows, %s is recorded as a path that exists",
  (written) => {
    const machine = { name: "laptop", statusOf: () => ({}), realPath: win32.normalize };
    const project = {
      paths: win32,
      files: { folder: "C:/shop" },
      info: { OperatingSystem: "Docker Desktop" },
      engine: { tools: { environment: { machine } } },
    };
    expect(resolveFolder(project, written)).toBe("C:/shop/volumes/etcd");
  },
);
