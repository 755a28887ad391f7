/**
 * The server rejects the dry run of a StatefulSet whose fixed fields change, and so doesn't show what else would change
 * in it. A migration replaces such a StatefulSet, so its plan must still list the manual changes that it will undo.
 */

import { type DryRun, dryRunApply } from "../../cluster/kubernetes/dry-run.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import { findSame, type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import { planUpdate, type Update } from "./updates.ts";

const fixedFields = ["podManagementPolicy", "selector", "serviceName", "volumeClaimTemplates"];

/** Returns the updates of the rejected StatefulSets, as if their fixed fields stayed as they are. */
export async function planWithoutFixedFields(
  { tools, name }: Namespace,
  updates: readonly Update[],
  { errors }: DryRun,
): Promise<readonly Update[]> {
  const isRejected = (object: KubeObject): boolean =>
    errors.some(({ cause, title }) => cause === "rejected" && title === titleOf(object));
  const pairs = updates
    .filter(({ live }) => live.kind === "StatefulSet" && isRejected(live))
    .map(({ wanted, live }) => {
      const present = Object.fromEntries(fixedFields.map((field) => [field, live.spec?.[field]]));
      return { live, wanted: { ...wanted, spec: { ...wanted.spec, ...present } } };
    });

  const objects = pairs.map(({ wanted }) => wanted);
  const dryRun = await dryRunApply(tools, name, objects, [], "--validate=false");
  return pairs
    .filter(({ wanted }) => findSame(dryRun.objects, wanted))
    .map(({ wanted, live }) => planUpdate(wanted, live, dryRun))
    .filter(({ outcome }) => outcome === "changed");
}
