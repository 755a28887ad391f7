/**
 * The npm `prepare` script: builds dist/, and installs the build tools first if they are missing. They are missing
 * after `npm install --global git+…`, which pre-commit also uses: npm then installs the clone without development
 * dependencies.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";

if (!existsSync("node_modules/esbuild")) {
  // `--ignore-scripts` prevents npm from running this script again.
  const words = ["ci", "--global=false", "--include=dev", "--ignore-scripts", "--no-audit"];
  const npm = process.env.npm_execpath;
  if (npm === undefined) throw new Error("run `npm ci`, or start this by `npm run prepare`");
  const { status } = spawnSync(process.execPath, [npm, ...words], { stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

// pre-commit may install the hooks with Debian's old Node.js, which can neither build milvusc nor import TypeScript.
const minimumNode = 26;
if (Number.parseInt(process.versions.node, 10) < minimumNode) {
  const outfile = "node_modules/.cache/other-node.cjs";
  const { buildSync } = await import("esbuild");
  buildSync({ entryPoints: ["src/cli/other-node.ts"], format: "cjs", outfile });

  const status = createRequire(import.meta.url)(`../${outfile}`).runWithNewerNode(minimumNode);
  if (status === undefined)
    throw new Error(`milvusc needs Node.js ${minimumNode} or later on the PATH`);
  process.exit(status);
}
await import("./build.mjs");
