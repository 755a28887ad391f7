/** Compares the time of `diff` with that of `build`, for the cluster of the README and an edit of it. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { count, describeMachine, median, program, timed, verdict, worked } from "./lib.mjs";

const text = `cluster prod distributed <
  milvus 2.6.27
  querynode x2 { memory 8Gi }
  storage woodpecker, minio(4), etcd(3)
>
`;
const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
const [old, now, live, out] = ["old.mvs", "new.mvs", "live.mvs", "out"].map((name) =>
  join(folder, name),
);
const runs = count("runs", 15);
const measure = process.argv.includes("--cpu") ? worked : timed;
const run = (...words) => measure([program, ...words]);

/** One round: the times of `diff` and of the `build` that gets the same input. */
function round(target) {
  const flags = ["--target", target];
  rmSync(out, { recursive: true, force: true });
  writeFileSync(live, text);
  const first = run("build", live, ...flags, "--out", out);
  writeFileSync(live, text.replace("8Gi", "16Gi"));
  return {
    "two programs, first build": [run("diff", old, now, ...flags), first],
    "a folder, build over it": [run("diff", out, live), run("build", live, ...flags, "--out", out)],
  };
}

try {
  writeFileSync(old, text);
  writeFileSync(now, text.replace("8Gi", "16Gi"));
  process.stdout.write(`${describeMachine()}, median of ${runs} runs each\n`);
  for (const target of ["compose", "k8s", "helm", "operator"]) {
    const [warm, ...rounds] = Array.from({ length: runs + 1 }, () => round(target));
    for (const name of Object.keys(warm)) {
      const [diff, build] = [0, 1].map((at) => median(rounds.map((one) => one[name][at])));
      const times = `diff ${diff.toFixed(0)} ms, build ${build.toFixed(0)} ms`;
      process.stdout.write(
        `${`${target}: ${name}`.padEnd(37)} ${times}, ratio ${(diff / build).toFixed(2)}; ${verdict(diff / build, 1.3)}\n`,
      );
    }
  }
} finally {
  rmSync(folder, { recursive: true });
}
