/** After an import, each edit of a statement changes the output, or is an error. An oracle also renders the chart. */
import { expect, test } from "vitest";
import { chartNamed } from "../../../src/catalog/charts/index.ts";
import { valueEntries } from "../../../src/ir/value-keys.ts";
import { helm } from "../../../targets/helm/target.ts";
import { operator } from "../../../targets/operator/target.ts";
import { emittedFor } from "../../../targets/shared/emitted.ts";
import { outcomesOfEdits, releases, resource } from "./imported.ts";

const chart = chartNamed("5.0.19");

test.each([
  ...Object.entries(releases).map((one) => [...one, helm]),
  ["resource", resource, operator],
])("%s", async (_, text, target) => {
  const counts = ([path, value]) =>
    target === operator || (chart.reads(...path) && chart.defaultOf(...path) !== value);
  const { lost, changed } = await outcomesOfEdits(text, target, (resolved) => {
    const [main, ...others] = emittedFor(resolved, target).documents;
    return JSON.stringify([valueEntries(main).filter(counts).sort(), others]);
  });
  expect(lost).toEqual([]);
  expect(changed.length).toBeGreaterThan(10);
});
