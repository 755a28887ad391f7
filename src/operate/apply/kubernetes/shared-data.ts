/** Finds another Milvus in the namespace that has this cluster's data. It reads workloads, so any installer counts. */

import { groupBy } from "../../../base/text/lists.ts";
import type { Store, View } from "../../../compiler/read/view.ts";
import { isSameStore, shownStore } from "../../../review/changes/stores.ts";
import { type KubeObject, titleOf } from "../../running/kubernetes/objects.ts";
import type { Built, Findings, Refusal } from "../installer.ts";
import { viewObjects } from "./installed-side.ts";
import type { Namespace } from "./namespace.ts";
import { readRole } from "./pruning/leftovers.ts";
import { instanceLabel } from "./pruning/ownership.ts";

const sharedStores = [
  {
    kind: "objects",
    code: "shared-bucket",
    remedy:
      "Each would delete the other's objects. Give this cluster another `bucket` or `root-path`.",
  },
  {
    kind: "metadata",
    code: "shared-root-path",
    remedy:
      "Each would overwrite the other's metadata. Give this cluster's etcd another `root-path`.",
  },
] as const;

/** Returns a refusal for each store that this cluster would begin to share. */
export async function checkSharedData({ view }: Built, namespace: Namespace): Promise<Findings> {
  const none: Findings = { refusals: [], warnings: [], unchecked: [] };
  if (!sharedStores.some(({ kind }) => findExternal(view, kind))) return none;

  const { objects, forbidden } = await namespace.tryList("deployments,statefulsets,configmaps");
  if (forbidden.length > 0)
    return {
      ...none,
      unchecked: [`another Milvus on the same data: you may not list ${forbidden.join(", ")}`],
    };

  return findSharedData(view, namespace.instance, objects);
}

/** Returns the findings for the workloads and ConfigMaps of a namespace. */
export function findSharedData(
  view: View,
  instance: string,
  objects: readonly KubeObject[],
): Findings {
  const configMaps = objects.filter(({ kind }) => kind === "ConfigMap");
  const roles = objects.filter(readRole);
  const clusters = groupBy(roles, (role) => role.metadata.labels?.[instanceLabel] ?? titleOf(role));
  // One role is read without the stores beside it, so that each store has the address that Milvus dials.
  const readCluster = (name: string): View | undefined =>
    viewObjects([...(clusters.get(name) ?? []).slice(0, 1), ...configMaps]);

  const installed = readCluster(instance);
  const newStores = sharedStores.filter(({ kind }) => !sharesStore(view, installed, kind));
  const refusals: Refusal[] = [];
  const unchecked: string[] = [];

  for (const name of [...clusters.keys()].filter((other) => other !== instance)) {
    const neighbour = readCluster(name);
    // A stopped Milvus hands its data over, if this one gets its metadata too.
    const isStopped = clusters.get(name)?.every(({ spec }) => spec?.replicas === 0);
    if (isStopped && sharedStores.every(({ kind }) => sharesStore(view, neighbour, kind))) continue;

    for (const { kind, code, remedy } of newStores) {
      const store = findExternal(view, kind);
      if (store === undefined) continue;

      const [unread] = neighbour?.stores.find((other) => other.kind === kind)?.unread ?? [];
      if (sharesStore(view, neighbour, kind))
        refusals.push({
          code,
          reason: `another Milvus in this namespace, ${name}, has its ${kind} in ${shownStore(store, store)}`,
          remedy: [remedy, "If you have renamed the cluster, give it its old name again."],
        });
      else if (unread) unchecked.push(`where ${name} has its ${kind}: ${unread.why}`);
    }
  }
  return { refusals, warnings: [], unchecked };
}

function findExternal(view: View | undefined, kind: Store["kind"]): Store | undefined {
  return view?.stores.find((store) => store.kind === kind && store.placement === "external");
}

function sharesStore(view: View, other: View | undefined, kind: Store["kind"]): boolean {
  const [own, theirs] = [findExternal(view, kind), findExternal(other, kind)];
  return (
    own !== undefined &&
    theirs !== undefined &&
    other !== undefined &&
    isSameStore(own, theirs, view, other)
  );
}
