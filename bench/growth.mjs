/** Measures how the time of `check` grows with its input. Ten times the input may take ten times as long. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  composeOf,
  count,
  describeMachine,
  median,
  program,
  repeat,
  verdict,
  worked,
} from "./lib.mjs";

/** Half of the clusters have a parent, and every tenth is distributed. Each has a separate host. */
function clusters(number) {
  const cluster = (index) => {
    const mode = index % 10 === 0 ? "distributed" : "standalone";
    const start = index % 2 === 0 ? "extends base <" : "< milvus 2.6.27;";
    return `cluster c-${index} ${mode} ${start} host "host-${index}" >\n`;
  };
  return `cluster base < milvus 2.6.27; logging { max-size 100m } >\n${repeat(number, cluster)}`;
}

const inputs = [
  { name: "clusters.mvs", unit: "clusters", size: 100, textOf: clusters },
  { name: "compose.yaml", unit: "lines of Compose", size: 1000, textOf: composeOf },
];

const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
const runs = count("runs", 5);
process.stdout.write(`${describeMachine()}, CPU time, median of ${runs}\n`);
try {
  for (const { name, unit, size, textOf } of inputs) {
    const file = join(folder, name);
    const [small, large] = [size, 10 * size].map((one) => {
      writeFileSync(file, textOf(one));
      return median(Array.from({ length: runs }, () => worked([program, "check", file])));
    });
    process.stdout.write(
      `${size} ${unit}: ${small.toFixed(0)} ms, ${10 * size}: ${large.toFixed(0)} ms; ` +
        `${(large / small).toFixed(1)} times, ${verdict(large / small, 10)}\n`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
