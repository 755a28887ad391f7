/**
 * A fault or a second run at any request to Docker. No start may lack a row, each ending must tell whether Milvus runs, and
 * its advice must end with a running Milvus. `INTERRUPTIONS=100` tries more cases.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { isSample } from "../../../generator/runs.ts";
import { program, up } from "../machine.ts";
import { moveOf, plain, upgradeOf, whileCopying } from "./jobs.ts";
import { faults, machine, withFault } from "./machine.ts";

const move = await moveOf(plain, program('storage etcd(3); target compose { data minio "./new" }'));
const plan = await upgradeOf();
const killedMove = withFault("sh move.sh", { ON: whileCopying, FAULT: faults.kill });

/** The files, what has happened before, the commands, and what a second person runs. */
const jobs = {
  move: [move, ":", "sh move.sh", ["sh move.sh", "sh move.sh back"]],
  back: [move, killedMove, "sh move.sh back", ["sh move.sh", "sh move.sh back"]],
  copy: [plan, ":", plan.copy, [plan.copy, plan.cancel]],
  upgrade: [plan, plan.copy, plan.upgrade, [plan.upgrade, plan.clean]],
  rollback: [plan, `${plan.copy}\n${plan.upgrade}`, plan.back, [plan.back, plan.copy]],
};

const kinds = [...Object.keys(faults), "a second run", "a second run that takes over"];
const share = fc.noBias(fc.nat(999));
const draw = fc.record({
  first: share,
  second: share,
  choice: fc.noBias(fc.nat(1)),
  startsByHand: fc.boolean(),
});
const numRuns = Number(process.env.INTERRUPTIONS ?? (isSample ? 2 : 3));

describe.each(Object.keys(jobs))("%s", async (name) => {
  const [files, before, commands, rivals] = jobs[name];
  const seed = Object.keys(jobs).indexOf(name);
  const cases = (await fc.sample(draw, { seed, numRuns })).map((one, at) => ({
    ...one,
    kind: kinds[(at + numRuns * seed) % kinds.length],
  }));
  let requests = 0;

  function prepared() {
    const one = machine(files);
    one.run(before);
    return one;
  }

  test.each(cases)(
    "$kind at $first of 1000",
    { timeout: 120_000 },
    ({ kind, first, second, choice, startsByHand }) => {
      requests ||= Number(
        prepared().run(`${commands} >/dev/null 2>&1; cat "$COUNTER"`, { FAULT: ":" }).output,
      );
      const one = prepared();
      const takeOver = "export TAKE_OVER=$(docker ps --filter label=milvusc.lock=a | cut -c 1-8);";
      // Half of the second runs are killed.
      const rival = withFault(rivals[choice], {
        AT: Math.floor((second * requests) / 500),
        FAULT: faults.kill,
      });
      const FAULT =
        faults[kind] ?? `(${kind.includes("takes over") ? takeOver : ""} ${rival}) >/dev/null 2>&1`;
      const { output } = one.run(commands, { AT: Math.floor((first * requests) / 1000), FAULT });

      if (kind in faults && kind !== "kill") {
        const state = one.isRunning() ? "running" : "down";
        expect(output).toMatch(new RegExp(`Milvus is ${state}|wasn't stopped|Couldn't find out`));
      }
      if (startsByHand && name !== "upgrade") one.run(up);
      const advice = kind in faults ? (output.match(/(?<=: )sh .*/g) ?? []) : [];
      const next = advice[choice] ?? advice[0] ?? commands;
      // A second run may have taken the move beyond the point of `back`.
      one.succeed(name === "back" && !(kind in faults) ? `${next} || sh move.sh` : next);
      if (name === "copy" && !one.isRunning()) one.succeed(plan.upgrade);
      expect([one.isRunning(), one.list("markers")], one.log()).toEqual([true, []]);
      one.succeed(up);
    },
  );
});
