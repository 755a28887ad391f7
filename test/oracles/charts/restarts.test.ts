/**
 * Without Helm, `diff` names the workloads whose pods the chart replaces. The edits are drawn from the chart's
 * keys. The
 * table of effects was recorded on the chart's defaults with made-up values, so it has seen neither these bases nor
 * these values. `MILVUSC_COUNT` is the number of edits, and `MILVUSC_SEED` draws others.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { chartNamed } from "../../../src/catalog/charts/index.ts";
import { isAtLeastRank } from "../../../src/review/changes/kind.ts";
import type { Tree } from "../../targets/k8s/manifests.ts";
import { withOracle } from "../support.ts";
import { bases, listEdits } from "./edits.ts";
import { findHelms, merged } from "./render.ts";
import { askChart, askDiff } from "./restarts.ts";

const version = "5.0.19";
const header = `# milvusc:place release=shop namespace=a chart=${version}\n`;

const count = Number(process.env.MILVUSC_COUNT ?? 200);
const seed = Number(process.env.MILVUSC_SEED ?? 1);

const edits = await fc.sample(
  fc
    .constantFrom(...Object.keys(bases))
    .chain((name) =>
      fc
        .constantFrom(...listEdits(chartNamed(version), bases[name]))
        .map((edit) => ({ name, edit })),
    ),
  { numRuns: count, seed, plugins: [fc.unbiased()] },
);

withOracle("helm", findHelms, ([helm]) => {
  test("the restarted workloads are those of the render", { timeout: 1_800_000 }, async () => {
    const [wrong, tooLow]: [string[], string[]] = [[], []];
    let [compared, restarting] = [0, 0];

    for (const { name, edit } of edits) {
      const texts = [bases[name], merged(bases[name], edit)].map(
        (values: Tree) => header + stringify(values),
      );
      const rendered = askChart(texts, helm);
      // The chart refuses some combinations of values.
      if (rendered === undefined) continue;

      const said = await askDiff(texts);
      const title = `${name}, ${JSON.stringify(edit)}: ${JSON.stringify({ rendered, said })}`;
      compared += 1;
      if (rendered.restarted.length > 0) restarting += 1;
      if (said.restarted.join() !== rendered.restarted.join()) wrong.push(title);
      if (!isAtLeastRank(said.rank, rendered.rank)) tooLow.push(title);
    }

    process.stdout.write(
      `${compared} edits, ${restarting} with restarts, ${wrong.length} wrong\n${wrong.join("\n")}\n`,
    );
    expect(compared).toBeGreaterThan(0.8 * count);
    expect(restarting).toBeGreaterThan(0.2 * count);
    expect(tooLow).toEqual([]);
    expect(wrong.length, wrong.join("\n")).toBeLessThanOrEqual(0.03 * compared);
  });
});

/** The edits that the README and docs/existing/changes.md use as examples. */
const examples = [
  ["etcd: { replicaCount: 3 }", "minio: { rootPath: prod }"],
  [
    "{ cluster: { enabled: false }, pulsarv3: { enabled: false }, minio: { mode: standalone, bucketName: photos } }",
    "minio: { bucketName: images }",
  ],
  [
    "pulsarv3: { broker: { replicaCount: 1 } }",
    "pulsarv3: { broker: { resources: { requests: { memory: 6Gi } } } }",
  ],
  ["{}", "pulsarv3: { broker: { replicaCount: 3 } }"],
  ["{}", "pulsarv3: { broker: { configData: { numIOThreads: '9' } } }"],
];

withOracle("helm", findHelms, ([helm]) => {
  test.for(examples)(
    "the manual's example: %s, then %s",
    { timeout: 120_000 },
    async ([base, edit]) => {
      const texts = [parse(base), merged(parse(base), parse(edit))].map(
        (values) => header + stringify(values),
      );
      const [said, rendered] = [await askDiff(texts), askChart(texts, helm)];
      expect(said.restarted).toEqual(rendered?.restarted);
      // A render cannot show that data is at risk.
      if (said.rank !== "data") expect(said.rank).toBe(rendered?.rank);
    },
  );
});
