/**
 * Compares the formula of `workload` with what a real Milvus needed: `node bench/indexes/ratios.mjs`.
 * It needs no cluster, because measure.py has written measurements.json.
 */
import { readFileSync } from "node:fs";
import { buildSync } from "esbuild";

const formula = buildSync({
  stdin: {
    contents: 'export * from "./sizing/load.ts"; export { keyValues } from "./keys/values.ts";',
    resolveDir: `${import.meta.dirname}/../../src/catalog`,
  },
  bundle: true,
  format: "esm",
  write: false,
}).outputFiles[0].text;
const { idleBytes, keyValues, loaderLimits, loadOf, memoryFor } = await import(
  `data:text/javascript,${encodeURIComponent(formula)}`
);

const { milvus, dataSets } = JSON.parse(readFileSync(`${import.meta.dirname}/measurements.json`));

/** Returns a measured collection in the words of `workload`. */
function workloadOf({ type, vectors, dimensions, textBytes, index, parameters }) {
  const { M, m, nbits, nlist, with_raw_data: rawData } = parameters;
  const settings = Object.entries({ m: M, "pq-m": m, bits: nbits, nlist, "raw-data": rawData });
  return {
    type,
    vectors,
    dimensions,
    scalarBytes: textBytes,
    index: {
      name: index.toLowerCase().replace("bin_", ""),
      parameters: Object.fromEntries(settings.filter(([, value]) => value !== undefined)),
    },
  };
}

function describe({ vectors, dimensions, type, scalarBytes, index }) {
  const settings = Object.entries(index.parameters).map((setting) => setting.join(" "));
  const text = scalarBytes > 0 ? `, ${scalarBytes} bytes of text` : "";
  return [
    `${vectors / 1000}k × ${dimensions} ${type}${text}`,
    [index.name, ...settings].join(", "),
  ];
}

/** A ratio outside of its limits is marked, and sets the exit code. */
function judge(ours, theirs, most = 4 / 3) {
  if (ours === 0 && theirs === 0) return "";
  const ratio = ours / theirs;
  const mark = ratio < 1 ? " UNDER" : ratio > most ? " ABOVE" : "";
  if (mark !== "") process.exitCode = 1;
  return `${ratio.toFixed(2)}${mark}`;
}

const mebibytes = (bytes) => Math.round(bytes / 2 ** 20);
const print = (cells) => process.stdout.write(`| ${cells.join(" | ")} |\n`);

print([
  "data",
  "index",
  "held",
  "ours",
  "ratio",
  "demanded",
  "peak",
  "our limit",
  "ratio",
  "disk",
  "ratio",
]);
process.stdout.write(`|---|---|${"--:|".repeat(9)}\n`);
for (const row of Object.values(dataSets).flat()) {
  const workload = workloadOf(row);
  if (row.refusal !== undefined) {
    print([...describe(workload), `refused: ${row.refusal}`]);
    continue;
  }

  const load = loadOf([workload], milvus, keyValues(milvus, new Map()));
  const held = row.idleBytes + row.heldBytes;
  const peak = row.idleBytes + row.peakBytes;
  const demanded = (row.idleBytes + row.demandedBytes) / loaderLimits.memory;
  const disk = Math.max(row.heldDiskBytes, row.demandedDiskBytes);
  print([
    ...describe(workload),
    ...[held, idleBytes + load.heldBytes].map(mebibytes),
    judge(idleBytes + load.heldBytes, held),
    ...[demanded, peak, memoryFor(load, 1)].map(mebibytes),
    judge(memoryFor(load, 1), Math.max(demanded, peak), Number.POSITIVE_INFINITY),
    mebibytes(disk),
    judge(load.diskBytes, disk),
  ]);
}
