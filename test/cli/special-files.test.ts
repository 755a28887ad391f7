/** Folders can contain special files and unusual names. */

import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createNodeHost } from "../../src/base/host/node.ts";
import { run } from "../../src/cli/run.ts";
import { linesWith } from "../support/printed.ts";

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = fs.mkdtempSync(join(tmpdir(), "milvusc-special-"));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) fs.writeFileSync(join(folder, name), text);
  return folder;
}

async function errorsOf(words: readonly string[], cwd: string): Promise<string> {
  let errors = "";
  const writeError = (text: string) => {
    errors += text;
  };
  await run(words, { ...createNodeHost(), cwd, writeError, writeOutput: () => {} });
  return errors;
}

const program = (body: string) => `cluster a standalone < milvus 2.6.27; ${body} >\n`;

test.skipIf(process.platform === "win32")("a named pipe is skipped", async () => {
  const folder = folderWith({
    "a.mvs": `import "pipe.mvs"\n${program('config file "pipe.yaml"')}`,
  });
  execFileSync("mkfifo", [join(folder, "pipe.mvs"), join(folder, "pipe.yaml")]);
  fs.mkdirSync(join(folder, "out"));
  execFileSync("mkfifo", [join(folder, "out", "compose.yaml")]);
  const errors = await errorsOf(["check", folder], folder);
  expect(
    linesWith(errors, /^error.*pipe\.(?:mvs|yaml)/).replaceAll(folder, "FOLDER"),
  ).toMatchSnapshot();
  fs.writeFileSync(join(folder, "b.mvs"), program(""));
  const build = ["build", join(folder, "b.mvs"), "--target", "compose", "--out"];
  expect(await errorsOf([...build, join(folder, "out")], folder)).toContain("compose.yaml");
});

test("files and folders whose names are not UTF-8 are reported", async () => {
  const folder = folderWith({ "a.mvs": program("") });
  const named = (end: string) =>
    Buffer.concat([Buffer.from(`${folder}/caf`), Buffer.of(0xe9), Buffer.from(end)]);
  try {
    fs.writeFileSync(named(".mvs"), program(""));
  } catch {
    // Some file systems do not allow such names.
    return;
  }
  fs.writeFileSync(named(".txt"), "");
  fs.mkdirSync(named(""));
  const errors = await errorsOf(["check", folder], folder);
  expect(errors.match(/^\w+\[invalid-encoding\].*/gm)).toMatchSnapshot();
  fs.unlinkSync(named(".mvs"));
  fs.unlinkSync(named(".txt"));
  fs.rmdirSync(named(""));
});
