/** What the versions of Docker, Podman and Compose can do. */
import { minimumVersions } from "../../../catalog/minimum-versions.ts";
import { compareVersions } from "../../../catalog/version.ts";

/** Returns whether the text has a version, such as `20.10.24+dfsg1`, that is older than `least`. */
export function isBefore(version: string | undefined, least: string): boolean {
  const [plain] = /\d+\.\d+\.\d+/.exec(version ?? "") ?? [];
  return plain !== undefined && compareVersions(plain, least) < 0;
}

/** Returns whether an engine ignores `start_interval`. Podman does, and its versions are far below Docker's. */
export function lacksStartInterval(engineVersion: string | undefined): boolean {
  return isBefore(engineVersion, minimumVersions.quickStartDocker);
}
