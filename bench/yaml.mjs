/** Measures `check` of Compose files: against a program, as the input grows, and for input that is refused. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { composeOf, count, describeMachine, median, program, repeat, verdict } from "./lib.mjs";

const inputs = {
  "program.mvs":
    "cluster a standalone < milvus 2.6.27; storage rocksmq; expose standalone.metrics 9091 >",
  "100-lines.yaml": composeOf(100),
  "1000-lines.yaml": composeOf(1000),
  "10000-lines.yaml": composeOf(10_000),
  "refused-size.yaml": composeOf(150_000),
  "refused-depth.yaml": `a: ${"[".repeat(1_000_000)}`,
  "refused-aliases.yaml": `a0: &a0 x\n${repeat(30, (at) => `a${at + 1}: &a${at + 1} [*a${at}, *a${at}]\n`)}`,
};

const folder = mkdtempSync(join(tmpdir(), "milvusc-bench-"));
const preload = join(folder, "usage.cjs");

function measure(name) {
  const start = performance.now();
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ["-r", preload, program, "check", name],
    { cwd: folder },
  );
  const time = performance.now() - start;
  if (status !== (name.startsWith("refused") ? 1 : 0))
    throw new Error(`${name} ended with ${status}: ${stderr}`);
  const { maxRSS, userCPUTime, systemCPUTime } = JSON.parse(stdout);
  return { time, work: (userCPUTime + systemCPUTime) / 1000, megabytes: maxRSS / 1024 };
}

const names = Object.keys(inputs);
const runs = count("runs", 15);
try {
  writeFileSync(
    preload,
    'process.on("exit", () => require("fs").writeSync(1, JSON.stringify(process.resourceUsage())));',
  );
  for (const name of names) writeFileSync(join(folder, name), inputs[name]);
  const [, ...rounds] = Array.from({ length: runs + 1 }, () => names.map(measure));
  process.stdout.write(`${describeMachine()}, ${runs} runs each\n`);
  for (const [index, name] of names.entries()) {
    const of = (field) => median(rounds.map((round) => round[index][field])).toFixed(0);
    const limit = [undefined, 1.5, 10, 10][index];
    const ratio = limit && median(rounds.map((round) => round[index].time / round[index - 1].time));
    const limits = [
      ...(limit ? [`${ratio.toFixed(2)} x the row above, ${verdict(ratio, limit)}`] : []),
      ...(index === 1 ? [`${verdict(Number(of("megabytes")), 150)} MB`] : []),
      ...(name.startsWith("refused") ? [`${verdict(Number(of("time")), 2000)} ms`] : []),
    ];
    process.stdout.write(
      `${name.padEnd(22)} ${of("time")} ms, CPU ${of("work")} ms, ${of("megabytes")} MB${["", ...limits].join("; ")}\n`,
    );
  }
} finally {
  rmSync(folder, { recursive: true });
}
