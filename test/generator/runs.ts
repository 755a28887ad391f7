/** Number of runs and seed of property tests. By default, the tests always use the same programs. */
import { startSample, turnCount } from "./turns.ts";

/** Property tests take long, and the machine may be busy. */
export const patience = { timeout: 120_000 * Math.max(1, Number(process.env.RUNS ?? 1)) };

/** Whether this is `npm test` or CI, which run a part of each property. */
export const isSample = process.env.SAMPLE !== undefined && process.env.RUNS === undefined;

/**
 * The options for one `fc.assert` or `fc.sample` of `count` runs. A sample gets a tenth of them.
 * `fixed` values come first: a test that must meet some case does not leave that to the seed.
 * `RUNS=20 SEED=7 npx vitest run test/properties` runs twenty times as many, with other programs.
 */
export function runs(count: number, ...fixed: unknown[]) {
  const { SEED, RUNS } = process.env;
  startSample();
  const share = Number(RUNS ?? (isSample ? 0.1 : 1));
  return {
    seed: Number(SEED ?? 20240601),
    numRuns: fixed.length + Math.max(turnCount, Math.ceil(count * share)),
    examples: fixed.map((value) => [value]),
  };
}

/** All cases of a sweep, or in a sample one of each `step`. Sweeps that differ in `turn` get other cases. */
export function sampleOf<Case>(cases: readonly Case[], step: number, turn = 0): Case[] {
  return cases.filter((_, index) => !isSample || index % step === turn % step);
}
