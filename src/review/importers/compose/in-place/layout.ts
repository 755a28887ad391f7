/** Where the emitted files go if the owner's file includes them, and how paths look from there. */

import { readStamp } from "../../../../../targets/shared/stamp.ts";
import { isWithin } from "../../../../base/text/posix-paths.ts";
import { hostPath } from "../../../../view/readers/compose/mounts.ts";
import { currentText } from "../../../../view/value.ts";
import type { Disk, Mount, View } from "../../../../view/view.ts";
import type { OldFiles } from "../../../import/importer.ts";
import { variantOf } from "../../../import/plan.ts";

/** Whether a compose.yaml beside the old file would hide other services, or collide with another import. */
export function needsOwnFolder({ neighbours }: View, { old }: OldFiles): boolean {
  return old.length > 0 && (neighbours.length > 0 || variantOf(old[0]) !== undefined);
}

/** Returns `milvus`, or `milvus-prod` for docker-compose.prod.yml. Many projects keep their data under that name. */
export function chooseFolder({ workloads, neighbours }: View, files: OldFiles): string {
  const mounted = [...workloads, ...neighbours]
    .flatMap(({ mounts }) => mounts)
    .flatMap(({ kind, source }) => (kind === "folder" ? currentText(source) : []));
  const isFree = (folder: string): boolean => {
    const stamp = readStamp(files.read(`${folder}/compose.yaml`) ?? "");
    const isOwnOutput = stamp?.source === `../${files.program}`;
    const holdsData = mounted.some((path) => isWithin(path, `./${folder}`));
    return !holdsData && (isOwnOutput || !files.exists(folder));
  };

  const variant = variantOf(files.old[0]) ?? "milvus";
  const name = variant.startsWith("milvus") ? variant : `milvus-${variant}`;
  if (isFree(name) && !staysBehind(`${name}/compose.yaml`, files)) return name;

  let folder = `${name}-generated`;
  for (let count = 2; !isFree(folder); count += 1) folder = `${name}-generated-${count}`;
  return folder;
}

/** Whether a commit would have the edited file, but not this new one. */
export function staysBehind(path: string, { checkout, old }: OldFiles): boolean {
  return checkout.wouldIgnore(path) && checkout.isTracked(old[0] ?? "");
}

/** Returns the view with its relative folders as a file in a subfolder must name them. */
export function seenFromBelow(view: View): View {
  const rebased = <T extends Disk | Mount>(place: T): T =>
    place.kind === "folder" ? { ...place, source: hostPath(place.source, "../") } : place;
  return {
    ...view,
    stores: view.stores.map((store) => ({ ...store, disks: store.disks.map(rebased) })),
    workloads: view.workloads.map((service) => ({
      ...service,
      mounts: service.mounts.map(rebased),
    })),
  };
}
