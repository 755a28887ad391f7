/** Pins for the store defaults that changed in release 0.19 and later. */

import { imagesOf } from "../../../../targets/shared/emitted.ts";
import { listUnchosenSettings } from "../../../advice/rules/survival/missing-store-choice.ts";
import { isSiloImage } from "../../../catalog/charts/silo.ts";
import { authorityKey } from "../../../catalog/components/cloud-stores.ts";
import { imageOf, releaseOf } from "../../../catalog/images.ts";
import { findUnsafeLogStore } from "../../../catalog/stores/woodpecker-log.ts";
import { authorityPath } from "../../../catalog/variables.ts";
import type { Level } from "../../../compiler/syntax/edit.ts";
import { printText } from "../../../compiler/syntax/print.ts";
import { dependencyOf, externalOf } from "../../../ir/queries.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf, storeOf } from "../../../view/view.ts";
import { findDefaultChart } from "../chart/release.ts";
import { isDefault, type MigratedCluster, type Pin } from "./pin.ts";

export function storePins(cluster: MigratedCluster): readonly Pin[] {
  return [...woodpeckerPins(cluster), ...mirroredEtcdPins(cluster)];
}

/** Keeps Woodpecker on a replicated object store, and keeps that store's replicas from restarting. */
function woodpeckerPins(cluster: MigratedCluster): readonly Pin[] {
  const { old, deployment, pinned, target } = cluster;
  const store = findUnsafeLogStore(deployment.dependencies);
  if (store === undefined || findUnsafeLogStore(old.stores) === undefined) return [];

  const alternative =
    "To switch from Woodpecker to a safer message queue later, see `milvusc explain drain`.";
  const queuePin: Pin = {
    path: [["storage woodpecker"]],
    why:
      "the cluster would have no message queue, " +
      "because Woodpecker is no longer the default if the object store has several replicas",
    alternative,
  };
  const settingPins = listUnchosenSettings(pinned, store, [target.name]).map(
    (setting): Pin => ({
      path: [
        [`storage ${store.product}`, `(${store.members})`],
        [setting, "off not-inherited"],
      ],
      why: `the ${store.product} replicas would restart, which can make Woodpecker (Milvus's message queue) lose rows`,
      alternative,
    }),
  );
  return isDefault(cluster, ["dependencies", "queue"]) ? [queuePin, ...settingPins] : settingPins;
}

/** Keeps the etcd release if its image comes from the user's registry, which may not have the newer one. */
function mirroredEtcdPins(cluster: MigratedCluster): readonly Pin[] {
  const { old, deployment } = cluster;
  const etcd = deployment.components.find(({ product }) => product === "etcd");
  const oldEtcd = old.workloads.find(({ name }) =>
    storeOf(old, "metadata")?.workloads.includes(name),
  );
  const oldImage = resolvedOf(oldEtcd?.image);
  if (etcd === undefined || oldImage === undefined || oldEtcd?.isInstalled) return [];

  const { members } = dependencyOf(deployment, "metadata");
  const [oldRelease, release] = [releaseOf(oldImage), releaseOf(etcd.image)];
  const isMirrored = etcd.image !== imageOf("replicated-etcd", "");
  if (members === 1 || !isMirrored || oldRelease === release) return [];
  if (!isDefault(cluster, ["components", etcd.name, "image"])) return [];

  return [
    {
      path: [
        ["storage etcd", `(${members})`],
        ["version", oldRelease],
      ],
      why: `the etcd version would change from ${oldRelease} to ${release}, which your registry may not have`,
      alternative:
        `To update etcd instead, push ${etcd.image} to your registry, ` +
        `and set \`version ${release}\` in the \`storage etcd\` block.`,
    },
  ];
}

/** Keeps the chart of a Milvus patch that the earlier release didn't know yet, and so gave an older chart. */
export function chartPins({ old, deployment, target }: MigratedCluster): readonly Pin[] {
  const [chart, usual] = [old.chart?.text, findDefaultChart(deployment)];
  const isSameMilvus = old.milvus.text === deployment.milvusVersion;
  if (chart === undefined || old.isChartAssumed || chart === usual || !isSameMilvus) return [];
  if (usual === undefined) return [];

  return [
    {
      path: [[`target ${target.name}`], ["chart", chart]],
      why: `the Helm chart would change from ${chart} to ${usual}, which can restart etcd and MinIO`,
      alternative: `To update the chart instead, add \`chart ${usual}\` to \`target ${target.name}\`.`,
    },
  ];
}

/** Keeps a private CA in the setting that turns verification off, so that Milvus doesn't restart. */
export function authorityPins(cluster: MigratedCluster): readonly Pin[] {
  const { old, deployment, isStopped } = cluster;
  const secret = externalOf(deployment, "objects")?.authority;
  const wasUnverified =
    isStopped || resolvedOf(settingOf(old, authorityKey)) === authorityPath("s3");
  if (secret === undefined || !wasUnverified || !isDefault(cluster, ["externals", "s3", "verify"]))
    return [];

  // A child's `tls` block replaces its parent's, so it needs the `ca` too.
  const settings: readonly Level[] = [
    ["ca", `secret ${printText(secret)}`],
    ["verify", "off not-inherited"],
  ];
  return settings.map((setting) => ({
    path: [["external s3"], ["tls", "on"], setting],
    why: "Milvus would restart, and verify the object store's certificate against your CA for all transfers",
    alternative: "It's safer to verify. To do that, use `verify on` instead of `verify off`.",
  }));
}

/** Keeps the image of an object store that would get Silo's newest. Its replicas can't be updated one at a time. */
export function siloPins(cluster: MigratedCluster): readonly Pin[] {
  const { old, deployment, pinned, target } = cluster;
  const { product, members } = dependencyOf(deployment, "objects");
  const store = deployment.components.find(({ name }) => name === product);
  if (store === undefined || pinned.origins.spanOf(["components", product, "image"])) return [];

  const [image, oldImage] = [
    [...imagesOf(pinned, target)].find(isSiloImage),
    resolvedOf(
      old.workloads.find(({ name }) => storeOf(old, "objects")?.workloads.includes(name))?.image,
    ),
  ];
  const oldRelease = releaseOf(oldImage ?? (product === "silo" ? formerSilo : store.image));
  if (image === undefined || oldRelease === releaseOf(image)) return [];

  return [
    {
      path: [
        [`storage ${product}`, members > 1 ? `(${members})` : ""],
        ["image", printText(oldImage ?? store.image.replace(/[^:]+$/, oldRelease))],
      ],
      why: `the object store would restart with the image ${image}, and you may not be able to go back`,
    },
  ];
}

/** The default up to release 0.20. The saved state of a stopped cluster may have no image. */
const formerSilo = "pgsty/silo:RELEASE.2026-11-12T00-00-00Z";
