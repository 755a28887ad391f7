/** The model against the decisions of `apply` alone. test/oracles/lifetime runs it on the real tools. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { isSample, patience, runs } from "../../../generator/runs.ts";
import { formerFaults, renderTally, runSequence, sequences } from "./commands.ts";
import { InMemory } from "./in-memory.ts";

test(
  "no order of commands loses a row, changes a verdict, or ends in a dead end",
  patience,
  async () => {
    const tally = new Map();
    const property = fc.asyncProperty(sequences("compose", [10]), async (sequence) => {
      const site = new InMemory();
      await runSequence(sequence, site, tally).catch((cause) => {
        throw new Error(site.lines.join("\n"), { cause });
      });
    });
    // A sequence takes about a second, so `npm test` draws only one.
    const options = runs(20, ...formerFaults);
    await fc.assert(
      property,
      isSample ? { ...options, numRuns: formerFaults.length + 1 } : options,
    );

    if (process.env.RUNS) process.stderr.write(renderTally(tally));
    const expected = [
      "apply --upgrade copy: done",
      "apply --rollback: done",
      "apply --move: done",
      "dry run of a harmful edit, removed",
    ];
    expect([...tally.keys()]).toEqual(expect.arrayContaining(expected));
  },
);
