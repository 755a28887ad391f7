/** The table of guards is complete. `npm test` leaves out commands.test.ts, but notices a missing example. */
import { expect, test } from "vitest";
import { changeKinds } from "../../../src/review/changes/compare.ts";
import { guardOf, guards, stepsOfApply } from "../../../src/review/changes/guards.ts";
import { examples } from "./examples.ts";

/** These ask for care at another time or on another host, and for no step before the files are installed. */
const advice = ["unprotected-claims", "variable-place", "changed-profiles"];

test("each kind that is refused or needs a step has a guard, unless `apply` takes the step", () => {
  const unguarded = changeKinds
    .filter(({ rank, needsManualStep }) => rank === "refused" || needsManualStep)
    .filter((kind) => guardOf(kind) === undefined && !stepsOfApply.includes(kind.code));
  expect(unguarded.map(({ code }) => code).sort()).toEqual(advice.toSorted());
});

test("a kind of change finds what each guard stops", () => {
  const codes = changeKinds.map(({ code }) => code);
  expect(Object.keys(guards).filter((code) => !codes.includes(code))).toEqual(["data-left-behind"]);
});

test("each guard has an example", () => {
  expect(Object.keys(examples)).toEqual(Object.keys(guards));
});

test.each(Object.entries(guards))("the example of %s reaches each command", (code, guard) => {
  const { files, installed } = examples[code];
  expect(files ?? guard.exceptions?.build).toBeDefined();
  expect(files ?? installed ?? guard.exceptions?.apply).toBeDefined();
});
