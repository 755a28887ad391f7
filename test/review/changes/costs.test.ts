/**
 * `diff` says what an edit costs: each smaller amount with both figures, and the pods that another chart may
 * replace.
 */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

async function diff(before, after, target, ...flags) {
  const files = { "old.mvs": `cluster a ${before}`, "new.mvs": `cluster a ${after}` };
  return await milvusc(["diff", "old.mvs", "new.mvs", "--target", target, ...flags], { files });
}

const sized = (settings) => `standalone < milvus 2.6.27; standalone { ${settings} } >`;

test.each(["compose", "k8s", "helm", "operator"])("%s names smaller amounts", async (target) => {
  const [large, small] = [sized("memory 16Gi; cpu 4"), sized("memory 8Gi; cpu 1500m")];
  expect((await diff(large, small, target)).output).toContain(
    "(cpu limit 4 -> 1500m, memory limit 16Gi -> 8Gi).  (new.mvs:1:",
  );
  expect((await diff(large, small, target)).output).toContain("will be killed");
  expect((await diff(small, large, target)).output).not.toContain("will be killed");
});

test("a smaller request is named beside an unchanged limit", async () => {
  const { output } = await diff(sized("memory 8Gi..16Gi"), sized("memory 4Gi..16Gi"), "k8s");
  expect(output).toContain("(memory request 8Gi -> 4Gi).  (");
});

test.each([
  ["pulsar(3)", /pulsarv3.broker.*\(memory limit from unlimited to \w+, .*heap from 4Gi to \d+Mi/],
  ["kafka(3)", /kafka.*\(memory limit from unlimited to \w+, heap from 4Gi to \w+/],
])("the step from the chart's defaults to ours shows the heap of %s", async (queue, line) => {
  const program = (defaults) =>
    `distributed < milvus 2.6.27; storage ${queue}; target helm { defaults ${defaults} } >`;
  expect((await diff(program("chart"), program("milvusc"), "helm")).output).toMatch(line);
});

test("a message names a field as a program or its section does", async () => {
  const program = (rest) => `standalone < milvus 2.6.27; attu ${rest} >`;
  const { output } = await diff(
    program("{ stop-timeout 20s }"),
    program("{ stop-timeout 90s }; expose attu 3000"),
    "k8s",
  );
  expect(output).toMatch(/Deployment "attu".*\(stop timeout 20s -> 1m40s, delay before the stop /);
});
