/** Finds the job in Milvus' Compose file that gives the data folder to the image's user (milvus-io/milvus#53549). */
import { currentText } from "../value.ts";
import type { Mount, View, Workload } from "../view.ts";

/** Returns the one-off services that run `chown` on Milvus' volumes, with Milvus' image, before Milvus starts. */
export function findOwnerJobs({ workloads, neighbours }: View): readonly Workload[] {
  const roles = workloads.filter(({ product }) => product === "milvus");
  return [...workloads, ...neighbours].filter(
    (job) => !roles.includes(job) && roles.some((role) => prepares(job, role)),
  );
}

function prepares(job: Workload, role: Workload): boolean {
  const isAwaited = role.waitsFor?.some(
    ({ workload, until }) => workload === job.name && until === "completed",
  );
  const isOfRole = ({ source }: Mount): boolean =>
    role.mounts.some((mount) => currentText(mount.source) === currentText(source));

  return (
    isAwaited === true &&
    currentText(job.image) === currentText(role.image) &&
    job.mounts.every(isOfRole) &&
    job.command.some((word) => /\bchown\b/.test(currentText(word)))
  );
}
