/** Number of runs and seed of property tests. By default, the tests always use the same programs. */
import * as fc from "fast-check";
import { startSample, turnCount } from "./turns.ts";

const seed = Number(process.env.SEED ?? 20240601);

/** Property tests take long, and the machine may be busy. */
export const patience = { timeout: 120_000 * Math.max(1, Number(process.env.RUNS ?? 1)) };

/** Whether this is `npm test` or CI, which run a part of each property. */
export const isSample = process.env.SAMPLE !== undefined && process.env.RUNS === undefined;

/**
 * The options for one `fc.assert` or `fc.sample` of `count` runs. A sample gets a tenth of them.
 * `fixed` values come first: a test that must meet some case does not leave that to the seed.
 * `RUNS=20 SEED=7 npx vitest run test/compiler/properties` runs twenty times as many, with other programs.
 */
export function runs(count: number, ...fixed: unknown[]) {
  startSample();
  const share = Number(process.env.RUNS ?? (isSample ? 0.1 : 1));
  return {
    seed,
    numRuns: fixed.length + Math.max(turnCount, Math.ceil(count * share)),
    examples: fixed.map((value) => [value]),
  };
}

/** A share of the cases, drawn by the seed, in their order. */
export async function drawFrom<Case>(
  cases: readonly Case[],
  share: number,
  turn = 0,
): Promise<Case[]> {
  const length = Math.ceil(cases.length * share);
  const subsets = fc.subarray([...cases], { minLength: length, maxLength: length });
  return (await fc.sample(subsets, { seed: seed + turn, numRuns: 1, plugins: [fc.unbiased()] }))[0];
}

/** Deals all cases into `count` hands, in an order that the seed draws. */
export async function deal<Case>(cases: readonly Case[], count: number): Promise<Case[][]> {
  const orders = fc.shuffledSubarray([...cases], { minLength: cases.length });
  const [order] = await fc.sample(orders, { seed, numRuns: 1, plugins: [fc.unbiased()] });
  return Array.from({ length: count }, (_, hand) => order.filter((_, at) => at % count === hand));
}

/**
 * For sweeps whose cases are slow: CI draws one case in `count`, and `npm run test:all` and `npm run test:oracles` run all.
 * Each `turn` draws other cases from the same list.
 */
export async function sampleOf<Case>(
  cases: readonly Case[],
  count: number,
  turn = 0,
): Promise<Case[]> {
  return await drawFrom(cases, isSample ? 1 / count : 1, turn);
}
