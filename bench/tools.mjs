/**
 * Compares milvusc with the tools that its users already wait for, on the same cluster. The ratios have no limit,
 * because they also change with those tools:
 * MILVUSC_COMPOSE=docker-compose MILVUSC_HELM=helm MILVUSC_HELM_CHART=…/milvus node bench/tools.mjs
 * MILVUSC_WHEEL names the `milvusc` that pip installed from the wheel, which is then timed too.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { composeOf, count, describeMachine, median, program } from "./lib.mjs";

const {
  MILVUSC_COMPOSE: compose,
  MILVUSC_HELM: helm = "helm",
  MILVUSC_HELM_CHART: chart,
  MILVUSC_WHEEL: wheel,
} = process.env;

const text = `cluster prod distributed <
  milvus 2.6.27
  querynode x2 { memory 8Gi }
  storage woodpecker, minio(4) { sync on; heal on }, etcd(3)
>
`;
/** The same cluster in the chart, whose default has Pulsar. */
const values = [
  "pulsarv3.enabled=false",
  "woodpecker.enabled=true",
  "queryNode.replicas=2",
  "queryNode.resources.limits.memory=8Gi",
].join(",");

const comparisons = [
  {
    ours: "build prod.mvs --target k8s",
    name: "helm template",
    theirs: chart && [helm, "template", "prod", chart, "--set", values],
    needs: "MILVUSC_HELM_CHART",
  },
  {
    ours: "check compose.yaml",
    name: "docker compose config",
    theirs: compose && [compose, "-f", "compose.yaml", "config"],
    needs: "MILVUSC_COMPOSE",
  },
];

const launchers = Object.entries({
  "Node.js": [process.execPath, program],
  ...(wheel && { "the wheel": [wheel] }),
});

const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
const runs = count("runs", 15);

function timed([command, ...words]) {
  const start = performance.now();
  const { status, stderr } = spawnSync(command, words, {
    cwd: folder,
    stdio: ["ignore", "ignore", "pipe"],
  });
  if (status !== 0)
    throw new Error(`${command} ${words.join(" ")} ended with ${status}: ${stderr}`);
  return performance.now() - start;
}

try {
  writeFileSync(join(folder, "prod.mvs"), text);
  writeFileSync(join(folder, "compose.yaml"), composeOf(100));
  process.stdout.write(`${describeMachine()}, median of ${runs} runs each\n`);
  for (const { ours, name, theirs, needs } of comparisons) {
    if (!theirs) {
      process.stdout.write(`${name}: skipped, needs ${needs}\n`);
      continue;
    }
    const commands = [theirs, ...launchers.map(([, words]) => [...words, ...ours.split(" ")])];
    // The first round fills the caches.
    const [, ...rounds] = Array.from({ length: runs + 1 }, () => commands.map(timed));
    const [other, ...own] = commands.map((_, at) => median(rounds.map((round) => round[at])));
    for (const [at, [launcher]] of launchers.entries())
      process.stdout.write(
        `${ours} with ${launcher}: ${own[at].toFixed(0)} ms, ${name}: ${other.toFixed(0)} ms; ` +
          `${(own[at] / other).toFixed(2)} times\n`,
      );
  }
} finally {
  rmSync(folder, { recursive: true });
}
