/**
 * Two ways to write one thing get one verdict.
 * `PAIRS=FILE` appends each pair and its differences to a file.
 */
import { appendFileSync } from "node:fs";
import { expect, test } from "vitest";
import { trueDifferences } from "./differences.ts";
import { scenarios } from "./scenarios.ts";
import { twins } from "./table.ts";

/** Several twins have the same plain form. */
const verdicts = new Map();

function judge({ title, run }, inputs) {
  const key = JSON.stringify([title, inputs]);
  if (!verdicts.has(key)) verdicts.set(key, run(...inputs));
  return verdicts.get(key);
}

const onlyIn = (marks, others) => [...new Set(marks)].filter((mark) => !others.includes(mark));

test.for(twins)("$name", { timeout: 900_000 }, async ({ name, plain, twin, scenarios: titles }) => {
  const pairs = scenarios
    .filter(({ title }) => titles.test(title))
    .map((scenario) => [scenario, scenario.inputs.map(plain), scenario.inputs.map(twin)])
    .filter(([, first, second]) => JSON.stringify(first) !== JSON.stringify(second));
  const listed = trueDifferences.filter((difference) => difference.twins.test(name));

  const [unexplained, used] = [[], new Set()];
  for (const [scenario, first, second] of pairs) {
    const [ofPlain, ofTwin] = [await judge(scenario, first), await judge(scenario, second)];
    const marks = [
      ...onlyIn(ofPlain, ofTwin).map((mark) => `-${mark}`),
      ...onlyIn(ofTwin, ofPlain).map((mark) => `+${mark}`),
    ];
    const { title } = scenario;
    if (process.env.PAIRS)
      appendFileSync(process.env.PAIRS, `${JSON.stringify({ name, title, ofPlain, marks })}\n`);

    for (const mark of marks) {
      const reason = listed.find(
        (difference) => difference.scenarios.test(title) && difference.marks.test(mark),
      );
      if (reason) used.add(reason);
      else unexplained.push(`${mark} in ${title}`);
    }
  }

  expect(pairs.length).toBeGreaterThan(2);
  expect(unexplained).toEqual([]);
  expect(listed.filter((difference) => !used.has(difference))).toEqual([]);
});
