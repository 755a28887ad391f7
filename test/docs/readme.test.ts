/**
 * The README's blocks run as written, and it shows what its commands really print. `UPDATE=1` rewrites that.
 * The program with all environments, to which it leads, is held to the same.
 */

import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { check } from "../../src/index.ts";
import { milvusc } from "../support/command-line.ts";
import { Terminal } from "./tutorial.ts";

const page = readFileSync("README.md", "utf8");
const blocksIn = (language: string): string[] =>
  [...page.matchAll(new RegExp(`\`\`\`${language}\\n(.*?)\`\`\``, "gs"))].map(([, text]) => text);
const environments = readFileSync("docs/configure/environments.md", "utf8");
const [, repository] = /```mvs\n(.*?)```/s.exec(environments);
const terminal = new Terminal();
afterAll(() => rmSync(terminal.home, { recursive: true }));

/** What stands in for the programs that would install something, or that need a cluster. */
const standIns = `npm() { echo "npm $*"; }
npx() { "$@"; }
milvusc() { if [ "$1" = apply ]; then shift; set -- build "$@"; fi; command milvusc "$@"; }`;

test("each block is one command line, and all can be pasted in their order", async () => {
  const [line] = blocksIn("mvs");
  writeFileSync(`${terminal.home}/cluster.mvs`, line);
  mkdirSync(`${terminal.home}/new`);
  mkdirSync(`${terminal.home}/shop`);
  writeFileSync(`${terminal.home}/shop/cluster.mvs`, repository);

  for (const block of [...blocksIn("sh"), "milvusc build\n"]) {
    expect(block.trimEnd()).not.toContain("\n");
    const folder = block.includes("milvusc init")
      ? "new"
      : block === "milvusc build\n"
        ? "shop"
        : ".";
    const { isGood, output } = await terminal.paste(
      `cd ${terminal.home}/${folder}; set -o pipefail\n${standIns}\n${block}`,
    );
    expect(isGood, block + output).toBe(true);
    if (block.includes("build cluster.mvs")) expect(output).not.toContain("warning[");
  }

  const read = (path: string) => readFileSync(`${terminal.home}/${path}`, "utf8");
  expect(read("compose/compose.yaml")).toMatch(/^# Size: +16 containers/m);
  expect(read("shop/deploy/prod/kustomization.yaml")).toContain("deployment-querynode.yaml");
  expect(read("shop/deploy/dev/compose.yaml")).toContain("maxFieldNum: 128");
  expect(read("shop/deploy/dev/compose.yaml").split("\n").length).toBeLessThan(200);
  expect(read("new/compose.yaml")).toContain("127.0.0.1:19530");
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

const statements = [...page.matchAll(/ \| `(.*)` \|$/gm)].map(([, statement]) => statement);

test.each(statements)("the table's `%s` compiles", async (statement) => {
  const text = `cluster a standalone < milvus 2.6.27; ${statement} >`;
  const errors = (await check([{ name: "a.mvs", text }])).filter(
    ({ severity }) => severity === "error",
  );
  // These two ask for more than the rest of this program has.
  const codes = errors.map(({ code }) => code);
  if (/^(?:survive|environment)/.test(statement))
    expect(codes.join()).not.toMatch(/unknown|invalid/);
  else expect(codes).toEqual([]);
});

test("the trial shows all that `diff` prints, and changes no file", async () => {
  const sessions = blocksIn("console");
  expect(sessions).toHaveLength(1);

  const values =
    "image: { all: { tag: v2.6.27 } }\netcd: { replicaCount: 3 }\nminio:\n  rootPath: file\n";
  mkdirSync(`${terminal.home}/chart`);
  writeFileSync(`${terminal.home}/chart/values.yaml`, values);
  await terminal.paste(`cd ${terminal.home}/chart; git init --quiet; git add .
    git -c user.name=Test -c user.email=test@example.com commit --quiet --message values`);
  writeFileSync(`${terminal.home}/chart/values.yaml`, values.replace("file", "prod"));

  const [line, command] = /^\$ (.*)/.exec(sessions[0]);
  const { output } = await terminal.paste(`cd ${terminal.home}/chart; ${command}`);
  const real = `${line}\n${output}`;
  expect(output).toMatch(/^values.yaml, helm: data at risk/);
  expect((await terminal.paste("git status --short")).output).toBe(" M values.yaml\n");

  const updated = page.replace(sessions[0], () => real);
  if (process.env.UPDATE) writeFileSync("README.md", updated);
  else expect(page).toBe(updated);
});

test("a misspelt key is reported", async () => {
  const text = "cluster a standalone < milvus 2.6.27; config { log.levle warn } >";
  expect(await check([{ name: "a.mvs", text }])).toMatchObject([{ code: "invalid-config" }]);
});
