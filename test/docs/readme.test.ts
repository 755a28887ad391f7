/**
 * The README's blocks run as written, and it shows what its commands really print. `UPDATE=1` rewrites that.
 * The program with all environments, to which it leads, is held to the same.
 */

import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { wrap } from "../../src/base/diagnostics/render/style.ts";
import { check } from "../../src/index.ts";
import { serveSearches } from "../operate/apply/searches.ts";
import { World } from "../operate/apply/world.ts";
import { milvusc } from "../support/command-line.ts";
import { builtFolder } from "./built-folder.ts";
import { Terminal } from "./tutorial.ts";

const page = readFileSync("README.md", "utf8");
const blocksIn = (language: string): string[] =>
  [...page.matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, "gs"))].map(([, text]) => text);
const environments = readFileSync("docs/configure/environments.md", "utf8");
const [, repository] = /```mvs\n(.*?)```/s.exec(environments);
const [oneLine] = blocksIn("mvs");
const terminal = new Terminal();
const read = (path: string) => readFileSync(`${terminal.home}/${path}`, "utf8");
afterAll(() => rmSync(terminal.home, { recursive: true }));

/** What stands in for the programs that would install something, or that need a cluster. */
const standIns = `npm() { echo "npm $*"; }
npx() { "$@"; }
milvusc() { if [ "$1" = apply ]; then shift; set -- build "$@"; fi; command milvusc "$@"; }`;

const values =
  "image: { all: { tag: v2.6.27 } }\netcd: { replicaCount: 3 }\nminio:\n  rootPath: file\n";
const commitAll = `git init --quiet; git add .
  git -c user.name=Test -c user.email=test@example.com commit --quiet --message files`;

/** Creates a folder with these files, and returns a function that pastes commands there. */
function folderWith(name: string, files: Record<string, string>) {
  const folder = `${terminal.home}/${name}`;
  mkdirSync(folder);
  for (const [file, text] of Object.entries(files)) writeFileSync(`${folder}/${file}`, text);
  return (script: string) =>
    terminal.paste(`cd ${folder}; set -o pipefail\n${standIns}\n${script}`);
}

function expectShown(shown: string, real: string): void {
  const text = readFileSync("README.md", "utf8");
  const updated = text.replace(`console\n${shown}`, () => `console\n${real}`);
  if (process.env.UPDATE) writeFileSync("README.md", updated);
  else expect(text).toBe(updated);
}

test("all commands can be pasted in their order", async () => {
  const inNew = folderWith("new", {});
  const inOneLine = folderWith("one-line", { "cluster.mvs": oneLine });
  const inChart = folderWith("values", { "values.yaml": values });
  await inChart(commitAll);

  for (const block of blocksIn("sh")) {
    const inOwnFolder = block.includes("values.yaml") ? inChart : inOneLine;
    const { isGood, output } = await (block.includes("milvusc init") ? inNew : inOwnFolder)(block);
    expect(isGood, block + output).toBe(true);
  }

  expect(read("new/compose.yaml")).toContain("127.0.0.1:19530");
});

test("each line of the excerpt is in the generated file", async () => {
  const words = ["build", "--target", "compose", "--out", "deploy"];
  const { files } = await milvusc(words, { files: { "cluster.mvs": oneLine } });
  expect(files["deploy/compose.yaml"].split("\n")).toEqual(
    expect.arrayContaining(blocksIn("yaml")[0].split("\n")),
  );
});

test.each(blocksIn("mvs"))("the README's hook accepts %s", async (text) => {
  const checked = await milvusc(["check", "--strict", "."], { files: { "cluster.mvs": text } });
  expect(checked.exit, checked.errors).toBe(0);
});

test("the file with all environments builds each of them", async () => {
  const { isGood, output } = await folderWith("shop", { "cluster.mvs": repository })(
    "milvusc build",
  );
  expect(isGood, output).toBe(true);
  expect(read("shop/deploy/prod/kustomization.yaml")).toContain("deployment-querynode.yaml");
  expect(read("shop/deploy/dev/compose.yaml")).toContain("maxFieldNum: 128");
  expect(read("shop/deploy/dev/compose.yaml").split("\n").length).toBeLessThan(200);
});

test("the file with all environments is formatted, and has no finding", async () => {
  const files = { "cluster.mvs": repository };
  expect(await check([{ name: "cluster.mvs", text: files["cluster.mvs"] }])).toEqual([]);
  expect((await milvusc(["fmt", "--check", "cluster.mvs"], { files })).exit).toBe(0);
});

test.each(["5M", "100M"])("`prod` also passes its hook with %s vectors", async (vectors) => {
  const text = repository.replace("vectors 1M", `vectors ${vectors}`);
  expect(text).toContain(vectors);
  const checked = await milvusc(["check", "--strict", "."], { files: { "cluster.mvs": text } });
  expect(checked.exit, checked.errors).toBe(0);
});

test("the manual gives the cores and memory of `prod`, and of a standalone for the same data", async () => {
  const program = repository;
  const kept = program.match(/^ {2}(?:workload|external|authorization) .*/gm).join("\n");
  const standalone = program.replace(
    /^cluster dev.*/ms,
    `cluster prod standalone extends base <\n${kept}\n>`,
  );

  async function sizeOf(text) {
    const words = ["build", "--cluster", "prod", "--target", "k8s", "--out", "out"];
    const { files, errors } = await milvusc(words, { files: { "cluster.mvs": text } });
    const [, cores, memory] =
      /(\S+) cores, (\S+) of memory/.exec(files["out/kustomization.yaml"]) ?? [];
    expect(cores, errors).toBeDefined();
    return `${cores} cores and ${memory}`;
  }

  const text = environments.replaceAll("\n", " ");
  expect(text).toContain(`requests **${await sizeOf(program)} of memory**`);
  expect(text).toContain(`for the same data requests ${await sizeOf(standalone)},`);
});

const quickstart = readFileSync("docs/start/quickstart.md", "utf8");
const statements = [...quickstart.matchAll(/ \| `(.*)` \|$/gm)].map(([, statement]) => statement);

test.each(statements)("the starter file builds with the quickstart's `%s`", async (statement) => {
  const { edit, run } = await builtFolder();
  edit(`+ ${statement}`);
  const { exit, errors } = await run("milvusc build");
  expect(exit, errors).toBe(0);
});

const additions = [...page.matchAll(/ \| `(.*)` \|$/gm)].map(([, statement]) => statement);

test.each(additions)(
  "a cluster with authentication accepts the README's `%s`",
  async (addition) => {
    const text = `cluster a standalone <
  milvus 2.6.28
  authorization on { root generated secret root }
  ${addition.includes("identity") ? 'external s3 "s3.us-east-1.amazonaws.com:443" { bucket vectors }' : ""}
  ${addition}
>`;
    const checked = await milvusc(["check", "--strict", "."], { files: { "cluster.mvs": text } });
    expect(checked.exit, checked.errors).toBe(0);
  },
);

test("the README shows the real error for its dangerous change", async () => {
  const session = blocksIn("console").find((text) => text.startsWith("$ milvusc build"));
  const [line, command] = /^\$ (.*)/.exec(session);
  const paste = folderWith("changed", { "cluster.mvs": oneLine });
  expect((await paste(command)).output).not.toContain("warning[");
  const before = read("changed/deploy/compose.yaml");
  writeFileSync(`${terminal.home}/changed/cluster.mvs`, oneLine.replace("etcd(3)", "etcd(5)"));

  const { isGood, output } = await paste(command);
  expect([isGood, read("changed/deploy/compose.yaml")]).toEqual([false, before]);
  expect(output).toMatch(/^error\[data-left-behind\]/);

  // The page ends the error after its reason, and wraps that as a terminal does.
  const [, start, reason] = /^(.*?) {2}= why: (.*?)\n/s.exec(output);
  const why = wrap(reason, 92).join("\n         ");
  expectShown(session, `${line}\n${start}  = why: ${why}\n…\n`);
});

test("the README shows what `apply` prints for its change", async () => {
  const session = blocksIn("console").find((text) => text.startsWith("$ milvusc apply"));
  const [, statement] = /the line `(.*?)` was added/.exec(page);
  // The simulated Docker reads the project from deploy/.
  const starter = (await milvusc(["init"])).files["cluster.mvs"]
    .replace('out "."', 'out "deploy"')
    .replace(/project work/, "project shop");
  const world = new World(starter);
  const first = await world.apply();
  expect(first.exit, first.said).toBe(0);

  // It has no networks either, so the plan would create them again.
  const run = world.docker.run.bind(world.docker);
  const networks = ["backend", "frontend"].map((key) => ({
    Id: key,
    Name: `${world.docker.project}_${key}`,
    Internal: key === "backend",
    Labels: { "com.docker.compose.project": world.docker.project },
  }));
  world.docker.run = (words, options) => {
    if (words[0] !== "network") return run(words, options);
    return words[1] === "ls" ? "backend\nfrontend\n" : JSON.stringify(networks);
  };

  serveSearches(world);

  // A terminal shows both streams in the order of writing. The README ends at the question.
  let screen = "";
  const show = (text) => {
    screen += text;
  };
  let shown = "";
  world.edit(starter.replace(/^>/m, `  ${statement}\n>`));
  Object.assign(world.host, { writeOutput: show, writeError: show });
  const { exit } = await world.apply([], () => {
    shown = screen;
    return "yes";
  });
  expect(exit, screen).toBe(0);
  expectShown(session, `$ milvusc apply\n${shown.trimEnd()}\n`);
});

test("the README's `diff` reports data at risk, and changes no file", async () => {
  const paste = folderWith("chart", { "values.yaml": values });
  await paste(commitAll);
  writeFileSync(`${terminal.home}/chart/values.yaml`, values.replace("file", "prod"));

  const [command] = /^milvusc diff .*/m.exec(page);
  expect((await paste(command)).output).toMatch(/^result: data at risk/m);
  expect((await paste("git status --short")).output).toBe(" M values.yaml\n");
});

test("a misspelt key is reported", async () => {
  const text = "cluster a standalone < milvus 2.6.27; config { log.levle warn } >";
  expect(await check([{ name: "a.mvs", text }])).toMatchObject([{ code: "invalid-config" }]);
});
