/**
 * Compares `check` of a program that has 1,000 lines of own values with another built release:
 * `node bench/own-values.mjs OTHER/dist/milvusc.js`.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { count, describeMachine, median, program, repeat, verdict, worked } from "./lib.mjs";

const [other] = process.argv.slice(2);
const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
// These rounds fill the caches of compiled code.
const warmUp = count("warm-up", 8);

const cluster = `cluster shop distributed <
  milvus 2.6.27
  querynode x3 { memory ..8Gi }
  storage etcd(3), minio(4), pulsar(3)
  authorization on { root secret milvus-root }
  target helm { defaults chart; omit "pulsarv3.broker.replicaCount" "3"; values "own.yaml" }
>
`;

const role = (name) =>
  `${name}:\n  annotations:\n${repeat(40, (index) => `    example.com/note-${index}: "${index}"\n`)}` +
  `  extraEnv:\n${repeat(40, (index) => `    - name: OWN_${index}\n      value: "${index}"\n`)}` +
  `  tolerations:\n${repeat(12, (index) => `    - key: pool-${index}\n      operator: Exists\n`)}`;
const own =
  ["proxy", "mixCoordinator", "queryNode", "dataNode", "streamingNode"].map(role).join("") +
  "extraConfigFiles:\n  user.yaml: |\n    knowhere:\n      DISKANN:\n        build:\n" +
  repeat(255, (index) => `          parameter_${index}: ${index}\n`);

try {
  writeFileSync(join(folder, "cluster.mvs"), cluster);
  writeFileSync(join(folder, "own.yaml"), own);
  const words = ["check", join(folder, "cluster.mvs"), "--root", folder];
  const round = () => [program, other].map((release) => worked([release, ...words]));
  const rounds = Array.from({ length: warmUp + count("runs", 21) }, round).slice(warmUp);

  const time = median(rounds.map(([now]) => now));
  const ratio = median(rounds.map(([now, earlier]) => now / earlier));
  process.stdout.write(
    `${describeMachine()}\ncheck with ${own.split("\n").length - 1} lines of own values: ` +
      `${time.toFixed(0)} ms of CPU time, ${ratio.toFixed(2)} times the other release, ${verdict(ratio, 1.5)}\n`,
  );
} finally {
  rmSync(folder, { recursive: true });
}
