/**
 * Two runs take turns at random requests, and either may be killed or lose an answer. The second may take the lock
 * from the first while that still lives. At each moment a complete copy exists, and the advice ends with a running Milvus.
 * `INTERLEAVINGS=N` tries N seeds.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isSample } from "../../../generator/runs.ts";
import { fastEtcd, long, program, Team } from "./team.ts";

const largeMinio = program("", "etcd, minio { disk 200Gi }");
const jobs = {
  move: [(team) => team.move(), "sh move.sh"],
  back: [(team) => team.move(), "sh move.sh back"],
  "an older edit": [(team) => team.move(program(), largeMinio), "sh move.sh"],
  "a built edit": [(team) => team.move(fastEtcd, fastEtcd), "sh move.sh"],
  "etcd(3)": [(team) => team.move(program("", "etcd(3), minio")), "sh move.sh"],
  "minio(4)": [
    (team) => team.move(program("", "woodpecker, etcd, minio(4) { sync on; heal on }")),
    "sh move.sh",
  ],
  upgrade: [(team) => team.upgrade(), "sh copy.sh"],
};
const pairs = [
  ["move", "move"],
  ["move", "back"],
  ["move", "an older edit"],
  ["move", "upgrade"],
  ["upgrade", "move"],
  ["etcd(3)", "etcd(3)"],
  ["minio(4)", "minio(4)"],
  ["upgrade", "upgrade"],
  ["a built edit", "back"],
];

const request = fc.integer({ min: 1, max: 330 });
const mishap = fc.record({
  request,
  fate: fc.constantFrom("killed", "killed", "lost", "refused", "none"),
});
const schedules = fc.record({
  /** How many requests a run makes before the other gets its turn. */
  turns: fc.tuple(
    request,
    fc.integer({ min: 1, max: 150 }),
    fc.integer({ min: 1, max: 9 }),
    request,
  ),
  mishaps: fc.tuple(mishap, mishap),
  takesOver: fc.constantFrom(true, true, false),
});

async function interleave(team, runs, { turns, mishaps, takesOver }) {
  const left = [...turns];
  const waiting = [];
  const hasEnded = [false, false];
  const nextTurn = () => new Promise((resolve) => waiting.push(resolve));
  const wakeOther = () => waiting.shift()?.();
  async function play({ folder, command }, index) {
    if (index === 1) await nextTurn();
    const variable = takesOver && team.lock?.run ? `TAKE_OVER=${team.lock.run} ` : "";
    let count = 0;
    try {
      await team.run(folder, variable + command, async (text) => {
        // The two ends of a stream run at the same time.
        if (text.startsWith("exec") && !text.startsWith("exec -i")) return undefined;
        if (!hasEnded[1 - index] && left.length > 0 && left[0]-- === 0) {
          left.shift();
          wakeOther();
          await nextTurn();
        }
        return ++count === mishaps[index].request ? mishaps[index].fate : undefined;
      });
      // A script that fails before its first request would leave Milvus running too.
      expect(count).toBeGreaterThan(0);
    } finally {
      hasEnded[index] = true;
      wakeOther();
    }
  }
  await Promise.all(runs.map(play));
}

/** Runs the job that the lock names in a new checkout, and then whatever command that prints. */
async function followAdvice(team, names) {
  if (!team.lock) return;
  const isUpgrade = team.lock.job === "upgrade";
  const [checkout, command] = jobs[names.find((name) => (name === "upgrade") === isUpgrade)];
  const folder = await checkout(team);
  let { output } = await team.run(folder, command);
  const takeOver = /TAKE_OVER=\w+/.exec(output)?.[0];
  if (takeOver) ({ output } = await team.succeed(folder, `${takeOver} ${command}`));
  if (output.includes("Continue with the step that upgrades"))
    await team.succeed(folder, "sh next.sh");
}

const count = Number(process.env.INTERLEAVINGS ?? (isSample ? 3 : 6));
const seeds = Array.from({ length: count }, (_, seed) => [seed, ...pairs[seed % pairs.length]]);

test.each(seeds)("seed %i: %s beside %s", long, async (seed, ...names) => {
  const [schedule] = (
    await fc.sample(schedules, { seed, numRuns: 3, plugins: [fc.unbiased()] })
  ).slice(-1);
  const team = await Team.with();
  const runs = [];
  for (const name of names)
    runs.push({ folder: await jobs[name][0](team), command: jobs[name][1] });
  await interleave(team, runs, schedule);
  await followAdvice(team, names);
  team.expectRunning();
});
