/** Which checkouts may take over a Compose project that only the cluster's name has named. Git is real. */
import { execFileSync, spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import paths from "node:path";
import { afterAll, expect, test } from "vitest";
import { createMachine } from "../../../src/base/host/machine.ts";
import { Checkouts } from "../../../src/operate/apply/record/namesakes.ts";

const top = fs.realpathSync(fs.mkdtempSync(paths.join(tmpdir(), "milvusc-namesakes-")));
const env = { PATH: process.env.PATH, HOME: top, GIT_CEILING_DIRECTORIES: top };
afterAll(() => fs.rmSync(top, { recursive: true }));

const setUp = `commit() { git -C $1 -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m "$*"; }
for name in shop wiki job; do git init -q $name; commit $name 1; commit $name 2; done
git -C shop remote add origin git@example.com:team/Shop.git
git -C wiki remote add origin git@example.com:team/wiki.git
git -C job remote add origin https://token@example.com:8443/team/shop
git clone -q shop fork; git -C fork remote remove origin; commit fork 3
git clone -q --depth 1 "file://$PWD/fork" shallow
mkdir plain copy other; echo a >plain/compose.yaml; echo a >copy/compose.yaml; echo b >other/compose.yaml`;
execFileSync("sh", ["-ec", setUp], { cwd: top, env });

function open(name, compose = []) {
  const folder = paths.join(top, name);
  const origins = { placeOf: () => ({ source: { name: `${folder}/cluster.mvs` } }) };
  const read = (path) =>
    fs.existsSync(path) ? { text: fs.readFileSync(path, "utf8") } : undefined;
  const runGit = (words) => {
    const { status, stdout: output } = spawnSync("git", words, { env, encoding: "utf8" });
    return { status, output };
  };
  const project = {
    name: "dev",
    paths,
    folder,
    main: { path: `${folder}/compose.yaml`, text: "edited" },
    built: { resolved: { origins, deployment: { targets: { compose } } }, read },
    engine: { tools: { environment: { machine: createMachine("") } } },
  };
  return new Checkouts(project, { paths, runGit });
}

test.each([
  ["wiki", "shop", false],
  ["fork", "shop", true],
  ["shallow", "shop", true],
  ["shop", "shallow", true],
  ["job", "shop", true],
])("%s after %s: %s, also once that checkout is gone", (name, first, mayTakeOver) => {
  const recorded = open(first).describe();
  for (const folder of [recorded.folder, `${top}/gone`])
    expect(open(name).refuseNamesake([], { ...recorded, folder }, true).length === 0).toBe(
      mayTakeOver,
    );
});

test.each([
  ["copy", "plain", true],
  ["other", "plain", false],
  ["other", "shop", false],
  ["other", "renamed", true],
])("without Git, %s after %s: %s", (name, first, mayTakeOver) => {
  expect(open(name).refuseNamesake([], open(first).describe(), true).length === 0).toBe(
    mayTakeOver,
  );
});

test("a written project takes over, and deleted data has no owner", () => {
  const recorded = open("shop").describe();
  expect(open("wiki", [{ name: "project" }]).refuseNamesake([], recorded, true)).toEqual([]);
  expect(open("wiki").refuseNamesake([], recorded, false)).toEqual([]);
});

test.each([
  ["git clone -q ../shop .", "rm -rf .git; git clone -q ../wiki .", false],
  ["git clone -q ../shop .", "rm -rf .git; git clone -q ../fork .", true],
  ["git clone -q ../shop .", "rm -rf .git", true],
  ["git init -q", "commit -m first", true],
  ["git init -q; commit -m first", "commit --amend -m other", true],
])("in one folder, %s, and then %s: %s", (first, second, mayTakeOver) => {
  const cwd = fs.mkdtempSync(`${top}/workspace`);
  const commit =
    'commit() { git -c user.name=a -c user.email=a@example.com commit -q --allow-empty "$@"; }';
  const openAfter = (script) => {
    execFileSync("sh", ["-ec", `${commit}; ${script}`], { cwd, env });
    return open(paths.basename(cwd));
  };
  const recorded = openAfter(first).describe();
  expect(openAfter(second).refuseNamesake([], recorded, true).length === 0).toBe(mayTakeOver);
});
