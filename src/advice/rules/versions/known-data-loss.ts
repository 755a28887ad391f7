import { chartFor, chartNamed } from "../../../catalog/charts/index.ts";
import {
  imageOf,
  isCopyOfDefault,
  isDefaultImage,
  isReleaseAtLeast,
  releaseOf,
} from "../../../catalog/images.ts";
import {
  etcdBugOf,
  isChartEtcd,
  seaweedForSeparateServers,
  seaweedLossOf,
  seaweedReleaseOf,
} from "../../../catalog/stores/store-releases.ts";
import { hasFeature, isAtLeast, lineOf } from "../../../catalog/version.ts";
import { rebuildAdvice, write } from "../../../compiler/passes/fixes.ts";
import { defineRule, type Environment, message } from "../../../compiler/passes/rule.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { writtenChartOf } from "../../../ir/target-settings.ts";
import { imageSetting } from "./image-changes.ts";

/** Keeps the registry and the variant, because SeaweedFS' `large_disk` has another index format. Drops a digest. */
function withRelease(image: string, release: string): string {
  return image.replace(/@.*/, "").replace(/(?<=:v?)\d(?:\.\d+)+(?=[^:/]*$)/, release);
}

interface Advisory {
  readonly finding: {
    readonly params: { readonly release: string; readonly loss: string };
    readonly help: string;
    readonly why?: string;
    readonly severity?: "note";
  };
  /** Missing if no image with the fix is known. */
  readonly fixedImage?: string | undefined;
}

function advisory(image: string, release: string, loss: string, fixedRelease: string): Advisory {
  const fixedImage = withRelease(image, fixedRelease);
  const help = `Make a backup, and then upgrade to ${fixedImage}.`;
  return { finding: { params: { release, loss }, help }, fixedImage };
}

export function seaweedAdvisory(image: string, runsApart: boolean): Advisory | undefined {
  const release = seaweedReleaseOf(image);
  if (release === undefined) return undefined;

  const fixedRelease = runsApart ? seaweedForSeparateServers : releaseOf(imageOf("seaweedfs", ""));
  const hasGatewayBug = runsApart && !isReleaseAtLeast(release, seaweedForSeparateServers);
  const gatewayLoss = hasGatewayBug
    ? "can lose an object that is written while a filer restarts"
    : undefined;

  const loss = seaweedLossOf(image) ?? gatewayLoss;
  return loss === undefined ? undefined : advisory(image, release, loss, fixedRelease);
}

export function etcdAdvisory(
  image: string,
  members: number,
  environment: Environment,
  isDefault = isDefaultImage(image),
): Advisory | undefined {
  // Milvus and its chart are released with these images, so they get only a note, and only in production.
  if ((isDefault || isChartEtcd(image)) && environment !== "production") return undefined;

  const bug = etcdBugOf(image, members);
  if (bug === undefined) return undefined;

  const rarity = bug.losesData
    ? {}
    : { why: "The bug is rare, and the other etcd members keep the data." };
  if (isChartEtcd(image)) {
    const help =
      "milvusc doesn't know of a fixed image that the Helm chart can run. To avoid the bug, run etcd " +
      `${bug.firstGood} or later yourself, and use it as an external etcd.`;
    const params = { release: releaseOf(image), loss: bug.effect };
    return { finding: { params, help, ...rarity, severity: "note" } };
  }

  const { finding, fixedImage } = advisory(image, releaseOf(image), bug.effect, bug.firstGood);
  const isMinor = isDefault || !bug.losesData;
  return { finding: { ...finding, ...rarity, ...(isMinor && { severity: "note" }) }, fixedImage };
}

/** Returns the etcd image that Helm or the operator runs unless the cluster file has one for their chart. */
function etcdOfChart(deployment: Deployment, target: string): string {
  const chart = chartNamed(
    target === "helm"
      ? (writtenChartOf(deployment) ?? chartFor(deployment.milvusVersion))
      : chartFor(deployment.milvusVersion),
  );
  return ["repository", "tag"].map((key) => chart.defaultOf("etcd", "image", key)).join(":");
}

export function milvusFinding(
  release: string,
  environment: Environment,
): Advisory["finding"] | undefined {
  // The bug needs more shards than channels, which is rare outside production.
  if (environment !== "production" || hasFeature(release, "safeChannelSharing")) return undefined;

  return {
    params: { release, loss: "can lose unflushed rows when it restarts or when a node is drained" },
    why:
      "If two collections share a channel, Milvus can silently resume one of them from the other's checkpoint.\n" +
      "Collections share channels once their total number of shards exceeds `rootCoord.dmlChannelNum`.",
    help:
      `Upgrade to Milvus ${lineOf(release).newest} or later (see \`milvusc explain upgrades\`). Until then, stop ` +
      "writing and flush before each restart.",
  };
}

/** Only Milvus 3.0 can drop a field. An image with another kind of tag is not judged. */
function backupAdvisory(image: string, milvusVersion: string): Advisory | undefined {
  const release = releaseOf(image);
  const isOld = /^0\.\d+\.\d+$/.test(release) && !isReleaseAtLeast(release, "0.6.3");
  if (!isOld || !isAtLeast(milvusVersion, "3.0.0")) return undefined;

  const fixedImage = withRelease(image, releaseOf(imageOf("backup", "")));
  const loss = "can restore values into the wrong field if a field was dropped from the collection";
  const why = "The restore reports success, so you only notice when you read the rows.";
  return { finding: { params: { release, loss }, why, help: `Use ${fixedImage}.` }, fixedImage };
}

export const knownDataLoss = defineRule({
  code: "known-data-loss",
  severity: "warning",
  summary: "this version of Milvus or of a data store has a bug that can lose data",
  why: "The data store keeps looking healthy, so you only notice the loss when Milvus can't load a collection.",
  background:
    "etcd's bugs are rare, and only affect several members. Before 3.5.23, etcd can corrupt a member that you " +
    "defragment while it's catching up. Before 3.5.28, it can return outdated values after a member has paused. " +
    "Before 3.5.35, it can lose a member if the power fails while that member is catching up. With `compose` " +
    "and `k8s`, several members run 3.5.35, and a single etcd runs the version that your Milvus was released " +
    "with. Helm and the operator run their chart's image, and milvusc knows of no such image with the fixes.",
  help: "Make a backup, and then upgrade to a version that has the fix.",
  source:
    "seaweedfs/seaweedfs#9382, #9944, #10783, #10799, #11376, #11389; etcd-io/etcd#20653, #20418, #22340; " +
    "milvus-io/milvus#34255; zilliztech/milvus-backup#1388",
  messages: {
    milvus: message`Milvus ${"release"} ${"loss"}`,
    seaweedfs: message`SeaweedFS ${"release"} ${"loss"}`,
    backup: message`milvus-backup ${"release"} ${"loss"}`,
    etcd: message`etcd ${"release"} ${"loss"}`,
  },
  examples: {
    wrong: "storage seaweedfs { version 4.18 }",
    right: "storage seaweedfs { version 4.44 }",
  },
  check({ deployment, environment, targets, written, report }) {
    const finding = milvusFinding(deployment.milvusVersion, environment);
    if (finding) {
      const help = finding.help + rebuildAdvice(deployment);
      report("milvus", { ...finding, help, at: ["milvusVersion"] });
    }

    for (const { name, product, image, count } of deployment.components) {
      const at = ["components", name, "image"] as const;
      const backup = product === "backup" && backupAdvisory(image, deployment.milvusVersion);
      if (backup)
        report("backup", { ...backup.finding, at, fixes: [write(`image "${backup.fixedImage}"`)] });
      if (product !== "seaweedfs" && product !== "etcd") continue;

      const isWritten = written(at) !== undefined;
      const isUsual = !isWritten || written(["dependencies", "metadata", "version"]) !== undefined;

      // Helm and the operator replace the usual etcd with their chart's.
      const installer = targets.find((target) => target === "helm" || target === "operator");
      if (product === "etcd" && isUsual && installer !== undefined) {
        const ofChart = etcdAdvisory(etcdOfChart(deployment, installer), count, environment);
        if (ofChart)
          report("etcd", { ...ofChart.finding, at: ["dependencies", "metadata"], component: name });
        continue;
      }

      const known =
        product === "etcd"
          ? etcdAdvisory(
              image,
              count,
              environment,
              isUsual ? isCopyOfDefault(image) : isDefaultImage(image),
            )
          : seaweedAdvisory(image, false);
      if (known === undefined) continue;

      // No default image has a known bug, so the cluster file names this one.
      const { finding, fixedImage } = known;
      const fixes = fixedImage ? [write(imageSetting(product, fixedImage, deployment))] : [];
      report(product, { ...finding, at, fixes });
    }
  },
  yaml: { via: "yaml-rules" },
});
