/** A test file that no workflow runs breaks unnoticed. Vitest says which files each command of a workflow selects. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";

const root = join(import.meta.dirname, "..");
const read = (path) => readFileSync(join(root, path), "utf8");
const linesOf = (program, ...words) =>
  execFileSync(program, words, { cwd: root, encoding: "utf8" }).trim().split("\n");

/** The workflows do not set up these tools, so their tests run only by hand. */
const toolsByHand = ["argo-cd", "kubernetes-node", "milvus-backup", "operator-controller"];

/** The commands that hand their further words to Vitest, with its mode. */
const modes = {
  ".ci/run quick": "quick",
  ".ci/run slow": "slow",
  ".ci/oracles": "oracles",
  "npm run test:oracles --": "oracles",
  "npm run test:live --": "live",
};

const jobs = ["ci", "live"].flatMap((name) =>
  Object.values(parse(read(`.github/workflows/${name}.yml`)).jobs),
);

function selectedBy(command) {
  const [start, mode] = Object.entries(modes).find(([words]) => command.startsWith(words)) ?? [];
  if (start === undefined) return [];

  const filters = command.slice(start.length).replace(/ --shard=\S+| -t \S+/g, "");
  const list = `node node_modules/vitest/vitest.mjs list --mode ${mode} ${filters} --filesOnly --json`;
  return JSON.parse(linesOf("sh", "-c", list).join("")).map(({ file }) => relative(root, file));
}

test("a workflow runs each test file", { timeout: 300_000 }, () => {
  const selected = jobs.flatMap(({ steps }) => steps.flatMap(({ run = "" }) => selectedBy(run)));
  const files = linesOf(
    "git",
    "ls-files",
    "--cached",
    "--others",
    "--exclude-standard",
    "*.test.*",
    "*.spec.*",
    ":!fixtures",
  );

  expect(files).toContain("test/oracles/helm.test.ts");
  expect(files.filter((file) => !selected.includes(file))).toEqual([]);
});

test("any other missing tool fails a workflow", () => {
  const weekly = jobs.find(({ steps }) => steps.some(({ run }) => run?.startsWith(".ci/oracles")));
  expect(weekly.env).toHaveProperty("MILVUSC_SKIP");
  expect(jobs.flatMap(({ env }) => env?.MILVUSC_SKIP?.split(",") ?? []).sort()).toEqual(
    toolsByHand,
  );
});

test("no shard is missing", () => {
  for (const shards of jobs.map(({ strategy }) => strategy?.matrix.shard).filter(Boolean))
    expect(shards).toEqual(shards.map((_, index) => `${index + 1}/${shards.length}`));
});
