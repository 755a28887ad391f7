/** A test file that no workflow runs breaks unnoticed. */

import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { imageJob, listJobs } from "../../scripts/gate/jobs.mjs";
import { listOracles } from "../../scripts/parts.mjs";
import { lines } from "../../src/catalog/version.ts";
import { program } from "../support/built.ts";

const root = join(import.meta.dirname, "../..");
const read = (path) => readFileSync(join(root, path), "utf8");
const linesOf = (tool, ...words) =>
  execFileSync(tool, words, { cwd: root, encoding: "utf8" }).trim().split("\n");

const [ci, weekly] = ["ci", "live"].map(
  (name) => parse(read(`.github/workflows/${name}.yml`)).jobs,
);
const commandsOf = (...jobs) => jobs.flatMap(({ steps }) => steps.flatMap(({ run }) => run ?? []));

function filesOfMode(mode, filters = "") {
  const list = `node node_modules/vitest/vitest.mjs list --mode ${mode} ${filters} --filesOnly --json`;
  return JSON.parse(linesOf("bash", "-c", list).join("")).map(({ file }) => relative(root, file));
}

test("CI or the gate runs each test file", { timeout: 300_000 }, () => {
  for (const part of ["quick", "slow", "oracles"])
    expect(commandsOf(...Object.values(ci))).toContainEqual(
      expect.stringContaining(`.ci/run ${part}`),
    );

  const selected = [
    ...filesOfMode("quick"),
    ...filesOfMode("slow"),
    ...filesOfMode("oracles", listOracles("all").join(" ")),
    ...[...listJobs("2.6", "2.6"), imageJob([])].map(({ file }) => file),
  ];
  const patterns = ["*.test.*", "*.spec.*", ":!*.snap", ":!fixtures"];
  const files = linesOf(
    "git",
    "ls-files",
    "--cached",
    "--others",
    "--exclude-standard",
    ...patterns,
  );

  expect(files).toContain("test/oracles/helm.test.ts");
  expect(files.filter((file) => !selected.includes(file))).toEqual([]);
});

test("the gate runs the part of each oracle that CI leaves out", () => {
  const condition = /withOracle\(\s*"helm"|MILVUSC_(?:HELM_CHART|OPERATOR_CRD)|skipIf\(isSample/;
  const partial = linesOf("git", "ls-files", "test/oracles/*.test.ts").filter((file) =>
    condition.test(read(file)),
  );
  const files = listJobs("2.6", "2.6").map(({ file }) => file);
  expect(partial).toContain("test/oracles/apply/guest.test.ts");
  expect(partial.filter((file) => !files.includes(file))).toEqual([]);
});

test("the weekly workflow runs the whole gate with three excuses, and the README on each series", () => {
  const gate = commandsOf(weekly.gate).find((command) => command.startsWith(".ci/release"));
  expect(gate.replace(/=[^']*/g, "")).toBe(
    ".ci/release --excuse 'argo-cd' --excuse 'operator-controller' --excuse 'milvus-backup'",
  );
  expect(weekly.readme.strategy.matrix.series).toEqual(lines.map(({ name }) => name));
});

test("no shard is missing", () => {
  for (const shards of Object.values(ci).flatMap(({ strategy }) =>
    strategy?.matrix.shard ? [strategy.matrix.shard] : [],
  ))
    expect(shards).toEqual(shards.map((_, index) => `${index + 1}/${shards.length}`));
});

test("the job `examples` builds each cluster for its own targets", { timeout: 300_000 }, () => {
  const cwd = mkdtempSync(join(tmpdir(), "milvusc-examples-"));
  cpSync(join(root, "examples"), join(cwd, "examples"), { recursive: true });
  const step = commandsOf(ci.examples).find((command) => command.includes("milvusc build"));
  const script = `milvusc() { node "$MILVUSC" "$@"; }\n${step}`;
  const env = { ...process.env, MILVUSC: program };
  execFileSync("bash", ["-eo", "pipefail", "-c", script], { cwd, env, stdio: "pipe" });

  const isBuilt = (path) => existsSync(join(cwd, "output/examples", path));
  const wanted = ["environments/dev/compose", "environments/prod/k8s", "gke/gke/helm"];
  expect([...wanted, "environments/prod/compose"].filter(isBuilt)).toEqual(wanted);
  rmSync(cwd, { recursive: true });
});
