/** After an import and any edits, a program that builds is true of its output, and no finding has vanished. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { check } from "../../../src/index.ts";
import { patience, runs } from "../../generator/runs.ts";
import {
  imported,
  journeys,
  modelled,
  place,
  runningFacts,
  statedFacts,
  travel,
} from "../merged/journeys.ts";

const samples = await fc.sample(journeys, { ...runs(20), plugins: [fc.unbiased()] });

test(
  "the build fails, or Milvus has the program's authentication, version and stores",
  patience,
  async () => {
    const counts = { built: 0, refused: 0 };
    for (const journey of samples) {
      const { stops, refusals, isBuilt } = await travel(journey);
      expect(isBuilt, journey.values).not.toBe(false);
      for (const { text, output, deployment } of stops)
        expect(runningFacts(modelled(output)), text).toEqual(statedFacts(deployment));
      counts.built += stops.length;
      counts.refused += refusals;
    }
    expect(counts.built).toBeGreaterThan(samples.length * 2);
    expect(counts.refused).toBeGreaterThan(samples.length / 4);
  },
);

/** Import has moved these passwords into a file that stays out of Git. */
const settled = ["plaintext-credentials", "secret-in-config", "secret-in-variable"];
const programCodes = { "unmounted-data": "ephemeral-data" };

test("what `check` found in the values, it finds in the program", patience, async () => {
  let compared = 0;
  for (const [index, { values }] of samples.entries()) {
    const text = await imported(values);
    if (text === undefined) continue;
    const environment = index % 2 === 0 ? "production" : undefined;
    const old = await check([{ name: "values.yaml", text: values }], { ...place, environment });
    const now = await check([{ name: "cluster.mvs", text }], { environment });

    // The default root password would stop the build, so import writes that finding into the file as an `allow`.
    const strict = text.replace(/^ *allow default-root-password .*\n/m, "");
    const allowed = (await check([{ name: "cluster.mvs", text: strict }], { environment })).filter(
      ({ code }) => code === "default-root-password",
    );

    const isFound = (wanted) =>
      [...now, ...allowed].some(({ code }) => [wanted, programCodes[wanted]].includes(code));
    const findings = old.filter(
      ({ severity, code }) => severity !== "note" && !settled.includes(code),
    );
    const vanished = findings.filter(({ code }) => !isFound(code));
    expect(
      vanished.map(({ code, message }) => `${code}: ${message}`),
      `${values}\n${text}`,
    ).toEqual([]);
    compared += findings.length;
  }
  expect(compared).toBeGreaterThan(samples.length);
});
