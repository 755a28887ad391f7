/** The smallest sample that a property gets has both modes, each queue and each statement, whatever the seed. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { targetBlocks } from "../../../grammar/blocks.ts";
import { products } from "../../../src/catalog/products.ts";
import { dependencyOf } from "../../../src/ir/queries.ts";
import { compileProgram, errorsOf } from "../../generator/compiled.ts";
import { resolved } from "../../generator/deployment.ts";
import { oneCluster, program } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { turnCount } from "../../generator/turns.ts";
import { wholeCluster } from "../../generator/whole.ts";
import { statementWords, wordsIn, wordsOfTarget } from "../../support/words.ts";

const smallest = async (arbitrary) =>
  await fc.sample(arbitrary, { ...runs(1), numRuns: turnCount });
const queues = products.filter(({ kind }) => kind === "queue").map(({ name }) => name);

describe.each([
  // `standby-of` needs two clusters.
  ["one cluster", oneCluster.map(printProgram), ["standby-of"]],
  ["several clusters", program.map(printProgram), []],
  ["deployments", resolved.map((one) => one.origins.placeOf([]).source.text), []],
])("%s", (_name, arbitrary, impossible) => {
  test("are valid, and have both modes and each queue", patience, async () => {
    const checked = (await smallest(arbitrary)).map(compileProgram);
    expect(checked.map(errorsOf).join("")).toBe("");
    const deployments = checked.map(({ resolved: [first] }) => first.deployment);
    expect(new Set(deployments.map(({ mode }) => mode))).toEqual(
      new Set(["standalone", "distributed"]),
    );
    expect(new Set(deployments.map((one) => dependencyOf(one, "queue").product))).toEqual(
      new Set(queues),
    );
  });

  test("have each statement, and each setting of a role", patience, async () => {
    const words = (await smallest(arbitrary)).flatMap((text) => wordsIn(text));
    const missing = statementWords.filter((word) => !words.includes(word));
    expect(missing).toEqual(impossible);
  });
});

test("two clusters share an external store by its address, with their own channels", async () => {
  const count = (text, pattern) => text.split(pattern).length - 1;
  const texts = await smallest(program.map(printProgram));
  const sharing = texts.filter((text) => count(text, 'external etcd "10.0.0.5:2379"') > 1);
  expect(sharing.join("")).toMatch(/\.chanNamePrefix\.cluster "of-prod"/);
});

test("a larger sample has each setting of each target", patience, async () => {
  const texts = await fc.sample(wholeCluster.map(printProgram), { ...runs(1), numRuns: 400 });
  const words = new Set(texts.flatMap((text) => wordsIn(text)));
  const missing = Object.keys(targetBlocks)
    .flatMap(wordsOfTarget)
    .filter((word) => !words.has(word));
  expect(missing).toEqual([]);
});

test("a larger sample sets the prefix of channels by its former key too", async () => {
  const texts = await fc.sample(oneCluster.map(printProgram), { ...runs(1), numRuns: 300 });
  expect(texts.join("")).toContain("common.chanNamePrefix.cluster");
});
