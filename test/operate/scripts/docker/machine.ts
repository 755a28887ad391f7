/** A machine with the stand-in for Docker, a running cluster, and two checkouts of its files: `work` and `other`. */
import { spawnSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { parse } from "yaml";
import { shellWord } from "../../../../src/base/text/shell.ts";
import { up } from "../machine.ts";

const reductions = new Map();

/** Reduces a Compose file to what the stand-in reads. */
function reduced(text) {
  if (reductions.has(text)) return reductions.get(text);
  const { name, services } = parse(text, { merge: true });
  const { "data-check": check, ...stores } = services;
  const mounts = Object.entries(stores).map(([service, { volumes }]) => {
    const source = volumes[0].source ?? volumes[0].split(":")[0];
    return `${service} ${/^\w/.test(source) ? `${name}_${source}` : source.replace(/\W/g, "")}`;
  });
  const facts = [
    `project ${name}`,
    `image ${check.image}`,
    `memory ${Number.parseInt(stores.standalone.deploy?.resources.limits.memory ?? 0, 10) * 2 ** 30}`,
    `data ${check.environment.DATA_CHECK_STORES}`,
    ...mounts,
  ];
  reductions.set(
    text,
    [...text.split("\n", 2), ...facts.map((fact) => `#= ${fact}`), ""].join("\n"),
  );
  return reductions.get(text);
}

/** Faults for `FAULT`, which markers.sh describes. The signals go to the whole run, as from a terminal. */
export const faults = {
  kill: "kill -KILL 0",
  "Ctrl-C": "kill -INT 0; sleep 5",
  "a refused request": "exit 1",
  "a lost answer": "lose=1",
};

/** Runs the commands in a process group of their own, with a fault such as `{ ON: "compose stop", FAULT: "exit 1" }`. */
export function withFault(commands, variables = {}) {
  const words = Object.entries(variables).map(
    ([name, value]) => `${name}=${shellWord(String(value))}`,
  );
  const ownGroup = `perl -e 'setpgrp; $SIG{INT} = "DEFAULT"; exec @ARGV'`;
  return `COUNTER=$(mktemp -u) ${words.join(" ")} ${ownGroup} sh -c ${shellWord(commands)}`;
}

/** `old` are the files of the checkouts, `now` those that `milvusc build` writes, and `scripts` those of `--script`. */
export function machine({ old, now, scripts = {} }, start = up) {
  const root = mkdtempSync(join(tmpdir(), "milvusc-docker-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const volumes = { rows: "\n", record: "\n", lost: "" };
  for (const [folder, files] of Object.entries({
    work: old,
    other: old,
    built: now,
    scripts,
    volumes,
  }))
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, folder, name)), { recursive: true });
      writeFileSync(join(root, folder, name), name.endsWith("compose.yaml") ? reduced(text) : text);
    }
  for (const folder of ["bin", "markers", "services", "tmpdir"]) mkdirSync(join(root, folder));
  for (const name of ["docker", "milvusc"])
    copyFileSync(join(import.meta.dirname, `${name}.sh`), join(root, "bin", name));
  copyFileSync(join(import.meta.dirname, "markers.sh"), join(root, "bin/markers.sh"));
  const folders = ["volumes", "built", "scripts", "markers", "services", "tmpdir", "bin", "other"];
  const env = {
    ...Object.fromEntries(folders.map((name) => [name.toUpperCase(), join(root, name)])),
    PATH: `${root}/bin:${process.env.PATH}`,
    STAND_INS: join(root, "bin"),
    // The real client must reach no engine, should a test ever find it.
    DOCKER_HOST: `unix://${root}/none`,
  };
  const read = (path) =>
    existsSync(join(root, path)) ? readFileSync(join(root, path), "utf8") : "";
  const list = (path) => readdirSync(join(root, path));
  let log = "";

  /** Fails the test if a start has lacked a row. */
  function run(commands, variables = undefined) {
    const line = variables ? withFault(commands, variables) : commands;
    const { status, stdout } = spawnSync("sh", ["-c", `exec 2>&1\n${line}`], {
      cwd: join(root, "work"),
      env,
      encoding: "utf8",
    });
    log += `$ ${line}\n${stdout}`;
    expect(read("volumes/lost"), log).toBe("");
    return { status, output: stdout };
  }

  function succeed(commands) {
    const { status, output } = run(commands);
    expect(status, log).toBe(0);
    return output;
  }

  succeed(start);
  const milvus = () =>
    list("services")
      .filter((name) => name.endsWith(".standalone"))
      .map((name) => read(`services/${name}`));
  return {
    run,
    succeed,
    read,
    list,
    log: () => log,
    isRunning: () => milvus().some((text) => text.includes(" running ")),
  };
}

/** Puts a `cp` before the real one, which damages the file `rows` in each copy of a helper. */
export const damagingCopy = (damage) =>
  `printf '%s\\n' '#!/bin/sh' '/bin/cp "$@" || exit' '[ "$2" != -t ] || { cd "$3"; ${damage}; }' >"$BIN/cp"; chmod +x "$BIN/cp"`;
