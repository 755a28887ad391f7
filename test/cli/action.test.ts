/** The GitHub Action: runs the shell scripts of its steps as a runner does. */

import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { handWritten } from "../review/changes/support.ts";
import { program } from "../support/built.ts";
import { linesWith } from "../support/printed.ts";

const root = join(import.meta.dirname, "../..");
const action = parse(readFileSync(join(root, "action.yml"), "utf8"));
const inputs: Record<string, { description?: string; default?: string }> = action.inputs;
const steps: {
  name?: string;
  uses?: string;
  run?: string;
  shell?: string;
  env?: Record<string, string>;
}[] = action.runs.steps;

test("has the form of a composite action", () => {
  expect(action.runs.using).toBe("composite");
  expect(Object.keys(inputs)).toEqual([
    "files",
    "strict",
    "as",
    "diff",
    "fail-on",
    "target",
    "render",
    "fail-on-risk",
  ]);
  for (const input of Object.values(inputs)) expect(input.description).toBeTypeOf("string");
  for (const { uses, run, shell } of steps) {
    expect(uses === undefined).toBe(run !== undefined);
    if (run !== undefined) expect(shell).toBe("bash");
    // A tag can be moved to other code, a commit cannot.
    expect(uses ?? "").toMatch(/^(?:[^@]+@[0-9a-f]{40})?$/);
    // Inputs are data and never become part of a script.
    expect(run ?? "").not.toContain("${{");
  }
});

test("selects the Node.js that milvusc requires, and gives the job its own back", () => {
  const { engines } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const setup = steps.find(({ uses }) => uses?.startsWith("actions/setup-node@"));
  expect(`>=${setup.with["node-version"]}`).toBe(engines.node);

  const folder = mkdtempSync(join(tmpdir(), "milvusc-action-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "node"), "#!/bin/sh\necho v22.0.0\n", { mode: 0o755 });
  const [GITHUB_OUTPUT, GITHUB_PATH] = [join(folder, "output"), join(folder, "path")];
  const bash = (script, env) =>
    spawnSync("bash", ["-ec", script], {
      encoding: "utf8",
      env: { ...process.env, TMPDIR: folder, GITHUB_OUTPUT, GITHUB_PATH, ...env },
    }).stdout;

  bash(steps[0].run, { PATH: `${folder}:${process.env.PATH}` });
  bash(steps.at(-1).run, {
    LINKS: readFileSync(GITHUB_OUTPUT, "utf8").trim().replace("links=", ""),
  });
  const PATH = `${readFileSync(GITHUB_PATH, "utf8").trim()}:${process.env.PATH}`;
  expect(bash("node --version", { PATH })).toBe("v22.0.0\n");
});

describe("its check", () => {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-action-"));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  writeFileSync(join(folder, "bad one.mvs"), "cluster a standalone < milvus: 2.6.27 >\n");
  writeFileSync(join(folder, "good.mvs"), "cluster b standalone < milvus 2.6.27 >\n");
  writeFileSync(join(folder, "unpinned.mvs"), "cluster c standalone < >\n");

  function check(given: Record<string, string>) {
    const { run = "", env = {} } = steps.find(({ name }) => name === "milvusc check") ?? {};
    const values = Object.entries(env).map(([name, text]) => [
      name,
      text.replace(/\$\{\{ (?:github\.action_path|inputs\.([\w-]+)) \}\}/, (_, key?: string) =>
        key === undefined ? root : (given[key] ?? inputs[key]?.default ?? ""),
      ),
    ]);
    const { status, stdout } = spawnSync("bash", ["-e", "-o", "pipefail", "-c", run], {
      cwd: folder,
      encoding: "utf8",
      env: { ...process.env, ...Object.fromEntries(values) },
    });
    return { status, stdout };
  }

  test("finds the deployments of a repository, reads its project file, and fails for data at risk", () => {
    // In our own checkout, Git tracks the files that the fixture ignores.
    const files = mkdtempSync(join(tmpdir(), "milvusc-repository-"));
    onTestFinished(() => rmSync(files, { recursive: true }));
    cpSync(join(root, "fixtures/repository"), files, { recursive: true });
    const { status, stdout } = check({ files });
    expect(status).toBe(1);
    expect(stdout).toContain("title=unmounted-data");
    expect(stdout).not.toMatch(/::error|missing-restart-policy/);
  });

  test("annotates the words, and fails", () => {
    const { status, stdout } = check({});
    expect(status).toBe(1);
    expect(stdout).toContain(
      "::error file=bad one.mvs,line=1,col=30,endLine=1,endColumn=31,title=unexpected-sign::",
    );
  });

  test("annotates YAML files", () => {
    writeFileSync(join(folder, "compose.yml"), handWritten);
    expect(check({ files: "compose.yml" }).stdout).toContain("::warning file=compose.yml,line=");
  });

  test("takes files, patterns and options", () => {
    expect(check({ files: "good.mvs" })).toEqual({ status: 0, stdout: "" });
    expect(check({ files: "g*.mvs unpinned.mvs" }).status).toBe(0);
    expect(check({ files: "unpinned.mvs", strict: "true" }).status).toBe(1);
    expect(check({ files: "unpinned.mvs", as: "production" }).status).toBe(1);
    expect(check({ files: "$(touch made) ;touch made" }).status).toBe(2);
    expect(existsSync(join(folder, "made"))).toBe(false);
  });
});

describe("its comparison", () => {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-action-"));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const git = (...words: readonly string[]) =>
    spawnSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...words], {
      cwd: folder,
      encoding: "utf8",
    });
  const before = "cluster a standalone < milvus 2.6.27; storage woodpecker >\n";
  git("init", "--quiet");
  writeFileSync(join(folder, "a b.mvs"), before);
  git("add", ".");
  git("commit", "--quiet", "--message", "first");
  // Stands in for the `gh` command: records the requests, and reports no earlier comment.
  writeFileSync(
    join(folder, "gh"),
    '#!/bin/sh\n[ "$2" != "$REFUSED" ] || exit 1\nif [ "$2" = --method ]; then echo "$@"; cat "$(echo "$6" | cut -c7-)"; fi >>"$0.log"\n',
    {
      mode: 0o755,
    },
  );

  const summary = join(folder, "summary.md");

  function compare(text: string, more: Record<string, string> = {}) {
    rmSync(summary, { force: true });
    rmSync(join(folder, "compose.yml"), { force: true });
    writeFileSync(join(folder, more.FILE?.endsWith(".yml") ? more.FILE : "a b.mvs"), text);
    rmSync(join(folder, "gh.log"), { force: true });
    const { run = "" } = steps.find(({ name }) => name === "milvusc diff") ?? {};
    const { status } = spawnSync("bash", ["-e", "-o", "pipefail", "-c", run], {
      cwd: folder,
      encoding: "utf8",
      env: {
        ...process.env,
        PATH: `${folder}:${process.env.PATH}`,
        MILVUSC: program,
        FILE: "a b.mvs",
        FAIL_ON: "data",
        EVENT: "pull_request",
        BASE: "HEAD",
        COMMENTS: "repos/o/r/issues/1/comments",
        GITHUB_STEP_SUMMARY: summary,
        ...more,
      },
    });
    const log = join(folder, "gh.log");
    return { status, log: existsSync(log) ? readFileSync(log, "utf8") : "" };
  }

  test("writes a comment, and fails if data would be left behind", () => {
    const equal = compare(before);
    expect(equal.status).toBe(0);
    expect(equal.log).toContain("--method POST repos/o/r/issues/1/comments -F body=@");
    expect(equal.log).toContain("<!-- milvusc diff a%20b.mvs -->\n### ");
    expect(linesWith(equal.log, /^### /)).toMatchSnapshot();
    const moved = compare(before.replace(" >", ", etcd(3) >"));
    expect(moved.status).toBe(1);
    expect(moved.log).toMatch(/### .*Compose.*data at risk\n/);
    expect(compare("cluster a standalone <")).toEqual({ status: 1, log: "" });
  });

  test("with the read-only token of a fork, writes the summary and keeps its exit code", () => {
    expect(compare(before, { REFUSED: "--method" })).toEqual({ status: 0, log: "" });
    expect(linesWith(readFileSync(summary, "utf8"), /^### /)).toMatchSnapshot();
    expect(compare(before.replace(" >", ", etcd(3) >"), { REFUSED: "--paginate" }).status).toBe(1);
  });

  test("judges only the edits of the pull request, also if the event has a stale base", () => {
    const idOf = (name: string) => git("rev-parse", name).stdout.trim();
    const [stale, moved] = [idOf("HEAD"), before.replace(" >", ", etcd(3) >")];
    git("checkout", "--quiet", "--force", "--detach");
    git("commit", "--quiet", "--allow-empty", "--message", "the pull request");
    const own = idOf("HEAD");

    git("checkout", "--quiet", stale);
    writeFileSync(join(folder, "a b.mvs"), moved);
    git("commit", "--quiet", "--all", "--message", "an edit of somebody else");
    git("update-ref", "refs/remotes/origin/main", "HEAD");
    git("merge", "--quiet", "--no-ff", "--no-edit", own);

    expect(compare(moved, { BASE: stale, HEAD_SHA: own }).status).toBe(0);
    expect(compare(before, { BASE: stale, HEAD_SHA: own }).status).toBe(1);
    // The branch itself, after it has merged its base.
    const branch = { BASE: stale, HEAD_SHA: idOf("HEAD"), GITHUB_BASE_REF: "main" };
    expect(compare(moved, branch).status).toBe(0);
    git("checkout", "--quiet", "--force", stale);
  });

  test("takes a YAML file that the pull request adds", () => {
    const { status, log } = compare(handWritten, { FILE: "compose.yml" });
    expect(status).toBe(0);
    expect(linesWith(log, /^### compose\.yml /)).toMatchSnapshot();
  });

  test("compares all deployments of a folder", () => {
    const { status, log } = compare(before.replace(" >", ", etcd(3) >"), { FILE: "." });
    expect([status, log]).toEqual([1, expect.stringMatching(/### .*Compose.*data at risk/)]);
  });

  test("turns rendering off only if it is told to", () => {
    const echo = join(folder, "echo.cjs");
    writeFileSync(echo, "console.log(process.argv.join(' '));\n");
    expect(compare(before, { MILVUSC: echo, RENDER: "false" }).log).toContain(" --no-render ");
    expect(compare(before, { MILVUSC: echo, RENDER: "true" }).log).not.toContain("--no-render");
  });

  test("compares for the given targets", () => {
    const { log } = compare(before, { TARGET: "k8s helm" });
    expect(log).toMatch(
      /<!-- milvusc diff a%20b.mvs%20k8s%20helm -->\n### .*Kubernetes.*### .*Helm/s,
    );
    expect(linesWith(log, /^### /)).toMatchSnapshot();
  });
});
