/** The Deployments whose count a value holds: see held-values.ts. */
import { without } from "../../../base/fields.ts";
import type { KubeObject } from "../kubernetes/objects.ts";

/** Returns an object of a release as the chart renders it from the files. */
export function withoutHeldCount(object: KubeObject, roles: readonly string[]): KubeObject {
  const isHeld = roles.some((role) => isDeploymentOf(role, object));
  return isHeld ? { ...object, spec: without(object.spec ?? {}, "replicas") } : object;
}

export function isDeploymentOf(role: string, { kind, metadata }: KubeObject): boolean {
  return kind === "Deployment" && metadata.labels?.component === role;
}
