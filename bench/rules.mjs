/**
 * Measures how much time all rules add to a check of the largest fixture, and whether that grows with the number of
 * components. Each run is a new process that has not run the rules before, but has V8's code cache, as for users.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Script } from "node:vm";
import { build } from "esbuild";
import { shared } from "../scripts/bundle.mjs";
import { count, describeMachine, median, verdict } from "./lib.mjs";

const root = fileURLToPath(new URL("..", import.meta.url));
const fixture = join(root, "fixtures/valid/tutorial-distributed/main.mvs");
const copies = [1, 4, 16, 64];
const limit = 3;
const runs = count("runs", 15);

const timing = `
import { check, resolve } from "./src/compile.ts";
import { knownCodes } from "./src/codes.ts";
import { rules } from "./src/rules/index.ts";

/** The time of all rules in milliseconds, without that of the check itself. */
export function time(text) {
  const plan = { load: () => ({ problem: "missing", text: "" }), knownCodes: knownCodes() };
  const resolution = resolve([{ name: "main.mvs", text }], plan);
  const run = (rules) => {
    const start = process.hrtime.bigint();
    check(resolution, { rules, targets: () => [] });
    return Number(process.hrtime.bigint() - start) / 1e6;
  };
  const without = run([]);
  return {
    milliseconds: run(rules) - without,
    components: resolution.resolved.flatMap(({ deployment }) => deployment.components).length,
  };
}`;

const [folder, number] = process.argv[2] === "--in" ? process.argv.slice(3) : [];
if (folder === undefined) await compare();
else process.stdout.write(JSON.stringify(load(folder).module.time(text(Number(number)))));

async function compare() {
  const place = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
  try {
    await prepare(place);
    process.stdout.write(`${describeMachine()}, median of ${runs} processes each\n`);
    let first;
    for (const number of copies) {
      const found = Array.from({ length: runs }, () => timed(place, number));
      const [{ components }] = found;
      const milliseconds = median(found.map((one) => one.milliseconds));
      const each = Math.round((milliseconds * 1000) / components);
      first ??= each;
      const judged =
        number > 1 ? `${verdict(each, first)} µs` : `${verdict(milliseconds, limit)} ms`;
      process.stdout.write(
        `${String(components).padStart(5)} components ${milliseconds.toFixed(1).padStart(6)} ms, ` +
          `${each} µs each; ${judged}\n`,
      );
    }
  } finally {
    rmSync(place, { recursive: true });
  }
}

/** Bundles the compiler without the command line, and creates V8's code cache. */
async function prepare(place) {
  const { outputFiles } = await build({
    stdin: { contents: timing, resolveDir: root, loader: "ts" },
    ...shared,
    absWorkingDir: root,
    write: false,
    format: "cjs",
    platform: "node",
    charset: "ascii",
  });
  writeFileSync(join(place, "code"), `(function(module,require){${outputFiles[0].text}\n})`);
  const { script, module } = load(place);
  module.time(text(1));
  writeFileSync(join(place, "cache"), script.createCachedData());
}

function load(place) {
  const read = (name) => {
    try {
      return readFileSync(join(place, name));
    } catch {
      return undefined;
    }
  };
  const script = new Script(read("code").toString("latin1"), { cachedData: read("cache") });
  if (script.cachedDataRejected) throw new Error("V8 rejected its code cache");
  const found = { exports: {} };
  script.runInThisContext()(found, createRequire(import.meta.url));
  return { script, module: found.exports };
}

function timed(place, number) {
  const words = [fileURLToPath(import.meta.url), "--in", place, String(number)];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { encoding: "utf8" });
  if (status !== 0) throw new Error(stderr);
  return JSON.parse(stdout);
}

/** The cluster of the fixture, repeated with a separate host for each copy. */
function text(number) {
  const one = readFileSync(fixture, "utf8");
  return Array.from({ length: number }, (_, index) =>
    one.replace(
      /cluster (\S+) distributed </,
      `cluster c-${index} distributed < host "h-${index}";`,
    ),
  ).join("\n");
}
