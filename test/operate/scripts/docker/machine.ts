/** A machine with the stand-in for Docker, and a checkout, in which the script of an import runs. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { shellWord } from "../../../../src/base/text/shell.ts";

/** Runs the commands in a process group of their own, with a fault such as `{ ON: "compose stop", FAULT: "exit 1" }`. */
function withFault(commands, variables = {}) {
  const words = Object.entries(variables).map(
    ([name, value]) => `${name}=${shellWord(String(value))}`,
  );
  const ownGroup = `perl -e 'setpgrp; $SIG{INT} = "DEFAULT"; exec @ARGV'`;
  return `COUNTER=$(mktemp -u) ${words.join(" ")} ${ownGroup} sh -c ${shellWord(commands)}`;
}

/** `old` are the files of the checkouts, `now` those that `milvusc build` writes, and `scripts` those of `--script`. */
export function machine({ old, now, scripts = {} }, start) {
  const root = mkdtempSync(join(tmpdir(), "milvusc-docker-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  for (const [folder, files] of Object.entries({ work: old, built: now, scripts }))
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, folder, name)), { recursive: true });
      writeFileSync(join(root, folder, name), text);
    }
  for (const folder of ["bin", "markers", "tmpdir"]) mkdirSync(join(root, folder));
  copyFileSync(join(import.meta.dirname, "milvusc.sh"), join(root, "bin/milvusc"));
  copyFileSync(join(import.meta.dirname, "markers.sh"), join(root, "bin/markers.sh"));
  const folders = ["built", "scripts", "markers", "tmpdir", "bin"];
  const env = {
    ...Object.fromEntries(folders.map((name) => [name.toUpperCase(), join(root, name)])),
    PATH: `${root}/bin:${process.env.PATH}`,
    STAND_INS: join(root, "bin"),
    // The real client must reach no engine, should a test ever find it.
    DOCKER_HOST: `unix://${root}/none`,
  };
  const list = (path) => readdirSync(join(root, path));
  let log = "";

  function run(commands, variables = undefined) {
    const line = variables ? withFault(commands, variables) : commands;
    const { status, stdout } = spawnSync("sh", ["-c", `exec 2>&1\n${line}`], {
      cwd: join(root, "work"),
      env,
      encoding: "utf8",
    });
    log += `$ ${line}\n${stdout}`;
    return { status, output: stdout };
  }

  function succeed(commands) {
    const { status, output } = run(commands);
    expect(status, log).toBe(0);
    return output;
  }

  succeed(start);
  return { run, succeed, list };
}
