/** Where the mounts and the project of a deployment are. */

import { isWithin } from "../base/text/posix-paths.ts";
import type { Disk, Mount } from "./view.ts";

/** Returns the place that holds the files of a disk or mount. For a volume that is bound to a folder, that folder. */
export function placeOf<Place extends Disk | Mount>(place: Place): Place {
  return place.folder === undefined ? place : { ...place, kind: "folder", source: place.folder };
}

export interface Mounted {
  readonly mount: Mount;
  /** The path below the mount's source, or empty. */
  readonly below: string;
}

/** The innermost mount that holds a path of the container. */
export function mountOf(mounts: readonly Mount[], path: string): Mounted | undefined {
  const [mount] = mounts
    .filter((one) => isWithin(path, one.path))
    .sort((a, b) => b.path.length - a.path.length);
  if (mount === undefined) return undefined;
  const parts = [mount.subPath, path.slice(mount.path.length + 1)];
  return { mount, below: parts.filter(Boolean).join("/") };
}

/** Returns the name that Compose gives to the project in a folder of this name. */
export function projectOfFolder(folderName: string | undefined): string | undefined {
  const allowed = folderName?.toLowerCase().replace(/[^a-z0-9_-]/g, "");
  return allowed?.replace(/^[_-]+/, "") || undefined;
}
