/** Removes what the operator leaves in its own objects after it has left the resource, such as a variable. */

import { leftovers } from "../../../../../targets/operator/leftovers.ts";
import { defineNotices, message, type Notice } from "../../../../base/diagnostics/notice.ts";
import { fieldsOf, isSame } from "../../../../base/fields.ts";
import type { Change } from "../../../../review/changes/kind.ts";
import { labelOf } from "../../../../review/changes/subject.ts";
import type { View } from "../../../../view/view.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { type KubeObject, titleOf } from "../../../cluster/kubernetes/objects.ts";
import { type FieldChange, objectEffect } from "../../fields.ts";
import { commandStep, identify, type Step } from "../../steps/step.ts";
import { deletionSteps } from "../removal.ts";

const notice = defineNotices({
  "operator-remnants": {
    effect: "none",
    text: message`whether the operator has left old settings or objects behind`,
    why: message`you don't have permission to list ${"resource"}`,
  },
});

export interface Remnants extends Record<"removed" | "kept", readonly string[]> {
  readonly unchecked: readonly Notice[];
  readonly fields: readonly FieldChange[];
  /** They follow the new resource. */
  readonly steps: readonly Step[];
  isSettled(change: Change): boolean;
}

interface Resources {
  readonly live: KubeObject | undefined;
  /** The live one as a file would have it. */
  readonly written: KubeObject | undefined;
  readonly wanted: KubeObject;
}

/** Returns the steps that `diff` would ask the user to run. They touch only the resource, and what it owns. */
export async function planRemnants(
  view: View,
  namespace: Namespace,
  { live, written, wanted }: Resources,
): Promise<Remnants> {
  if (live === undefined)
    return { fields: [], removed: [], kept: [], unchecked: [], steps: [], isSettled: () => false };

  const { objects, forbidden } = await namespace.tryList("deployments,services,ingresses");
  const owned = [live, ...objects.filter((object) => isOwnedBy(object, live))];
  const titles = owned.map(titleOf);

  const roles = view.workloads.filter(({ product }) => product === "milvus");
  const remnants = leftovers(
    written,
    wanted,
    roles.map(({ component }) => component),
  );
  const edits = remnants
    .map((edit) => ({
      ...edit,
      names: edit.names.filter((name) => titles.includes(`${edit.kind} ${name}`)),
    }))
    .filter(({ verb, names }) => verb !== "delete" && names.length > 0);

  // The Ingress is looked for in the cluster, because it may have left the resource long ago.
  const hasIngress = Object.values(fieldsOf(wanted.spec?.components)).some(
    (role) => fieldsOf(role).ingress,
  );
  const ingresses = hasIngress ? [] : owned.filter(({ kind }) => kind === "Ingress");
  const { prunes } = namespace.tools.environment;

  const deletions = deletionSteps(namespace, prunes ? ingresses : []);
  const patches = edits.map(({ verb, kind, names, options }) =>
    commandStep(namespace.kubectl(verb, kind.toLowerCase(), ...names, ...options)),
  );
  const afterOperator = identify(live, namespace.name);
  return {
    fields: edits.flatMap(({ kind, names, what }) =>
      names.map((name) => objectEffect(`${kind} ${name}`, `${what} will be removed`)),
    ),
    removed: prunes ? ingresses.map(titleOf) : [],
    kept: prunes ? [] : ingresses.map((ingress) => `${titleOf(ingress)}: you passed --no-prune`),
    unchecked: forbidden.map((resource) => notice("operator-remnants", { resource })),
    steps: [...deletions, ...patches].map((step) => ({ ...step, afterOperator })),
    isSettled: (change) =>
      change.code === "left-in-place" &&
      forbidden.length === 0 &&
      remnants.some(({ what }) => what === labelOf(change)),
  };
}

/**
 * Returns the steps that only the earlier plan can know, and then the current ones. Once a script has applied the new
 * resource, nothing tells what has left it.
 */
export function withEarlierRemnants(
  earlier: readonly Step[],
  current: readonly Step[],
): readonly Step[] {
  const forgotten = earlier.filter(
    (step) =>
      step.action === "run" && step.afterOperator && !current.some((other) => isSame(other, step)),
  );
  return [...forgotten, ...current];
}

/** Returns whether Kubernetes deletes the object together with `owner`. */
export function isOwnedBy({ metadata }: KubeObject, owner: KubeObject): boolean {
  return metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid) ?? false;
}
