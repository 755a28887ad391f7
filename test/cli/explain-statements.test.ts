/** `explain STATEMENT`: all entries of the vocabulary are explained, and examples and defaults are correct. */
import { describe, expect, test } from "vitest";
import { settingsOf } from "../../grammar/describe.ts";
import type { Entries, Entry } from "../../grammar/entry.ts";
import { roleStatement, statements } from "../../grammar/vocabulary.ts";
import { statementsOf } from "../operate/doctor/nodes.ts";
import { milvusc } from "../support/command-line.ts";

/** All statements and settings by path, such as `target compose restart`. */
function listed(entries: Entries, before = ""): (readonly [path: string, entry: Entry])[] {
  return Object.entries(entries).flatMap(([name, entry]) => [
    [before + name, entry] as const,
    ...listed(settingsOf(entry), `${before}${name} `),
  ]);
}
const all = listed({ ...statements, querynode: roleStatement });

test("explains every statement and setting", async () => {
  for (const [path, { summary }] of all) {
    const { exit, output } = await milvusc(["explain", ...path.split(" ")]);
    expect({ path, exit }).toEqual({ path, exit: 0 });
    expect(output.startsWith(`${path}: ${summary}\n`), path).toBe(true);
  }
});

test("explains a whole statement", async () => {
  const operator = await milvusc(["explain", "target", "operator"]);
  expect(operator.output.split("\n").slice(0, 8).join("\n")).toMatchSnapshot();
  const { output } = await milvusc(["explain", "expose"]);
  expect(output).toContain("Usage:\n  expose WHAT off\n  expose WHAT env VARIABLE PORT\n");
  expect(output).toMatch(/^ {2}PORT {6}\S.* 127\.0\.0\.1:19530$/m);
  expect(output).toContain("\nExample:\n  expose minio.console 127.0.0.1:9001\n");
  expect((await milvusc(["explain", "minio"])).output).toMatch(/^storage: /);
  expect((await milvusc(["explain", "s3"])).output).toMatch(/^external: /);
});

test("a product leads to its pages", async () => {
  const { output } = await milvusc(["explain", "minio"]);
  expect(output).toMatch(/^storage: .*Move from MinIO to SeaweedFS.*object-stores/s);
});

test("explains how to change a password", async () => {
  const { output } = await milvusc(["explain", "authorization", "root"]);
  expect(output.match(/^.*\n {2}1\. .*/m)[0]).toMatchSnapshot();
});

async function build(statement: string, target: string): Promise<string> {
  const mode = /querynode|survive host|workload|proxy;|proxy }/.test(statement)
    ? "distributed"
    : "standalone";
  const isComplete = /allow|milvus 2/.test(statement);
  const primary = statement.includes("standby-of")
    ? '\ncluster east standalone < host "east.example.com" >'
    : "";
  const input = `cluster a ${mode} < ${isComplete ? "" : "milvus 2.6.27; "}${statement} >${primary}`;
  const needsScript = /standby-of|scheduler/.test(statement);
  const { exit, output, errors } = await milvusc(
    ["build", "-", "--target", target, "--cluster", "a", ...(needsScript ? ["--out", "out"] : [])],
    { input },
  );
  expect({ exit, input, errors }).toMatchObject({ exit: 0 });
  return output;
}

describe("examples compile", () => {
  const examples = all.flatMap(([path, { example }]) =>
    example ? [[path, example] as const] : [],
  );
  test("every statement has one", () => {
    const without = Object.keys(statements).filter(
      (name) => !examples.some(([path]) => path === name),
    );
    expect(without).toEqual([]);
  });
  test.each(examples)("%s: %s", async (path, example) => {
    // Production refuses MinIO's default login.
    const login =
      example === "environment production" ? "; storage minio { credentials secret keys }" : "";
    const target = /^target (\S+)/.exec(path)?.[1] ?? "k8s";
    const replicas = path === "survive" ? `; ${statementsOf().replace("survive host;", "")}` : "";
    await build(example + login + replicas, target);
  });
});

describe("writing a default value changes nothing", () => {
  /** The surrounding statements that a setting requires. */
  const around: Readonly<Record<string, string>> = {
    "storage credentials keys": 'storage minio { credentials secret "b" { … } }',
    "external credentials keys":
      'external s3 "s3.example.com:443" { bucket demo; credentials secret "b" { … } }',
    "external tls verify":
      'external s3 "s3.example.com:443" { bucket demo; credentials secret b; tls on { ca secret c; … } }',
    "authorization management": "authorization on { root secret r; … }",
    "storage heal": "storage kafka, minio(4) { … }",
    monitor: "monitor { … }",
    "target compose join ports": 'target compose { join "apps" { members standalone; … } }',
    "target compose network ports": "target compose { network apps { members standalone; … } }",
    "backup to credentials keys":
      'backup { to s3 "s3.example.com:443" { bucket demo; credentials secret "b" { … } } }',
    workload: "workload { vectors 1M; dim 128; … }",
  };
  const defaults = all.flatMap(([path, entry]) => {
    const text = /^`([^`]+)`$/.exec(entry.default ?? "")?.[1];
    return text === undefined ? [] : [[path, text] as const];
  });
  test.each(defaults)("%s: %s", async (path, text) => {
    const words = path.split(" ");
    const [first = "", second = ""] = words;
    const outer = first === "target" ? `target ${second} { … }` : "…";
    const program = around[path] ?? around[first] ?? outer;
    const target = first === "target" ? second : "compose";
    expect(await build(program.replace("…", `${words.at(-1)} ${text}`), target)).toBe(
      await build(program.replace("…", ""), target),
    );
  });
});
