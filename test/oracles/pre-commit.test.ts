/** pre-commit installs the hooks from a clone of this repository, and runs them. */
import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { isSample } from "../generator/runs.ts";
import { runAction } from "../support/action.ts";
import { command, commandOrThrow, lastOf } from "../support/command.ts";
import { compose } from "../view/support.ts";
import { type Availability, isThere, lastLines, oracleFolder, run, withOracle } from "./support.ts";
import { goodEdits, mistakes } from "./team-year.ts";

const version = "4.7.0";
const root = join(import.meta.dirname, "../..");
const good = "cluster dev standalone <\n  milvus 2.6.26\n>\n";
const bad = "cluster b standalone <\n  milvus: 2.6.26\n  expose client 127.0.0.1:19531\n>\n";

function findPreCommit(): Availability<string> {
  for (const tool of ["git", "npm"]) if (!isThere(tool)) return { reason: `${tool} is not there` };
  if (!existsSync(join(root, ".git"))) return { reason: "this is no clone" };
  if (isThere("pre-commit")) return { oracle: "pre-commit" };
  const folder = oracleFolder(`pre-commit-${version}`);
  const path = join(folder, "bin/pre-commit");
  if (existsSync(path)) return { oracle: path };
  if (!isThere("python3")) return { reason: "neither it nor python3 is there" };
  const made = run("python3", ["-m", "venv", folder], { timeoutSeconds: 120 });
  if (made.status !== 0) return { reason: `python3 -m venv: ${lastLines(made)}` };
  const words = ["install", "--quiet", `pre-commit==${version}`];
  const installed = run(join(folder, "bin/pip"), words, { timeoutSeconds: 300 });
  return installed.status === 0
    ? { oracle: path }
    : { reason: `pip install pre-commit: ${lastLines(installed)}` };
}

withOracle("pre-commit", findPreCommit, (preCommit) => {
  const work = mkdtempSync(join(oracleFolder(), "hooks-"));
  afterAll(() => rmSync(work, { recursive: true, force: true }), 300_000);
  const [milvuscRepository, fresh] = ["milvusc", "fresh"].map((name) => join(work, name)) as [
    string,
    string,
  ];
  const person = [
    "-c",
    "user.name=A",
    "-c",
    "user.email=a@example.com",
    "-c",
    "commit.gpgsign=false",
  ];
  const home = `PRE_COMMIT_HOME=${join(work, "home")}`;
  const git = (cwd: string, ...words: string[]) =>
    command(["env", home, "git", ...person, ...words], { cwd, timeoutSeconds: 600 });
  const milvusc = (...words: string[]) =>
    command([process.execPath, join(root, "dist/milvusc.js"), ...words], { cwd: fresh });
  const write = (name: string, text: string) => writeFileSync(join(fresh, name), text);

  /** A repository with all current files, committed or not. */
  async function snapshot(): Promise<string> {
    mkdirSync(milvuscRepository);
    const words = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"];
    const { output } = await commandOrThrow(words, { cwd: root });
    for (const path of output
      .split("\0")
      .filter((one) => existsSync(join(root, one)) && one !== "")) {
      mkdirSync(dirname(join(milvuscRepository, path)), { recursive: true });
      copyFileSync(join(root, path), join(milvuscRepository, path));
    }
    await git(milvuscRepository, "init", "--quiet");
    await git(milvuscRepository, "add", "--all");
    await git(milvuscRepository, "commit", "--quiet", "--message", "all");
    const { output: revision } = await git(milvuscRepository, "rev-parse", "HEAD");
    return revision.trim();
  }

  let revision: string;
  beforeAll(async () => {
    revision = await snapshot();
  }, 300_000);

  test("a file with an error stops the commit until it is fixed", async ({ task }) => {
    task.meta.cases = 5;
    mkdirSync(fresh);
    write(
      ".pre-commit-config.yaml",
      `repos:
  - repo: ${milvuscRepository}
    rev: ${revision}
    hooks:
      - id: milvusc-check
      - id: milvusc-check-yaml
      - id: milvusc-fmt
      - id: milvusc-build
        args: [good.mvs, --target, compose, --out, deploy]
`,
    );
    write("good.mvs", good);
    write("bad.mvs", bad);
    expect(
      (await milvusc("build", "good.mvs", "--target", "compose", "--out", "deploy")).isGood,
    ).toBe(true);
    await git(fresh, "init", "--quiet");
    await git(fresh, "add", "--all");
    await commandOrThrow(["env", home, preCommit, "install"], { cwd: fresh });

    const stopped = await git(fresh, "commit", "--message", "one");
    expect(stopped.isGood).toBe(false);
    const said = stopped.output + stopped.errors;
    expect(said).toMatch(/^milvusc check\.+Failed$/m);
    expect(said).toContain("error[unexpected-sign]");
    expect(said).toContain("┌─ bad.mvs:2:9\n2 │   milvus: 2.6.26\n  │         ━\n");
    expect(said).not.toContain("good.mvs");
    expect(said).toMatch(/^milvusc build\.+Passed$/m);
    expect((await git(fresh, "rev-parse", "HEAD")).isGood).toBe(false);

    expect((await milvusc("check", "--fix", "bad.mvs")).isGood).toBe(true);
    await git(fresh, "add", "--all");
    const all = await command(["env", home, preCommit, "run", "--all-files"], { cwd: fresh });
    expect(all.isGood, lastOf(all, 30)).toBe(true);
    expect((await git(fresh, "commit", "--message", "one")).isGood).toBe(true);

    // The file is not formatted, and the emitted files are out of date.
    write("good.mvs", good.replace("2.6.26", "2.6.27 ;"));
    await git(fresh, "add", "--all");
    const drifted = await git(fresh, "commit", "--message", "two");
    expect(drifted.isGood).toBe(false);
    const differing = drifted.output + drifted.errors;
    expect(differing).toMatch(/^milvusc check\.+Passed$/m);
    expect(differing).toMatch(/^milvusc fmt\.+Failed$/m);
    expect(differing).toContain("Run `milvusc build good.mvs --target compose --out deploy`");
    expect(readFileSync(join(fresh, "good.mvs"), "utf8")).toBe(good.replace("2.6.26", "2.6.27"));
    await milvusc("build", "good.mvs", "--target", "compose", "--out", "deploy");
    await git(fresh, "add", "--all");
    const second = await git(fresh, "commit", "--message", "two");
    expect(second.isGood, lastOf(second, 30)).toBe(true);
  }, 900_000);

  test("a Compose file with an error stops the commit, and other YAML does not", async () => {
    write("docker-compose.yml", compose.replace("ENDPOINTS=meta", "ENDPOINTS=localhost"));
    write("values.yaml", "replicas: 2\n");
    await git(fresh, "add", "--all");
    const stopped = await git(fresh, "commit", "--message", "yaml");
    expect(stopped.isGood).toBe(false);
    expect(stopped.output + stopped.errors).toContain("error[loopback-external]");
    write("docker-compose.yml", compose);
    await git(fresh, "add", "--all");
    const passed = await git(fresh, "commit", "--message", "yaml");
    expect(passed.isGood, lastOf(passed, 30)).toBe(true);
  }, 120_000);

  test("in a repository of YAML, the hook fails for what can lose data, without any arguments", async () => {
    const shop = join(work, "shop");
    cpSync(join(root, "fixtures/repository"), shop, { recursive: true });
    const hooked = async (args: string, ...files: string[]) => {
      const hooks = `[{ id: milvusc-check-yaml, args: [${args}] }]`;
      const config = `repos: [{ repo: ${milvuscRepository}, rev: ${revision}, hooks: ${hooks} }]\n`;
      writeFileSync(join(shop, ".pre-commit-config.yaml"), config);
      await git(shop, "add", "--all");
      return await command(["env", home, preCommit, "run", ...files], { cwd: shop });
    };
    await git(shop, "init", "--quiet");
    const failed = await hooked("", "--all-files");
    expect(failed.isGood, lastOf(failed, 30)).toBe(false);
    expect(failed.output).toMatch(/^milvusc check \(YAML\)\.+Failed$/m);
    expect(failed.output).toMatch(/warning\[unmounted-data\].*= risk: may cause data loss/s);
    expect(failed.output).not.toMatch(/no-milvus|third_party|missing-restart-policy|tmpl/);
    const alone = await hooked("", "--files", "charts/wiki/values.tmpl.yaml");
    expect([alone.isGood, alone.output.includes("no-milvus")]).toEqual([true, false]);
    expect((await hooked("--fail-on, data", "--all-files")).isGood).toBe(false);
  }, 300_000);

  /** The blocks of the manual's page, with the address and the commit that it tells the reader to fill in. */
  async function recipesWith(words: string, path = "docs/existing/hooks-and-ci.md") {
    const page = readFileSync(join(root, path), "utf8")
      .replaceAll("https://git.example.com/tools/milvusc.git", `file://${milvuscRepository}`)
      .replaceAll("https://git.example.com/tools/milvusc", milvuscRepository)
      .replaceAll("COMMIT", revision);
    const blocks = [...page.matchAll(/^```\w+\n(.*?)^```/gms)].map(([, text]) => text);
    return blocks.filter((text) => text.includes(words));
  }

  /** A new repository after `milvusc init` and `milvusc build`, and a shell in it. */
  async function starter(name: string, create = "milvusc init") {
    const folder = join(work, name);
    mkdirSync(folder);
    const prelude = `set -e; milvusc() { node '${join(root, "dist/milvusc.js")}' "$@"; }
      commit() { git add --all; git ${person.join(" ")} commit --quiet --message more; }`;
    const shell = async (lines: string) => {
      const ended = await command(["env", home, "bash", "-c", `${prelude}\n${lines}`], {
        cwd: folder,
        timeoutSeconds: 600,
      });
      return { ...ended, text: ended.output + ended.errors };
    };

    const built = await shell(`git init --quiet; ${create}; milvusc build`);
    expect(built.isGood, built.text).toBe(true);
    return { folder, shell };
  }

  test("each configuration of the manual passes after `init` and `build`", async () => {
    const recipes = await recipesWith("repos:");
    expect(recipes).toHaveLength(2);

    for (const [index, recipe] of recipes.entries()) {
      const { folder, shell } = await starter(`recipe-${index}`);
      // The starter's output is committed, for which the manual adds a hook.
      const isForProgram = recipe.includes("milvusc-fmt");
      writeFileSync(
        join(folder, ".pre-commit-config.yaml"),
        isForProgram ? `${recipe}      - id: milvusc-build\n` : recipe,
      );
      const first = await shell(`${preCommit} install; commit`);
      expect(first.isGood, first.text).toBe(true);
      expect(first.text).not.toContain("Skipped");
      if (!isForProgram) continue;

      const stale = await shell(
        "sed -i.old 's/^>/  config { log.level warn }\\n>/' cluster.mvs; rm *.old; milvusc fmt cluster.mvs; commit",
      );
      expect(stale.isGood).toBe(false);
      expect(stale.text.split("\n").length, stale.text).toBeLessThan(20);

      const updated = await shell(`${/Run `(.*?)`/.exec(stale.text)?.[1]}; commit`);
      expect(updated.isGood, updated.text).toBe(true);
    }
  }, 900_000);

  test("the YAML hook checks a commit that only deletes a file", async () => {
    const [recipe] = await recipesWith("id: milvusc-check-yaml");
    const { folder, shell } = await starter("deletion");
    const ports = `ports: ["\${ADDRESS:-0.0.0.0}:19530:19530"]`;
    mkdirSync(join(folder, "db"));
    writeFileSync(join(folder, ".pre-commit-config.yaml"), recipe);
    writeFileSync(join(folder, "db/compose.yaml"), compose.replace(/ports: \["127.*/, ports));
    writeFileSync(join(folder, "db/.env"), "ADDRESS=127.0.0.1\n");

    const { text } = await shell(
      `rm -f .gitignore; commit; ${preCommit} install; rm db/.env; commit`,
    );
    expect(text).toContain("warning[missing-authorization]");
  }, 900_000);

  test("the hooks pass a README at once, and find a note that is an input, and a program in a subfolder", async () => {
    const [recipe] = await recipesWith("id: milvusc-check-yaml");
    const { folder, shell } = await starter("notes");
    const config = `${recipe}      - id: milvusc-build\n`;
    writeFileSync(join(folder, ".pre-commit-config.yaml"), config);
    writeFileSync(
      join(folder, "db.yaml"),
      compose.replace('ports: ["127', "env_file: [notes.txt]\n    $&"),
    );

    const passed = await shell(`mkdir sub; mv cluster.mvs compose.yaml data-check.yaml sub
      milvusc build sub/cluster.mvs; echo TZ=UTC >notes.txt; commit
      ${preCommit} install; echo Shop >README.md; commit`);
    expect(passed.isGood, passed.text).toBe(true);
    expect(passed.text).toMatch(
      /^milvusc diff\.+Passed\n- hook id.*\n- duration.*\nmilvusc build/m,
    );

    const { text } = await shell("echo ETCD_ROOTPATH=other >notes.txt; commit");
    expect(text).toMatch(/^milvusc diff\.+Failed$/m);
  }, 900_000);

  test("a team's year with the manual's program and hooks, through each way in", async ({
    task,
  }) => {
    const environments = "docs/configure/environments.md";
    const [program] = await recipesWith("extends base", environments);
    const [hooks] = await recipesWith("id: milvusc-fmt");
    const [forCi] = await recipesWith("--from-ref");
    const [, ignored] = /add `(.+)` to `\.gitignore`/.exec(
      readFileSync(join(root, "docs/configure/repository.md"), "utf8"),
    );
    writeFileSync(join(work, "year.mvs"), program);
    const { folder, shell } = await starter("year", "cp ../year.mvs cluster.mvs");
    writeFileSync(join(folder, ".pre-commit-config.yaml"), hooks);

    const first = await shell(`echo ${ignored} >.gitignore; git switch --quiet --create main
      git init --quiet --bare --initial-branch main ../origin; git remote add origin ../origin
      ${preCommit} install --hook-type pre-commit --hook-type pre-push
      commit; git push --quiet origin main; git clone --quiet ../origin ../runner`);
    expect(first.isGood, first.text).toBe(true);

    const inCi = forCi.replace(/^pre-commit/m, preCommit);
    const prepare = async (lines) => {
      const { isGood, text } = await shell(
        `git() { command git ${person.join(" ")} "$@"; }\n${lines}`,
      );
      expect(isGood, text).toBe(true);
      return text.trim();
    };

    /** Takes the edit from a laptop to a merged pull request, past the hooks that stop it. */
    async function tryEachWay(old, now, isShort) {
      await prepare("git switch --quiet --force-create edit origin/main");
      const text = readFileSync(join(folder, "cluster.mvs"), "utf8");
      expect(text).toMatch(old);
      writeFileSync(join(folder, "cluster.mvs"), text.replace(old, now));

      const commit = await shell("commit");
      if (!commit.isGood) await prepare("git commit --quiet --no-verify --message edit");
      if (isShort) return [["commit", commit]];

      // The branch is pushed while another one is checked out, and its base has moved on.
      await prepare(`git switch --quiet --detach origin/main; echo note >>notes.md; git add notes.md
        git commit --quiet --no-verify --message note; git push --quiet --no-verify origin HEAD:main`);
      const push = await shell("git push --quiet origin edit");

      const base = await prepare(`git push --quiet --no-verify origin edit; cd ../runner
        git fetch --quiet; git switch --quiet --detach origin/edit; git rev-parse origin/main`);
      const range = await shell(`cd ../runner; ${inCi}`);

      await prepare(`cd ../runner; git switch --quiet --detach origin/main
        git merge --quiet --no-ff --no-edit origin/edit; git push --quiet --force origin HEAD:refs/pull/1/merge`);
      const merge = await shell(`cd ../runner; ${inCi}`);

      const action = (event) =>
        runAction(join(work, "runner"), {
          "inputs.diff": ".",
          "inputs.strict": "true",
          "github.event_name": event,
          "github.ref": "refs/heads/main",
          "github.event.before": base,
          "github.event.pull_request.base.sha": base,
          "github.event.repository.default_branch": "main",
        });
      const ways = {
        commit,
        push,
        range,
        merge,
        pullRequest: action("pull_request"),
        pushed: action("push"),
      };

      await prepare(`rm -rf ../shallow; git clone --quiet --depth 1 file://${join(work, "origin")} ../shallow
        git push --quiet --no-verify origin :edit; cd ../shallow
        git fetch --quiet --depth 1 origin refs/pull/1/merge; git switch --quiet --detach FETCH_HEAD`);
      const shallow = await shell(`cd ../shallow; ${inCi}`);
      expect
        .soft([shallow.isGood, shallow.text])
        .toEqual([false, expect.stringContaining("--unshallow")]);

      task.meta.cases = (task.meta.cases ?? 0) + Object.keys(ways).length + 1;
      return Object.entries(ways);
    }

    // All ways run the same commands. In CI, these edits take each way, and the others only meet the commit's hooks.
    const onEachWay = ["staging", "a misspelt key", "another bucket"];
    const isShort = (name) => isSample && !onEachWay.includes(name);

    for (const [name, old, now] of goodEdits) {
      for (const [way, { isGood, text }] of await tryEachWay(old, now, isShort(name)))
        expect.soft(isGood, `${name}, ${way}\n${text}`).toBe(true);

      const from = isShort(name) ? "." : "../runner";
      await prepare(`git -C ${from} push --quiet --no-verify origin HEAD:main; git fetch --quiet
        git switch --quiet --detach origin/main; milvusc build; git status --short | wc -l | grep -qw 0`);
    }

    // Nobody can forget a build, and a colleague's clone has no output for the hooks to rely on.
    expect(await prepare(`git ls-files ${ignored}; rm -r ${ignored}`)).toBe("");
    for (const [name, old, now, report] of mistakes)
      for (const [way, { isGood, text }] of await tryEachWay(old, now, isShort(name)))
        expect
          .soft([isGood, text], `${name}, ${way}`)
          .toEqual([false, expect.stringMatching(report)]);

    const forAll = await shell(`cd ../runner; ${preCommit} run --all-files milvusc-diff`);
    expect(forAll.text).toContain(`In CI, run \`${forCi.trim()}\``);
  }, 1_800_000);

  test("the manual's commands for CI pass after `init` and `build`", async () => {
    const [commands] = await recipesWith("--against origin/main", "docs/existing/hooks-and-ci.md");
    const { shell } = await starter("any-ci");

    const ran = await shell(`commit; git update-ref refs/remotes/origin/main HEAD\n${commands}`);
    expect(ran.isGood, ran.text).toBe(true);
  }, 120_000);

  // It builds milvusc from Git once more, as the first test does.
  test.skipIf(isSample)(
    "the manual's hook works without pre-commit",
    async () => {
      const [[install], [hook]] = [
        await recipesWith("npm install --save-dev"),
        await recipesWith("#!/bin/sh"),
      ];
      const { folder, shell } = await starter("plain-hook");
      writeFileSync(join(folder, ".git/hooks/pre-commit"), hook, { mode: 0o755 });

      const first = await shell(
        `echo {} >package.json; echo node_modules >>.gitignore\n${install}commit`,
      );
      expect(first.isGood, first.text).toBe(true);

      writeFileSync(join(folder, "bad.mvs"), bad);
      const stopped = await shell("commit");
      expect([stopped.isGood, stopped.text]).toEqual([
        false,
        expect.stringContaining("error[unexpected-sign]"),
      ]);
    },
    900_000,
  );
});
