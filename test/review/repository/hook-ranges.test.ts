/** The hooks and the Action look at the commits that they are asked about. test/oracles/ has the real pre-commit. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { runAction } from "../../support/action.ts";
import { createRepository } from "../../support/repository.ts";
import { compose } from "../../view/support.ts";

const hooks = parse(readFileSync(".pre-commit-hooks.yaml", "utf8"));
const program = `cluster prod distributed <
  milvus 2.6.27
  querynode x2

  storage woodpecker, etcd { disk 20Gi }

  external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }
  target k8s { out "deploy"; namespace milvus }
>
`;
const [bucket, scale] = [
  ["vectors", "other"],
  ["x2", "x3"],
];
const stopped = /^1 .*data at risk/s;

let repository: ReturnType<typeof createRepository>;
const git = (...words) => String(repository.git(...words)).trim();

beforeEach(() => {
  repository = createRepository();
  repository.write("cluster.mvs", program);
  repository.commit();
  git("switch", "--quiet", "--create", "work");
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(repository.top, { recursive: true });
});

function stage([old, now]) {
  repository.edit("cluster.mvs", old, now);
  git("add", "--all");
}

function commit(edit) {
  stage(edit);
  repository.commit();
  return git("rev-parse", "HEAD");
}

async function runHook(id, variables = {}, ...ownArguments) {
  const { entry, args = [] } = hooks.find((hook) => hook.id === `milvusc-${id}`);
  vi.stubEnv("PRE_COMMIT", "1");
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  const report = await repository.milvusc(
    ...entry.split(" ").slice(1),
    ...(ownArguments.length > 0 ? ownArguments : args),
  );
  vi.unstubAllEnvs();
  return report;
}

const range = (from, to) => ({ PRE_COMMIT_FROM_REF: from, PRE_COMMIT_TO_REF: to });
const push = (from, to) => ({ ...range(from, to), PRE_COMMIT_LOCAL_BRANCH: "refs/heads/work" });

/** Leaves `work` checked out, and gives `main` a commit that it lacks. */
function moveMainOn(edit) {
  git("switch", "--quiet", "main");
  commit(edit);
  git("switch", "--quiet", "work");
}

describe("a range", () => {
  test("counts with all its commits, from the merge base", async () => {
    commit(bucket);
    commit(scale);
    expect(await runHook("diff", range("main", "HEAD"))).toMatch(stopped);

    git("reset", "--quiet", "--hard", "main");
    commit(scale);
    moveMainOn(bucket);
    expect(await runHook("diff", range("main", "HEAD"))).toBe("0 ");
  });

  test.each([
    ["deleted", ["rm", "cluster.mvs"], stopped],
    ["renamed", ["mv", "cluster.mvs", "shop.mvs"], /^0 $/],
  ])("has a %s program", async (_, words, report) => {
    git(...words);
    repository.commit();
    expect(await runHook("diff", range("main", "work"))).toMatch(report);

    git("switch", "--quiet", "main");
    expect(await runHook("diff", range("main", "work"))).toMatch(report);
  });

  test("ends at its last commit, whatever the working tree has, and leaves that alone", async () => {
    commit(bucket);
    stage(bucket.toReversed());
    const state = () =>
      git("status", "--short") + git("diff", "--cached") + git("worktree", "list");
    const before = state();

    const ofGit = { GIT_DIR: join(repository.top, ".git"), GIT_INDEX_FILE: ".git/index" };
    expect(await runHook("diff", { ...range("main", "work"), ...ofGit })).toMatch(stopped);
    expect(state()).toBe(before);
  });

  test("is what the other hooks check too", async () => {
    repository.write("db/compose.yaml", compose.replace("ENDPOINTS=meta", "ENDPOINTS=localhost"));
    commit(["x2", "x2 { nonsense 1 }"]);
    git("switch", "--quiet", "main");

    expect(await runHook("check", range("main", "work"))).toMatch(/^1 .*nonsense/);
    expect(await runHook("build", range("main", "work"))).toMatch(/^1 .*nonsense/);
    expect(await runHook("check-yaml", range("main", "work"))).toMatch(/^1 .*loopback-external/s);
  });

  test("shows its new warnings in full", async () => {
    commit(["2.6.27", "2.6.4"]);
    expect(await runHook("check", range("main", "HEAD"))).toMatch(/^0 warning\[known-vuln/);
  });

  test("fails in a clone that lacks the merge base", async () => {
    const tip = commit(scale);
    repository.write(".git/shallow", `${tip}\n`);
    for (const id of ["diff", "check"])
      expect(await runHook(id, range("main", "HEAD"))).toMatch(/^1 .*git fetch --unshallow/);
  });
});

test("a forced push is compared with the commit that it replaces", async () => {
  const replaced = commit(bucket);
  git("reset", "--quiet", "--hard", "main");
  expect(await runHook("diff", push(replaced, commit(scale)))).toMatch(stopped);
});

test.each([
  ["nothing staged", {}],
  ["an empty range", range("main", "HEAD")],
  ["a new history", { PRE_COMMIT_LOCAL_BRANCH: "refs/heads/work" }],
])("with %s, the hook says that it has compared nothing", async (_, variables) => {
  const report = await runHook("diff", variables);
  expect(report).toMatch(/^0 /);
  expect(report).toMatchSnapshot();
});

test("with --all-files or --files, an edit that is not staged counts too", async () => {
  repository.edit("cluster.mvs", ...bucket);
  expect(await runHook("diff")).toMatch(stopped);
});

describe("a merge in progress", () => {
  test("is stopped if it takes back the other side's move", async () => {
    commit(scale);
    moveMainOn(bucket);
    git("merge", "--no-commit", "--strategy", "ours", "main");
    expect(await runHook("diff")).toMatch(/^1 .*data at risk.*MERGE_HEAD/s);
  });

  test("passes with a move that our side has made earlier", async () => {
    commit(bucket);
    moveMainOn(scale);
    git("merge", "--no-commit", "main");
    expect(await runHook("diff")).toBe("0 ");
  });
});

describe("a commit", () => {
  test.each([
    [
      ["20Gi", "9Gi"],
      /^0 prod: refused \(StatefulSet "etcd" .*\nSee `milvusc (diff \. --against \w+)`\n$/,
    ],
    [["2.6.27", "3.0.6"], /^0 prod: refused \(.*\nSee `milvusc (diff .*)`\n$/],
    [
      ["20Gi", "20Gi; memory 3Gi"],
      /^0 prod: outage \(StatefulSet "etcd" .*\nSee `milvusc (diff .*)`\n$/,
    ],
  ])("with %j passes with two lines, whose command works afterwards", async (edit, lines) => {
    stage(edit);
    const report = await runHook("diff");
    expect(report).toMatch(lines);

    repository.commit();
    const words = lines.exec(report)[1].split(" ");
    expect(await repository.milvusc(...words)).toMatch(
      /Cluster "prod" \(Kubernetes\).*\nresult: (?:refused|outage)/s,
    );
  });

  test.each(["k8s", "helm", "operator"])("with a new Ingress passes on %s", async (target) => {
    const options = ["--fail-on", "refused", "--target", target];
    const ingress = 'ingress "m.example.com" { tls secret cert }';
    stage(["namespace milvus }", `namespace milvus; ${ingress} }\n  authorization off`]);
    expect(await runHook("diff", {}, ...options)).toMatch(/^0 prod: opens access/);

    stage(["secret s3", "secret cert"]);
    expect(await runHook("diff", {}, ...options)).toMatch(/^1 .*Secret "cert"/s);
  });

  test.each([
    ["milvusc-check", {}, false],
    ["milvusc-check", { SKIP: "milvusc-check" }, true],
    ["milvusc-fmt", {}, true],
  ])("with an error, %s and %j: the other hooks print it: %s", async (id, variables, isPrinted) => {
    repository.write(".pre-commit-config.yaml", `repos: [{ hooks: [{ id: ${id} }] }]\n`);
    stage(["x2", "x2 { nonsense 1 }"]);
    for (const hook of ["diff", "build"]) {
      const report = await runHook(hook, variables);
      expect(report).toMatch(
        isPrinted ? /^1 .*nonsense/ : /^1 cluster.mvs .*`milvusc check cluster.mvs`.*\n$/,
      );
    }
  });
});

describe("the Action", () => {
  const run = (event, context) =>
    runAction(repository.top, { "inputs.diff": ".", "github.event_name": event, ...context });
  const onPush = (branch, before) =>
    run("push", {
      "github.ref": `refs/heads/${branch}`,
      "github.event.before": before,
      "github.event.repository.default_branch": "main",
    });
  const nothing = "0".repeat(40);

  test("compares a push to the default branch with the commit before it", () => {
    const before = git("rev-parse", "HEAD");
    commit(bucket);
    expect(onPush("main", before)).toEqual({
      isGood: false,
      text: expect.stringMatching(/at risk/),
    });
    expect(onPush("main", "1".repeat(40))).toEqual({
      isGood: false,
      text: expect.stringContaining("1".repeat(40)),
    });
    expect(onPush("main", nothing).text).toMatchSnapshot();
  });

  test("compares each push of another branch with the default one", () => {
    git("update-ref", "refs/remotes/origin/main", "main");
    const mistake = commit(bucket);
    expect(onPush("work", nothing).isGood).toBe(false);
    commit(scale);
    expect(onPush("work", mistake).isGood).toBe(false);
    commit(bucket.toReversed());
    expect(onPush("work", mistake).isGood).toBe(true);
  });

  test("passes the head of a pull request whose base has moved on", () => {
    commit(scale);
    moveMainOn(bucket);
    const base = { "github.event.pull_request.base.sha": git("rev-parse", "main") };
    expect(run("pull_request", base).isGood).toBe(true);
  });
});
