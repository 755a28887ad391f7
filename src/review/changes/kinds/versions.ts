/**
 * Finds upgrades and downgrades of Milvus and of its stores after which the new release may not read the data. A "line"
 * is a release series of Milvus, such as 2.6.
 */

import { releaseOf } from "../../../catalog/images.ts";
import type { RoleName } from "../../../catalog/lines.ts";
import { formatChangeBetween } from "../../../catalog/milvus/format-changes.ts";
import { riskOfImageChange, storeReleaseSources } from "../../../catalog/stores/store-releases.ts";
import { isAtLeast, isNewerSeries, lineName, lineNamed } from "../../../catalog/version.ts";
import { versionOf as versionOfImage } from "../../../view/cluster/cluster.ts";
import { isDiskOff } from "../../../view/compare-stores.ts";
import { resolvedOf, type Value } from "../../../view/value.ts";
import { type Store, storeOf, type View, type Workload } from "../../../view/view.ts";
import { namesOf } from "../components.ts";
import { canApply, upgradeCommand } from "../installers.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { quoteObject } from "../sentences.ts";
import { contentsOf, isSameImage } from "../stores.ts";
import { allData, type ChangeSubject, partsNamed, topic } from "../subject.ts";

export function versionOf({ milvus }: View): string | undefined {
  return /^\d+\.\d+\.\d+/.exec(resolvedOf(milvus) ?? "")?.[0];
}

/** The old and the new Milvus version of the cluster. If they are equal, those of a role that changes alone. */
function changedVersions(before: View, after: View): readonly (string | undefined)[] {
  const common = [versionOf(before), versionOf(after)];
  if (common[0] !== common[1]) return common;
  const ofRoles = before.workloads
    .filter(({ product }) => product === "milvus")
    .map((role) => [role, after.workloads.find(({ name }) => name === role.name)])
    .map((sides) => sides.map((role) => resolvedOf(versionOfImage(role?.image, {}))));
  return ofRoles.find(([old, now]) => old && now && old !== now) ?? common;
}

/** Reports a change of the Milvus version, if both are known. `more` returns details, or false to report nothing. */
export function findVersionChange(
  { before, after }: Comparison,
  more: (old: string, now: string) => Partial<FoundChange> | false,
): readonly FoundChange[] {
  const [old, now] = changedVersions(before, after);
  const found = old !== undefined && now !== undefined && more(old, now);
  if (found === false) return [];
  const message = describeVersionChange(old, now);
  return [
    { subjects: allData, message, causes: [["milvusVersion"]], at: after.milvus.at, ...found },
  ];
}

function describeVersionChange(old: string, now: string): string {
  return `Milvus will be ${isAtLeast(now, old) ? "upgraded" : "downgraded"} from ${old} to ${now}`;
}

/** The version that Milvus must run before this upgrade, if it has not reached it. */
function requiredStepBetween(old: string, now: string): string | undefined {
  const least = lineNamed(lineName(now))?.upgrade?.from;
  return least === undefined || isAtLeast(old, least) ? undefined : least;
}

/** Returns the releases to run one after the other: the newest of each minor version on the way, and then the goal. */
function describeUpgradePath(old: string, now: string): string {
  const stops: string[] = [];
  for (let least = requiredStepBetween(old, now); least; least = requiredStepBetween(old, least))
    stops.unshift(lineNamed(lineName(least))?.newest ?? least);

  const [first, ...later] = [...stops, now].map((version) => `\`milvus ${version}\``);
  return (
    `Set ${first}, and run \`milvusc apply --upgrade copy\`. Then do the same with ` +
    `${later.join(", and then with ")}. See \`milvusc explain upgrades\`.`
  );
}

function chooseUpgradeHelp({ after }: Comparison, ofApply: string): string {
  return canApply(after)
    ? ofApply
    : `To print the steps, run ${upgradeCommand(after)}. See \`milvusc explain scripts\`.`;
}

/** Both versions, if Milvus goes to a later release series. */
export function seriesUpgrade({
  before,
  after,
}: Comparison): readonly [string, string] | undefined {
  const [old, now] = [versionOf(before), versionOf(after)];
  if (old === undefined || now === undefined) return undefined;
  return lineName(old) === lineName(now) || isAtLeast(old, now) ? undefined : [old, now];
}

export const upgradeSource = "milvus-io/web-content, upgrade_milvus_cluster-*.md of 2.3 to 3.0";

const downgradeHelp =
  "Keep the current version, or restore a backup from before the upgrade, because `milvusc apply` won't downgrade. " +
  "If you upgraded with `milvusc apply --upgrade copy`, you can undo that with `milvusc apply --rollback`. " +
  "See `milvusc explain upgrades`.";

function queueOf({ before }: Comparison): string | undefined {
  return storeOf(before, "queue")?.product;
}

const olderMilvus = defineChange({
  code: "older-milvus",
  rank: "data",
  summary: "Milvus is downgraded",
  why: "The older version may be unable to read data that the newer one has written.",
  help: "Keep the current version, or restore a backup from before the upgrade. See `milvusc explain upgrades`.",
  source: upgradeSource,
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27; storage rocksmq >",
    after: "standalone < milvus 2.5.27; storage rocksmq >",
  },
  find: (comparison) =>
    findVersionChange(comparison, (old, now) => {
      if (isAtLeast(now, old)) return false;
      const help = canApply(comparison.after) ? { helpForProgram: downgradeHelp } : {};
      if (lineName(old) !== lineName(now)) return help;
      const change = formatChangeBetween(now, old, queueOf(comparison));
      return (
        change !== undefined && { ...help, why: `${change}, which ${now} may be unable to read.` }
      );
    }),
});

const olderPatch = defineChange({
  code: "older-patch",
  rank: "outage",
  needsManualStep: true,
  summary: "Milvus goes back to an earlier patch",
  why:
    "milvusc knows of no data format change between these versions, " +
    "but Milvus doesn't guarantee that a downgrade works.",
  help: "Read the release notes of the patches in between, and make a backup first.",
  source: "milvus-io/web-content, release_notes.md of 2.3 to 3.0",
  example: {
    target: "compose",
    before: "standalone < milvus 2.5.27 >",
    after: "standalone < milvus 2.5.26 >",
  },
  find: (comparison) =>
    findVersionChange(comparison, (old, now) => {
      const isPatch = !isAtLeast(now, old) && lineName(old) === lineName(now);
      if (!isPatch || formatChangeBetween(now, old, queueOf(comparison)) !== undefined)
        return false;
      return { subjects: partsNamed("milvus") };
    }),
});

const skippedVersion = defineChange({
  code: "skipped-version",
  rank: "data",
  summary: "an upgrade skips a version that Milvus requires",
  why:
    "Milvus doesn't support this upgrade. The new version may be unable to read your data, " +
    "and you won't be able to roll back.",
  help: "Upgrade in several steps.",
  source: upgradeSource,
  example: {
    target: "compose",
    before: "standalone < milvus 2.4.24; storage rocksmq >",
    after: "standalone < milvus 2.6.27; storage rocksmq >",
  },
  find: (comparison) =>
    findVersionChange(comparison, (old, now) => {
      const least = requiredStepBetween(old, now);
      const message =
        `Milvus can't be upgraded directly from ${old} to ${now}, ` +
        `because it must run ${least} or later first`;
      return (
        least !== undefined && {
          message,
          helpForProgram: chooseUpgradeHelp(comparison, describeUpgradePath(old, now)),
        }
      );
    }),
});

const unknownVersion = defineChange({
  code: "unknown-version",
  rank: "data",
  isUnproven: true,
  summary: "the Milvus image changes, and the old or the new tag has no version number",
  why:
    "milvusc can't tell the Milvus version of one of these images, so this may be a downgrade, " +
    "or may skip a required version.",
  help: "Find out which version is running, and pass it with `milvusc diff --milvus X.Y.Z`.",
  source: upgradeSource,
  example: {
    target: "compose",
    before: exampleWithTag("v2.6.27"),
    after: exampleWithTag("latest"),
  },
  find: (comparison) =>
    becomesPinned(comparison) ? [] : findUnversionedImageChange(comparison, allData),
});

export const pinnedVersion = defineChange({
  code: "pinned-version",
  rank: "outage",
  needsManualStep: true,
  summary: "an unpinned Milvus image is pinned to a version",
  why: "If the version that's running now is newer or much older, the pinned version may be unable to read its data.",
  help:
    "Find out which version is running, and pin that one. To check this change against it, " +
    "run `milvusc diff --milvus X.Y.Z`.",
  source: upgradeSource,
  example: {
    target: "compose",
    before: exampleWithTag("latest"),
    after: exampleWithTag("v2.6.27"),
  },
  find: (comparison) =>
    becomesPinned(comparison) ? findUnversionedImageChange(comparison, partsNamed("milvus")) : [],
});

export function exampleWithTag(tag: string): string {
  return `services: { milvus: { image: milvusdb/milvus:${tag}, volumes: [./m:/var/lib/milvus] } }`;
}

function milvusImage({ workloads }: View): Value | undefined {
  return workloads.find(({ product }) => product === "milvus")?.image;
}

/** Whether `latest`, or the installer's default image, is replaced by a fixed release. */
function becomesPinned({ before, after }: Comparison): boolean {
  const old = milvusImage(before);
  const text = old === undefined ? "" : resolvedOf(old);
  const isFloatingTag =
    text !== undefined && !text.includes("@") && /^$|latest/.test(releaseOf(text));
  return isFloatingTag && versionOf(after) !== undefined;
}

/** The change of Milvus' image, if one side does not tell its version. */
function findUnversionedImageChange(
  { before, after }: Comparison,
  subjects: readonly ChangeSubject[],
): readonly FoundChange[] {
  if (versionOf(before) !== undefined && versionOf(after) !== undefined) return [];
  const [old, now] = [milvusImage(before), milvusImage(after)];
  if (isSameImage(old, now)) return [];
  const message =
    `the Milvus image will change from ${old?.text ?? "the default image"} to ` +
    `${now?.text ?? "the default image"}`;
  return [{ subjects, message, causes: [["milvusVersion"]], at: now?.at }];
}

function imageOf(store: Store, { workloads }: View): Value | undefined {
  return workloads.find(({ name, isTask }) => store.workloads.includes(name) && !isTask)?.image;
}

const unreadableStore = defineChange({
  code: "unreadable-store",
  rank: "data",
  summary: "a data store switches to a version that may be unable to read its disks",
  why: "An older version may reject data that the newer one has written.",
  help: "Keep the image that is running now.",
  source: storeReleaseSources,
  example: {
    target: "k8s",
    before: 'standalone < milvus 2.6.27; storage etcd(3) { image "quay.io/coreos/etcd:v3.6.5" } >',
    after: "standalone < milvus 2.6.27; storage etcd(3) >",
  },
  find: (comparison) =>
    comparison.kept.flatMap(({ kind, before, after }) => {
      const image = imageOf(after, comparison.after);
      const from = resolvedOf(imageOf(before, comparison.before)) ?? "";
      const to = resolvedOf(image);
      if (after.placement !== "deployed" || to === undefined) return [];
      const risk = riskOfImageChange({ product: after.product, members: after.members, from, to });
      // Without a disk, `recreated-store` reports the loss.
      if (risk === undefined || isDiskOff(before)) return [];
      return {
        subjects: topic(contentsOf(before)),
        message: `the ${after.product} version will change from ${releaseOf(from)} to ${releaseOf(to) || "latest"}`,
        ...risk,
        ...(versionOf(comparison.before) !== versionOf(comparison.after) && {
          helpForProgram:
            `${risk.help} By default, the ${after.product} image changes with the Milvus version. ` +
            `To pin it, set \`image "${from}"\` in the \`storage ${after.product}\` block.`,
        }),
        causes: [
          ["components", after.product, "image"],
          ["dependencies", kind],
        ],
        at: image?.at,
        store: after.product,
      };
    }),
});

const otherMilvusLine = defineChange({
  code: "other-milvus-line",
  rank: "outage",
  summary: "Milvus is upgraded to another minor version",
  why: "The newer Milvus may rewrite the data, so you usually can't go back without a copy of it.",
  help: "Make a backup first.",
  source: upgradeSource,
  example: {
    target: "k8s",
    before: "standalone < milvus 2.5.27; storage rocksmq >",
    after: "standalone < milvus 2.6.27; storage rocksmq >",
  },
  find: (comparison) =>
    findVersionChange(comparison, (old, now) => {
      if (lineName(old) === lineName(now) || isAtLeast(old, now) || requiredStepBetween(old, now))
        return false;
      const change = { subjects: partsNamed("milvus") };
      if (isNewerSeries(now)) return change;

      const help =
        "Upgrade with `milvusc apply --upgrade copy`, which first copies the data so that you can roll back. " +
        "See `milvusc explain upgrades`.";
      return { ...change, helpForProgram: chooseUpgradeHelp(comparison, help) };
    }),
});

/** The running roles that must be merged into another before this upgrade, such as rootcoord into mixcoord. */
export function unmergedRoles(comparison: Comparison): readonly Workload[] {
  const [, now = ""] = seriesUpgrade(comparison) ?? [];
  const { upgrade, successors } = lineNamed(lineName(now)) ?? {};
  return comparison.before.workloads.filter(({ component, count }) => {
    const successor = successors?.[component as RoleName];
    return count > 0 && successor !== undefined && upgrade?.needs?.includes(successor);
  });
}

const skippedMerge = defineChange({
  code: "skipped-merge",
  rank: "outage",
  needsManualStep: true,
  summary: "separate coordinators are merged in the same step as the upgrade",
  why: "Milvus only supports this upgrade for a cluster that already runs the combined coordinator, mixcoord.",
  help:
    "First replace the separate coordinators with mixcoord, and apply that with the old version. " +
    "Then change the version.",
  source: upgradeSource,
  example: {
    target: "operator",
    before: "distributed < milvus 2.5.27; rootcoord; datacoord; querycoord; storage pulsar >",
    after: "distributed < milvus 2.6.27; storage pulsar >",
  },
  find(comparison) {
    const roles = unmergedRoles(comparison);
    return findVersionChange(comparison, (old, now) => {
      if (roles.length === 0) return false;
      const message =
        `${quoteObject(namesOf(roles))} must be merged into mixcoord before Milvus is upgraded ` +
        `from ${old} to ${now}`;
      return {
        subjects: partsNamed(...namesOf(roles)),
        message,
        helpForProgram: chooseUpgradeHelp(
          comparison,
          `Keep \`milvus ${old}\`, replace the separate coordinators with \`mixcoord\`, and apply that. Then set ` +
            `\`milvus ${now}\`, and run \`milvusc apply --upgrade copy\`. See \`milvusc explain upgrades\`.`,
        ),
      };
    });
  },
});

export const versionChanges = [
  olderMilvus,
  skippedVersion,
  unknownVersion,
  unreadableStore,
  otherMilvusLine,
  skippedMerge,
  olderPatch,
  pinnedVersion,
];
