/** Writes the notes in an upgrade plan: prerequisites, manual steps and side effects. */

import { findKey } from "../../../catalog/configuration.ts";
import { releaseOf } from "../../../catalog/images.ts";
import { lineName, lineOf, lines } from "../../../catalog/version.ts";
import { listed, milvusComponents } from "../../../compiler/passes/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { isSynced } from "../../../review/changes/installers.ts";
import type { Platform } from "../../../review/changes/platform.ts";
import type { View } from "../../../view/view.ts";
import type { ClusterVersion } from "./versions.ts";

/** Lists the external stores, such as `s3 at s3.example.com`. The user copies their data. */
export function externalStores({ stores }: View): readonly string[] {
  return stores
    .filter(({ placement }) => placement === "external")
    .map(({ product, addresses }) => `${product} at ${addresses[0]?.text.replace(/:\d+$/, "")}`);
}

export function externalNotes(view: View): readonly string[] {
  return externalStores(view).map(
    (store) =>
      `While Milvus is stopped, you must also copy its data in ${store} yourself. A rollback needs ` +
      "that copy, so the script will wait for you.",
  );
}

/** Reminds the user to provide the custom Milvus images that the program names, before Milvus is stopped. */
export function ownImageNotes(versions: readonly ClusterVersion[]): readonly string[] {
  const notes = versions.flatMap(({ resolved: { deployment, origins } }) =>
    milvusComponents(deployment)
      .filter(({ name }) => origins.get(["components", name, "image"])?.kind === "written")
      .map(
        ({ image }) =>
          `You need a new custom image with Milvus ${deployment.milvusVersion}. These steps assume ` +
          `that it's called ${image}, so make sure that it exists, or use its real name.`,
      ),
  );
  return [...new Set(notes)];
}

/** Returns the notes for the step from one version to the next. */
export function changeNotes(
  { resolved: before, view: oldView }: ClusterVersion,
  { resolved, view, reasons }: ClusterVersion,
  platform: Platform,
): readonly string[] {
  const { deployment } = resolved;
  return [
    ...documentationNote(before.deployment, deployment, platform),
    ...roleNotes(before.deployment, deployment),
    ...imageNotes(oldView, view),
    ...digestNotes(before.deployment, deployment),
    ...fileOwnerNotes(before.deployment, deployment, platform),
    ...keyNotes(before.deployment, deployment),
    ...standbyNotes(deployment),
    ...reasons,
  ];
}

function standbyNotes({ replication }: Deployment): readonly string[] {
  if (replication === undefined) return [];
  return [
    "If this cluster is part of a replicated pair, upgrade the current standby first (`python3 " +
      "standby.py status` shows which one that is). If you roll a cluster back to a copy of its " +
      "data, it will no longer match the other one, and you'll have to pair them again.",
  ];
}

/** Warns if the Milvus documentation does not cover this upgrade, and names what the platform needs first. */
function documentationNote(
  before: Deployment,
  after: Deployment,
  platform: Platform,
): readonly string[] {
  const line = lineName(after.milvusVersion);
  const upgrade = lineOf(line).upgrade;
  if (upgrade === undefined || line === lineName(before.milvusVersion)) return [];
  const where = `a ${after.mode} cluster with ${platform.name}`;
  return [
    ...(platform.upgrade.isDocumented(upgrade, after)
      ? []
      : [
          `The Milvus documentation doesn't cover this upgrade for ${where}. Try it on a copy of ` +
            "the cluster first.",
        ]),
    ...[platform.upgrade.prerequisite?.(upgrade) ?? []].flat(),
  ];
}

/** Describes which roles are new, and which replace others (for example, mixcoord replaces rootcoord). */
function roleNotes(before: Deployment, after: Deployment): readonly string[] {
  const [old, now] = [before, after].map((one) => milvusComponents(one).map(({ role }) => role));
  // Search all versions, because mixcoord replaces rootcoord while still on 2.5, in preparation for 2.6.
  const successors = lines.flatMap((line) => Object.entries(line.successors));
  const gone = (old ?? []).filter((role) => !now?.includes(role));
  return (now ?? []).flatMap((role) => {
    const replaced = gone.filter((one) =>
      successors.some(([from, to]) => from === one && to === role),
    );
    if (replaced.length === 0)
      return old?.includes(role) ? [] : [`The upgrade adds the ${role} role.`];
    return [
      `${role} will also do the work of ${listed(replaced)}, so check that it has enough CPU and memory.`,
    ];
  });
}

/** Lists the images that change, apart from Milvus itself. A view also has the images that a chart chooses. */
function imageNotes(before: View, after: View): readonly string[] {
  const moved = after.workloads.flatMap(({ name, component, product, image }) => {
    // Helpers such as the data check have no product, and follow the image of Milvus.
    if (product === undefined || product === "milvus") return [];

    const old = before.workloads.find((one) => one.name === name)?.image;
    const isMoved = old && image && old.text !== image.text;
    return isMoved ? [`${component} ${releaseOf(image.text)}`] : [];
  });
  return moved.length === 0
    ? []
    : [`These images will also change: ${listed([...new Set(moved)])}.`];
}

/** Explains how to pin each image again whose digest the upgrade removes. The old digest would override the tag. */
function digestNotes(before: Deployment, after: Deployment): readonly string[] {
  const pinned = before.components.filter(({ image }) => image.includes("@"));
  const unpinned = after.components
    .filter(
      ({ product, image }) => !image.includes("@") && pinned.some((one) => one.product === product),
    )
    .filter(
      ({ name }) => !before.components.some((one) => one.name === name && !pinned.includes(one)),
    );
  return [...new Set(unpinned.map(({ image }) => image))].map(
    (image) =>
      `The upgrade removes the old image's digest. To pin ${image}, add the digest shown by ` +
      `\`docker buildx imagetools inspect ${image}\`.`,
  );
}

function fileOwnerNotes(
  before: Deployment,
  after: Deployment,
  platform: Platform,
): readonly string[] {
  const owners = milvusComponents(after).filter(({ volumes }) => volumes.length > 0);
  const user = owners[0]?.user;
  const isNew = milvusComponents(before).every((one) => one.user === undefined);
  if (user?.followsRoot !== true || !isNew) return [];
  return [
    `Milvus will no longer run as root. ${platform.upgrade.changesOwner} will change the owner of ` +
      `its data to user ${user.uid}.`,
  ];
}

/** Lists the `config` keys that the upgrade removes. Skips renamed keys, which keep their value. */
function keyNotes(before: Deployment, after: Deployment): readonly string[] {
  const left = after.configuration.settings.map(({ key }) => key);
  const isRenamed = (key: string) =>
    [before, after].some((one) => findKey(one.milvusVersion, key)?.key.replacedBy !== undefined);
  const gone = before.configuration.settings
    .map(({ key }) => key)
    .filter((key) => !left.includes(key) && !isRenamed(key));

  const [oldSwitch, newSwitch] = [before, after].map(
    ({ milvusVersion }) => lineOf(milvusVersion).managementSwitch?.key,
  );
  const replaced = gone.filter(
    (key) => key === oldSwitch && newSwitch !== undefined && left.includes(newSwitch),
  );
  const removed = gone.filter((key) => !replaced.includes(key));
  return [
    ...replaced.map(
      (key) =>
        `\`management closed\` will still protect port 9091, because milvusc replaces ${key} with ${newSwitch}.`,
    ),
    ...(removed.length === 0
      ? []
      : [`Milvus ${after.milvusVersion} no longer has ${listed(removed)}.`]),
  ];
}

/** Returns what a cluster on Kubernetes needs around the steps, if Argo CD or Flux installs it. */
export function gitOpsNotes(versions: readonly ClusterVersion[]): readonly string[] {
  const [first, last] = [versions[0]?.view, versions.at(-1)?.view];
  if (first?.place.namespace === undefined) return [];

  const chart = last?.chart?.text;
  const needsChart = chart !== first.chart?.text && !isSynced(first);
  const copy = needsChart ? `set your \`targetRevision\` or HelmRelease to chart ${chart}, ` : "";
  // With `gitops`, each step's edit has its own `allow`. One commit for several steps looks like a skipped version.
  const hasAllow = isSynced(first) && versions.length === 2;
  const allow = hasAllow
    ? ""
    : "add the `allow` statement that `milvusc diff` asks for, then build, ";
  return [
    "If you use Argo CD or Flux, suspend it first and run `export SUSPENDED=1`. Before the last " +
      `step, ${copy}${allow}commit ` +
      "and push. Only resume it after that. See `milvusc explain gitops-upgrades`.",
  ];
}
