/**
 * Writes the files that are derived from the source: `npm run generate [-- NAME…]`. Each generator in generate/ returns
 * texts by path, and test/project/generated.test.ts checks that the files have them.
 */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import "./import-text.mjs";

// The tables come first, because the compiler reads them when it checks the examples of the pages.
const names =
  process.argv.length > 2 ? process.argv.slice(2) : ["tables", "manual", "grammar", "docs"];

// Node imports a module only once, so a generator needs a new process to see what the previous one wrote.
if (names.length > 1)
  for (const name of names)
    execFileSync(process.execPath, [import.meta.filename, name], { stdio: "inherit" });
else await writeFilesOf(names[0]);

async function writeFilesOf(name) {
  const { generate } = await import(`./generate/${name}.ts`);
  for (const [path, text] of Object.entries(await generate())) {
    if (existsSync(path) && readFileSync(path, "utf8") === text) continue;
    writeFileSync(path, text);
    process.stdout.write(`wrote ${path}\n`);
  }
}
