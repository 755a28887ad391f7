/** scripts/join-chunks.mjs, on what the installed esbuild really writes. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { build } from "esbuild";
import { expect, onTestFinished, test } from "vitest";
import { joinChunks } from "../../scripts/join-chunks.mjs";

async function joined(files) {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { outputFiles } = await build({
    entryPoints: [join(folder, "main.mjs")],
    outdir: join(folder, "out"),
    bundle: true,
    minify: true,
    splitting: true,
    format: "esm",
    platform: "node",
    supported: { "dynamic-import": false },
    write: false,
  });
  return joinChunks(outputFiles, "main.js");
}

test("a chunk runs once, and only when it is imported", async () => {
  const script = await joined({
    "main.mjs": `import { name } from "./shared.mjs";
      globalThis.run = async () => [name, (await import("./late.mjs")).path, (await import("./old.cjs")).default()];`,
    "shared.mjs": `seen.push("shared"); export const name = "a";`,
    "late.mjs": `import * as os from "node:os"; import { posix } from "node:path"; import { name } from "./shared.mjs";
      seen.push("late"); export const path = posix.join(name, typeof os.EOL);`,
    "old.cjs": `module.exports = () => 'import "base.mvs"';`,
  });
  const context = { seen: [], require: createRequire(import.meta.url) };
  runInNewContext(script, context);
  expect(context.seen).toEqual(["shared"]);
  expect(await context.run()).toEqual(["a", "a/string", 'import "base.mvs"']);
  await context.run();
  expect(context.seen).toEqual(["shared", "late"]);
});

test("an import of an unknown form fails the build", async () => {
  const files = { "main.mjs": `import os from "node:os"; console.log(os);` };
  await expect(joined(files)).rejects.toThrow(/import/);
});

test("the source exports no variable, because another chunk would keep its first value", () => {
  const files = ["src", "grammar", "targets"]
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => join(folder, name)))
    .filter((file) => file.endsWith(".ts"));
  expect(files).toContain(join("src", "index.ts"));
  expect(files.filter((file) => /^export (?:let|var) /m.test(readFileSync(file, "utf8")))).toEqual(
    [],
  );
});
