/**
 * Measures the hooks against `check`, and against another release: `node bench/hook.mjs [OTHER/dist/milvusc.js]`.
 * A figure is the median CPU time, with that of Git, and without pre-commit's.
 */
import { appendFileSync, cpSync, readFileSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { parse } from "yaml";
import { composeOf, count, describeMachine, median, verdict } from "./lib.mjs";
import { cpuTime, git, repository, root, write } from "./repositories.mjs";

const other = process.argv.slice(2).find((word) => word.endsWith(".js"));
const hooks = parse(readFileSync(new URL("../.pre-commit-hooks.yaml", import.meta.url), "utf8"));
const wordsOf = (id) =>
  hooks
    .find((hook) => hook.id === id)
    .entry.split(" ")
    .slice(1);

function commitAndEdit(folder, file) {
  git(folder, "init", "--quiet");
  git(folder, "add", "--all");
  git(folder, "commit", "--quiet", "--message", "more");
  appendFileSync(join(root, folder, file), "\n");
  git(folder, "add", "--all");
}

function compare(title, folder, file, limit) {
  commitAndEdit(folder, file);
  const hook = file.endsWith(".mvs")
    ? wordsOf("milvusc-check")
    : [...wordsOf("milvusc-check-yaml"), file];

  // The first round fills the code cache.
  const rounds = Array.from({ length: count("runs", 9) + 1 }, () =>
    [hook, ["check", "."]].map((words) => cpuTime(folder, words)),
  ).slice(1);
  const time = Math.round(median(rounds.map(([ofHook]) => ofHook)));
  const ratio = median(rounds.map(([ofHook, ofCheck]) => ofHook / ofCheck));
  const end = limit === undefined ? "" : `, ${verdict(ratio, limit)}`;
  process.stdout.write(`${title.padEnd(38)} CPU ${time} ms, ${ratio.toFixed(2)} x check .${end}\n`);
}

/** The yardstick is `check` of the small file in the folder `compose`. */
function compareUnrelated(folder, id, ...more) {
  const words = [...wordsOf(id), ...more];
  const rounds = Array.from({ length: count("runs", 9) + 1 }, () => ({
    hook: cpuTime(folder, words),
    check: cpuTime("compose", ["check", "compose.yaml"]),
    before: other && cpuTime(folder, words, resolve(other)),
  })).slice(1);

  const time = Math.round(median(rounds.map(({ hook }) => hook)));
  const ratioTo = (key) => median(rounds.map((round) => round.hook / round[key]));
  const figures = [
    `CPU ${time} ms`,
    `${ratioTo("check").toFixed(2)} x check of one file, ${verdict(ratioTo("check"), 1.5)}`,
    ...(other ? [`${ratioTo("before").toFixed(2)} x the other release`] : []),
  ];
  process.stdout.write(`${`a README among 300: ${id}`.padEnd(38)} ${figures.join(", ")}\n`);
}

try {
  process.stdout.write(`${describeMachine()}\n`);
  write("program/cluster.mvs", "cluster dev standalone < milvus 2.6.27; expose etcd 2379 >\n");
  compare("a program", "program", "cluster.mvs", 2);

  write("compose/compose.yaml", composeOf(100));
  compare("a Compose file", "compose", "compose.yaml", 2);

  cpSync(new URL("../fixtures/inputs/manifests", import.meta.url), join(root, "manifests"), {
    recursive: true,
  });
  compare("one of several manifests", "manifests", "etcd.yaml", 2);

  repository("notes", 300);
  write("notes/README.md", "# Notes\n");
  commitAndEdit("notes", "README.md");
  compareUnrelated("notes", "milvusc-check-yaml", "README.md");
  compareUnrelated("notes", "milvusc-diff", "--fail-on", "data");

  write("notes/cluster.mvs", "cluster dev standalone < milvus 2.6.27 >\n");
  commitAndEdit("notes", "README.md");
  compareUnrelated("notes", "milvusc-check", ".");

  const [deployment] = repository("large", 5000);
  compare("an unrelated YAML file among 5,000", "large", "team1/service21/215.yaml");
  compare("a deployment among 5,000 files", "large", deployment);
} finally {
  rmSync(root, { recursive: true });
}
