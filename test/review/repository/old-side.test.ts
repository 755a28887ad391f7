/** A dangerous edit never passes because the old side could not be found or read. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { createNodeHost } from "../../../src/base/host/node.ts";
import { run } from "../../../src/cli/run.ts";
import { compose, diffOf, release, values } from "./support.ts";

let [outer, top] = ["", ""];

function git(folder: string, ...words: string[]): void {
  const settings = ["user.name=a", "user.email=a@example.com", "protocol.file.allow=always"];
  const options = settings.flatMap((setting) => ["-c", setting]);
  execFileSync("git", [...options, ...words], { cwd: folder, stdio: "pipe" });
}

function write(path: string, text: string): void {
  mkdirSync(dirname(join(top, path)), { recursive: true });
  writeFileSync(join(top, path), text);
}

function commit(folder = top): void {
  git(folder, "add", "--all");
  git(folder, "commit", "--quiet", "--message", "edit");
}

/** Returns the exit code of the gate, and the codes of the changes that put data at risk. */
async function gate(...operands: string[]): Promise<[number, ...string[]]> {
  let output = "";
  const writeOutput = (text: string): void => {
    output += text;
  };
  const before = process.cwd();
  process.chdir(top);
  try {
    const host = Object.assign(createNodeHost(), { writeOutput, writeError: () => {} });
    const options = ["--against", "HEAD", "--fail-on", "data", "--format", "json"];
    const exit = await run(["diff", ...operands, ...options], host);
    const changes = JSON.parse(output || "{}").differences?.flatMap(({ changes }) => changes) ?? [];
    return [exit, ...changes.filter(({ rank }) => rank === "data").map(({ code }) => code)];
  } finally {
    process.chdir(before);
  }
}

const bucket = (name: string): string => `external s3 "s3.example.com:443" { bucket ${name} }`;
const cluster = (name: string): string => `cluster a standalone < milvus 2.6.27; ${bucket(name)} >`;
const base = (body = ""): string => `cluster base standalone < milvus 2.6.27; ${body} >`;
const child = (path: string, body = ""): string =>
  `import "${path}"\ncluster a standalone extends base < ${body} >`;

describe("with Git", () => {
  beforeEach(() => {
    outer = realpathSync(mkdtempSync(join(tmpdir(), "milvusc-old-side-")));
    top = join(outer, "checkout");
    git(outer, "init", "--quiet", top);
  });
  afterEach(() => rmSync(outer, { recursive: true, force: true }));

  test("an operand may lead through a link", async () => {
    write("prod/a.mvs", cluster("first"));
    symlinkSync("prod", join(top, "current"));
    commit();
    write("prod/a.mvs", cluster("second"));
    symlinkSync(top, join(outer, "link"));

    const link = join(outer, "link");
    for (const operand of [link, join(link, "prod/a.mvs"), "../link/prod", "current"])
      expect(await gate(operand), operand).toEqual([1, "moved-objects"]);
  });

  test("an operand outside the repository is a usage error", async () => {
    write("a.mvs", cluster("first"));
    commit();
    write("../other/a.mvs", cluster("second"));
    expect(await gate("../other")).toEqual([2]);
    expect(await gate("../other/a.mvs")).toEqual([2]);
  });

  test("an import from a submodule is read at the commit that the old side pins", async () => {
    git(outer, "init", "--quiet", "library");
    write("../library/base.mvs", base(bucket("first")));
    commit(join(outer, "library"));
    git(top, "submodule", "add", "--quiet", "../library", "lib");
    write("a.mvs", child("lib/base.mvs"));
    commit();
    expect(await gate(".")).toEqual([0]);

    write("a.mvs", child("lib/base.mvs", bucket("second")));
    expect(await gate(".")).toEqual([1, "moved-objects"]);

    write("a.mvs", child("lib/base.mvs"));
    write("lib/base.mvs", base(bucket("second")));
    commit(join(top, "lib"));
    for (const operand of [".", "a.mvs"]) expect(await gate(operand)).toEqual([1, "moved-objects"]);
  });

  test("an import from outside the repository serves both sides", async () => {
    write("../base.mvs", base());
    write("a.mvs", child("../base.mvs", bucket("first")));
    commit();
    write("a.mvs", child("../base.mvs", bucket("second")));
    expect(await gate("a.mvs", "--root", "..")).toEqual([1, "moved-objects"]);
  });

  test("a cluster whose old import is missing is not taken for new", async () => {
    write("a.mvs", child("base.mvs", bucket("first")));
    commit();
    write("base.mvs", base());
    write("a.mvs", child("base.mvs", bucket("second")));
    for (const operand of [".", "a.mvs"]) expect(await gate(operand)).toEqual([1, "unknown-data"]);

    write("a.mvs", child("base.mvs", 'allow data-left-behind "it never ran"'));
    expect(await gate("a.mvs")).toEqual([0, "unknown-data"]);
  });

  test("both sides follow an ignored link to .env", async () => {
    write("../secrets/milvus.env", "BUCKET=vectors\n");
    const variable = `MINIO_BUCKETNAME: "\${BUCKET:-fallback}"`;
    write("compose.yaml", compose.replace("{ETCD_ENDPOINTS", `{${variable}, ETCD_ENDPOINTS`));
    write(".gitignore", ".env\n");
    commit();
    symlinkSync("../secrets/milvus.env", join(top, ".env"));
    for (const operand of [".", "compose.yaml"]) expect(await gate(operand)).toEqual([0]);
  });
});

describe("a placeholder", () => {
  const template = `${values}standalone:
  resources: {limits: {memory: 8Gi}}
  persistence: {persistentVolumeClaim: {storageClass: "\${CLASS}"}}
`;

  test.each([
    ["values.yaml", template],
    ["release.yaml", release("", template)],
  ])("that stays in %s hides no other edit", async (path, text) => {
    const codesOf = async (edit: [string, string]): Promise<string[]> =>
      (await diffOf({ [path]: text }, { [path]: edit })).changes.map(({ code }) => code);

    expect(await codesOf(["8Gi", "16Gi"])).toEqual(["replaced-together"]);
    expect(await codesOf(["mode: standalone", "mode: standalone, bucketName: b"])).toContain(
      "moved-objects",
    );
    const renamed = await diffOf({ [path]: text }, { [path]: ["CLASS", "OTHER"] });
    expect([renamed.exit, renamed.strictExit]).toEqual([0, 1]);
  });
});

test.each([
  ["2.6.8", "search", "2.6.27", "search", true],
  ["2.6.8", "search", "2.6.27", "public", false],
  ["2.6.8", "search", "2.6.8", "public", false],
  ["2.6.9", "search", "2.6.27", "search", false],
  ["2.6.9", "search", "2.6.9", "public", true],
])("Milvus %s with the Pulsar tenant %s becomes %s with %s", async (...row) => {
  const [from, old, to, now, movesQueue] = row;
  const valuesWith = (version: string, tenant: string): string =>
    `image: {all: {tag: v${version}}}\npulsarv3: {enabled: false}\n` +
    `externalPulsar: {enabled: true, host: pulsar.example.com, tenant: ${tenant}}\n`;

  const files = { "values.yaml": valuesWith(from, old) };
  const { changes } = await diffOf(files, { "values.yaml": valuesWith(to, now) });
  expect(changes.some(({ code }) => code === "moved-queue")).toBe(movesQueue);
});
