/**
 * Measures how much longer milvusc takes for a small file than an empty Node process. Each run is compared with a `node
 * -e 0` before and after it.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { count, describeMachine, median, program, timed, verdict, worked } from "./lib.mjs";

const small = `cluster prod distributed <
  milvus 2.6.27;
  proxy x2;
  querynode x2 { memory 16Gi };
  storage pulsar, minio(4), etcd(3)
>
`;

const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
const file = join(folder, "small.mvs");
writeFileSync(file, small);
const older = join(folder, "older.mvs");
writeFileSync(older, small.replace("etcd(3)", "etcd"));

const targets = ["compose", "k8s", "helm", "operator"];
// Newer releases of Node start an empty program faster, but milvusc hardly.
const isNode20 = process.version.startsWith("v20.");
const limits = isNode20 ? { compose: 1.9, k8s: 2, helm: 1.9, all: 2.3 } : {};
const all = targets.flatMap((name) => ["--target", name]);
const commands = [
  { name: "check", words: ["check", file], limit: isNode20 ? 1.7 : 2.6 },
  ...targets.map((name) => ({
    name: `build --target ${name}`,
    words: ["build", file, "--target", name],
    limit: limits[name],
  })),
  // At most 1.5 times as long as a build.
  {
    name: "diff",
    words: ["diff", older, file],
    limit: isNode20 ? 1.5 * limits.compose : undefined,
  },
  {
    name: "build, all targets",
    words: ["build", file, ...all, "--out", join(folder, "out")],
    limit: limits.all,
  },
];

const runs = count("runs", 25);
const figures = commands.map(() => ({ ratios: [], work: [], times: [], floors: [] }));

try {
  for (const { words } of commands) timed([program, ...words]);
  for (let run = 0; run < runs; run += 1)
    for (const [index, { words }] of commands.entries()) {
      const { ratios, work, times, floors } = figures[index];
      // Measured before and after, so that a slower machine affects both equally.
      const before = timed(["-e", "0"]);
      const time = timed([program, ...words]);
      const after = timed(["-e", "0"]);
      const floor = (before + after) / 2;
      ratios.push(time / floor);
      times.push(time);
      floors.push(floor);
      work.push(worked([program, ...words]) / worked(["-e", "0"]));
    }
} finally {
  rmSync(folder, { recursive: true });
}

process.stdout.write(`${describeMachine()}, ${runs} runs each\n`);
for (const [index, { name, limit }] of commands.entries()) {
  const { ratios, work, times, floors } = figures[index];
  const ratio = median(ratios);
  const judged = limit === undefined ? "" : `; ${verdict(ratio, Number(limit.toFixed(2)))}`;
  process.stdout.write(
    `${name.padEnd(24)} ${ratio.toFixed(2)} x node -e 0  (median; ${median(times).toFixed(0)} ms against ` +
      `${median(floors).toFixed(0)} ms; CPU time ${median(work).toFixed(2)} x${judged})\n`,
  );
}
