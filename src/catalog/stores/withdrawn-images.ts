/** Images that can no longer be pulled, and what can take their place. */
import { hasCurlEverywhere, originOf } from "../image-traits.ts";
import { imageOf, isReleaseAtLeast, releaseOf } from "../images.ts";
import { lines } from "../version.ts";
import { canFollow, hasRelease, minioWithoutFiles } from "./store-releases.ts";

export interface Withdrawal {
  readonly from: RegExp;
  readonly because: string;
  /** Returns the image to use instead, or undefined if none reads the data of this release. */
  readonly to: (image: string, members: number) => string | undefined;
  readonly severity: "error" | "warning";
}

export const siloImage = imageOf("silo", "all");

/** The fork of `mc` has the same entry point and a shell (pgsty/mc Dockerfile.goreleaser). */
export const siloClientImage = imageOf("mc", "all");

const deleted = "MinIO's repositories on Docker Hub were deleted";
const needsLogin = "quay.io refuses anonymous pulls";

const withdrawals: readonly Withdrawal[] = [
  {
    from: /^(?:docker\.io\/)?minio\/minio(?=[:@]|$)/,
    because: deleted,
    to: findMinioSuccessor,
    severity: "error",
  },
  {
    from: /^quay\.io\/minio\/minio(?=[:@]|$)/,
    because: needsLogin,
    to: findMinioSuccessor,
    // Only a warning, because users with a login can still pull the image.
    severity: "warning",
  },
  {
    from: /^(?:docker\.io\/)?minio\/mc(?=[:@]|$)/,
    because: deleted,
    to: () => siloClientImage,
    severity: "warning",
  },
  {
    from: /^quay\.io\/minio\/mc(?=[:@]|$)/,
    because: needsLogin,
    to: () => siloClientImage,
    severity: "warning",
  },
  {
    // Bitnami still publishes `latest` of some other products.
    from: /^(?:docker\.io\/)?bitnami\/(?:etcd|kafka|minio|zookeeper|bitnami-shell|[\w-]+:(?!latest))/,
    because: "Bitnami moved its versioned images",
    to: findLegacyCopy,
    severity: "error",
  },
];

export function findWithdrawal(image: string): Withdrawal | undefined {
  return withdrawals.find(({ from }) => from.test(image));
}

export function isSameRelease(image: string, successor: string): boolean {
  return /\d/.test(releaseOf(image)) && releaseOf(image) === releaseOf(successor);
}

/** Returns the public copy of the same release, if the image is withdrawn and there is one. */
export function findPublicCopy(image: string): string | undefined {
  const successor = findWithdrawal(image)?.to(image, 1);
  return successor && isSameRelease(image, successor) && !image.includes("@")
    ? successor
    : undefined;
}

/** Returns what to do about a withdrawn image, in full sentences. */
export function adviseSuccessor(
  image: string,
  members: number,
  successor = findWithdrawal(image)?.to(image, members),
): string {
  if (successor === undefined)
    return (
      "Push the image to your own registry from a host that still has it. If the cluster has no data yet, you " +
      "can choose a different object store instead (see `milvusc explain object-stores`)."
    );
  if (isClientImage(image)) return `Switch to ${successor}, and test your scripts with it.`;

  const fork = successor === siloImage && originOf(image) === "minio" ? ", a fork of MinIO" : "";
  return isSameRelease(image, successor)
    ? `Switch to ${successor}, which is a public copy of the same release.`
    : "Push the image to your own registry from a host that still has it, " +
        `or make a backup and switch to ${successor}${fork}.`;
}

export function hasOldFormat(minioRelease: string): boolean {
  return !isReleaseAtLeast(minioRelease, minioWithoutFiles);
}

export const backupFirst = "Make a backup first";

/** Returns what another release risks for the data. `possibleTags` are those that an image without a release may be. */
export function describeDataRisk(
  image: string,
  successor: string,
  possibleTags?: readonly string[],
): string {
  const old = hasRelease(image) ? releaseOf(image) : "your current release";
  const backup =
    successor === siloImage
      ? `${backupFirst}: you may not be able to switch back from Silo to MinIO.`
      : `${backupFirst}: ${old} may not be able to read what the newer release writes.`;

  const mayHaveOldFormat =
    originOf(image) === "minio" && !hasRelease(image) && (possibleTags?.some(hasOldFormat) ?? true);
  if (!mayHaveOldFormat) return backup;

  const subject = successor === siloImage ? "Silo" : "It";
  return `${backup} ${subject} may refuse a disk that MinIO set up before ${minioWithoutFiles}.`;
}

/** The defaults of charts before 5.0.1, and the copies to which that chart moved (zilliztech/milvus-helm#244). */
const copiesOfChart: ReadonlyMap<string, string> = new Map([
  ["kafka:3.1.0-debian-10-r52", "kafka:3.1.0"],
  ["zookeeper:3.7.0-debian-10-r320", "zookeeper:3.7.0"],
  ["kafka-exporter:1.4.2-debian-10-r182", "kafka-exporter-archived:1.4.2"],
  ["kafka-exporter-archived:1.4.2-debian-10-r182", "kafka-exporter-archived:1.4.2"],
  ["jmx-exporter:0.16.1-debian-10-r245", "jmx-exporter:0.16.1"],
]);

function findLegacyCopy(image: string): string {
  const name = image.replace(/^(?:docker\.io\/)?bitnami\//, "");
  return `docker.io/bitnamilegacy/${copiesOfChart.get(name) ?? name}`;
}

/** Whether an image has only MinIO's client, and so keeps no data. */
export function isClientImage(image: string): boolean {
  return /\/(?:mc|minio-client)(?:[:@]|$)/.test(image);
}

/**
 * Returns Milvus' copy of the same release or of a newer one, or else Silo. Most health checks run curl, so another
 * release is preferably one that has it.
 */
function findMinioSuccessor(image: string, members: number): string | undefined {
  // Only Silo is newer than each release that `latest` has stood for.
  if (!hasRelease(image)) return siloImage;

  const release = releaseOf(image);
  const successors = [...lines.map(({ name }) => imageOf("minio", name)), siloImage]
    .filter((successor) => isReleaseAtLeast(releaseOf(successor), release))
    .filter((successor) => canFollow({ product: "minio", members, from: image, to: successor }));

  const isSame = (successor: string): boolean => releaseOf(successor) === release;
  const hasCurl = (successor: string): boolean => hasCurlEverywhere(releaseOf(successor));
  return successors.find(isSame) ?? successors.find(hasCurl);
}

/** Commands that scripts often have, and that `mc` has lost (minio/mc#5201, #4276, #4498). */
export const formerClientCommands = [
  { old: "config host add", now: "alias set" },
  { old: "admin policy add", now: "admin policy create" },
  { old: "admin policy set", now: "admin policy attach" },
  { old: "policy set", now: "anonymous set" },
  { old: "policy download", now: "anonymous set download" },
  { old: "policy public", now: "anonymous set public" },
] as const;
