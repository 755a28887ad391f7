/** The owner's Compose project: the search in TypeScript and in the shell, and the writing of its files. */
import { spawnSync } from "node:child_process";
import {
  chownSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { createNodeHost } from "../../src/base/host/node.ts";
import { withPatterns } from "../../src/base/text/gitignore.ts";
import { findIncluder } from "../../src/review/repository/files/folders.ts";
import { valueIn, withValue } from "../../src/view/project/env-files.ts";

function createFolder(files) {
  const top = mkdtempSync(join(tmpdir(), "milvusc-project-"));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const folder = join(top, "my shop");
  mkdirSync(join(folder, "milvus"), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const including = "include: [milvus/compose.yaml]\n";

test.each([
  [{ "docker-compose.yml": including }, "docker-compose.yml"],
  [{ "compose.yaml": "services: {}\n", "stack.yml": including }, "stack.yml"],
  [{ "compose.yaml": including, "a.yml": including }, "compose.yaml"],
  [{ "compose.yml": '\ufeffinclude:\r\n  - path: "./milvus/compose.yaml"\r\n' }, "compose.yml"],
  [{ "../compose.yaml": "include: [my shop/milvus/compose.yaml]\n" }, "../compose.yaml"],
  [
    { "compose.yaml": "include: [other/milvus/compose.yaml] # not milvus/compose.yaml\n" },
    undefined,
  ],
  [{ "Taskfile.yml": "up: docker compose -f milvus/compose.yaml up\n" }, undefined],
])("with %j, both searches find %s", async (files, includer) => {
  const folder = createFolder(files);
  const output = join(folder, "milvus");
  const script = '. targets/shared/scripts/docker/includer.sh; find_includer "$0"';
  const { stdout } = spawnSync("sh", ["-euc", script, output], { encoding: "utf8" });

  const expected = includer && join(folder, includer);
  expect(stdout.trim() || undefined).toBe(expected);
  expect(await findIncluder(createNodeHost(), output, {})).toBe(expected);
});

test("a written value is read again, and the other lines stay", async () => {
  const value = fc.string({ unit: fc.constantFrom(..."an1 $&{}#'\"\\\n=é"), minLength: 1 });
  const text = fc.constantFrom("A=1", "A=1\r\n", "B=\nA=1\n", "export B=''\nA=1\n");
  const property = fc.property(text, value, (before, wanted) => {
    const after = withValue(before, "B", wanted);
    expect([valueIn(after, "A"), valueIn(after, "B")]).toEqual(["1", wanted]);
  });
  await fc.assert(property, { seed: 1 });
});

test.each([
  [undefined, "/.env\n"],
  ["a\r\nb", "a\r\nb\r\n/.env\r\n"],
  [".env\n", undefined],
  [".env\n!.env\n", ".env\n!.env\n/.env\n"],
])("the .gitignore %j becomes %j", (before, after) => {
  expect(withPatterns(before, ["/.env"])).toBe(after);
});

test("a write removes the temporary file of a killed run, but not that of a living one", () => {
  const [dead, living] = [spawnSync("true").pid, process.pid].map((pid) => `.milvusc-${pid}-a.tmp`);
  const folder = createFolder({ [dead]: "A=secret", [living]: "" });
  const own = basename(createNodeHost().writeTemporary(join(folder, ".env"), "", true));
  expect(readdirSync(folder).sort()).toEqual([living, own, "milvus"].sort());
});

test.runIf(process.getuid?.() === 0).each([".env", "."])(
  "root leaves .env to the owner of %s",
  (owned) => {
    const folder = createFolder(owned === "." ? {} : { ".env": "" });
    chownSync(join(folder, owned), 1234, 5678);
    const { uid, gid, mode } = statSync(
      createNodeHost().writeTemporary(join(folder, ".env"), "", true),
    );
    expect([uid, gid, mode & 0o777]).toEqual([1234, 5678, 0o600]);
  },
);
