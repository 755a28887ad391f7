/**
 * Compares `check` and `build` with another built release: `node bench/release.mjs OTHER/dist/milvusc.js`. The time
 * depends on what the cache of compiled code holds, so each program runs from a fresh copy that has run all commands, or
 * none with `--new`.
 */

import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { frozenText } from "../test/compat/releases.ts";
import { composeOf, count, describeMachine, median, program, timed, worked } from "./lib.mjs";

const [other] = process.argv.slice(2);
const runs = count("runs", 81);
const measure = process.argv.includes("--cpu") ? worked : timed;
const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
// Not inside `folder`: below a Compose file, `build` would also read that as the file of an application.
const outputs = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
const small = fileURLToPath(
  new URL("../fixtures/valid/distributed-one-line/main.mvs", import.meta.url),
);
const large = join(outputs, "production.mvs");
writeFileSync(large, frozenText("40647c7d", "production/main.mvs"));
const compose = join(folder, "compose.yaml");

const allCommands = [
  ...["compose", "k8s", "helm", "operator"].map(
    (name) => `build a.mvs --target ${name} --out ${name}`,
  ),
  ...[
    "check .",
    "check a.mvs --target helm",
    "check compose.yaml",
    "check helm/values.yaml",
    "check --format sarif a.mvs",
    "fmt a.mvs",
    "explain",
    "init",
  ],
  ...[
    "graph a.mvs",
    "compare a.mvs cluster.mvs",
    "images a.mvs",
    "diff compose a.mvs",
    "import compose.yaml",
  ],
  ...["upgrade a.mvs --to 3.0.6", "completion bash", "doctor --help", "--help"],
];

const history = process.argv.includes("--new") ? [] : allCommands;

/** A copy of a program, which has run these commands. An older release refuses some of them. */
function used(name, original, commands) {
  const cwd = join(folder, name);
  cpSync(dirname(original), join(cwd, "dist"), {
    recursive: true,
    filter: (path) => !path.endsWith(".cache"),
  });
  cpSync(large, join(cwd, "a.mvs"));
  cpSync(compose, join(cwd, "compose.yaml"));
  const copy = join(cwd, "dist/milvusc.js");
  for (const line of commands) spawnSync(process.execPath, [copy, ...line.split(" ")], { cwd });
  return copy;
}

/**
 * The range that has the true median of the ratios in 99 of 100 runs of this script (a sign test). It narrows with more
 * rounds and on a quieter machine.
 */
function rangeOfMedian(ratios) {
  const sorted = [...ratios].sort((a, b) => a - b);
  const outside = Math.max(
    0,
    Math.floor((sorted.length - 2.58 * Math.sqrt(sorted.length)) / 2) - 1,
  );
  return [sorted[outside], sorted[sorted.length - 1 - outside]];
}

function describeRatios(ratios) {
  const [low, high] = rangeOfMedian(ratios);
  return `${median(ratios).toFixed(2)} times the other release (${low.toFixed(2)} to ${high.toFixed(2)})`;
}

/** Each program builds into a folder of its own. After the first round, it finds its files up to date. */
const building = (file, target) => (copy) => [
  "build",
  file,
  "--target",
  target,
  "--out",
  join(outputs, basename(join(copy, "../..")), target),
];

try {
  writeFileSync(compose, composeOf(100));
  const ours = used("ours", program, history);
  const theirs = used("other", other, history);
  process.stdout.write(`${describeMachine()}, median of ${runs} rounds\n`);
  for (const [name, wordsFor, options] of [
    ["check a program of one line", () => ["check", small]],
    ["check it for production", () => ["check", "--as", "production", small], { exitCode: 1 }],
    ["check a production program", () => ["check", large]],
    ["check 100 lines of Compose", () => ["check", compose]],
    ["build one line for Compose", building(small, "compose")],
    ["build production for Helm", building(large, "helm")],
  ]) {
    const once = (copy) => measure([copy, ...wordsFor(copy)], options);
    // The two take turns at going first.
    const round = (_, index) =>
      index % 2 === 0 ? [ours, theirs].map(once) : [theirs, ours].map(once).reverse();
    // The first runs fill the caches.
    const rounds = Array.from({ length: runs + 5 }, round).slice(5);
    const time = median(rounds.map(([own]) => own));
    const ratios = rounds.map(([own, earlier]) => own / earlier);
    process.stdout.write(`${name.padEnd(28)} ${time.toFixed(0)} ms; ${describeRatios(ratios)}\n`);
  }
} finally {
  for (const path of [folder, outputs]) rmSync(path, { recursive: true });
}
