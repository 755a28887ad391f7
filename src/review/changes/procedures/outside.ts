/** A move on Compose goes from one emitted file to another. This finds the places of data that neither file names. */
import { listed } from "../../../base/text/lists.ts";
import { currentText } from "../../../view/value.ts";
import type { Disk, View } from "../../../view/view.ts";
import type { ClusterView, Comparison } from "../pair.ts";
import type { Step } from "../step.ts";
import { mainFileHash } from "./compose-variables.ts";

/** Returns the edits after which a move works, or undefined if it needs none. */
export function findOutsideEdit({
  before,
  after,
  isOtherInstallation,
}: Comparison): Step | undefined {
  if (before.place.project === undefined) return undefined;

  const amended = new Set([before, after].flatMap((view) => listAmended(view, before)));
  if (amended.size > 0)
    return adviseProgram(
      `Your application's Compose files set the data location for ${listed([...amended])}`,
    );

  const hash = mainFileHash(before);
  const isSameFile = hash !== "" && hash === mainFileHash(after) && before.folder === after.folder;
  return isSameFile && !isOtherInstallation
    ? adviseProgram("This change comes from an override file or from .env")
    : undefined;
}

function listDisks({ stores }: View): readonly Disk[] {
  return stores.filter(({ placement }) => placement !== "external").flatMap(({ disks }) => disks);
}

/** Returns the services to which the emitted file alone gives other disks. A volume that exists keeps its device. */
function listAmended(view: ClusterView, running: View): readonly string[] {
  const own = listDisks(view.alone?.() ?? view);
  const hasSameSource = (disk: Disk, other: Disk): boolean =>
    disk.workload === other.workload && currentText(disk.source) === currentText(other.source);
  const exists = (disk: Disk): boolean =>
    listDisks(running).some((old) => hasSameSource(disk, old));
  const isOwn = (disk: Disk): boolean =>
    own.some(
      (other) => hasSameSource(disk, other) && (disk.backing === other.backing || exists(disk)),
    );

  return listDisks(view)
    .filter((disk) => !isOwn(disk))
    .map(({ workload }) => workload);
}

function adviseProgram(cause: string): Step {
  return {
    isEdit: true,
    title: `${cause}, but milvusc can only migrate data for changes in the cluster file. To migrate it:`,
    commands: [
      "# 1. Revert the change.",
      "# 2. Set the current locations with `data` in `target compose`, and apply that. Paths are relative to `out`.",
      "# 3. Remove those locations from your own files.",
      "# 4. Make your change in the cluster file.",
    ],
  };
}
