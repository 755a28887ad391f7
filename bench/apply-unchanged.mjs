/**
 * How long does `milvusc apply` take if nothing changes, against `docker compose up --wait` and another release? It needs
 * a folder with a program that is applied, and with its compose.yaml. Fill the cluster, and let it run for five minutes.
 * `node bench/apply-unchanged.mjs --in FOLDER [--against OTHER/dist/milvusc.js] [--limit 1.05] [--runs 5]`
 */
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { count, describeMachine, median, program, timed, verdict } from "./lib.mjs";

const option = (name) => process.argv.find((_, index) => process.argv[index - 1] === `--${name}`);
const [cwd, against] = ["in", "against"].map(option);
if (cwd === undefined) {
  process.stderr.write("Name the folder of a program that is applied: --in FOLDER\n");
  process.exit(2);
}

function timeApply(release) {
  // Each release stamps the files with its version. Without --yes, a cluster that would change ends the benchmark.
  if (against) timed([release, "build"], { cwd });
  return timed([release, "apply"], { cwd });
}

function measure() {
  const other = against && timeApply(resolve(against));
  const apply = timeApply(program);

  const start = performance.now();
  execFileSync("docker", ["compose", "up", "--wait"], { cwd, stdio: "pipe" });
  return { apply, other, compose: performance.now() - start };
}

// The first run fills the cache of compiled code.
const [, ...runs] = Array.from({ length: count("runs", 5) + 1 }, measure);
const medianOf = (key) => Math.round(median(runs.map((run) => run[key])));

function compare(title, key, limit) {
  const ratio = medianOf("apply") / medianOf(key);
  return `${title}: ${medianOf(key)} ms. Ratio: ${ratio.toFixed(2)} (${verdict(ratio, limit)})\n`;
}

process.stdout.write(`${describeMachine()}\napply: ${medianOf("apply")} ms\n`);
process.stdout.write(compare("docker compose up --wait", "compose", 3));
if (against) process.stdout.write(compare("the other release", "other", count("limit", 1.05)));
