/**
 * Members of MinIO accept each other only with the same credentials. A StatefulSet would bring new ones to one member
 * after the other, and Milvus would be down for all that time.
 */

import { fieldsOf, isSame } from "../../../base/fields.ts";
import { minioLoginVariables } from "../../../catalog/stores/minio-peers.ts";
import { minioIn } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { findTemplate, parsePodSpec } from "./checks/pods.ts";

/** Returns whether the pod is a member of MinIO or Silo, and its StatefulSet now has other credentials. */
export function hasOldLogin(pod: KubeObject, statefulSet: KubeObject): boolean {
  if (minioIn(pod) === undefined) return false;
  if (!isSame(readLogin(pod), readLogin(statefulSet))) return true;

  // The chart's own Secret keeps its name, so only its checksum tells. A newer chart changes both checksums.
  const annotations = fieldsOf(fieldsOf(findTemplate(statefulSet).metadata).annotations);
  const differs = (key: string): boolean => pod.metadata.annotations?.[key] !== annotations[key];
  return differs("checksum/secrets") && !differs("checksum/config");
}

/** Returns the values of the user and the password, or the keys of the Secrets that hold them. */
function readLogin(object: KubeObject): readonly unknown[] {
  const variables = parsePodSpec(object).containers.flatMap(({ env }) => env);
  return minioLoginVariables
    .flatMap((name) => variables.findLast((variable) => variable.name === name) ?? [])
    .map(({ value, valueFrom }) => valueFrom?.secretKeyRef ?? value);
}
