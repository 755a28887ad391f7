/** The property of test/compiler/passes/networks, judged by the rendered chart. With UPDATE=1, it writes the record for that test. */

import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { claimsOf } from "../../compiler/passes/networks/claims.ts";
import { exposureProblems } from "../../compiler/passes/networks/exposure-judge.ts";
import {
  problemsOnKubernetes,
  readRecord,
  recordedSamples,
  recordFile,
} from "../../compiler/passes/networks/kubernetes.ts";
import { operatorObjects } from "../../compiler/passes/networks/operator.ts";
import { exposureSamples, samplesFor } from "../../compiler/passes/networks/programs.ts";
import { workloadsOf } from "../../compiler/passes/networks/workloads.ts";
import { withOracle } from "../support.ts";
import { findHelms, objectsIn, renderDependencies, renderRelease } from "./render.ts";

withOracle("helm", findHelms, ([helm]) => {
  const chartOf = ({ files }) => {
    const { "values.yaml": values, "milvus.yaml": resource } = files;
    if (values !== undefined) return workloadsOf(renderRelease([values], helm));
    return workloadsOf([
      ...renderDependencies([resource], helm),
      ...operatorObjects(objectsIn(resource)[0]),
    ]);
  };

  test("the record is what the chart renders", { timeout: 300_000 }, async () => {
    const lines: string[] = [];
    for (const sample of recordedSamples)
      lines.push(
        JSON.stringify({ files: sample.files, workloads: chartOf(await claimsOf(sample)) }),
      );

    if (process.env.UPDATE === "1") writeFileSync(recordFile, `${lines.join("\n")}\n`);
    expect(readRecord()).toEqual(lines.map((line) => JSON.parse(line)));
  });

  const samples = samplesFor(
    "helm",
    Number(process.env.MILVUSC_COUNT ?? 30),
    Number(process.env.SEED ?? 2),
  );
  test.each(samples.map((sample) => [Object.values(sample.files).join(" "), sample] as const))(
    "%s",
    async (_, sample) => {
      expect(await problemsOnKubernetes(sample, chartOf)).toEqual([]);
    },
  );

  const exposures = exposureSamples("helm", samples.length, Number(process.env.SEED ?? 2));
  test.each(exposures.map((sample) => [Object.values(sample.files).join(" "), sample] as const))(
    "exposures of %s",
    async (_, sample) => {
      expect(await exposureProblems(sample, (values) => renderRelease([values], helm))).toEqual([]);
    },
  );
});
