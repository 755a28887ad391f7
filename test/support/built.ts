/** The built program, for tests that start it as a process. Importing this file fails if the build is out of date. */
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "../..");

export const program = join(root, "dist/milvusc.js");

const builtAt = statSync(program, { throwIfNoEntry: false })?.mtimeMs ?? 0;
const newer = ["src", "targets", "grammar", "scripts"]
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: "utf8" }).map((path) =>
      join(folder, path),
    ),
  )
  .filter((path) => /\.(?:ts|ejs|json|mjs)$/.test(path) && !/^grammar.generated/.test(path))
  .find((path) => statSync(join(root, path)).mtimeMs > builtAt);
if (newer !== undefined)
  throw new Error(`dist/ is missing or older than ${newer}: run \`npm run build\``);
