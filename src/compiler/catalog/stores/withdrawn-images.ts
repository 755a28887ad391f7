/** Images that can no longer be pulled, and what can take their place. */
import { hasCurlEverywhere } from "../image-traits.ts";
import { imageOf, isReleaseAtLeast, releaseOf } from "../images.ts";
import { lines } from "../version.ts";
import { canFollow, hasRelease } from "./store-releases.ts";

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
    from: /^(?:docker\.io\/)?bitnami\/(?:etcd|kafka|minio|zookeeper|[\w-]+:(?!latest))/,
    because: "Bitnami moved its versioned images",
    to: (image) => image.replace(/^(?:docker\.io\/)?bitnami\//, "docker.io/bitnamilegacy/"),
    severity: "error",
  },
];

export function findWithdrawal(image: string): Withdrawal | undefined {
  return withdrawals.find(({ from }) => from.test(image));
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
