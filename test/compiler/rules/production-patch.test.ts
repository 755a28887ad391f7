/** One patch leads a program to production, and the advice of one run agrees on the stores. */
import { expect, test } from "vitest";
import { check, fix } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";
import { compileText, described } from "../../support/compile.ts";

const bodies = [
  "distributed < querynode x2; proxy x2; storage pulsar,minio(4),etcd(3)",
  "standalone < ",
  "distributed < milvus 2.6.27; survive host; querynode x2; storage pulsar, minio(4), etcd(3)",
  "distributed < milvus 2.6.27; workload { vectors 5M; dim 768 }; survive host",
  "distributed < storage minio(4), etcd(2); attu; expose attu 3000",
  "distributed < milvus 2.5.27; roles { memory 2Gi; cpu 500m }; authorization on",
  "distributed < milvus 2.6.27; survive zone; storage woodpecker, seaweedfs",
  "standalone < milvus 2.6.27; storage rocksmq; workload { vectors 1M; dim 768 }; storage minio { disk 1Gi }",
  'distributed < milvus 2.6.27; external s3 "s3.example.com:443" { bucket abc }; querynode x3',
];
const targets = ["compose", "k8s", "helm", "operator"];
const programs = bodies
  .flatMap((body) => targets.map((target) => `cluster a ${body}\n target ${target} { } >`))
  .filter((text) => !/survive.*compose|attu.*operator|seaweedfs.*(?:helm|operator)/s.test(text))
  .filter((_, index) => !process.env.SAMPLE || index % 8 === 0);

const asProduction = { environment: "production" };
const patchOptions = ["--as", "production", "--fix", "--unsafe-fixes"];

test.each(programs)("one patch solves %j", async (text) => {
  const sources = [{ name: "a.mvs", text }];
  const advice = (await check(sources, asProduction))
    .flatMap(({ help, fixes }) => [help, fixes[0]?.title])
    .join("\n");
  const queues = advice.match(/(?<=`|storage |, )(?:woodpecker|rocksmq|kafka|pulsar)(?=[`(, ])/g);
  expect(new Set(queues).size, advice).toBeLessThan(2);
  for (const store of [/etcd\(\d+\)/g, /minio\(\d+\)/g])
    expect(new Set(advice.match(store)).size, advice).toBeLessThan(2);

  const patched = await fix(sources, { ...asProduction, unsafeFixes: true });
  // The user decides on a second loaded copy.
  const diagnostics = patched.diagnostics.filter(
    ({ severity, message }) => severity !== "note" && !message.includes("for 1 loaded copy"),
  );
  // Under a chart, only a mount option makes RocksMQ sync, and no statement sets that.
  const left = /rocksmq.*(?:helm|operator)/s.test(text)
    ? /^warning\[unsynced-store\] rocksmq.*$/
    : /^$/;
  expect(described({ diagnostics }), patched.sources[0].text).toMatch(left);
});

test.each(["standalone", "distributed"])(
  "the messages lead `init %s` to production",
  async (mode) => {
    const { files } = await milvusc(["init", mode], { files: {} });
    const checked = await milvusc(["check", "--as", "production"], { files });
    expect(checked.errors).toMatch(
      /add `--fix --unsafe-fixes --diff`.*`milvusc init --as production`/s,
    );

    const shown = await milvusc(["check", ...patchOptions, "--diff"], { files });
    expect(shown.output).toMatch(/^\+ +authorization on/m);
    expect(shown.errors.match(/^(?:warning|error)\[.*?\]/gm)).toEqual(
      mode === "distributed" ? ["warning[ineffective-redundancy]"] : null,
    );
    expect(shown.errors.includes("explain moving-data")).toBe(mode === "distributed");
    expect(shown.files).toEqual(files);
  },
);

test("no store changes without both `--as production` and `--unsafe-fixes`", async () => {
  const text =
    "cluster a distributed < milvus 2.6.27; environment production; storage minio(4) { heal on } >";
  for (const options of [asProduction, { unsafeFixes: true }])
    expect((await fix([{ name: "a.mvs", text }], options)).sources[0].text).toBe(text);
});

test("the patch is not advised for a file that also has a cluster for development", async () => {
  const text = "cluster dev standalone < > cluster prod standalone < environment production >";
  expect((await milvusc(["check"], { files: { "a.mvs": text } })).errors).not.toContain(
    "one patch",
  );
});

test("a cluster that keeps Woodpecker is still told to name it", () => {
  const text = 'cluster a distributed < milvus 2.6.27; allow single-member "one host" >';
  expect(described(compileText(text, { checkAs: "production" }))).toContain("[missing-queue]");
});

test("the note about etcd's image keeps the members of a child", () => {
  const text = "cluster b < milvus 2.6.27; storage etcd(3) > cluster a distributed extends b < >";
  const { diagnostics } = compileText(text, { checkAs: "production" });
  expect(diagnostics.find(({ code }) => code === "known-data-loss").help).toContain("etcd(3) {");
});
