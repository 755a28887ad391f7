/**
 * How much longer does `milvusc apply` take than `docker compose up --wait`, if nothing changes? It needs a folder with a
 * program that is applied, and with its compose.yaml: `node bench/apply-unchanged.mjs --in FOLDER [--runs 5]`.
 */
import { execFileSync } from "node:child_process";
import { count, describeMachine, median, program, timed, verdict } from "./lib.mjs";

const at = process.argv.indexOf("--in");
if (at === -1) {
  process.stderr.write("Name the folder of a program that is applied: --in FOLDER\n");
  process.exit(2);
}
const cwd = process.argv[at + 1];

function measure() {
  // Without --yes, a cluster that would change ends the benchmark.
  const apply = timed([program, "apply"], { cwd });

  const start = performance.now();
  execFileSync("docker", ["compose", "up", "--wait"], { cwd, stdio: "pipe" });
  return { apply, compose: performance.now() - start };
}

// The first run fills the cache of compiled code.
const [, ...runs] = Array.from({ length: count("runs", 5) + 1 }, measure);
const [apply, compose] = ["apply", "compose"].map((key) =>
  Math.round(median(runs.map((run) => run[key]))),
);
const ratio = apply / compose;
process.stdout.write(
  `${describeMachine()}\napply: ${apply} ms. docker compose up --wait: ${compose} ms. ` +
    `Ratio: ${ratio.toFixed(2)} (${verdict(ratio, 3)})\n`,
);
