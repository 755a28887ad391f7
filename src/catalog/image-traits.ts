/** What the usual images of Milvus and its stores contain. The emitted commands and health checks respect the same. */
import { isReleaseAtLeast, releaseOf } from "./images.ts";

export type Origin = "milvus" | "etcd" | "minio" | "bitnami";

/** Who built an image, also behind a mirror. Undefined for any other image, which may contain anything. */
export function originOf(image: string): Origin | undefined {
  const name = image.replace(/@.*|:[^/]*$/, "");
  if (/(?:^|\/)milvusdb\/milvus(?:-standalone)?$/.test(name))
    // Milvus 0.x and 1.x are another program, which starts by itself.
    return /^(?:[01]\.|[cg]pu-)/.test(releaseOf(image)) ? undefined : "milvus";
  if (/(?:^|\/)(?:coreos|etcd-development)\/etcd$/.test(name)) return "etcd";
  // Silo's image has the same base, entry point and tools (pgsty/silo Dockerfile.goreleaser).
  if (/(?:^|\/)(?:(?:minio|milvusdb)\/minio|pgsty\/silo)$/.test(name)) return "minio";
  return /(?:^|\/)(?:bitnami(?:legacy)?\/[\w-]+|milvusdb\/etcd)$/.test(name)
    ? "bitnami"
    : undefined;
}

/** bitnami/containers: every Dockerfile ends with `USER 1001`. */
export const bitnamiUser = 1001;

/**
 * Where Bitnami's MinIO writes unless MINIO_DATA_DIR says otherwise. That changed in August 2023
 * (bitnami/containers#48235), so the result is undefined for a tag that may be from either side.
 */
export function bitnamiMinioFolder(image: string): string | undefined {
  const release = releaseOf(image);
  if (/^2023(?:\.8\.|-|$)/.test(release)) return undefined;
  return isReleaseAtLeast(release, "2023.8") ? "/bitnami/minio/data" : "/data";
}

/** minio/minio Dockerfile.release, commits 3aa3d9cf1 and 72c7845f7. */
const minioWithoutCurl = {
  from: "RELEASE.2023-10-28T00-00-00Z",
  until: "RELEASE.2024-03-29T00-00-00Z",
  /** Until then, some architectures lack it. */
  untilEverywhere: "RELEASE.2024-12-18T13-15-44Z",
};

/** Whether a release of MinIO has curl on every architecture. */
export function hasCurlEverywhere(release: string): boolean {
  const { from, untilEverywhere } = minioWithoutCurl;
  return !isReleaseAtLeast(release, from) || isReleaseAtLeast(release, untilEverywhere);
}

/** Whether an image certainly has MinIO's client `mc`. The releases without curl use it for their health check. */
export function hasMinioClient(image: string): boolean {
  return (
    /(?:^|\/)(?:minio|silo)(?:[:@]|$)/.test(image) &&
    isReleaseAtLeast(releaseOf(image), minioWithoutCurl.from)
  );
}

/** Whether a release of etcd serves `/livez` and `/readyz`. */
export function hasEtcdProbes(release: string): boolean {
  return isReleaseAtLeast(release, "3.5.12");
}

/** etcd-io/etcd Dockerfile-release: from this release on, the image has only etcd's own programs. */
const etcdWithoutShell = "3.5.7";

/** Whether an image certainly lacks a program that health checks often call. */
export function lacksProgram(image: string, program: string): boolean {
  const release = releaseOf(image);
  const isAmong = (names: string): boolean => names.split(" ").includes(program);
  switch (originOf(image)) {
    case "milvus":
      // milvus-io/milvus build/docker/milvus/ubuntu22.04/Dockerfile installs curl only.
      return isAmong("wget nc netcat grpc_health_probe grpc-health-probe python python3 node");
    case "etcd":
      return (
        isAmong("curl wget nc netcat") ||
        (isAmong("sh bash") && isReleaseAtLeast(release, etcdWithoutShell))
      );
    case "minio": {
      const { from, until } = minioWithoutCurl;
      const isInGap = isReleaseAtLeast(release, from) && !isReleaseAtLeast(release, until);
      return isAmong("wget nc netcat python python3") || (program === "curl" && isInGap);
    }
    default:
      return false;
  }
}

/**
 * GPU images that have CUDA 11, and a Milvus that needs CUDA 12 (milvus-io/milvus#50025, #50237). #50250 has fixed
 * that in June 2026. Only the reported releases are listed.
 */
export const brokenGpuReleases: readonly string[] = ["2.6.16-gpu", "2.6.17-gpu"];
