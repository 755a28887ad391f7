/**
 * Finds upgrades and downgrades of Milvus and of its stores after which the new release may not read the data. A "line"
 * is a release series of Milvus, such as 2.6.
 */

import { releaseOf } from "../../../compiler/catalog/images.ts";
import type { RoleName } from "../../../compiler/catalog/lines.ts";
import { formatChangeBetween } from "../../../compiler/catalog/milvus/format-changes.ts";
import {
  riskOfImageChange,
  storeReleaseSources,
} from "../../../compiler/catalog/stores/store-releases.ts";
import {
  isAtLeast,
  isNewerSeries,
  lineName,
  lineNamed,
} from "../../../compiler/catalog/version.ts";
import { versionOf as versionOfImage } from "../../../compiler/read/cluster/cluster.ts";
import { resolvedOf, type Value } from "../../../compiler/read/value.ts";
import { type Store, settingOf, type View, type Workload } from "../../../compiler/read/view.ts";
import { namesOf } from "../components.ts";
import { canApply, upgradeCommand } from "../installers.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { contentsOf, isDiskOff, isSameImage } from "../stores.ts";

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
  const message = `Milvus ${old} becomes ${now}`;
  return [
    { object: "all data", message, causes: [["milvusVersion"]], at: after.milvus.at, ...found },
  ];
}

/** The version that Milvus must run before this upgrade, if it has not reached it. */
function requiredStepBetween(old: string, now: string): string | undefined {
  const least = lineNamed(lineName(now))?.upgrade?.from;
  return least === undefined || isAtLeast(old, least) ? undefined : least;
}

const upgradeHelp =
  "Upgrade in steps. `milvusc apply --upgrade copy` shows the next edit: see `milvusc explain upgrades`.";

function chooseUpgradeHelp({ after }: Comparison, ofApply: string): string {
  return canApply(after)
    ? ofApply
    : `${upgradeCommand(after)} prints the steps: see \`milvusc explain scripts\`.`;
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
  "If the upgrade made a copy, run `milvusc apply --rollback`. Otherwise keep the version, or restore a backup. " +
  "No `allow` lets `apply` downgrade: see `milvusc explain upgrades`.";

const olderMilvus = defineChange({
  code: "older-milvus",
  rank: "data",
  summary: "Milvus is downgraded",
  why: "An older Milvus may not read what the newer one has written.",
  help: "Keep the version, or restore a backup from before the upgrade: see `milvusc explain upgrades`.",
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
      const change = formatChangeBetween(now, old);
      return change !== undefined && { ...help, why: `${change}, which ${now} may not read.` };
    }),
});

const olderPatch = defineChange({
  code: "older-patch",
  rank: "outage",
  needsManualStep: true,
  summary: "Milvus goes back to an earlier patch",
  why: "milvusc knows of no change of format between the two, but Milvus does not promise that a downgrade works.",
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
      if (!isPatch || formatChangeBetween(now, old) !== undefined) return false;
      return { object: "milvus", message: `${old} becomes ${now}` };
    }),
});

const skippedVersion = defineChange({
  code: "skipped-version",
  rank: "data",
  summary: "an upgrade skips a version that Milvus requires",
  why: "Milvus does not support this step: the new version may not read the data, and you cannot roll back.",
  help: "Upgrade in steps.",
  source: upgradeSource,
  example: {
    target: "compose",
    before: "standalone < milvus 2.4.24; storage rocksmq >",
    after: "standalone < milvus 2.6.27; storage rocksmq >",
  },
  find: (comparison) =>
    findVersionChange(comparison, (old, now) => {
      const least = requiredStepBetween(old, now);
      const message = `Milvus ${old} becomes ${now}, which needs ${least} or newer first`;
      return (
        least !== undefined && {
          message,
          helpForProgram: chooseUpgradeHelp(comparison, upgradeHelp),
        }
      );
    }),
});

const unknownVersion = defineChange({
  code: "unknown-version",
  rank: "data",
  summary: "the image of Milvus changes, and one of the two has no version",
  why: "This may be a downgrade, or skip a version that Milvus requires.",
  help: "Ask the running Milvus for its version, and give it with `milvusc diff --milvus X.Y.Z`.",
  source: upgradeSource,
  example: {
    target: "compose",
    before: exampleWithTag("v2.6.27"),
    after: exampleWithTag("latest"),
  },
  find: (comparison) =>
    becomesPinned(comparison) ? [] : findUnversionedImageChange(comparison, "all data"),
});

const pinnedVersion = defineChange({
  code: "pinned-version",
  rank: "outage",
  needsManualStep: true,
  summary: "a Milvus without a fixed version gets one",
  why: "If a newer or a much older Milvus runs now, the pinned one may not read its data.",
  help: "Ask the running Milvus for its version, and pin that one. `milvusc diff --milvus X.Y.Z` checks the step.",
  source: upgradeSource,
  example: {
    target: "compose",
    before: exampleWithTag("latest"),
    after: exampleWithTag("v2.6.27"),
  },
  find: (comparison) =>
    becomesPinned(comparison) ? findUnversionedImageChange(comparison, "milvus") : [],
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
  object: string,
): readonly FoundChange[] {
  if (versionOf(before) !== undefined && versionOf(after) !== undefined) return [];
  const [old, now] = [milvusImage(before), milvusImage(after)];
  if (isSameImage(old, now)) return [];
  const message = `${old?.text ?? "the default image"} becomes ${now?.text ?? "the default image"}`;
  return [{ object, message, causes: [["milvusVersion"]], at: now?.at }];
}

function imageOf(store: Store, { workloads }: View): Value | undefined {
  return workloads.find(({ name, isTask }) => store.workloads.includes(name) && !isTask)?.image;
}

const unreadableStore = defineChange({
  code: "unreadable-store",
  rank: "data",
  summary: "a store gets a release that may not read its disks",
  why: "An older release may refuse what the newer one has written.",
  help: "Keep the image.",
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
        object: contentsOf(before),
        message: `${after.product} ${releaseOf(from)} becomes ${releaseOf(to) || "latest"}`,
        ...risk,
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
  why: "Some upgrades need intermediate steps, and most cannot be undone without a backup.",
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
      const change = { object: "milvus", message: `${old} becomes ${now}` };
      if (isNewerSeries(now)) return change;

      const help =
        "`milvusc apply --upgrade copy` upgrades with a way back: see `milvusc explain upgrades`.";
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
  why: "Milvus supports this upgrade only from a cluster that runs mixcoord already.",
  help: "First replace them by mixcoord, and apply that with the old version. Then change the version.",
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
      const message = `must be merged before Milvus ${old} becomes ${now}`;
      return {
        object: namesOf(roles),
        message,
        helpForProgram: chooseUpgradeHelp(comparison, upgradeHelp),
      };
    });
  },
});

const channelsKey = "rootCoord.dmlChannelNum";

function countChannels(view: View): number {
  return Number(resolvedOf(settingOf(view, channelsKey)) ?? 16);
}

const fewerChannels = defineChange({
  code: "fewer-channels",
  rank: "outage",
  needsManualStep: true,
  summary: "the number of channels shrinks in the upgrade to Milvus 2.6",
  why: "Releases of Milvus 2.6 from before July 2026 forget the higher channels, and collections on them stop working.",
  help: "Keep the number until the upgrade is done.",
  source: "milvus-io/milvus#50905",
  example: {
    target: "compose",
    before: "standalone < milvus 2.5.27; storage rocksmq >",
    after: "standalone < milvus 2.6.18; storage rocksmq; config { rootCoord.dmlChannelNum 4 } >",
  },
  find(comparison) {
    const [from, to] = [countChannels(comparison.before), countChannels(comparison.after)];
    return findVersionChange(comparison, (old, now) => {
      if (!(to < from) || isAtLeast(old, "2.6.0") || !isAtLeast(now, "2.6.0")) return false;
      return {
        object: channelsKey,
        message: `from ${from} to ${to} channels`,
        causes: [["configuration", channelsKey]],
      };
    });
  },
});

const permanentChannels = defineChange({
  code: "permanent-channels",
  rank: "restart",
  summary: "the number of channels changes, and Milvus never removes one",
  why: "From 2.6 on, Milvus never removes a channel. A lower number only limits the shards of new collections.",
  help: "You cannot undo this: Milvus never removes a channel.",
  source: "milvus-io/milvus internal/streamingcoord/server/balancer/channel/manager.go @2.6.11",
  example: {
    target: "helm",
    before: "distributed < milvus 2.6.27; mixcoord x2; config { rootCoord.dmlChannelNum 2 } >",
    after: "distributed < milvus 2.6.27; mixcoord x2; config { rootCoord.dmlChannelNum 4 } >",
  },
  find({ before, after }) {
    const version = versionOf(before);
    const settings = [before, after].map((view) => settingOf(view, channelsKey));
    const isUnknown = settings.some((setting) => setting && !Number(resolvedOf(setting)));
    if (version === undefined || !isAtLeast(version, "2.6.0") || isUnknown) return [];

    const [from, to] = [countChannels(before), countChannels(after)];
    if (from === to) return [];

    const loweringHelp =
      `Keep ${from}. Milvus goes on using all its channels, so this saves nothing, ` +
      "and a data check would miss writes to the higher ones.";
    return [
      {
        object: channelsKey,
        message: `from ${from} to ${to} channels`,
        causes: [["configuration", channelsKey]],
        at: settings[1]?.at,
        ...(to < from && { help: loweringHelp }),
      },
    ];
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
  fewerChannels,
  permanentChannels,
];
