/** Finds another Milvus that has this cluster's data. It reads workloads, so any installer counts. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import { shownStore } from "../../../review/changes/stores.ts";
import { isSameStore } from "../../../view/compare-stores.ts";
import { reader as operatorReader } from "../../../view/readers/operator/reader.ts";
import type { Store, View } from "../../../view/view.ts";
import type { Built } from "../../cluster/built.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { instanceLabel } from "../../cluster/kubernetes/ownership.ts";
import { hasTimedOut, parseReading, selectServed } from "../../cluster/kubernetes/reader.ts";
import { whyOf } from "../../cluster/output.ts";
import type { Tools } from "../../cluster/tools.ts";
import type { Findings, Refusal } from "../installer.ts";
import { installedFile, viewObjects } from "./installed-side.ts";
import { readRole } from "./pruning/leftovers.ts";

const notice = defineNotices({
  "other-milvus": {
    effect: "none",
    text: message`whether another Milvus instance in ${"places"} uses the same data`,
    why: message`${"why"}`,
  },
  "neighbour-store": {
    effect: "none",
    text: message`where ${"name"} stores its ${"kind"}`,
    why: message`${"why"}`,
  },
});

const sharedStores = [
  {
    kind: "objects",
    code: "shared-bucket",
    remedy:
      "Each instance would delete the other's files. " +
      "In the cluster file, set a different `bucket` or `root-path` (the prefix) for the object store.",
  },
  {
    kind: "metadata",
    code: "shared-root-path",
    remedy:
      "Each instance would overwrite the other's metadata. " +
      "Give this Milvus cluster its own prefix: set `root-path NEW-PREFIX` in the cluster file's " +
      "`external etcd` block.",
  },
] as const;

/** So many are asked one by one. */
const mostNamespaces = 100;

/** Returns a refusal for each store that this cluster would begin to share. */
export async function checkSharedData({ view }: Built, namespace: Namespace): Promise<Findings> {
  const none: Findings = { refusals: [], warnings: [], unchecked: [] };
  if (!sharedStores.some(({ kind }) => findExternal(view, kind))) return none;

  const resources = await selectServed(namespace.tools, ["milvuses.milvus.io"]);
  const kinds = ["deployments", "statefulsets", ...resources].join();
  const here = await listIn(namespace.tools, namespace.name, `${kinds},configmaps`);
  // An ordinary edit keeps its stores, and need not search a large cluster.
  if (selectNewStores(view, namespace, here.objects).length === 0) return none;

  const listings = [here, ...(await listElsewhere(namespace, kinds))];
  const findings = findSharedData(
    view,
    namespace,
    listings.flatMap(({ objects }) => objects),
  );
  const gaps = Map.groupBy(
    listings.flatMap(({ gap }) => gap ?? []),
    ({ why }) => why,
  );
  const unchecked = [...gaps].map(([why, same]) =>
    notice("other-milvus", { places: listed(same.map(({ place }) => place)), why }),
  );
  return { ...findings, unchecked: [...findings.unchecked, ...unchecked] };
}

interface Listing {
  readonly objects: readonly KubeObject[];
  readonly gap?: { readonly place: string; readonly why: string };
}

/** Without a `name`, it lists all namespaces. */
async function listIn(tools: Tools, name: string | undefined, kinds: string): Promise<Listing> {
  const scope = name === undefined ? "--all-namespaces" : `--namespace=${name}`;
  const command = ["kubectl", "get", kinds, scope, "--output=json"];
  const ended = await tools.attempt(command);
  const place = name ?? "other namespaces";
  if (typeof ended.status !== "number" || hasTimedOut(ended))
    return { objects: [], gap: { place, why: whyOf("kubectl", ended) } };

  const { objects, forbidden } = parseReading(command, ended);
  // The operator's Deployments say as much as its resource, once they exist.
  const needed = forbidden.filter((resource) => resource !== "milvuses");
  const why = `you don't have permission to list ${needed.join(", ")}`;
  return needed.length === 0 ? { objects } : { objects, gap: { place, why } };
}

/** Returns the workloads and ConfigMaps of each other namespace that has a Milvus, or may have one. */
async function listElsewhere(
  { tools, name }: Namespace,
  kinds: string,
): Promise<readonly Listing[]> {
  const all = await listIn(tools, undefined, kinds);
  // A user who may not list all workloads at once often has rights in a few namespaces.
  const names = all.gap
    ? (await listIn(tools, undefined, "namespaces")).objects.map(({ metadata }) => metadata.name)
    : all.objects.filter(isMilvus).flatMap(({ metadata }) => metadata.namespace ?? []);
  if (all.gap && (names.length === 0 || names.length > mostNamespaces))
    return [{ ...all, objects: [] }];

  const listings: Listing[] = [];
  for (const other of new Set(names))
    if (other !== name) listings.push(await listIn(tools, other, `${kinds},configmaps`));
  return listings;
}

function isMilvus(object: KubeObject): boolean {
  return object.kind === "Milvus" || readRole(object) !== undefined;
}

type Place = Pick<Namespace, "name" | "instance">;

interface Cluster {
  /** Such as `apps/shop`. */
  readonly name: string;
  readonly view: View | undefined;
  readonly isStopped: boolean;
}

function readClusters(objects: readonly KubeObject[]): readonly Cluster[] {
  const nameCluster = ({ kind, metadata: { namespace, name, labels } }: KubeObject): string =>
    `${namespace}/${kind === "Milvus" ? name : (labels?.[instanceLabel] ?? name)}`;

  return [...Map.groupBy(objects.filter(isMilvus), nameCluster)].map(([name, parts]) => {
    const roles = parts.filter(readRole);
    const [role] = roles;
    if (role === undefined)
      return {
        name,
        view: operatorReader.read([installedFile(parts)], {}).value,
        isStopped: false,
      };

    const configMaps = objects.filter(
      ({ kind, metadata }) =>
        kind === "ConfigMap" && metadata.namespace === role.metadata.namespace,
    );
    // One role is read without the stores beside it, so that each store has the address that Milvus dials.
    const view = viewObjects([role, ...configMaps]);
    return { name, view, isStopped: roles.every(({ spec }) => spec?.replicas === 0) };
  });
}

/** Returns the external stores that the installed cluster does not use yet. */
function selectNewStores(view: View, place: Place, objects: readonly KubeObject[]) {
  const installed = readClusters(objects).find((cluster) => isAt(cluster, place))?.view;
  return sharedStores.filter(
    ({ kind }) => findExternal(view, kind) && !sharesStore(view, installed, kind),
  );
}

function isAt(cluster: Cluster, { name, instance }: Place): boolean {
  return cluster.name === `${name}/${instance}`;
}

/** Returns the findings for the workloads, the operator's resources and the ConfigMaps of any namespaces. */
export function findSharedData(view: View, place: Place, objects: readonly KubeObject[]): Findings {
  const newStores = selectNewStores(view, place, objects);
  const neighbours = readClusters(objects).filter((cluster) => !isAt(cluster, place));
  const refusals: Refusal[] = [];
  const unchecked: Notice[] = [];

  for (const { name, view: neighbour, isStopped } of neighbours) {
    // A stopped Milvus hands its data over, if this one gets its metadata too.
    if (isStopped && sharedStores.every(({ kind }) => sharesStore(view, neighbour, kind))) continue;

    for (const { kind, code, remedy } of newStores) {
      const store = findExternal(view, kind);
      if (store === undefined) continue;

      const [unread] = neighbour?.stores.find((other) => other.kind === kind)?.unread ?? [];
      if (sharesStore(view, neighbour, kind))
        refusals.push({
          code,
          reason: `another Milvus instance (${name}) already stores its ${kind} in ${shownStore(store, store)}`,
          remedy: [remedy],
        });
      else if (unread) unchecked.push(notice("neighbour-store", { name, kind, why: unread.why }));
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
