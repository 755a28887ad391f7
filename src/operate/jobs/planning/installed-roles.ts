/** Describes the cluster at its installed version, although the cluster file has another one. */

import { known } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import type { InstalledRole } from "../../apply/procedures/state.ts";
import { isMilvus } from "../../scripts/kubernetes/workloads.ts";

/**
 * Returns the cluster of `emitted` with another version, and with the images and further roles that are installed. The
 * stores stay, because `apply` refuses an upgrade that moves them. So do the other objects: the job deletes none,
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
