/** Makes the steps that change live objects. A function that returns a list makes no step for no objects. */
import { listOf } from "../../../base/fields.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { makesPods } from "../steps/kubernetes.ts";
import { identify, type Step } from "../steps/step.ts";

type Place = Pick<Namespace, "name">;

/** Returns a name for kubectl, such as `deployment/attu`. */
export function referTo({ kind, metadata }: KubeObject): string {
  return `${kind.toLowerCase()}/${metadata.name}`;
}

/** Returns a step that deletes the objects. The caller has proved that they are ours. */
export function deletionSteps(namespace: Place, objects: readonly KubeObject[]): readonly Step[] {
  const ordered = new Set([
    ...objects.filter(makesPods),
    ...objects.filter(isGeneralPolicy),
    ...objects,
  ]);
  return stepsOn("delete", namespace, [...ordered]);
}

/** Such a policy closes all pods, so it would cut off each one whose own policy is gone. */
function isGeneralPolicy({ kind, spec }: KubeObject): boolean {
  return (
    kind === "NetworkPolicy" && spec?.ingress === undefined && listOf(spec?.egress).length === 0
  );
}

/** Returns a step that waits until Helm or the operator has deleted the objects. */
export function awaitSteps(namespace: Place, objects: readonly KubeObject[]): readonly Step[] {
  return stepsOn("await-deletion", namespace, objects);
}

/** Returns a step that scales the workloads to 0 and waits. They stay, and tell a later run where the data is. */
export function stopSteps(namespace: Place, workloads: readonly KubeObject[]): readonly Step[] {
  return stepsOn("stop", namespace, workloads);
}

function stepsOn(
  action: "delete" | "await-deletion" | "stop",
  { name }: Place,
  objects: readonly KubeObject[],
): readonly Step[] {
  if (objects.length === 0) return [];
  return [{ action, objects: objects.map((object) => identify(object, name)) }];
}

/** Returns a step that sets one field, such as `/spec/replicas`. */
export function replacementStep(
  { name }: Place,
  object: KubeObject,
  path: string,
  value: unknown,
): Step {
  return { action: "set-field", object: identify(object, name), path, value };
}
