/** The public API, as editors and web pages use it. `package.test.ts` imports it from the built package. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import {
  build,
  check,
  diff,
  fix,
  format,
  importDeployment,
  parse,
  render,
  type SourceFile,
} from "../../src/index.ts";

const base = "cluster base < milvus 2.6.27 >\n";
const program = 'import "../base.mvs"\ncluster prod distributed extends base < querynode x2 >\n';
const source = { name: "clusters/prod.mvs", text: program };

describe("imports", () => {
  test("are found in a table of files, relative to the importing file", async () => {
    expect(await check([source], { files: { "base.mvs": base } })).toEqual([]);
    const missing = await check([source], { files: { "clusters/base.mvs": base } });
    expect(missing.map(({ code }) => code)).toEqual(["invalid-import"]);
  });

  test("are found among the other sources", async () => {
    expect(await check([source, { name: "base.mvs", text: base }])).toEqual([]);
  });

  test("are found by a function", async () => {
    const files = (file: string, from: SourceFile) => ({
      name: `${from.name}/${file}`,
      text: base,
    });
    expect(await check([source], { files })).toEqual([]);
  });

  test("can name configuration files of Milvus", async () => {
    const text = 'cluster a standalone < milvus 2.6.27; config file "user.yaml" >';
    const files = { "user.yaml": "proxy:\n  prot: 1\n" };
    const [found, ...others] = await check([{ name: "a.mvs", text }], { files });
    expect(others).toEqual([]);
    expect(found).toMatchObject({
      code: "invalid-config",
      primary: { source: { name: "user.yaml" } },
    });
  });
});

test("check reports what targets do not support: with a block, or named", async () => {
  const settings = "querynode x2 { spread zone }; logging { max-size 10m }; target helm { }";
  const text = `cluster a distributed < milvus 2.6.27; ${settings} >`;
  const codes = async (...targets: string[]) =>
    (await check([{ name: "a.mvs", text }], { targets })).map(({ code }) => code);
  expect(await codes()).toEqual(["unsupported-by-kubernetes"]);
  expect(await codes("compose")).toEqual(["unsupported-by-compose", "unsupported-by-kubernetes"]);
});

test("an unknown target is a bug in the calling program", async () => {
  await expect(check([source], { targets: ["docker"] })).rejects.toThrow('unknown target "docker"');
});

test("build returns files in folders for clusters and targets, or nothing but errors", async () => {
  const text = "cluster a standalone < milvus 2.6.27 >\ncluster b standalone < milvus 2.6.27 >";
  const paths = async (options: Parameters<typeof build>[1]) =>
    (await build([{ name: "a.mvs", text }], options)).files.map(({ path }) => path);
  expect(await paths({ targets: ["compose"], cluster: "a" })).toEqual([
    "compose.yaml",
    "data-check.yaml",
  ]);
  expect(await paths({ targets: ["compose"] })).toEqual([
    "a/compose.yaml",
    "a/data-check.yaml",
    "b/compose.yaml",
    "b/data-check.yaml",
  ]);
  const both = await paths({ targets: ["compose", "helm"], cluster: "b" });
  expect(both).toContain("compose/compose.yaml");
  expect(both).toContain("helm/values.yaml");
  const wrong = await build([{ name: "a.mvs", text: "cluster a standalone < tls >" }], {
    targets: ["compose"],
  });
  expect(wrong.files).toEqual([]);
  expect(wrong.diagnostics.map(({ severity }) => severity)).toContain("error");
});

test("fix, format, parse and render", async () => {
  const wrong = { name: "a.mvs", text: "cluster a standalone { milvus 2.6.27 }\n" };
  const right = "cluster a standalone < milvus 2.6.27 >\n";
  const fixed = await fix([wrong]);
  expect(fixed).toMatchObject({ count: 1, sources: [{ text: right }], diagnostics: [] });
  expect(format({ name: "a.mvs", text: "cluster a  standalone<milvus 2.6.27>" }).text).toBe(right);
  expect(format(wrong).text).toBeUndefined();
  const { document, diagnostics } = parse(wrong);
  expect(document.clusters[0]?.entries.map(({ name }) => name.text)).toEqual(["milvus"]);
  expect(await render(diagnostics)).toContain("error[invalid-body]");
  expect(JSON.parse(await render(diagnostics, "json")).diagnostics).toHaveLength(1);
});

/** One part for each import and cluster, with the comments above it. */
function partsOf(file: SourceFile): SourceFile[] {
  const { document } = parse(file);
  const ends = document.parts.map(({ span }) => span.end);
  if (ends.length === 0) ends.push(file.text.length);
  return ends.map((end, index) => {
    const start = ends[index - 1] ?? 0;
    const isLast = index === ends.length - 1;
    const text = file.text.slice(start, isLast ? undefined : end);
    return { name: file.name, text, within: { file, start } };
  });
}

describe("a file in parts is checked like the whole file", () => {
  const folders = ["valid", "invalid"].flatMap((kind) => {
    const folder = join("fixtures", kind);
    return readdirSync(folder).map((name) => join(folder, name));
  });
  const names = folders.filter((folder) => existsSync(join(folder, "main.mvs")));
  test.each(names)("%s", async (folder) => {
    const files = (name: string) =>
      existsSync(join(folder, name))
        ? { name, text: readFileSync(join(folder, name), "utf8") }
        : ({ problem: "missing", text: "no such file" } as const);
    const file = files("main.mvs") as SourceFile;
    const whole = await check([file], { files });
    expect(await render(await check(partsOf(file), { files }))).toBe(await render(whole));
  });
});

test("unchanged parts of a file keep their syntax trees when the text above them grows", () => {
  const file = { name: "a.mvs", text: "cluster a standalone < >\ncluster b standalone < tls >" };
  const within = { file, start: 24 };
  const part = { name: "a.mvs", text: file.text.slice(24), within };
  const { document } = parse(part);
  within.file = { name: "a.mvs", text: `// more\n${file.text}` };
  within.start += 8;
  expect(parse(part).document).toBe(document);
});

test("hand-written files are checked, compared and imported", async () => {
  const values = { name: "values.yaml", text: "image: { all: { tag: v2.6.27 } }\n" };
  const edited = { ...values, text: `${values.text}minio: { bucketName: other }\n` };
  expect(await check([values])).toMatchObject([{ code: "unavailable-image", component: "minio" }]);
  expect((await diff([values], [edited])).differences).toMatchObject([{ rank: "data" }]);
  const place = { release: "search", namespace: "prod", chart: "5.0.19" };
  expect((await importDeployment([values], place)).program).toContain("milvus-bucket");
});

test("`files` can be a function from a path to its text", async () => {
  const texts = { "base.mvs": "cluster base < milvus 2.6.27 >" };
  const codesFor = async (path: string) => {
    const text = `import "${path}"\ncluster a standalone extends base < >`;
    const withMap = await check([{ name: "clusters/a.mvs", text }], { files: texts });
    const found = await check([{ name: "clusters/a.mvs", text }], { files: (name) => texts[name] });
    expect(found).toEqual(withMap);
    return found.filter(({ severity }) => severity === "error");
  };
  expect(await codesFor("../base.mvs")).toEqual([]);
  expect(await codesFor("../missing.mvs")).not.toEqual([]);
});
