/** Writes the jobs that `apply` runs. A printed plan has two programs, and here one side comes from the cluster. */

import { shellWord } from "../../../base/text/shell.ts";
import { known } from "../../../compiler/read/value.ts";
import type { View, Workload } from "../../../compiler/read/view.ts";
import type { UpgradeContext } from "../../../review/changes/platform.ts";
import { isMilvus } from "../../scripts/kubernetes/workloads.ts";
import { createCopyingJob, type UpgradeJob } from "../../scripts/upgrade/job.ts";
import type { Copy, InstalledRole } from "./state.ts";

/**
 * Returns the cluster of `emitted` with another version, and with the images and further roles that are installed. The
 * stores stay, because `apply` refuses an upgrade that moves them. So do the other objects: the script deletes none,
 * and leaves that to the steps of `apply`, which prove what is ours.
 */
export function withInstalledRoles(
  emitted: View,
  version: string,
  roles: readonly InstalledRole[],
): View {
  const template = emitted.workloads.find(isMilvus);
  const installed =
    roles.find((role) => role.version === version && role.role === template?.component) ??
    roles.find((role) => role.version === version);
  const storing = emitted.stores.flatMap(({ disks }) => disks.map(({ workload }) => workload));

  // The volume of a role that stores nothing is a cache, and the other version may not have that role.
  const convert = (workload: Workload): Workload => ({
    ...workload,
    ...(installed && { image: known(installed.image) }),
    mounts: storing.includes(workload.name) || emitted.mode === "standalone" ? workload.mounts : [],
  });
  const further = roles
    .filter(({ role }) => !emitted.workloads.some(({ component }) => component === role))
    .flatMap(({ name, role }) =>
      template ? { ...convert(template), name, component: role, mounts: [] } : [],
    );

  const own = emitted.workloads.map((workload) =>
    isMilvus(workload) ? convert(workload) : workload,
  );
  // On Compose, only the services of a view's file count as the cluster's own, if it has a file.
  const files = emitted.place.project === undefined ? emitted.files : [];
  return { ...emitted, milvus: known(version), workloads: [...own, ...further], files };
}

/** Returns a job with the one step `delete-copy`, which deletes all these copies under one lock. */
export function createDeletionJob(context: UpgradeContext, copies: readonly Copy[]): UpgradeJob {
  const job = createCopyingJob(context);
  const commands = copies.map(({ version, objects }) => {
    const names = objects.map(({ name }) => shellWord(name)).join(" ");
    if (job.library === "compose")
      return version === undefined ? "delete_moved_data" : `delete_copy_volume ${version} ${names}`;

    return version === undefined
      ? `delete_kept_spares ${names}`
      : `delete_copy_of ${version.replaceAll(".", "-")}`;
  });
  return { ...job, steps: [{ name: "delete-copy", summary: "DELETES the copies", commands }] };
}

/** Returns a job for a move on Compose that has copied its data and replaced its files. `hash` names the new one. */
export function createMoveEnding(context: UpgradeContext, hash: string): UpgradeJob {
  const commands = [`finish_copied_move ${shellWord(hash)}`];
  return {
    ...createCopyingJob(context),
    opening: 'begin_run "$started_in" true',
    steps: [{ name: "finish", summary: "starts Milvus on the copy", commands }],
  };
}
