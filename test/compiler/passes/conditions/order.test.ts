/** The conditions of the order pass, on programs. */
import { expect, test } from "vitest";
import { findCycles } from "../../../../src/compiler/passes/order/cycles.ts";
import { blockedByCycle, startOrder } from "../../../../src/compiler/passes/order/stages.ts";
import { checkProgram, testRules } from "./support.ts";

const backup = 'backup { to s3 "s3.example.com:443" { bucket copies; credentials secret copies } }';

testRules("order", checkProgram, {
  "short-start-period": {
    wrong: {
      "the check of all roles once": "distributed < healthcheck { interval 5s; start 10s } >",
    },
  },
  "start-cycle": {
    wrong: {
      "the wait that Milvus does not have itself":
        "distributed < proxy { after mixcoord }; mixcoord { after proxy } >",
      "two cycles": "distributed < proxy { after proxy }; datanode { after datanode } >",
      "a coordinator after its datanode":
        "distributed < milvus 2.5.27; datanode { after mixcoord }; mixcoord { after datanode } >",
    },
    right: { "a chain": "distributed < proxy { after querynode }; querynode { after datanode } >" },
  },
  "unreachable-wait": {
    wrong: {
      "each wait for a job": `${backup}; attu { after backup }; standalone { after backup }`,
    },
  },
});

test.each([
  ["a chain", "c>b b>a", "a; b; c", ""],
  ["no waits", "", "a b c", ""],
  ["a wait for something else", "a>nightly nightly>a", "a b c", ""],
  ["a cycle of all", "a>b b>c c>a", "a b c", "a b c"],
  ["a cycle", "b>c c>b b>a", "a; b c", "b c"],
])("the stages of %s", (_, waits, stages, blocked) => {
  const deployment = {
    components: [{ name: "c" }, { name: "nightly", schedule: "0 3 * * *" }, { name: "b" }],
    jobs: [{ name: "a" }],
    startDependencies: [...waits.matchAll(/(\w+)>(\w+)/g)].map(([, component, awaited]) => ({
      component,
      for: awaited,
    })),
  };
  expect(
    startOrder(deployment)
      .map((stage) => stage.join(" "))
      .join("; "),
  ).toBe(stages);
  expect(blockedByCycle(deployment).join(" ")).toBe(blocked);
});

const ready = (waiter, awaited) => ({ waiter, awaited: [awaited], origin: "written", at: {} });
const started = (waiter, awaited) => ({ ...ready(waiter, awaited), needsOnlyStart: true });
const inside = (waiter, ...awaited) => ({ waiter, awaited, origin: "milvus" });

test.each([
  ["one of two awaited is free", [ready("a", "b"), inside("b", "a", "c")], []],
  ["neither is free", [ready("a", "b"), ready("c", "b"), inside("b", "a", "c")], ["a b"]],
  ["a wait inside Milvus lets the container start", [started("a", "b"), inside("b", "a")], []],
  ["a wait only leads to a cycle", [ready("a", "b"), ready("b", "c"), ready("c", "b")], ["b c"]],
  ["the first step is not written", [inside("b", "a"), ready("a", "b")], ["a b"]],
  [
    "the short way back does not hold up the start",
    [started("a", "b"), inside("b", "a"), started("b", "c"), started("c", "a")],
    ["a b c"],
  ],
  [
    "one of two awaited needs only a started container",
    [ready("a", "b"), started("c", "b"), inside("b", "a", "c")],
    [],
  ],
])("the cycles if %s", (_, steps, cycles) => {
  expect(findCycles(steps).map((cycle) => cycle.map(({ waiter }) => waiter).join(" "))).toEqual(
    cycles,
  );
});
