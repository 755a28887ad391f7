/** One `milvusc build` ends a conflict in its own files, with real Git. */
import { execSync } from "node:child_process";
import { rmSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { sampleOf } from "../../generator/runs.ts";
import { createRepository } from "../../support/repository.ts";
import { linesWith } from "../lines.ts";

// Git takes edits of neighbouring lines for a conflict.
const program = `cluster base <
  milvus 2.6.26

  config { proxy.maxFieldNum 128 }
>
cluster dev standalone extends base < target compose { out "deploy/dev" } >
cluster prod distributed extends base <
  storage woodpecker, etcd(3)
  external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }

  querynode x2

  proxy x1 { memory 2Gi }

  target k8s { out "deploy/prod"; namespace shop; clients namespace search }
>
`;

const edits = {
  upgrade: ["2.6.26", "2.6.27"],
  key: ["Num 128", "Num 200"],
  scale: ["querynode x2", "querynode x4"],
  proxy: ["x1 { memory 2Gi", "x2 { memory 4Gi"],
  clients: ["namespace search", "namespace search, ingest"],
};
const names = Object.keys(edits);
const pairs = names.flatMap((first, index) =>
  names.slice(index + 1).map((second) => [first, second]),
);

const { top, git, read, write, edit, remove, commit, milvusc } = createRepository();
const file = "deploy/prod/deployment-querynode.yaml";

async function branch(name, [old, now], byHand = () => {}) {
  git("checkout", "-qb", name, "main");
  edit("cluster.mvs", old, now);
  remove("deploy");
  expect(await milvusc("build", "--new-cluster")).toMatch(/^0/);
  byHand();
  commit();
}

beforeAll(async () => {
  write("cluster.mvs", program);
  expect(await milvusc("build")).toMatch(/^0/);
  commit();

  for (const [name, change] of Object.entries(edits)) await branch(name, change);
  await branch("bucket", ["bucket vectors", "bucket other"]);
  await branch("login", ["milvus 2.6.26", "milvus 2.6.26; authorization on { root secret r }"]);
  await branch("edited", edits.scale, () => edit(file, "replicas: 4", "replicas: 5"));
}, 120_000);
afterAll(() => rmSync(top, { recursive: true }));

const shell = (line) => String(execSync(line, { cwd: top, stdio: "pipe" }));

/** Returns the files with a conflict. */
function combine(ours, command, theirs) {
  shell(`git rebase --quit; git reset --hard && git clean -fd && git checkout --detach ${ours}`);
  shell(`git -c user.name=a -c user.email=a@example.com ${command} ${theirs} || [ $? = 1 ]`);
  return shell("git diff --name-only --diff-filter=U");
}

async function expectResolved(conflicts) {
  const said = await milvusc("build");
  expect(said).toMatch(/^0/);
  expect(said).not.toContain("at risk");
  expect(said.includes("`git add`")).toBe(conflicts !== "");
  expect(await milvusc("build", "--check")).toMatch(/^0/);
  expect(shell("grep -rl '^<<<<<<<' deploy || true")).toBe("");
}

async function expectRefused(text, ...options) {
  const before = shell("git diff HEAD");
  const said = await milvusc("build", ...options);
  expect(said).toMatch(/^1/);
  expect(said).toContain(text);
  expect(shell("git diff HEAD")).toBe(before);
  return said;
}

describe.each(["merge", "rebase"])("%s", async (command) => {
  test.each(await sampleOf(pairs, 6, command.length))("of %s and %s", async (first, second) => {
    const conflicts = combine(first, command, second);
    for (const name of [first, second]) expect(read("cluster.mvs")).toContain(edits[name][1]);
    if (second !== "clients") expect(conflicts).not.toBe("");

    await expectResolved(conflicts);
  });

  test.each([
    ["bucket", "scale"],
    ["scale", "bucket"],
  ])("of %s and %s is refused, even with --force", async (ours, theirs) => {
    combine(ours, command, theirs);
    await expectRefused("error[data-left-behind]", "--force");
  });
});

test.each(["merge --squash", "cherry-pick", "-c merge.conflictStyle=diff3 merge"])(
  "git %s",
  (command) => expectResolved(combine("key", command, "upgrade")),
);

test.each([
  ["HEAD", 1],
  ["MERGE_HEAD", 0],
])("after a refusal, the printed command restores %s", async (side, exit) => {
  combine("scale", "merge", "bucket");
  const said = await expectRefused("[data-left-behind]");
  expect(linesWith(/\bmerge\b/, said)).toMatchSnapshot();

  shell(new RegExp(`git restore --source ${side} .*`).exec(said)[0]);
  expect(shell(`git diff ${side} deploy`)).toBe("");
  expect((await milvusc("build"))[0]).toBe(String(exit));
});

test.each([
  ["key", "login"],
  ["login", "key"],
])("a merge of %s and %s reports what either side loses, once", async (ours, theirs) => {
  combine(ours, "merge", theirs);
  git("checkout", "key", "cluster.mvs");

  const said = await milvusc("build", "--cluster", "prod");
  expect(said).toMatch(/^0/);
  expect(linesWith(/authentication|authorization/i, said)).toMatchSnapshot();
});

test("a file in which somebody kept one hash line, and added it", async () => {
  const conflicts = combine("key", "merge", "scale");
  write(file, read(file).replace(/^<{7}[\s\S]*?^={7}\n|^>{7}.*\n/gm, ""));
  git("add", "--all");
  await expectResolved(conflicts);
});

describe("an edit by hand stays", () => {
  const reason = `${file}: `;

  test.each([
    ["key", "edited"],
    ["edited", "key"],
  ])("on a branch: %s and %s", async (ours, theirs) => {
    combine(ours, "merge", theirs);
    expect(linesWith(reason, await expectRefused(reason))).toMatchSnapshot();
  });

  test("also if data is at risk: no command restores a side over it", async () => {
    combine("scale", "merge", "bucket");
    edit(file, "replicas: 4", "replicas: 2");
    const said = await expectRefused("[data-left-behind]");
    expect(linesWith(/\bmerge\b/, said)).toMatchSnapshot();
    expect(said).not.toContain("git restore");
  });

  test.each([
    ["replicas: 4", "replicas: 2"],
    ["  replicas: 4\n", ""],
    ["=======\n", "=======\n# mine\n"],
  ])("during the merge: %j becomes %j", async (old, now) => {
    combine("key", "merge", "scale");
    edit(file, old, now);
    expect(linesWith(reason, await expectRefused(reason))).toMatchSnapshot();
  });
});

test("markers that Git no longer knows need --force", async () => {
  combine("key", "merge", "upgrade");
  commit();
  git("update-ref", "-d", "AUTO_MERGE");
  git("update-index", "--clear-resolve-undo");

  const said = await expectRefused("--force");
  expect(linesWith(/\.yaml: /, said)).toMatchSnapshot();
  expect(said).not.toContain("at risk");
  expect(await milvusc("build", "--force")).toMatch(/^0/);
  expect(await milvusc("build", "--check")).toMatch(/^0/);
});
