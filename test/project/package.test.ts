/**
 * The package as npm installs it, without development dependencies: programs can import it, and it contains the
 * documentation.
 */
import { execFileSync } from "node:child_process";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { build } from "../../src/index.ts";
import { deadLinks } from "../docs/links.ts";
import { listFiles } from "../support/fixture.ts";

vi.setConfig({ testTimeout: 60_000, hookTimeout: 60_000 });

const root = join(import.meta.dirname, "../..");
const folder = mkdtempSync(join(tmpdir(), "milvusc-package-"));
const installed = join(folder, "node_modules/milvusc");

beforeAll(() => {
  mkdirSync(installed, { recursive: true });
  const words = ["pack", "--ignore-scripts", "--silent", "--pack-destination", folder];
  const archive = execFileSync("npm", words, { cwd: root, encoding: "utf8" }).trim();
  execFileSync("tar", ["xzf", join(folder, archive), "-C", installed, "--strip-components=1"]);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("the programs in docs/reference/api.md compile with strict types, and run", () => {
  const page = readFileSync(join(installed, "docs/reference/api.md"), "utf8");
  const programs = [...page.matchAll(/```ts\n(.*?)```/gs)].map(([, program]) => program as string);
  const files = programs.map((program, index) => {
    const file = join(folder, `program${index}.mts`);
    writeFileSync(file, program);
    return file;
  });
  const options = "--strict --module nodenext --target es2025 --lib es2025,dom".split(" ");
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  execFileSync(process.execPath, [compiler, ...options, ...files], {
    cwd: folder,
    stdio: "inherit",
  });
  const results = files.map((file) =>
    execFileSync(process.execPath, [file.replace(".mts", ".mjs")], { encoding: "utf8" }),
  );
  expect(results).toEqual([
    expect.stringMatching(/^\ncompose\.yaml: \d+ characters\ndata-check\.yaml: \d+ characters\n$/),
    expect.stringMatching(/^\[\]\ndata\n.*cluster /s),
    expect.stringContaining("[]"),
  ]);
});

test("pages are in the package, with those that they link to", () => {
  const pages = listFiles(installed).filter((path) => path.endsWith(".md"));
  expect(pages).toEqual(expect.arrayContaining(["README.md", "docs/reference/rules.md"]));
  expect(pages.flatMap((page) => deadLinks(join(installed, page)))).toEqual([]);
});

const scripts = ["manual.js", "operate.js", "program.js", "protocol.js", "review.js"];

test("the program prints the manual by itself, and the API does not carry it", () => {
  // The wheel is compiled from these files, without docs/.
  const bare = mkdtempSync(join(folder, "bare-"));
  for (const name of [...scripts, "package.json"])
    copyFileSync(join(installed, "dist", name), join(bare, name));
  const alone = join(bare, "program.js");
  const title = "# Upgrade and roll back";
  for (const program of [join(installed, "dist/milvusc.js"), alone])
    expect(String(execFileSync(process.execPath, [program, "explain", "upgrades"]))).toContain(
      title,
    );
  expect(readFileSync(join(installed, "dist/api/index.js"), "utf8").includes(title)).toBe(false);
});

test.each([
  ["standby.py", readFileSync(join(root, "fixtures/valid/standby/main.mvs"), "utf8")],
  ["backup.sh", 'cluster a standalone < milvus 2.6.27; backup { to "./backups" } >'],
])("the precompiled template of %s gives the bytes of the source", async (script, text) => {
  const { files } = await build([{ name: "a.mvs", text }], { targets: ["compose"] });
  expect(files.map(({ path }) => path).join()).toContain(script);
  const cwd = mkdtempSync(join(folder, "templates-"));
  writeFileSync(join(cwd, "a.mvs"), text);
  const words = ["build", "a.mvs", "--target", "compose", "--out", "."];
  execFileSync(process.execPath, [join(installed, "dist/milvusc.js"), ...words], {
    cwd,
    stdio: "pipe",
  });
  for (const file of files) expect(readFileSync(join(cwd, file.path), "utf8")).toBe(file.text);
});

test("a bundler finds the files beside the program, as the wheel needs", () => {
  const { metafile } = buildSync({
    absWorkingDir: join(installed, "dist"),
    entryPoints: ["program.js"],
    bundle: true,
    platform: "node",
    metafile: true,
    write: false,
  });
  expect(Object.keys(metafile.inputs).sort()).toEqual(scripts);
});

test("the package has about 5 MB", () => {
  const [archive] = readdirSync(folder).filter((name) => name.endsWith(".tgz"));
  expect(statSync(join(folder, archive)).size).toBeLessThan(5_250_000);
});
