/**
 * Compares the time of `check` with another built release: `node bench/release.mjs OTHER/dist/milvusc.js`. The time
 * depends on what the cache of compiled code holds, so each program runs from a fresh copy.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import {
  composeOf,
  count,
  describeMachine,
  median,
  program,
  timed,
  verdict,
  worked,
} from "./lib.mjs";

const [other] = process.argv.slice(2);
const runs = count("runs", 81);
const measure = process.argv.includes("--cpu") ? worked : timed;
const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
const fixture = (name) => fileURLToPath(new URL(`../fixtures/${name}/main.mvs`, import.meta.url));
const [small, large] = ["valid/distributed-one-line", "releases/6148f940/production"].map(fixture);
const compose = join(folder, "compose.yaml");

const allCommands = [
  ...["compose", "k8s", "helm", "operator"].map(
    (name) => `build a.mvs --target ${name} --out ${name}`,
  ),
  ...[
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

try {
  writeFileSync(compose, composeOf(100));
  const ours = used("ours", program, allCommands);
  const theirs = used("other", other, allCommands);
  process.stdout.write(`${describeMachine()}, median of ${runs} rounds\n`);
  for (const [name, file] of [
    ["a program of one line", small],
    ["a production program", large],
    ["100 lines of Compose", compose],
  ]) {
    const round = () => [ours, theirs].map((one) => measure([one, "check", file]));
    // The first runs fill the caches. Only one run in five adds to an existing cache.
    const rounds = Array.from({ length: runs + 20 }, round).slice(20);
    const ratio = median(rounds.map(([own, earlier]) => own / earlier));
    const time = median(rounds.map(([own]) => own));
    process.stdout.write(
      `${name.padEnd(22)} ${time.toFixed(0)} ms; ${ratio.toFixed(2)} times the other release, ${verdict(ratio, 1.1)}\n`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
