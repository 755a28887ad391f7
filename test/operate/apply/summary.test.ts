/** The record keeps enough: what two views show of a risk to the data or the login, their summaries show too. */

import { expect, test } from "vitest";
import { compareSummaries, summarizeView } from "../../../src/operate/apply/record/summary.ts";
import { loadTarget } from "../../../src/operate/platforms/upgrade-target.ts";
import { changeKinds, compareViews } from "../../../src/review/changes/compare.ts";
import { holdsWhileStopped } from "../../../src/review/changes/guards.ts";
import { targetEntries } from "../../../src/review/targets.ts";
import { rankedEdits } from "../../review/changes/ranked-edits.ts";
import { resolveSources } from "../../support/compile.ts";

/** These harm only containers and objects that exist. */
const ofRunning = ["recreated-store", "changed-selector"];
/** `apply` reads the labels of the real volume, and never lets Compose replace it. It also reads the real PVCs. */
const keptByApply = ["redeclared-volume", "refused-claim"];

const isGuarded = (change) =>
  holdsWhileStopped(change) && ![...ofRunning, ...keptByApply].includes(change.code);
const listCodes = (changes) =>
  [...new Set(changes.filter(isGuarded).map(({ code }) => code))].sort();

const examples = changeKinds
  .filter(isGuarded)
  .map(({ example }) => example)
  .filter(({ before }) => before.includes(" < "));

test.each([...examples, ...rankedEdits])("$before becomes $after", async ({ before, after }) => {
  const clusters = [before, after].map(
    (text) =>
      resolveSources([{ name: "a.mvs", text: text.replace(/^(?!cluster )/, "cluster a ") }])
        .resolved[0],
  );

  for (const entry of targetEntries) {
    const { platform, viewOf } = await loadTarget(entry);
    const views = clusters.map((cluster) => ({ ...viewOf(cluster), cluster: "a", folder: "" }));
    const summaries = JSON.parse(
      JSON.stringify(views.map((view) => summarizeView(view, (path) => path))),
    );

    // The record has nothing of a password's value. After the start, the doctor tries the login.
    const hidesPassword = summaries.every(
      ({ settings }) => settings["common.security.defaultRootPassword"] === "own",
    );
    const expected = listCodes(compareViews(...views, platform).changes).filter(
      (code) => !hidesPassword || code !== "first-start-setting",
    );

    expect(
      listCodes(compareSummaries(...summaries, views[1], platform)),
      `${entry.name}: ${after}`,
    ).toEqual(expected);
  }
});
