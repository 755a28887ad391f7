/**
 * The model against the decisions of `apply` alone. test/oracles/lifetime runs it on the real tools.
 * Each target has a test file of its own, so that they run side by side.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isSample, patience, runs } from "../../../generator/runs.ts";
import { listFormerFaults, renderTally, runSequence, sequences } from "./sequences.ts";

/** `events` must occur in the `count` sequences, or the property has not met its hard cases. */
export function testLifetime(target, count, createSite, events) {
  const name = `${target}: no order of commands loses a row, changes a verdict, or ends in a dead end`;

  test(name, { timeout: 3 * patience.timeout }, async () => {
    const tally = new Map();
    const lengths = isSample ? [5] : [10];
    const property = fc.property(sequences(target, lengths), async (sequence) => {
      const site = createSite();
      await runSequence(sequence, site, tally).catch((cause) => {
        throw new Error(site.lines.join("\n"), { cause });
      });
    });

    // `npm test` draws as many sequences as a whole run, but shorter ones.
    const faults = listFormerFaults(createSite().abilities);
    const { numRuns, ...options } = runs(count, ...faults);
    await fc.assert(property, {
      ...options,
      numRuns: isSample ? faults.length + count : numRuns,
      endOnFailure: process.env.SHRINK === undefined,
    });

    if (process.env.RUNS) process.stderr.write(renderTally(tally));
    expect([...tally.keys()]).toEqual(
      expect.arrayContaining([
        ...events,
        "dry run of a harmful edit, removed",
        "dry run beside newer output",
      ]),
    );
  });
}
