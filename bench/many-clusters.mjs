/** Measures whether the time of `check` is linear in the number of clusters. One process for each number. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { count, describeMachine, median, program, verdict, worked } from "./lib.mjs";

const largest = count("most", 1000);
const runs = count("runs", 5);
const sizes = [10, 100, 1000, 10_000].filter((size) => size <= largest);

/** Half of the clusters extend the first one, and every tenth is distributed. Each has a separate host. */
function clusters(number) {
  const texts = ["cluster base < milvus 2.6.27; logging { max-size 100m } >"];
  for (let index = 0; index < number; index += 1) {
    const mode = index % 10 === 0 ? "distributed" : "standalone";
    const head =
      index % 2 === 0
        ? `cluster c-${index} ${mode} extends base <`
        : `cluster c-${index} ${mode} <`;
    const body = index % 2 === 0 ? "" : "milvus 2.6.27; ";
    texts.push(`${head} ${body}host "host-${index}" >`);
  }
  return `${texts.join("\n")}\n`;
}

const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
process.stdout.write(`${describeMachine()}, CPU time, median of ${runs}\n`);
try {
  const file = join(folder, "many.mvs");
  writeFileSync(file, clusters(0));
  const start = median(Array.from({ length: runs }, () => worked([program, "check", file])));
  let first;
  for (const size of sizes) {
    writeFileSync(file, clusters(size));
    const all = median(Array.from({ length: runs }, () => worked([program, "check", file])));
    const each = Number(((all - start) / size).toFixed(2));
    const judged = first === undefined ? "" : `; ${verdict(each, first)}`;
    first ??= each;
    process.stdout.write(
      `${String(size).padStart(6)} clusters ${all.toFixed(0).padStart(7)} ms, ` +
        `${each.toFixed(2)} ms each beyond the start (${start.toFixed(0)} ms)${judged}\n`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
