import { expect, test } from "vitest";
import { compileText } from "../../support/compile.ts";

function findingsOf(parent, child) {
  const text = `cluster base < milvus 2.6.27; ${parent} >\ncluster a distributed extends base < ${child} >`;
  return compileText(text, { rules: [] })
    .diagnostics.filter(({ code }) => code === "unused-setting")
    .map(({ severity, params, help }) => [severity, params?.name, /`(.*)`/.exec(help)?.[1]]);
}

const size = "{ vectors 1M; dim 8 }";

test.each([
  [
    `workload text ${size}; workload images ${size}`,
    "workload off",
    ["warning", "workload off", "workload text off; workload images off"],
  ],
  [
    `workload text ${size}; workload images ${size}`,
    "workload text off; workload image off",
    ["warning", "workload image off", "workload images off"],
  ],
  ["group hot { querynode x2 }", "group cold off", ["warning", "group cold off", "group hot off"]],
  ["", "workload off", ["note", "workload off", undefined]],
])("below `%s`, `%s` is reported", (parent, child, finding) => {
  expect(findingsOf(parent, child)).toEqual([finding]);
});

test.each([
  [`workload ${size}`, "workload off"],
  [`workload text ${size}; workload images ${size}`, "workload text off"],
  ["group hot { querynode x2 }", "group hot off"],
])("below `%s`, `%s` removes it", (parent, child) => {
  expect(findingsOf(parent, child)).toEqual([]);
});
