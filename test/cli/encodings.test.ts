/** An edit changes no byte outside its text, and `check` knows which tools can't read UTF-16. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { fix, format } from "../../src/index.ts";
import { compose, values } from "../review/repository/support.ts";
import { createRepository } from "../support/repository.ts";

let repository: ReturnType<typeof createRepository>;
beforeEach(() => {
  repository = createRepository();
});
afterEach(() => repository.remove("."));

const encoders = {
  "UTF-8": (text) => Buffer.from(`\ufeff${text}`),
  "UTF-16LE": (text) => Buffer.from(`\ufeff${text}`, "utf16le"),
  "UTF-16BE": (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
};
const save = (name, bytes) => writeFileSync(join(repository.top, name), bytes);
const bytesOf = (name) => readFileSync(join(repository.top, name));

const misspelt = "// 向量 😀\ncluster a standalone <\n  milvus 2.6.27\n  atu\n>\n";
const right = misspelt.replace("atu", "attu");

describe.each(Object.entries(encoders))("with a byte order mark, %s", (_, encode) => {
  test.each([
    [["fmt"], right.replace("  attu", "attu")],
    [["check", "--fix"], misspelt],
  ])("stays after %j", async (words, text) => {
    save("a.mvs", encode(text));
    await repository.milvusc(...words, "a.mvs");
    expect(bytesOf("a.mvs")).toEqual(encode(right));
  });

  test("is copied exactly by `import --in-place`", async () => {
    save("compose.yaml", encode(compose));
    expect(await repository.milvusc("import", "compose.yaml", "--in-place")).toMatch(/^0 /);
    expect(bytesOf("compose.yaml.before-import")).toEqual(encode(compose));
  });
});

test("Git applies the patch for a file with a byte order mark", async () => {
  save("a.mvs", encoders["UTF-8"](misspelt));
  const printed = await repository.milvusc("check", "--fix", "--diff", "a.mvs");
  repository.write("fix.patch", printed.slice(printed.indexOf("--- ")));

  repository.git("apply", "fix.patch");
  expect(bytesOf("a.mvs")).toEqual(encoders["UTF-8"](right));
});

test("there is no patch for UTF-16", async () => {
  save("a.mvs", encoders["UTF-16LE"](misspelt));
  expect(await repository.milvusc("check", "--fix", "--diff", "a.mvs")).toMatch(/^2 .*UTF-16/s);
});

test("the API keeps the mark", async () => {
  const [edited] = (await fix([{ name: "a.mvs", text: `\ufeff${misspelt}` }])).sources;
  expect([edited.text, format(edited).text]).toEqual([`\ufeff${right}`, `\ufeff${right}`]);
});

const manifests = readFileSync("fixtures/hand-written/manifests-careful/manifests.yaml", "utf8");

test.each([
  ["Helm", "milvus-values.yaml", values, {}],
  ["Docker Compose", ".env", "A=b\n", { "compose.yaml": compose }],
  ["Kustomize", "all.yaml", manifests, { "kustomization.yaml": "resources: [all.yaml]\n" }],
  [undefined, "compose.yaml", compose, {}],
  [undefined, "all.yaml", manifests, {}],
])("the tool that can't read UTF-16 is %s for %s", async (tool, name, text, others) => {
  for (const [path, content] of Object.entries(others)) repository.write(path, content);
  save(name, encoders["UTF-16LE"](text));

  const report = await repository.milvusc("check", ".", "--no-render");
  expect(/error\[invalid-encoding\].* but (.*) needs/.exec(report)?.[1]).toBe(tool);
});
