/**
 * `diff` says what an edit costs: each smaller amount with both figures, and the pods that another chart may
 * replace.
 */
import { expect, test } from "vitest";
import { hintAtApply } from "../../../src/review/changes/kind.ts";
import { milvusc } from "../../support/command-line.ts";
import { entriesWith, linesWith } from "../lines.ts";

async function diff(before, after, target, ...flags) {
  const files = { "old.mvs": `cluster a ${before}`, "new.mvs": `cluster a ${after}` };
  return await milvusc(["diff", "old.mvs", "new.mvs", "--target", target, ...flags], { files });
}

const sized = (settings) => `standalone < milvus 2.6.27; standalone { ${settings} } >`;

test.each(["compose", "k8s", "helm", "operator"])("%s names smaller amounts", async (target) => {
  const [large, small] = [sized("memory 16Gi; cpu 4"), sized("memory 8Gi; cpu 1500m")];
  const smaller = (await diff(large, small, target)).output;
  expect(smaller).toMatch(/4 -> 1500m.*16Gi -> 8Gi.*\(new\.mvs:1:/);
  expect(entriesWith("16Gi -> 8Gi", smaller)).toMatchSnapshot();
  expect(entriesWith("8Gi -> 16Gi", (await diff(small, large, target)).output)).toMatchSnapshot();
});

test("a smaller request is named beside an unchanged limit", async () => {
  const { output } = await diff(sized("memory 8Gi..16Gi"), sized("memory 4Gi..16Gi"), "k8s");
  expect(output).toContain("(memory request 8Gi -> 4Gi).  (");
});

test.each([
  ["pulsar(3)", /pulsarv3.broker.*4Gi/],
  ["kafka(3)", /kafka.*4Gi/],
])("the step from the chart's defaults to ours shows the heap of %s", async (queue, line) => {
  const program = (defaults) =>
    `distributed < milvus 2.6.27; storage ${queue}; target helm { defaults ${defaults} } >`;
  expect(
    linesWith(line, (await diff(program("chart"), program("milvusc"), "helm")).output),
  ).toMatchSnapshot();
});

test.each([
  ["compose", true],
  ["k8s", true],
  ["helm", false],
])("on %s, apply is offered to remove a component: %s", async (target, isOffered) => {
  const program = (rest) => `standalone < milvus 2.6.27; ${rest} >`;
  const { output } = await diff(program("attu"), program(""), target);
  const removal = entriesWith("will be removed", output);
  expect(removal.includes(hintAtApply)).toBe(isOffered);
});

test("a message names a field as a program or its section does", async () => {
  const program = (rest) => `standalone < milvus 2.6.27; attu ${rest} >`;
  const { output } = await diff(
    program("{ stop-timeout 20s }"),
    program("{ stop-timeout 90s }; authorization off; expose attu 3000"),
    "k8s",
  );
  expect(linesWith("20s -> 1m40s", output)).toMatchSnapshot();
});
