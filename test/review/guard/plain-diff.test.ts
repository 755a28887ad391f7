/** `diff` and `doctor` with programs that have `out`, in a real Git repository. */
import { afterAll, beforeEach, describe, expect, test, vi } from "vitest";
import { findDeployments } from "../../../src/cli/doctor/deployment.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { createRepository } from "../../support/repository.ts";
import { linesWith } from "../lines.ts";

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

const program = `cluster base < milvus 2.6.27 >
cluster dev standalone extends base <
  expose client 127.0.0.1:19530
  target compose { out "deploy/dev"; data all "./volumes" }
>
cluster test standalone extends base <
  expose client 127.0.0.1:19531
  target compose { out "deploy/test"; data all "./volumes" }
>
cluster prod distributed extends base <
  storage woodpecker
  querynode x2
  target helm { out "deploy/prod" }
>
`;
const { git, read, write, edit, remove, commit, milvusc } = createRepository();
write("cluster.mvs", program);
await milvusc("build");
commit();
git("tag", "first");
beforeEach(() => {
  git("checkout", "--force", "--quiet", "-B", "main", "first");
  git("clean", "-dffxq");
});
afterAll(() => remove("."));

const change = (old, now) => edit("cluster.mvs", old, now);

/** The exit code, and `CLUSTER TARGET RANK` for each difference. */
async function ranks(...words) {
  const text = await milvusc("diff", ...words, "--fail-on", "data", "--format", "json");
  const { differences } = JSON.parse(text.slice(2));
  const all = differences.map(({ cluster, target, rank }) => `${cluster} ${target} ${rank}`);
  return [Number(text[0]), ...all.sort()];
}

const unchanged = ["dev compose nothing", "prod helm nothing", "test compose nothing"];

describe.each([
  [[]],
  [["cluster.mvs"]],
  [["--against", "main"]],
  [["cluster.mvs", "--against", "main"]],
])("diff %j", (words) => {
  test("has each cluster once, for its own target", async () => {
    expect(await ranks(...words)).toEqual([0, ...unchanged]);
    expect(await milvusc("diff", ...words)).not.toContain("warning");
  });

  test("ranks a change of one cluster", async () => {
    change("querynode x2", "querynode x2; storage etcd(3)");
    expect(await ranks(...words)).toEqual([1, unchanged[0], "prod helm data", unchanged[2]]);
  });

  test("a changed `out` leaves relative data folders behind", async () => {
    change('"deploy/dev"', '"ops/dev"');
    change('"deploy/prod"', '"ops/prod"');
    expect(await ranks(...words)).toEqual([1, "dev compose data", ...unchanged.slice(1)]);
    expect(await milvusc("diff", ...words)).toMatch(
      /data at risk:?\n+[^\n]*"\S*deploy\/dev\/volumes\/etcd".*warning: .*deploy\/prod.* ops\/prod/s,
    );
  });

  test("but not if their paths lead to the old place", async () => {
    change('"deploy/dev"; data all "./volumes"', '"deploy/dev2"; data all "../dev/volumes"');
    expect((await ranks(...words))[0]).toBe(0);
  });

  test("prints commands for the folder of the cluster", async () => {
    change('"deploy/test"; data all "./volumes"', '"deploy/test"; data all "./other"');
    const text = await milvusc("diff", ...words);
    expect(text).toContain("milvusc apply cluster.mvs --cluster test --move");
    expect(await milvusc("diff", ...words, "--format", "json")).toContain("--out deploy/test");
  });

  test("names a deleted cluster", async () => {
    write("cluster.mvs", program.replace(/cluster test .*?\n>\n/s, ""));
    expect(linesWith('"test" (Compose)', await milvusc("diff", ...words))).toMatchSnapshot();
  });
});

test("a folder alone stands for its program", async () => {
  expect(await ranks(".")).toEqual([0, ...unchanged]);
});

test("a folder of several is compared with its own cluster", async () => {
  expect(await ranks("deploy/test", "cluster.mvs")).toEqual([0, unchanged[2]]);
  change('"deploy/test"', '"ops"');
  expect(await ranks("deploy/test", "cluster.mvs")).toEqual([1, "test compose data"]);
});

test("a copy of the program, kept elsewhere, has not moved", async () => {
  write("old/cluster.mvs", program);
  expect(await ranks("old/cluster.mvs", "cluster.mvs")).toEqual([0, ...unchanged]);
});

test("a program that moves in Git takes its `out` along", async () => {
  write("infra/cluster.mvs", program);
  remove("cluster.mvs");
  expect(await ranks("--against", "main")).toEqual([
    1,
    "dev compose data",
    "prod helm nothing",
    "test compose data",
  ]);
});

test("`out` for the folder that --out wrote changes nothing, and another one is a move", async () => {
  const withOut = (out) =>
    `cluster a standalone < milvus 2.6.27; target compose { data all "./v"${out} } >`;
  remove("deploy");
  write("cluster.mvs", withOut(""));
  await milvusc("build", "--target", "compose", "--out", "gen", "--new-cluster");
  commit();
  write("cluster.mvs", withOut('; out "gen"'));
  expect(await ranks("--against", "main")).toEqual([0, "a compose nothing"]);
  write("cluster.mvs", withOut('; out "."'));
  expect(await ranks("--against", "main")).toEqual([1, "a compose data"]);
});

test("the override file in an `out` folder counts", async () => {
  write(
    "deploy/dev/compose.override.yaml",
    "services: {standalone: {environment: {MINIO_BUCKET_NAME: other}}}\n",
  );
  expect(await ranks("--against", "main")).toEqual([1, "dev compose data", ...unchanged.slice(1)]);
});

test("before the first build, all is new", async () => {
  git("checkout", "--quiet", "--orphan", "empty");
  git("rm", "-rfq", "deploy");
  const said = await milvusc("diff");
  expect(said).toMatch(/^0 /);
  expect(linesWith(/"dev" \(Compose\)|"prod" \(Helm\)/, said)).toMatchSnapshot();
});

test("without `out`, a plain diff says what it needs", async () => {
  write("cluster.mvs", read("cluster.mvs").replace(/out "[^"]*";?/g, ""));
  expect(await milvusc("diff")).toMatch(
    /^2 milvusc: there is nothing to compare with\n.*add `out "DIR"`/,
  );
});

test.each([[[]], [["cluster.mvs"]]])(
  "doctor %j finds the files of each cluster",
  async (operands) => {
    const host = createMemoryHost({ files: { "cluster.mvs": program } });
    await milvuscOn(host, ["build"]);
    const call = { host, operands, has: () => false, value: () => undefined, values: () => [] };
    const found = await findDeployments(call, operands);
    expect(found.map(({ files }) => files.main[0].name.replace(/\/[^/]*$/, ""))).toEqual([
      "deploy/dev",
      "deploy/test",
      "deploy/prod",
    ]);
  },
);
