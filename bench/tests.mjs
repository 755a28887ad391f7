/**
 * Compares `npm test` with that of another checkout, in which `npm ci` has run: `node bench/tests.mjs OTHER`. Each run
 * starts without the caches of Vitest and tsc, as in a fresh clone.
 */
import { spawnSync } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { count, describeMachine, median, verdict } from "./lib.mjs";

const ours = fileURLToPath(new URL("..", import.meta.url));
const [other] = process.argv.slice(2);
const runs = count("runs", 3);
const isInstalled = other !== undefined && existsSync(join(other, "node_modules"));
if (!isInstalled || !(runs >= 1)) {
  process.stderr.write("usage: node bench/tests.mjs OTHER [--runs N], after `npm ci` in OTHER\n");
  process.exit(2);
}

const caches = [".cache", ".experimental-vitest-cache", ".vite"];

function secondsOfTests(checkout) {
  for (const cache of caches)
    rmSync(join(checkout, "node_modules", cache), { recursive: true, force: true });

  const start = performance.now();
  const { status } = spawnSync("npm", ["test"], { cwd: checkout, stdio: "ignore" });
  if (status !== 0) throw new Error(`npm test fails in ${checkout}`);
  return (performance.now() - start) / 1000;
}

process.stdout.write(`${describeMachine()}\n`);
const ratios = Array.from({ length: runs }, (_, round) => {
  // The two take turns at going first.
  const [own, earlier] =
    round % 2 === 0
      ? [ours, other].map(secondsOfTests)
      : [other, ours].map(secondsOfTests).reverse();
  process.stdout.write(`${own.toFixed(0)} s against ${earlier.toFixed(0)} s\n`);
  return own / earlier;
});

const ratio = median(ratios);
process.stdout.write(`${ratio.toFixed(2)} times the other checkout, ${verdict(ratio, 1)}\n`);
