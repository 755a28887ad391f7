/**
 * Runs the benchmarks with few repetitions, against a build of the last release:
 * `node bench/all.mjs LAST/dist/milvusc.js`.
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const [other = process.env.MILVUSC_LAST_RELEASE] = process.argv.slice(2);
const benchmarks = [
  // With few rounds, its ratios vary by more than their distance from the limit.
  ["release.mjs", other],
  ["tools.mjs", "--runs", "9"],
  ["growth.mjs", "--runs", "3"],
  ["folder.mjs", "--runs", "3"],
  ["fixes.mjs", "--runs", "3"],
  ["many-deployments.mjs", "--runs", "3"],
  ["hook.mjs", ...(other ? [other] : []), "--runs", "3"],
  ["own-values.mjs", other, "--runs", "9"],
  ["diff.mjs", other, "--runs", "3"],
  ["bad-input.mjs"],
  ["secrets.mjs", "--runs", "5"],
  ["doctor.mjs"],
  ["data-check.mjs", "--runs", "3"],
];
const hasStores = ["etcd", "minio"].every((name) => !spawnSync(name, ["--version"]).error);
const lacking = {
  "release.mjs": other === undefined && "the last release",
  "own-values.mjs": other === undefined && "the last release",
  "diff.mjs": other === undefined && "the last release",
  "data-check.mjs": !hasStores && "etcd and minio",
};

for (const [name, ...words] of benchmarks) {
  process.stdout.write(`\n== ${name}${lacking[name] ? `: skipped, needs ${lacking[name]}` : ""}\n`);
  if (lacking[name]) continue;
  const script = fileURLToPath(new URL(name, import.meta.url));
  const { status } = spawnSync(process.execPath, [script, ...words], { stdio: "inherit" });
  if (status !== 0) process.exitCode = 1;
}
