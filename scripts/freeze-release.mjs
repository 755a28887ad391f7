/**
 * Records a release for test/compat: its surface, and its output for each FOLDER/NAME/main.mvs. A subfolder without
 * that file, such as the result of `init`, is packed as it is.
 *
 *     node scripts/freeze-release.mjs BUILT_CHECKOUT FOLDER fixtures/releases/COMMIT.zip
 */
import { execFileSync, spawnSync } from "node:child_process";
import { globSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative, resolve } from "node:path";
import { zipSync } from "fflate";
import { files, surfaceOf } from "./surface.mjs";

const [checkout, folder, archive] = process.argv.slice(2).map((path) => resolve(path));
const milvusc = join(checkout, "dist/milvusc.js");

for (const program of globSync("*/main.mvs", { cwd: folder })) {
  const cwd = join(folder, dirname(program));
  const build = (...words) =>
    execFileSync(process.execPath, [milvusc, "build", "main.mvs", ...words], { cwd });
  writeFileSync(join(cwd, "ir.json"), `${JSON.stringify(JSON.parse(build("--emit", "ir")))}\n`);
  for (const target of ["compose", "k8s", "helm", "operator"])
    build("--target", target, "--out", target);
}

const cwd = mkdtempSync(join(tmpdir(), "milvusc-surface-"));
for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
const surface = await surfaceOf(checkout, async (words) => {
  const { status, stdout } = spawnSync(process.execPath, [milvusc, ...words], {
    cwd,
    encoding: "utf8",
  });
  return { exit: status, output: stdout };
});
rmSync(cwd, { recursive: true });
writeFileSync(join(folder, "surface.txt"), `${surface.join("\n")}\n`);

const entries = readdirSync(folder, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => join(entry.parentPath, entry.name))
  .sort()
  .map((path) => [relative(folder, path), readFileSync(path)]);
writeFileSync(archive, zipSync(Object.fromEntries(entries), { level: 9 }));
