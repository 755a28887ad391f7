/** A failed call of Git or of a renderer, and a history that Git does not have, never give an all-clear. */
import { execSync } from "node:child_process";
import { chmodSync, symlinkSync } from "node:fs";
import { delimiter, join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { createNodeHost } from "../../../src/base/host/node.ts";
import { trustedPath } from "../../../src/base/host/programs.ts";
import { run } from "../../../src/cli/run.ts";
import { withoutNoise } from "../../../src/review/repository/render/noise.ts";
import { createRepository } from "../../support/repository.ts";
import { chart } from "./own-chart.ts";
import { application, compose, resource } from "./support.ts";

const repositories = [];
afterEach(() => {
  vi.unstubAllEnvs();
  for (const { remove } of repositories.splice(0)) remove(".");
});

function committed(files) {
  const repository = createRepository();
  repositories.push(repository);
  for (const [path, text] of Object.entries(files)) repository.write(path, text);
  repository.commit();
  return repository;
}

const gate = (path = ".", ref = "main") => [
  "diff",
  path,
  "--against",
  ref,
  "--fail-on",
  "unchecked",
];
const program = (name, out) =>
  `cluster ${name} standalone < milvus 2.6.27; target compose { out "${out}" } >`;

/** `answer` gets the real call of Git as a function, and its words. */
async function runIn(folder, words, answer = (real) => real()) {
  let text = "";
  const print = (more) => {
    text += more;
  };
  const before = process.cwd();
  process.chdir(folder);
  try {
    const host = createNodeHost();
    const real = host.runGit;
    const runGit = (...call) => answer(() => real(...call), call[0]);
    return `${await run(words, Object.assign(host, { runGit, writeOutput: print, writeError: print }))} ${text}`;
  } finally {
    process.chdir(before);
  }
}

test.each([".", "db/moved.yaml", "app/compose.yaml", "c.mvs"])(
  "diff %s is an error if any one call of Git fails",
  async (path) => {
    // After a failure of Git, milvusc would also name the folders that npm has added to the PATH.
    vi.stubEnv("PATH", trustedPath(process.env.PATH ?? "", []));
    const { top, git, write, move, commit } = committed({
      "db/milvus.yaml": resource,
      "app/compose.yaml": compose,
      "c.mvs": "cluster a standalone < milvus 2.6.27 >",
      ".gitignore": "local\n",
    });
    write("app/compose.yaml", `${compose}: [`);
    commit();
    git("branch", "topic");
    write("README.md", "main moves on");
    commit();
    git("checkout", "--quiet", "topic");
    write("app/compose.yaml", compose);
    write("local/notes.yaml", "a: b");
    move("db/milvus.yaml", "db/moved.yaml");
    const answers = [];
    expect(await runIn(top, gate(path), (real) => answers[answers.push(real()) - 1])).toMatch(
      /^0 .*nothing changes|^0 .*no change/s,
    );
    expect(answers.length).toBeGreaterThan(10);
    // Some commands say "nothing found" with 1, so that code must not hide an error.
    for (const status of [1, 128])
      for (const failing of answers.keys()) {
        const replayed = answers.with(failing, { status, output: "", errors: "fatal: injected\n" });
        expect(await runIn(top, gate(path), () => replayed.shift()), `call ${failing}`).toMatch(
          /^1 milvusc: `git [\w-]+` failed: injected\n$/,
        );
      }
  },
);

const overlay = {
  "base/milvus.yaml": resource,
  "web/app.yaml": application,
  "kustomization.yaml":
    "resources: [base/milvus.yaml, web/app.yaml]\nnamespace: one\ncommonAnnotations: {team: a}\n",
};

test.each([
  ["kustomize", overlay, "kustomization.yaml", "one", "two", 1],
  ["kustomize", overlay, "kustomization.yaml", "team: a", "team: b", 1],
  ["kustomize", overlay, "web/app.yaml", "1.4", "1.5", 0],
  ["kustomize", overlay, "base/milvus.yaml", "spec:", "spec: # A comment.", 0],
  ["helm", chart, "chart/values.yaml", "false", "true", 1],
  ["helm", chart, "chart/Chart.yaml", "1.0.0", "1.0.1", 0],
])("any one failed call of %s is reported (%#)", async (tool, files, path, from, to, exit) => {
  const { edit, milvusc } = committed(files);
  // The comment differs in each output, so that a chart is rendered twice.
  const script = `#!/bin/sh\nread left <"$0.left"\necho $((left - 1)) >"$0.left"\necho "# $left"\necho '${resource}'\n[ "$left" != 0 ]\n`;
  const tools = committed({ [tool]: script });
  chmodSync(join(tools.top, tool), 0o755);
  vi.stubEnv("PATH", tools.top + delimiter + process.env.PATH);
  edit(path, from, to);
  for (const call of tool === "helm" ? [0, 1, 2, 3] : [0, 1]) {
    tools.write(`${tool}.left`, `${call}\n`);
    const said = await milvusc(...gate());
    expect(said).toMatch(new RegExp(`^${exit} .*\`${tool} \\w+\` failed`, "s"));
    expect(said).not.toContain("nothing changes");
  }
});

test("a repository without Milvus passes, whatever mistakes its other files have", async () => {
  const { write, milvusc } = committed({
    "web/app.yaml": application.replace(/"shop.*/, "{ name }}]"),
  });
  write("README.md", "A note.");
  expect(await milvusc(...gate())).toMatchSnapshot();
  expect(await milvusc(...gate("web"))).toMatchSnapshot();
});

test("renders of different lengths are not stable", () => {
  expect(withoutNoise([["a: 1", "a: 1\nb: 2"]])).toBeUndefined();
  expect(withoutNoise([["a: 1\nb: 2", "a: 1"]])).toBeUndefined();
});

test("a build takes a cluster for renamed if Git refuses to tell", async () => {
  const { top, write, remove, commit, milvusc } = committed({ "old.mvs": program("shop", "one") });
  await milvusc("build", "old.mvs");
  commit();
  remove("old.mvs");
  write("new.mvs", program("store", "two"));
  const refusal = {
    status: 128,
    output: "",
    errors: "fatal: detected dubious ownership in repository\n",
  };
  expect(await runIn(top, ["build", "new.mvs"], () => refusal)).toMatch(/^1 .*shop/s);
});

describe("what `git diff` does not show", () => {
  test.each(["--assume-unchanged", "--skip-worktree"])("an edit behind %s", async (flag) => {
    const { git, edit, milvusc } = committed({ "milvus.yaml": resource });
    git("update-index", flag, "milvus.yaml");
    expect(await milvusc(...gate())).toMatch(/^0 .*nothing changes/);
    edit("milvus.yaml", "photos", "images");
    expect(await milvusc(...gate())).toMatch(/^1 .*images/s);
  });

  test.each([".", "milvus.yaml"])("a lost object, for %s", async (path) => {
    const { git, edit, remove, milvusc } = committed({ "milvus.yaml": resource });
    const id = String(git("rev-parse", "main:milvus.yaml")).trim();
    remove(`.git/objects/${id.slice(0, 2)}/${id.slice(2)}`);
    edit("milvus.yaml", "photos", "images");
    git("add", ".");
    const said = await milvusc(...gate(path));
    expect(said).toMatch(/^1 milvusc: Git /);
    expect(said.replace(/\b[0-9a-f]{7,}\b/g, "HASH")).toMatchSnapshot();
  });

  test("a raised submodule that .gitmodules ignores", async () => {
    const { top, git, milvusc } = committed({
      "milvus.yaml": resource,
      ".gitmodules": '[submodule "v"]\npath = vendor\nurl = ../v\nignore = all\n',
    });
    execSync("mkdir vendor", { cwd: top });
    git("update-index", "--add", "--cacheinfo", `160000,${"a".repeat(40)},vendor`);
    expect(await milvusc(...gate())).toMatchSnapshot();
  });

  test.each([
    ["db", 1],
    ["db/milvus.yaml", 1],
    ["web", 0],
  ])("a removed link to %s", async (target, exit) => {
    const { top, commit, remove, milvusc } = committed({
      "db/milvus.yaml": resource,
      "web/app.yaml": application,
    });
    symlinkSync(target, join(top, "enabled"));
    commit();
    remove("enabled");
    expect(await milvusc(...gate())).toMatch(new RegExp(`^${exit} .*enabled`, "s"));
  });

  test("an edit in a folder that both sides exclude", async () => {
    const { edit, milvusc } = committed({
      "a/milvus.yaml": resource,
      "b/milvus.yaml": resource,
      ".milvusc.yaml": "exclude: [b/]",
    });
    edit("b/milvus.yaml", "photos", "images");
    expect(await milvusc(...gate())).toMatchSnapshot();
  });
});

test.each([
  ["the merge base", "--no-single-branch", "origin/main"],
  ["the branch", "--single-branch", "origin/main"],
  ["a version without errors", "--single-branch", "HEAD"],
])("a shallow clone lacks %s, and the printed command brings it", async (_, branches, ref) => {
  const { top, git, edit, write, commit } = committed({ "milvus.yaml": resource });
  git("branch", "topic");
  edit("milvus.yaml", "photos", "images");
  commit();
  git("checkout", "--quiet", "topic");
  write("milvus.yaml", `${resource}: [`);
  commit();
  git("clone", "--quiet", "--depth=1", branches, `file://${top}`, "clone");
  write("clone/milvus.yaml", resource);
  const clone = join(top, "clone");
  const [, command] = /^1 .*shallow.*`(git fetch .*?)`/s.exec(await runIn(clone, gate(".", ref)));
  execSync(command, { cwd: clone, stdio: "pipe" });
  expect(await runIn(clone, gate(".", ref))).toMatch(/^0 /);
});
