/** Whether the plan of `apply` says that what is loaded now will no longer fit, and `--fail-on` refuses it. */

import { expect, test } from "vitest";
import { renderNotice } from "../../../../src/base/diagnostics/notice.ts";
import { weighRoom } from "../../../../src/operate/apply/flow/room.ts";
import { describeDryRun, refuseRank } from "../../../../src/operate/apply/flow/verdict.ts";
import { loadTarget } from "../../../../src/operate/platforms/upgrade-target.ts";
import { handoverGap } from "../../../../src/review/changes/searches.ts";
import { partsNamed } from "../../../../src/review/changes/subject.ts";
import { targetEntries } from "../../../../src/review/targets.ts";
import { compileText } from "../../../support/compile.ts";
import { program, World } from "../world.ts";

const { viewOf } = await loadTarget(targetEntries.find(({ name }) => name === "k8s"));
const withNodes = (nodes) =>
  viewOf(compileText(program("k8s", `querynode ${nodes}`, { mode: "distributed" })).resolved[0]);
const installedView = withNodes("x4 { memory 8Gi }");

const node = (gibibytes, role = "querynode") => ({ role, memory: { used: gibibytes * 2 ** 30 } });
const holding = (gibibytes) => ({
  room: [...Array(4).fill(node(gibibytes)), node(30, "streamingnode")],
});

const removal = {
  code: "moved-segments",
  rank: "outage",
  subjects: partsNamed("querynode"),
  message: "x3",
};
const handover = { code: "rolling-restart", rank: "restart", gaps: [handoverGap] };
const collections = { loaded: ["c"], loading: [], incomplete: [], isComplete: true };
const nothingLoaded = { collections: { ...collections, loaded: [] } };

/** Returns the ranked codes, why `--fail-on outage` refuses, and the last line of a dry run. */
async function check(nodes, diagnosis, changes = []) {
  const session = {
    request: { failOn: ["outage"], allowed: ["too-little-room"] },
    built: { view: withNodes(nodes) },
    doctor: { diagnoseBefore: () => diagnosis },
  };
  const plan = await weighRoom(session, {
    installedView,
    difference: { changes, warnings: [] },
    ...{ refusals: [], unchecked: [], steps: [{}], fields: [], removed: [] },
  });
  return {
    ranks: plan.difference.changes.map(({ rank, code }) => `${rank} ${code}`),
    refusal: (await refuseRank(session, plan))?.reason,
    lastLine: describeDryRun(plan),
  };
}
const harmless = { ranks: [], refusal: undefined, lastLine: undefined };

test.each([
  ["less memory", "x4 { memory 4Gi }"],
  ["fewer nodes", "x2 { memory 8Gi }"],
  ["more copies", "x4 { memory 8Gi; copies 2 }"],
])("%s is an outage only if the data no longer fits", async (_, nodes) => {
  const { ranks, refusal, lastLine } = await check(nodes, holding(5));
  expect(ranks).toEqual(["outage too-little-room"]);
  expect(refusal).toContain("--fail-on outage");
  expect([refusal, lastLine]).toMatchSnapshot();
  expect(await check(nodes, holding(3))).toEqual(harmless);
});

test("an edit that keeps the room is harmless, however full the nodes are", async () => {
  expect(await check("x2 { memory 16Gi }", holding(7.9))).toEqual(harmless);
});

test("memory that no loaded collection holds does not count", async () => {
  expect(await check("x1 { memory 8Gi }", { ...holding(5), ...nothingLoaded })).toEqual(harmless);
});

test("a node that does not tell its memory is no all-clear", async () => {
  const room = [node(1), { role: "querynode" }];
  const { refusal, lastLine } = await check("x1 { memory 8Gi }", { room });
  expect([refusal, lastLine]).not.toContain(undefined);
  expect([refusal, lastLine]).toMatchSnapshot();
});

test.each([
  ["all is loaded", { collections }, "restart"],
  ["a load is under way", { collections: { ...collections, loading: [{ name: "d" }] } }, "outage"],
  ["an old node hands over", { collections, stopping: ["querynode-1"] }, "outage"],
  ["the collections are unknown", {}, "outage"],
])("one node fewer, with room and time, while %s", async (_, state, rank) => {
  const changes = [{ ...removal, hasTimeToHandOver: true }];
  const { ranks } = await check("x3 { memory 8Gi }", { ...holding(1), ...state }, changes);
  expect(ranks).toEqual([`${rank} moved-segments`]);
});

test.each([
  ["a loaded collection", { collections }, true],
  ["unknown collections", {}, true],
  ["no loaded collection", nothingLoaded, false],
])("a handover that may be cut short, with %s", async (_, diagnosis, isRefused) => {
  const { refusal, lastLine } = await check("x4 { memory 8Gi }", diagnosis, [handover]);
  expect(refusal !== undefined).toBe(isRefused);
  expect(lastLine).toContain(renderNotice(handoverGap));
});

test("the plan names what it could not measure, also from a checkout without output", async () => {
  const world = new World(program("compose", "standalone { memory 8Gi }"));
  await world.apply();
  world.clone(program("compose", "standalone { memory 4Gi }"));

  const { exit, output } = await world.apply(["--dry-run"]);
  expect(exit).toBe(0);
  expect(output.trimEnd().split("\n").at(-1)).toMatchSnapshot();
});
