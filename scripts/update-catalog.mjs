/**
 * Reads the releases that the catalog lacks from Git clones of upstream, regenerates the tables, and prints what a
 * person must still review:
 *
 *     node scripts/update-catalog.mjs ../milvus ../milvus-helm ../milvus-operator ../milvus-backup
 *
 * Pass any of the four, in any order, with their tags fetched. New charts need `tar` and Helm.
 */
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import "./import-text.mjs";

const { findUpdater, printReview } = await import("./generate/upstream/update.ts");

try {
  const folders = process.argv.slice(2);
  if (folders.length === 0) throw new Error("usage: node scripts/update-catalog.mjs CLONE…");

  // No table changes until all clones have been read.
  const updates = folders.map(findUpdater).map((update) => update());
  for (const [path, text] of updates.flatMap(({ files }) => Object.entries(files)))
    writeFileSync(path, text);

  process.stdout.write(printReview(updates));
  execFileSync(process.execPath, ["scripts/generate.mjs", "tables"], { stdio: "inherit" });
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
