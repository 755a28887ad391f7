/** Users install milvusc from Git, and Git on Windows converts line ends. The clones have the last commit. */
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { commandOrThrow } from "../support/command.ts";
import { listFiles } from "../support/fixture.ts";

/** Returns the hash of each file that a new clone builds. */
async function buildClone(autocrlf: boolean): Promise<Record<string, string>> {
  const cwd = mkdtempSync(join(tmpdir(), "milvusc-clone-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }), 120_000);
  await commandOrThrow(["git", "clone", "--config", `core.autocrlf=${autocrlf}`, ".", cwd]);
  symlinkSync(resolve("node_modules"), join(cwd, "node_modules"));
  await commandOrThrow([process.execPath, "scripts/build.mjs"], { cwd, timeoutSeconds: 300 });

  const hashes = listFiles(join(cwd, "dist")).map((name) => {
    const content = readFileSync(join(cwd, "dist", name));
    return [name, createHash("sha256").update(content).digest("hex")];
  });
  return Object.fromEntries(hashes);
}

test("a clone with core.autocrlf=true builds the same compiler", async () => {
  const usual = await buildClone(false);
  expect(Object.keys(usual)).toEqual(expect.arrayContaining(["program.js", "manual.js"]));
  expect(await buildClone(true)).toEqual(usual);
}, 600_000);
