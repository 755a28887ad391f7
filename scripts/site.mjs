/** Builds the site in site/ or the given folder: the manual with VitePress, and the playground below it. */
import { execFileSync, execSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import "./import-text.mjs";

const [folder = "site"] = process.argv.slice(2);
const run = (...words) => execFileSync(process.execPath, words, { stdio: "inherit" });

const pages = "website/pages";
rmSync(pages, { recursive: true, force: true });
cpSync("docs", pages, { recursive: true });
const { generate } = await import("./generate/site.ts");
for (const [path, text] of Object.entries(await generate())) {
  mkdirSync(dirname(`${pages}/${path}`), { recursive: true });
  writeFileSync(`${pages}/${path}`, text);
}

// The generator is a package of its own, so that installing milvusc from a clone or from Git does not install it.
const vitepress = "website/node_modules/vitepress/bin/vitepress.js";
if (!existsSync(vitepress)) execSync("npm ci --no-audit", { cwd: "website", stdio: "inherit" });
run(vitepress, "build", "website");

// Clean only the default folder, site/. A folder passed as an argument may contain unrelated files.
if (folder === "site") rmSync(folder, { recursive: true, force: true });
cpSync("website/.vitepress/dist", folder, { recursive: true });
run("scripts/playground.mjs", `${folder}/playground`);
