/** Finds steps of Milvus about which the catalog has no facts: to a newer series, and from or to a pre-release. */

import { isAtLeast, isNewerSeries, lineName } from "../../../catalog/version.ts";
import { listPrereleases } from "../../../view/cluster/cluster.ts";
import { defineChange } from "../kind.ts";
import { allData } from "../subject.ts";
import { exampleWithTag, findVersionChange, upgradeSource, versionOf } from "./versions.ts";

const unknownUpgrade = defineChange({
  code: "unknown-upgrade",
  rank: "data",
  summary: "Milvus is upgraded to a minor version that's newer than any milvusc knows",
  why:
    "This version is newer than any that milvusc knows, so milvusc can't tell which steps the upgrade needs, " +
    "or whether the new version can read your data.",
  help: "Update milvusc, or make a backup and follow the Milvus upgrade guide.",
  source: upgradeSource,
  example: { target: "compose", before: exampleWithTag("v3.0.6"), after: exampleWithTag("v9.0.0") },
  find: (comparison) =>
    findVersionChange(
      comparison,
      (old, now) => isNewerSeries(now) && !isAtLeast(old, `${lineName(now)}.0`) && {},
    ),
});

const changedPrerelease = defineChange({
  code: "changed-prerelease",
  rank: "data",
  summary: "Milvus changes from or to a pre-release",
  why:
    "Data formats can change between a pre-release and the release. For example, " +
    "no Milvus 2.6 release is compatible with 2.6.0-rc1.",
  help: "Keep the current image, and copy the rows into a new cluster.",
  source: upgradeSource,
  example: {
    target: "compose",
    before: exampleWithTag("v2.6.0-rc1"),
    after: exampleWithTag("v2.6.27"),
  },
  find({ before, after }) {
    const [old, now] = [before, after].map((view) => listPrereleases(view).join(" and "));
    const [from, to] = [old || versionOf(before), now || versionOf(after)];
    // `unknown-version` reports a side without a version.
    if (old === now || from === undefined || to === undefined) return [];

    const message = `the Milvus version will change from ${from} to ${to}`;
    return [{ subjects: allData, message, causes: [["milvusVersion"]], at: after.milvus.at }];
  },
});

export const unknownReleaseChanges = [unknownUpgrade, changedPrerelease];
