/** Which checkouts may take over a Compose project. Git is real. */
import { execFileSync, spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import paths from "node:path";
import { afterAll, expect, test } from "vitest";
import { createMachine } from "../../../src/base/host/machine.ts";
import { createNodeHost } from "../../../src/base/host/node.ts";
import { Checkouts } from "../../../src/operate/cluster/docker/namesakes.ts";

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
mkdir plain other shop/prod shop/staging fork/staging
for folder in plain shop shop/prod shop/staging fork/staging; do echo 'cluster dev standalone <>' >$folder/cluster.mvs; done
cp shop/prod/cluster.mvs shop/prod/test.mvs
git -C shop worktree add -q ../worktree; cp -R shop/prod shop/staging worktree`;
execFileSync("sh", ["-ec", setUp], { cwd: top, env });

const written = [{ name: "project" }];

function open(name, compose = []) {
  const program = paths.join(top, name, name.endsWith(".mvs") ? "" : "cluster.mvs");
  const folder = paths.dirname(program);
  const origins = { placeOf: () => ({ source: { name: program } }) };
  const runGit = (words) => {
    const { status, stdout: output } = spawnSync("git", words, { env, encoding: "utf8" });
    return { status, output };
  };
  const resolved = { origins, deployment: { targets: { compose } } };
  const files = { project: "dev", resolved, main: `${folder}/compose.yaml`, folder };
  return new Checkouts(files, { ...createNodeHost(), runGit }, createMachine(""));
}

test.each([
  ["wiki", "shop", false],
  ["fork", "shop", true],
  ["shallow", "shop", true],
  ["shop", "shallow", true],
  ["job", "shop", true],
])("%s after %s: %s, also once that checkout is gone", (name, first, mayTakeOver) => {
  const recorded = open(first).describe([]);
  for (const folder of [recorded.folder, `${top}/gone`])
    expect(open(name).findNamesake([], { ...recorded, folder }) === undefined).toBe(mayTakeOver);
});

test.each([
  ["other", "plain", false],
  ["other", "shop", false],
  ["other", "renamed", true],
  ["other", "plain/moved.mvs", true],
])("without Git, %s after %s: %s", (name, first, mayTakeOver) => {
  expect(open(name).findNamesake([], open(first).describe([])) === undefined).toBe(mayTakeOver);
});

test.each([
  ["wiki", "shop", false],
  ["shop/staging", "shop/prod", false],
  ["shop/prod/test.mvs", "shop/prod", false],
  ["worktree/staging", "shop/prod", false],
  ["worktree/prod", "shop/prod", true],
  // There, the program has moved.
  ["fork/staging", "shop/prod", true],
  ["other", "plain", false],
  ["other", "shop", false],
  ["other", "renamed", true],
])("with a written project, %s after %s: %s", (name, first, mayTakeOver) => {
  expect(open(name, written).findNamesake([], open(first).describe([])) === undefined).toBe(
    mayTakeOver,
  );
});

test("a program that only inherits the name of the project stands beside ours", () => {
  fs.writeFileSync(`${top}/shop/prod/live.mvs`, "cluster live standalone extends base <>");
  const recorded = { ...open("shop/prod/live.mvs").describe([]), cluster: "live" };
  expect(open("shop/staging", written).findNamesake([], recorded)).toBeDefined();
});

test("a repository that had no commit at the first `apply` may be renamed", () => {
  execFileSync("git", ["init", "-q", "young"], { cwd: top, env });
  const recorded = open("young").describe([]);
  expect(open("shop", written).findNamesake([], recorded)).toBeDefined();
  fs.renameSync(`${top}/young`, `${top}/older`);
  expect(open("older", written).findNamesake([], recorded)).toBeUndefined();
});

test("a record of 0.11 tells two programs apart, also once its checkout is gone", () => {
  execFileSync("sh", ["-ec", "git clone -q shop build; mkdir build/prod"], { cwd: top, env });
  const { folder, file, marks } = open("build/prod").describe([]);
  fs.rmSync(`${top}/build`, { recursive: true });

  const namesakes = ["shop/prod", "shop/staging"].map((name) =>
    open(name, written).findNamesake([], { folder, file, marks }),
  );
  expect(namesakes).toEqual([undefined, expect.stringContaining("shop/prod/cluster.mvs")]);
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
  const recorded = openAfter(first).describe([]);
  expect(openAfter(second).findNamesake([], recorded) === undefined).toBe(mayTakeOver);
});

test.each([
  ["fork", "shop", true],
  ["worktree/prod", "shop/prod", true],
  ["worktree/staging", "shop/prod", false],
  ["wiki", "shop", false],
  ["other", "renamed", false],
])("%s is a clone of %s, and may have changed its project: %s", (name, first, isClone) => {
  expect(open(name).isCloneOf(open(first).describe([]))).toBe(isClone);
});
