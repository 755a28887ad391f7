/** Which release of a store can follow another on the same disks. All commands ask here. */
import { isReleaseAtLeast, releaseOf } from "../images.ts";

/** A store keeps its disks, and gets another image. */
export interface ImageChange {
  readonly product: string;
  readonly members: number;
  readonly from: string;
  readonly to: string;
}

/** Why the new image may not read the disks. Both texts are full sentences. */
export interface ReleaseRisk {
  readonly why: string;
  readonly help: string;
}

interface Releases extends Pick<ImageChange, "product" | "members"> {
  readonly old: string;
  readonly next: string;
}

/** The first MinIO without the file system mode, in which a single server stored its objects before. */
export const minioWithoutFiles = "2022-10-29";

/** Earlier releases exit on `--console-address`, with which programs start MinIO. */
export const oldestMinioOfPrograms = "RELEASE.2021-07-08T01-15-01Z";

/** The oldest tested release. Much older ones exit on the flags that close their ports. */
export const oldestSeaweedOfPrograms = "4.18";

export function isTooOldSeaweed(product: string | undefined, image: string): boolean {
  return product === "seaweedfs" && !isReleaseAtLeast(releaseOf(image), oldestSeaweedOfPrograms);
}

/** The SeaweedFS release that an image's tag names, such as `4.44` for `4.44_large_disk`. A digest names none. */
export function seaweedReleaseOf(image: string): string | undefined {
  return /^\d\.\d\d+/.exec(releaseOf(image))?.[0];
}

/** The worst comes first. */
const seaweedLosses = [
  { fixedIn: "4.24", loss: "can delete its data files after a single I/O error" },
  { fixedIn: "4.34", loss: "can lose objects if it's killed while freeing disk space" },
  { fixedIn: "4.43", loss: "can lose an object that's written while it removes empty directories" },
] as const;

/** How the SeaweedFS of an image loses data, as the rest of a sentence. Undefined if no way is known. */
export function seaweedLossOf(image: string): string | undefined {
  const release = seaweedReleaseOf(image);
  return release && seaweedLosses.find(({ fixedIn }) => !isReleaseAtLeast(release, fixedIn))?.loss;
}

/**
 * Before this release, the S3 gateway deletes an object's data if the filer has stored the object and its answer is
 * lost. That was seen when a filer restarted beside a running gateway, which one `weed server` cannot do.
 */
export const seaweedForSeparateServers = "4.48";

/** A bug of etcd that needs several members. */
export interface EtcdBug {
  /** The first release with the fix, in each series that had the bug. */
  readonly fixedIn: readonly string[];
  /** The rest of a sentence. */
  readonly effect: string;
  /** False if the other members still have the data. */
  readonly losesData: boolean;
}

/** The worst comes first, and the latest fix last. From etcd-io/etcd CHANGELOG/, up to 3.5.36. */
const etcdBugs: readonly EtcdBug[] = [
  {
    fixedIn: ["3.5.23", "3.6.5"],
    effect: "can corrupt a member that's defragmented while it's catching up with the others",
    losesData: true,
  },
  {
    fixedIn: ["3.5.28", "3.6.9"],
    effect: "can return stale values after a member pauses or the leader changes",
    losesData: false,
  },
  {
    fixedIn: ["3.5.35", "3.6.15", "3.7.2"],
    effect: "can lose a member if the power fails while that member is catching up with the others",
    losesData: false,
  },
];

/** The first release that has none of these bugs, in the series that Milvus is released with. */
export const etcdWithoutBugs = etcdBugs.at(-1)?.fixedIn[0];

/** etcd's own images. */
const officialEtcd = /(?:^|\/)(?:coreos|etcd-development)\/etcd:v\d+\.\d+\.\d/;

/** The images for Bitnami's chart. They have other start scripts, and no tag with the fixes is known. */
const chartEtcd = /(?:^|\/)(?:milvusdb|bitnami\w*)\/etcd:\d+\.\d+\.\d/;

export function isChartEtcd(image: string): boolean {
  return chartEtcd.test(image);
}

/** The worst bug of an etcd image, and the first release of its series that has none of the bugs. */
export function etcdBugOf(
  image: string,
  members: number,
): (EtcdBug & { readonly firstGood: string }) | undefined {
  if (members < 2 || !(officialEtcd.test(image) || isChartEtcd(image))) return undefined;

  const release = releaseOf(image);
  const series = `${seriesOf(release).join(".")}.`;
  const openBugs = etcdBugs.flatMap((bug) => {
    const fix = bug.fixedIn.find((fixed) => fixed.startsWith(series));
    return fix === undefined || isReleaseAtLeast(release, fix) ? [] : [{ bug, fix }];
  });

  const [worst, latest] = [openBugs[0], openBugs.at(-1)];
  return worst && latest && { ...worst.bug, firstGood: latest.fix };
}

export const storeReleaseSources =
  "etcd.io/docs/v3.6/upgrades/upgrading-etcd and /downgrades; min.io/docs, Migrate from Gateway or Filesystem Mode; " +
  "kafka.apache.org/40/documentation, Upgrading";

/** The first row that returns a risk decides. */
const risks: readonly ((releases: Releases) => ReleaseRisk | undefined)[] = [
  function olderSeries({ old, next }) {
    // Patch releases keep the format, so only the first two numbers count.
    if (isReleaseAtLeast(next, seriesOf(old).join("."))) return undefined;
    return {
      why: "An older version may refuse to read data that the newer one wrote.",
      help: "Keep the current image.",
    };
  },
  function minioFileSystem({ product, members, old, next }) {
    if (!["minio", "silo"].includes(product) || members !== 1) return undefined;
    if (isReleaseAtLeast(old, minioWithoutFiles)) return undefined;
    if (!isReleaseAtLeast(next, minioWithoutFiles)) return undefined;
    return {
      why: `MinIO ${minioWithoutFiles} and later refuses disks that use its old file system format.`,
      help: "Start the new version on an empty disk, and copy the bucket to it with `mc mirror`.",
    };
  },
  function seaweedOffsets({ product, old, next }) {
    if (product !== "seaweedfs" || old.includes("large_disk") === next.includes("large_disk"))
      return undefined;
    return {
      why: "SeaweedFS's `large_disk` images use a different index format than its other images.",
      help: "Keep using the same variant of the image.",
    };
  },
  function etcdMinor({ product, old, next }) {
    const [[major, minor = 0], [nextMajor, nextMinor = 0]] = [seriesOf(old), seriesOf(next)];
    if (product !== "etcd" || nextMajor !== major || nextMinor <= minor + 1) return undefined;
    return {
      why: "etcd must be upgraded one minor version at a time, and doesn't support skipping one.",
      help:
        `Run the latest patch release of etcd ${major}.${minor} first, and then the latest of ` +
        `${major}.${minor + 1}.`,
    };
  },
  function kafkaWithoutZookeeper({ product, old, next }) {
    // Confluent's images have numbers of their own, from 5 on.
    if (product !== "kafka" || seriesOf(next)[0] !== 4) return undefined;
    if (isReleaseAtLeast(old, "3.3")) return undefined;
    return {
      why: "Kafka 4 can only read metadata from Kafka 3.3 or later, and can't use ZooKeeper.",
      help: "Upgrade to Kafka 3.9 first, and migrate its metadata to KRaft.",
    };
  },
];

/** Undefined if no risk is known. That is no all-clear for an old image without a release: ask `hasRelease`. */
export function riskOfImageChange({ from, to, ...store }: ImageChange): ReleaseRisk | undefined {
  if (!hasRelease(from)) return undefined;
  // A tag such as `latest` counts as the newest release.
  const releases = { ...store, old: releaseOf(from), next: hasRelease(to) ? releaseOf(to) : "" };
  return risks.map((riskOf) => riskOf(releases)).find((risk) => risk !== undefined);
}

/** Whether advice may name the new image without a warning. Behind `latest`, any release may have written the disks. */
export function canFollow(change: ImageChange): boolean {
  return hasRelease(change.from) && riskOfImageChange(change) === undefined;
}

/** False for `latest`, and for an image without a tag. */
export function hasRelease(image: string): boolean {
  return seriesOf(releaseOf(image)).length > 0;
}

/** The first two numbers: 3 and 5 for `3.5.25`, year and month for MinIO. */
function seriesOf(release: string): readonly number[] {
  return /(\d+)[.-](\d+)/.exec(release)?.slice(1).map(Number) ?? [];
}
