/** Decides which of the objects that the files no longer have are removed, and in which order. */

import { apiVersions } from "../../../../../targets/shared/kubernetes/objects.ts";
import { defineNotices, message, type Notice } from "../../../../base/diagnostics/notice.ts";
import { fieldsOf } from "../../../../base/fields.ts";
import { productOf } from "../../../../catalog/products.ts";
import { storeKinds } from "../../../../view/view.ts";
import { milvusIn, type Namespace } from "../../../cluster/kubernetes/namespace.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  nameResource,
  titleOf,
} from "../../../cluster/kubernetes/objects.ts";
import {
  componentLabel,
  decideOwnership,
  managerLabel,
  type Owner,
} from "../../../cluster/kubernetes/ownership.ts";
import { selectServed } from "../../../cluster/kubernetes/reader.ts";
import { managerOf } from "../refusals.ts";

const notice = defineNotices({
  "leftover-objects": {
    effect: "none",
    text: message`whether any old objects need to be removed`,
    why: message`you don't have permission to list ${"resources"}`,
  },
});

export interface Leftovers {
  /** All that are of this cluster, whether they go or stay. */
  readonly own: readonly KubeObject[];
  /** Deleted before anything is applied: the ways in, and autoscalers, which would undo a fixed count. */
  readonly closed: readonly KubeObject[];
  /** The roles that must not run beside their successors. */
  readonly stopped: readonly KubeObject[];
  /** Policies that are deleted before the wait, because they would cut new pods off. */
  readonly lifted: readonly KubeObject[];
  /** Deleted when the cluster is ready. */
  readonly last: readonly KubeObject[];
  readonly kept: readonly string[];
}

export interface Candidates {
  readonly objects: readonly KubeObject[];
  readonly unchecked: readonly Notice[];
}

/** Each kind that the emitters can make. */
export const emittedResources: readonly string[] = Object.entries(apiVersions).map(
  ([kind, apiVersion]) => nameResource({ kind, apiVersion }),
);

/** Returns all objects of the namespace that carry milvusc's label. */
export async function listCandidates(namespace: Namespace): Promise<Candidates> {
  const resources = await selectServed(namespace.tools, emittedResources);
  const selector = `--selector=${managerLabel}=milvusc`;
  const { objects, forbidden } = await namespace.tryList(resources.join(","), selector);

  const unchecked = notice("leftover-objects", { resources: forbidden.join(", ") });
  return { objects, unchecked: forbidden.length === 0 ? [] : [unchecked] };
}

/** Returns what happens to each of the candidates that `wanted` lacks. */
export function sortLeftovers(
  candidates: readonly KubeObject[],
  wanted: readonly KubeObject[],
  owner: Owner,
  prunes: boolean,
): Leftovers {
  const left = candidates.filter((object) => !findSame(wanted, object));
  const { own, doubts } = splitByOwnership(left, owner);

  const stores = own.filter(isStore).map(readComponent);
  const explain = (object: KubeObject): string | undefined => {
    if (isStore(object)) return "contains data";
    const servesStore = stores.includes(readComponent(object)) && !isWayIn(object);
    if (servesStore) return "belongs to a data store that is being kept";
    return explainProtection(object) ?? (prunes ? undefined : "you passed --no-prune");
  };
  const staying = own.filter(explain);
  const going = own.filter((object) => !staying.includes(object));

  const isPolicy = ({ kind }: KubeObject): boolean => kind === "NetworkPolicy";
  const closed = going.filter(
    (object) => isWayIn(object) || object.kind === "HorizontalPodAutoscaler",
  );
  const lifted = wanted.some(isPolicy) ? [] : going.filter(isPolicy);
  return {
    own,
    closed,
    stopped: own.filter((object) => mustStopFirst(object, wanted)),
    lifted,
    last: going.filter((object) => !closed.includes(object) && !lifted.includes(object)),
    kept: [...staying.map((object) => `${titleOf(object)}: ${explain(object)}`), ...doubts],
  };
}

/** Returns the objects of this cluster, and a line for each doubtful one. */
export function splitByOwnership(
  objects: readonly KubeObject[],
  owner: Owner,
): { readonly own: readonly KubeObject[]; readonly doubts: readonly string[] } {
  // A StatefulSet gives its labels to its PVCs, and the scripts give them to their copies.
  const doubtful = objects
    .filter(({ kind }) => kind !== "PersistentVolumeClaim")
    .filter((object) => decideOwnership(object, owner) === "doubtful");

  return {
    own: objects.filter((object) => decideOwnership(object, owner) === "own"),
    doubts: doubtful.map(
      (object) =>
        `${titleOf(object)}: has this Milvus cluster's labels, but may be a copy that someone else made`,
    ),
  };
}

/** Returns why an object of this cluster is never deleted, or undefined if it may be. */
export function explainProtection(object: KubeObject): string | undefined {
  if (titleOf(object) === "ConfigMap data-check") return "records where the data is";
  if (object.kind === "PersistentVolumeClaim" || !Object.hasOwn(apiVersions, object.kind))
    return "contains data";
  if (deletesClaims(object)) return "Kubernetes would delete its PVCs along with it";

  const manager = managerOf(object);
  return manager && `it's managed by ${manager}`;
}

/** Returns whether an object without data is being deleted. If the files have it, it must be created again. */
export function isVanishing(object: KubeObject): boolean {
  return object.metadata.deletionTimestamp !== undefined && explainProtection(object) === undefined;
}

/** Returns whether a StatefulSet takes its PVCs with it when it is stopped or deleted. */
export function deletesClaims({ spec }: KubeObject): boolean {
  return Object.values(fieldsOf(spec?.persistentVolumeClaimRetentionPolicy)).includes("Delete");
}

/** Returns whether the object leads clients to the cluster. */
export function isWayIn({ kind, metadata, spec }: KubeObject): boolean {
  if (kind !== "Service") return kind === "Ingress" || kind.endsWith("Route");
  return (
    spec?.type === "LoadBalancer" || spec?.type === "NodePort" || metadata.name.endsWith("-exposed")
  );
}

/** Returns whether the object runs etcd, an object store or a part of a queue. */
export function isStore(object: KubeObject): boolean {
  const product = readComponent(object).replace(/-.*/, "");
  const kind = product === "zookeeper" ? "queue" : productOf(product)?.kind;
  return isWorkload(object) && storeKinds.some((storeKind) => storeKind === kind);
}

function readComponent({ metadata }: KubeObject): string {
  return metadata.labels?.[componentLabel] ?? metadata.name;
}

/** Returns the role of Milvus that a workload runs. */
export function readRole(object: KubeObject): string | undefined {
  return isWorkload(object) ? milvusIn(object)?.component : undefined;
}

/** Returns whether an old role must not run beside `wanted`: two coordinators compete for one place in etcd. */
export function mustStopFirst(object: KubeObject, wanted: readonly KubeObject[]): boolean {
  const role = readRole(object);
  if (role === undefined || role === "cdc") return false;
  return (
    role === "standalone" || role.endsWith("coord") || wanted.map(readRole).includes("standalone")
  );
}
