/** A batch gives the answers of single commands. This machine's shell stands in for the container's. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { inBatches } from "../../../src/operate/doctor/collect/inside/batch.ts";

const cwd = mkdtempSync(join(tmpdir(), "milvusc-batch-"));
afterAll(() => rmSync(cwd, { recursive: true }));
writeFileSync(join(cwd, "curl"), '#!/bin/sh\ncat "$1"; exit "$2"\n', { mode: 0o755 });
writeFileSync(join(cwd, "metrics"), "100% \\n\r\n".repeat(20_000));
writeFileSync(join(cwd, "it's $(true)"), "no line end");
writeFileSync(join(cwd, "environ"), "A=1\0B=2\0");

const container = {};
const commands = [
  ["curl", "metrics", "0"],
  ["ls", "absent"],
  ["curl", "/dev/null", "7"],
  ["cat", "environ"],
  ["curl", "it's $(true)", "28"],
];
const askAll = (exec) => Promise.all(commands.map((words) => exec(container, words)));

async function runHere(_, [program, ...words]) {
  const env = { PATH: `${cwd}:${process.env.PATH}` };
  const { status, stdout, stderr } = spawnSync(program, words, { cwd, env, encoding: "utf8" });
  return { status, output: stdout, errors: stderr };
}

test("one call gives each command its own output, errors and exit code", async () => {
  const exec = vi.fn(runHere);
  expect(await askAll(inBatches(exec))).toEqual(await askAll(runHere));
  expect(exec).toHaveBeenCalledOnce();
});

test("an image without a shell is asked command by command", async () => {
  const exec = async (_, words) =>
    words[0] === "sh" ? { status: 126, output: "no sh", errors: "" } : runHere(_, words);
  expect(await askAll(inBatches(exec))).toEqual(await askAll(runHere));
});

test("a container that hangs is asked once", async () => {
  const late = { status: "late", output: "", errors: "" };
  const exec = vi.fn(async () => late);
  expect(await askAll(inBatches(exec))).toEqual(commands.map(() => late));
  expect(exec).toHaveBeenCalledOnce();
});
