/** Decides which pods of a namespace are part of a cluster. A workload counts as its pod template does. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { Files } from "../observations/observations.ts";
import { identityOf } from "../system.ts";
import type { Pod } from "./kinds.ts";
import { managerLabel } from "./ownership.ts";
import { containersOf, instanceOf, milvusRoleOf } from "./pods.ts";

/** The operator installs each store of `NAME` as a release of its own. */
const releaseSuffixes = ["", "-etcd", "-minio", "-kafka", "-pulsar"];

/** Returns whether an object has the label of this Helm release, operator's resource or cluster. */
export function isOfInstance(object: Pick<Pod, "metadata">, instance: string): boolean {
  return releaseSuffixes.some((suffix) => instanceOf(object) === instance + suffix);
}

/** Returns whether a pod is part of the cluster. The release of a parent chart also has the pods of an application. */
export function isMember(pod: Pod, instance: string): boolean {
  const isGenerated = pod.metadata.labels?.[managerLabel] === "milvusc";
  return isOfInstance(pod, instance) && (isGenerated || runsKnownProduct(pod));
}

/**
 * Returns a test for the pods that the doctor examines: the members of `instance`, or without one, those of every
 * Milvus. Pods that were written by hand have no label for their instance, so those count too.
 */
export function selectMembers(
  all: readonly Pod[],
  instance: string | undefined,
  files: Files | undefined,
): (pod: Pod) => boolean {
  const instances = instance === undefined ? all.filter(milvusRoleOf).map(instanceOf) : [instance];
  const isLabelled = (pod: Pod): boolean =>
    instances.some((name) => isMember(pod, name ?? instanceOf(pod) ?? ""));

  // milvusc labels all that it generates. So a pod without a label can only be an external store of our Milvus.
  const isGenerated = readStamp(files?.main[0]?.text ?? "") !== undefined;
  const hasMilvus = all.some((pod) => milvusRoleOf(pod) && isLabelled(pod));
  const mayBePart = (pod: Pod): boolean =>
    isGenerated && instance !== undefined ? hasMilvus && !milvusRoleOf(pod) : instances.length > 0;

  return (pod) =>
    instanceOf(pod) === undefined ? runsKnownProduct(pod) && mayBePart(pod) : isLabelled(pod);
}

function runsKnownProduct(pod: Pod): boolean {
  return containersOf(pod, 0).some((container) => identityOf(container).product !== undefined);
}
