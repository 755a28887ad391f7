/**
 * Each address in a container's final configuration leads to the intended component and is allowed, or a warning says
 * otherwise. No stranger reaches a store. `Connect:`, `Access:` and `graph` say what the judges say.
 * The judges import nothing from src/ or targets/. test/oracles/charts/reach.test.ts runs the same on the real chart.
 */

import { expect, test } from "vitest";
import { claimsOf } from "./claims.ts";
import { composeProblems } from "./compose-judge.ts";
import { exposureProblems } from "./exposure-judge.ts";
import { problemsOnKubernetes, readRecord, recordedSamples } from "./kubernetes.ts";
import { exposureSamples, type Sample, samplesFor } from "./programs.ts";

const count = 30 * Number(process.env.RUNS ?? 1);
const seed = Number(process.env.SEED ?? 1);

const titled = (samples: readonly Sample[]) =>
  samples.map(
    (sample, index) =>
      [Object.values(sample.files).join(" ").replace(/\s+/g, " "), sample, index] as const,
  );

test.each(titled(samplesFor("compose", count, seed)))("%s", async (_, sample) => {
  expect(composeProblems(await claimsOf(sample))).toEqual([]);
});

test.each(titled(samplesFor("k8s", count, seed)))("%s", async (_, sample) => {
  expect(await problemsOnKubernetes(sample)).toEqual([]);
});

test.each(titled(recordedSamples))("%s", async (_, sample, index) => {
  const recorded = readRecord()[index];
  expect(recorded?.files, "record it again with test/oracles/charts/reach.test.ts").toEqual(
    sample.files,
  );
  expect(await problemsOnKubernetes(sample, () => recorded.workloads)).toEqual([]);
});

const exposures = (["compose", "k8s"] as const).flatMap((target) =>
  exposureSamples(target, count / 2, seed),
);

test.each(titled(exposures))("exposures of %s", async (_, sample) => {
  expect(await exposureProblems(sample)).toEqual([]);
});
