/**
 * `milvusc upgrade`. upgrades/ has complete plans: read them like somebody who runs the commands. `UPDATE=1`
 * overwrites them.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { lineNamed } from "../../src/catalog/version.ts";
import { upgradeScript } from "../operate/scripts/upgrade-scripts.ts";
import { milvusc } from "../support/command-line.ts";

const plans: Readonly<Record<string, { program: string; to: string; options?: string[] }>> = {
  "compose-2.4-to-2.6": {
    program: `cluster prod distributed <
  milvus 2.4.24
  proxy x2
  querynode x2 { memory 8Gi }
  indexnode x2 { memory 8Gi }
  storage etcd, minio { disk 500Gi }
  target compose { project search }
>
`,
    to: "2.6.27",
  },
  "helm-2.5-to-2.6": {
    program: `import "base.mvs"

cluster prod distributed extends base <
  querynode x4 { memory 16Gi }
  storage pulsar(3), minio(4), etcd(3)
  target helm { release search; namespace milvus }
>
`,
    to: "2.6.27",
  },
  "k8s-rolling": {
    program: `cluster prod distributed <
  milvus 2.6.22
  proxy x2
  querynode x2..8 { cpu 2; memory 8Gi }
  backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret "dumps" } }
>
`,
    to: "2.6.27",
    options: ["--target", "k8s", "--rolling", "--format", "markdown"],
  },
  "standalone-2.6-to-3.0": {
    program: `cluster search standalone <
  milvus 2.6.15
  storage rocksmq, etcd, minio
>
`,
    to: "3.0.6",
    options: ["--target", "compose", "--format", "markdown"],
  },
};

const base = `cluster base <
  milvus 2.5.20
  config {
    common.threadCoreCoefficient.chunkCache 8
    common.topKLimit 8192
  }
>
`;

test.each(Object.entries(plans))("%s", async (name, { program, to, options = [] }) => {
  const files = { "cluster.mvs": program, "base.mvs": base };
  const ran = await milvusc(["upgrade", "cluster.mvs", "--to", to, ...options], { files });
  expect(ran).toMatchObject({ exit: 0, errors: "", files });
  const file = join(
    import.meta.dirname,
    "upgrades",
    `${name}.${options.length > 0 ? "md" : "txt"}`,
  );
  if (process.env.UPDATE === "1") writeFileSync(file, ran.output);
  expect(existsSync(file) && readFileSync(file, "utf8")).toBe(ran.output);
});

const one = "cluster a standalone < milvus 2.5.27; storage rocksmq, etcd, minio >\n";
const newest26 = lineNamed("2.6").newest;

test("without a target, the plan is for Docker Compose", async () => {
  const ran = await milvusc(["upgrade", "a.mvs", "--to", "2.6.27"], { files: { "a.mvs": one } });
  expect(ran.output).toMatch(/2\.6\.27 .*Docker Compose/);
  expect(ran.errors).toContain("--target");
});

async function refused(program: string, to: string, ...options: string[]): Promise<string> {
  const words = ["upgrade", "a.mvs", "--to", to, "--target", "compose", ...options];
  const { exit, output, errors } = await milvusc(words, { files: { "a.mvs": program } });
  expect({ exit, output }).toEqual({ exit: 1, output: "" });
  return errors;
}

describe("if no upgrade is supported, the exit code is 1", () => {
  test("for an older version", async () => {
    expect(await refused(one, "2.4.24")).toMatchSnapshot();
  });

  test("for an unknown release series", async () => {
    expect(await refused(one, "2.7.1")).toMatch(/^milvusc: .*Milvus 2\.7 .*known/);
    expect(await refused(one, "2.1.4")).toMatch(/^milvusc: .*Milvus 2\.1 .*known/);
  });

  test("from Milvus 2.1", async () => {
    const errors = await refused(one.replace("2.5.27", "2.1.4"), "2.6.27");
    expect(errors).toMatch(/^error\[invalid-version\]: .*Milvus 2\.1/m);
    expect(errors).toContain("milvus.io/docs/v2.2.x/");
  });

  test("for a queue that the new version does not support", async () => {
    const errors = await refused(one.replace("rocksmq", "natsmq"), "2.6.27");
    expect(errors).toMatch(/^milvusc: .*natsmq.*Milvus 2\.6/);
    expect(errors).toContain("milvus-backup");
  });

  test("if it would also change another cluster", async () => {
    const shared =
      "cluster base < milvus 2.5.27; indexnode x2 >\n" +
      "cluster a distributed extends base < >\ncluster b distributed extends base < >\n";
    expect(await refused(shared, "2.6.27", "--cluster", "a")).toMatch(/"a".*2\.6\.27.*"b"/);
  });

  test.each([
    "storage rocksmq, etcd { disk off }",
    "storage rocksmq, minio { disk off }",
    "storage rocksmq; standalone { disk off }",
  ])("for a store that no copy brings back: %s", async (stores) => {
    const program = `cluster a standalone < milvus 2.5.27; ${stores} >`;
    expect(await refused(program, "2.6.27")).toMatch(/^milvusc: .*`disk off`/);
  });

  test("for a program with errors", async () => {
    expect(await refused(one.replace("etcd", "etdc"), "2.6.27")).toContain("error[");
  });
});

describe("a wrong command line exits with 2", () => {
  const two = `${one}cluster b standalone < milvus 2.5.27; storage rocksmq, etcd, minio >\n`;
  test.each([
    ["no version", one, ["--target", "compose"], "Add --to with a full version"],
    ["half a version", one, ["--to", "2.6", "--target", "compose"], `--to ${newest26}`],
    ["a moving version", one, ["--to", "latest"], '"latest"'],
    [
      "several targets",
      one.replace(">", "; target k8s {}; target helm {} >"),
      ["--to", "2.6.27"],
      ": helm, k8s.",
    ],
    ["several clusters", two, ["--to", "2.6.27", "--target", "k8s"], "--cluster: a, b."],
  ])("%s", async (_, program, options, text) => {
    const words = ["upgrade", "a.mvs", ...options];
    const { exit, errors } = await milvusc(words, { files: { "a.mvs": program } });
    expect(exit).toBe(2);
    expect(errors).toContain(text);
  });
});

test("--script writes the script, and replaces no other file", async () => {
  const words = ["upgrade", "a.mvs", "--script", "old/upgrade.sh"];
  const planned = [...words, "--to", "2.6.27"];
  const { exit, files } = await milvusc(planned, { files: { "a.mvs": one } });
  expect([exit, files["old/upgrade.sh"]]).toEqual([
    0,
    expect.stringMatching(/^#!.* milvusc apply a\.mvs /s),
  ]);
  const own = { "a.mvs": one, "old/upgrade.sh": "echo mine\n" };
  expect(await milvusc(planned, { files: own })).toMatchObject({ exit: 1, files: own });
  expect((await milvusc(words, { files: own })).errors).toContain("missing the version");
});

test.each(["compose", "k8s", "helm", "operator"])(
  "the plan for a standalone on %s fits on a screen, and its first command writes its script",
  async (target) => {
    const files = { "a.mvs": one.replace("2.5.27", "2.6.26") };
    const { output } = await milvusc(["upgrade", "--to", "2.6.27", "--target", target], { files });
    expect(output.split("\n").length).toBeLessThan(40);

    const commands = output.match(/(?<=^ {2})[^-+@ ].*/gm);
    for (const command of commands) expect(command).toMatch(/^(?:milvusc|sh) [\w. -]+$/);
    const script = (await milvusc(commands[0].split(" ").slice(1), { files })).files["upgrade.sh"];
    for (const step of output.match(/(?<=sh upgrade\.sh ).*/g))
      expect(script).toContain(`\n#   ${step} `);
  },
);

test("other clusters of a file keep their version", async () => {
  const program =
    "cluster base < milvus 2.6.20 >\n" +
    "cluster a standalone extends base < storage rocksmq >\ncluster b standalone extends base < >\n";
  const words = ["upgrade", "a.mvs", "--to", "3.0.6", "--target", "compose", "--cluster", "a"];
  const { output } = await milvusc(words, { files: { "a.mvs": program } });
  expect(output).toContain("+cluster a standalone extends base < milvus 3.0.6; storage rocksmq >");
  expect(output).toContain("milvusc build a.mvs --cluster a --target compose --out .");
});

test("--format json has all steps", async () => {
  const words = ["upgrade", "a.mvs", "--to", "2.6.27", "--target", "compose", "--format", "json"];
  const { output } = await milvusc(words, { files: { "a.mvs": one } });
  const plan = JSON.parse(output);
  expect(plan).toMatchObject({ version: 1, cluster: "a", versions: ["2.5.27", "2.6.27"] });
  expect(plan.steps.map(({ title }: { title: string }) => title)).toMatchSnapshot();
});

test("external stores must be copied by hand, so there are no other commands for copies", async () => {
  const program = `cluster a distributed <
  milvus 2.5.27
  external etcd "etcd.infra:2379"
  external s3 "s3.infra:443" { bucket "milvus" }
  external kafka "kafka.infra:9092"
>
`;
  const words = ["upgrade", "a.mvs", "--to", "2.6.27", "--target", "compose"];
  const { output } = await milvusc(words, { files: { "a.mvs": program } });
  expect(output).toContain("s3 at s3.infra");

  const usual = await milvusc([...words, "--format", "json"], { files: { "a.mvs": one } });
  const deletionOfCopy = JSON.parse(usual.output).steps.at(-1);
  expect(output).not.toContain(deletionOfCopy.title);
});

test("a plan does not ask for a copy of services that store no data of Milvus", async () => {
  const program =
    'cluster a standalone < milvus 2.5.27; monitor { alert "https://chat.example.com/x" } >';
  const { exit, output } = await milvusc(["upgrade", "a.mvs", "--to", "2.6.27"], {
    files: { "a.mvs": program },
  });
  expect(exit).toBe(0);
  expect(output).not.toContain("alerts at");
});

test.each([
  ["standalone", "my/milvus:custom", "my/milvus:v2.6.27-custom"],
  ["roles", "mirror:5000/milvus", "mirror:5000/milvus:v2.6.27"],
  ["roles", `my/milvus:v2.5.27@sha256:${"a".repeat(64)}`, "my/milvus:v2.6.27"],
])("a plan asks for a new image in place of %s { image %s }", async (owner, old, image) => {
  const files = { "a.mvs": one.replace(">", `; ${owner} { image "${old}" } >`) };
  const { output } = await milvusc(["upgrade", "a.mvs", "--to", "2.6.27", "--format", "json"], {
    files,
  });
  const [look, , upgrade] = JSON.parse(output).steps;
  expect(look.notes.join()).toContain(` ${image},`);
  expect(upgrade.edits[0].difference).toContain(`${owner} { image "${image}" }`);
});

test("a file name and a program stay text in Markdown", async () => {
  const name = "it's a|<b>$x`.mvs";
  const words = ["upgrade", name, "--to", "2.6.27", "--format", "markdown"];
  const { output } = await milvusc(words, { files: { [name]: `/*\n\`\`\`\n*/\n${one}` } });
  const shown = "it's a\\|\\<b\\>\\$x\\`.mvs";
  expect(output).toContain(`Change ${shown}:\n\n\`\`\`\`diff`);
  expect(output).toContain(` ${shown},`);
  expect(output).toContain("milvusc build 'it'\\''s a|<b>$x`.mvs' --target");
});

test("a plan finds the files among those of other clusters and targets", async () => {
  const build = "build a.mvs --target compose --target k8s --out deploy";
  const other = "cluster b standalone < milvus 2.6.27; expose client 127.0.0.1:19531 >";
  const { files } = await milvusc(build.split(" "), { files: { "a.mvs": one + other } });
  const plan = (target) =>
    milvusc(`upgrade a.mvs --to 2.6.27 --cluster a --target ${target} --out deploy`.split(" "), {
      files,
    });
  const { output } = await plan("k8s");
  const script = await upgradeScript(
    files,
    .../milvusc upgrade (.*) --script/.exec(output)[1].split(" "),
  );
  expect(script).toContain('"targets":["compose","k8s"]');
  expect(script).toContain(" milvusc apply a.mvs --target k8s --out deploy\n");
  expect((await plan("helm")).errors).toMatch(/^milvusc: deploy .*"a".* helm$/m);
});
