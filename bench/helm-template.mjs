/**
 * Compares the time for generating manifests with `helm template` of the official chart. Needs Helm and an unpacked
 * chart:
 * MILVUSC_HELM=helm MILVUSC_HELM_CHART=…/milvus node bench/helm-template.mjs
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { count, describeMachine, median, program, verdict } from "./lib.mjs";

const { MILVUSC_HELM: helm = "helm", MILVUSC_HELM_CHART: chart } = process.env;
if (chart === undefined) {
  process.stderr.write("set MILVUSC_HELM_CHART to the unpacked chart milvus/milvus\n");
  process.exit(2);
}

/** The cluster of the README. */
const text = `cluster prod distributed <
  milvus 2.6.27
  querynode x2 { memory 8Gi }
  storage woodpecker, minio(4), etcd(3)
>
`;
/** The same cluster in the chart, whose default has Pulsar. */
const values = [
  "pulsarv3.enabled=false",
  "woodpecker.enabled=true",
  "queryNode.replicas=2",
  "queryNode.resources.limits.memory=8Gi",
].join(",");
const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
const runs = count("runs", 15);

function timed(command, words) {
  const start = process.hrtime.bigint();
  const { status, stderr } = spawnSync(command, words, { stdio: ["ignore", "ignore", "pipe"] });
  if (status !== 0)
    throw new Error(`${command} ${words.join(" ")} ended with ${status}: ${stderr}`);
  return Number(process.hrtime.bigint() - start) / 1e6;
}

try {
  const file = join(folder, "prod.mvs");
  writeFileSync(file, text);
  const ways = {
    "milvusc build --target k8s": () =>
      timed(process.execPath, [program, "build", file, "--target", "k8s"]),
    "helm template (defaults)": () => timed(helm, ["template", "prod", chart]),
    "helm template (same cluster)": () => timed(helm, ["template", "prod", chart, "--set", values]),
    "node, doing nothing": () => timed(process.execPath, ["-e", "0"]),
  };
  const times = Object.fromEntries(Object.keys(ways).map((name) => [name, []]));
  for (const way of Object.values(ways)) way();
  for (let run = 0; run < runs; run += 1)
    for (const [name, way] of Object.entries(ways)) times[name].push(way());
  process.stdout.write(`${describeMachine()}, median of ${runs} runs each\n`);
  const [ours] = Object.values(times).map(median);
  for (const [name, all] of Object.entries(times)) {
    const time = `${median(all).toFixed(0).padStart(6)} ms`;
    const ratio = ours / median(all);
    const judged = name.includes("same cluster") ? `; ${verdict(ratio, 1)}` : "";
    process.stdout.write(
      `${name.padEnd(28)} ${time}   milvusc takes ${ratio.toFixed(2)} times that${judged}\n`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
