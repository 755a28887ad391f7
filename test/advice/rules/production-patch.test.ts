/** One patch leads a program to production, and the advice of one run agrees on the stores. */
import { expect, test } from "vitest";
import { check, fix } from "../../../src/index.ts";
import { linesWith } from "../../review/lines.ts";
import { milvusc } from "../../support/command-line.ts";
import { compileText, described } from "../../support/compile.ts";

const bodies = [
  "distributed < querynode x2; proxy x2; storage pulsar,minio(4),etcd(3)",
  "standalone < ",
  "distributed < milvus 2.6.27; survive host; querynode x2; storage pulsar, minio(4), etcd(3)",
  "distributed < milvus 2.6.27; workload { vectors 5M; dim 768 }; survive host",
  "distributed < storage minio(4), etcd(2); attu; expose attu 3000",
  "distributed < milvus 2.5.27; roles { memory 2Gi; cpu 500m }; authorization on { root secret r }",
  "distributed < milvus 2.6.27; survive zone; storage woodpecker, seaweedfs",
  "standalone < milvus 2.6.27; storage rocksmq; workload { vectors 1M; dim 768 }; storage minio { disk 1Gi }",
  'distributed < milvus 2.6.27; external s3 "s3.example.com:443" { bucket abc }; querynode x3',
];
const targets = ["compose", "k8s", "helm", "operator"];
const programs = bodies
  .flatMap((body) => targets.map((target) => `cluster a ${body}\n target ${target} { } >`))
  .filter((text) => !/survive.*compose|attu.*operator|seaweedfs.*(?:helm|operator)/s.test(text));

const asProduction = { environment: "production" };
const patchOptions = ["--as", "production", "--fix", "--unsafe-fixes"];

/** These warnings must stay, because no patch may choose a newer release line or invent access keys. */
const leftToUser = [
  [/milvus 2\.5/, "known-vulnerability"],
  [/external s3.*target (?:helm|operator)/s, "disabled-data-check"],
];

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
    ({ severity, message }) => severity !== "note" && !message.includes("for 1 in-memory replica"),
  );
  const expected = leftToUser.filter(([pattern]) => pattern.test(text)).map(([, code]) => code);
  expect(
    diagnostics.map(({ code }) => code),
    `${patched.sources[0].text}\n${described({ diagnostics })}`,
  ).toEqual(expected);
});

test.each(["standalone", "distributed"])(
  "the messages lead `init %s` to production",
  async (mode) => {
    const { files } = await milvusc(["init", mode], { files: {} });
    const checked = await milvusc(["check", "--as", "production"], { files });
    expect(checked.errors).toMatch(
      /`--fix --unsafe-fixes --diff`.*`milvusc init --as production`/s,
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
    "--unsafe-fixes --diff",
  );
});

test("a cluster that keeps Woodpecker is still told to name it", () => {
  const text = 'cluster a distributed < milvus 2.6.27; allow single-member "one host" >';
  expect(described(compileText(text, { checkAs: "production" }))).toContain("[missing-queue]");
});

const patch = (text, ...words) =>
  milvusc(["check", ...patchOptions, ...words], { files: { "a.mvs": text } });
const oneLine = `cluster a ${bodies[0]} >`;

test("the patch turns on authentication without a target, adds no copy, and names its price", async () => {
  const { files, errors } = await patch(oneLine);

  expect(files["a.mvs"]).toMatch(/environment production.*authorization on/);
  expect(files["a.mvs"]).not.toMatch(/copies|ReplicaNumber/);
  expect(errors).toMatch(/ 12.5Gi .*\n.* 30 cores, 114Gi /);
  expect(linesWith(/help: .*\b1 query node/, errors)).toMatchSnapshot();
});

test("a check without `--fix` has no notes about the patch", async () => {
  const { errors } = await milvusc(["check", "--as", "production"], {
    files: { "a.mvs": oneLine },
  });
  expect(errors).toContain("try --fix --unsafe-fixes");
  expect(errors).not.toContain(
    linesWith("`milvusc explain passwords`", (await patch(oneLine)).errors),
  );
});

test.each(["standalone", "distributed"])(
  "the patch gives a %s cluster the sizes of the starter",
  async (mode) => {
    const sizesOf = (text) =>
      compileText(text).workspace.deployments[0].components.map(
        ({ name, requirements: { cpu, memory } }) => [name, cpu, memory],
      );
    const starter = await milvusc(["init", mode, "--as", "production", "--target", "k8s"], {
      files: {},
    });
    const { files } = await patch(`cluster a ${mode} < target k8s { } >`);

    expect(sizesOf(files["a.mvs"])).toEqual(sizesOf(starter.files["cluster.mvs"]));
  },
);

test.each([
  ["expose etcd 2379", "expose etcd 127.0.0.1:2379"],
  ["expose etcd 10.0.0.5:2379", "expose etcd 127.0.0.1:2379"],
  ["expose etcd 2379; target k8s { }", "expose etcd off"],
])("the patch closes the store of `%s`", async (statements, closed) => {
  const { files, exit } = await patch(`cluster a standalone < ${statements} >`);
  expect(files["a.mvs"]).toContain(closed);
  expect(exit).toBe(0);
});

test.each([
  ["environment test", []],
  ["", ["--cluster", "prod"]],
])(
  "the patch leaves alone a sibling with `%s` %j, and their template",
  async (statement, words) => {
    const others = `cluster base < milvus 2.6.4; storage etcd, kafka, minio(4); proxy x1; querynode x2; target k8s { } >
cluster staging distributed extends base < ${statement} >
`;
    const { files } = await patch(`${others}cluster prod distributed extends base < >`, ...words);

    expect(files["a.mvs"].slice(0, others.length)).toBe(others);
    for (const added of ["environment production", "etcd(3)", "proxy x2"])
      expect(files["a.mvs"]).toContain(added);
    expect((await milvusc(["check"], { files })).exit).toBe(0);
  },
);

test("`diff` names a second loaded copy, and no move", async () => {
  const program = (setting) =>
    `cluster a distributed < milvus 2.6.27; querynode x4 { ${setting} }; streamingnode x2 >`;
  const files = { "a.mvs": program(""), "b.mvs": program("copies 2") };

  for (const target of targets) {
    const { output } = await milvusc(["diff", "a.mvs", "b.mvs", "--target", target], { files });
    expect(linesWith(/\b4\b.* \b2\b/, output)).toMatchSnapshot();
    expect(output).not.toContain("moved-collections");
  }
});
