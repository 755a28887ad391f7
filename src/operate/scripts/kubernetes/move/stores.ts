/**
 * Plans the migration of a store on Kubernetes that gets another number of replicas or another product. The store's
 * files can't be copied as they are, so etcd is restored from a snapshot, and buckets are copied over S3.
 */

import { counted } from "../../../../base/text/lists.ts";
import { isLikeMinio, productOf } from "../../../../catalog/products.ts";
import type { Comparison, StoreChange } from "../../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../../review/changes/platform.ts";
import { describeMissingMigration } from "../../../../review/changes/stores.ts";
import { get, textAt } from "../../../../view/node.ts";
import type { Mount, Store, View, Workload } from "../../../../view/view.ts";
import { contentCopyFor } from "../../contents.ts";
import { isMilvus } from "../workloads.ts";

export interface StoreWorkload {
  readonly kind: "statefulset" | "deployment";
  readonly name: string;
  /** The name of its PVCs without the pod's number, such as `data-etcd`. The spare PVC is named after it. */
  readonly claims: string;
}

/** A StatefulSet of the manifests, which has one PVC named `data-NAME-N` for each pod. */
export interface StoreStatefulSet extends StoreWorkload {
  readonly mount: Mount;
  readonly count: number;
}

interface Replacement {
  readonly from: StoreWorkload;
  readonly to: StoreWorkload;
  /** The replicas of the new store, and the disk of each. */
  readonly replicas: number;
  readonly disk: Mount;
  readonly summary: string;
}

export interface SnapshotMove extends Replacement {
  readonly method: "snapshot";
  /** Where the old members mount their PVC. */
  readonly folder: string;
}

export interface MirrorMove extends Replacement {
  readonly method: "mirror";
  readonly oldServer: ObjectServer;
  readonly newServer: ObjectServer;
  /** The labels with which the network policies let the copying pod reach both stores. */
  readonly labels: Readonly<Record<string, string>>;
}

export type StoreMove = SnapshotMove | MirrorMove;

/** The URL of an object store, and the names of the variables in which its pods have the user and the password. */
export type ObjectServer = readonly [url: string, user: string, password: string];

/** Returns how the store's data moves, or why milvusc can't move it. */
export function planStoreMove(
  comparison: Comparison,
  change: StoreChange,
): StoreMove | ProcedureObstacle {
  return comparison.after.target === "helm"
    ? planInChart(comparison, change)
    : planInManifests(comparison, change);
}

/** Returns a name such as `statefulset/etcd`. */
export function referToStore({ kind, name }: StoreWorkload): string {
  return `${kind}/${name}`;
}

export function storeStatefulSetOf(workload: Workload | undefined): StoreStatefulSet | undefined {
  const name = /^StatefulSet (.+)/.exec(workload?.name ?? "")?.[1];
  const [mount, ...more] = workload?.mounts.filter(({ kind }) => kind === "claim") ?? [];
  if (!workload || !name || mount?.source.text !== `data-${name}` || more.length > 0)
    return undefined;
  return { kind: "statefulset", name, claims: `data-${name}`, mount, count: workload.count };
}

function planInManifests(
  { before, after }: Comparison,
  change: StoreChange,
): StoreMove | ProcedureObstacle {
  const { before: old, after: now } = change;
  const find = ({ workloads }: View, store: Store) =>
    storeStatefulSetOf(workloads.find(({ name }) => store.workloads.includes(name)));
  const [from, to] = [find(before, old), find(after, now)];
  const method = contentCopyFor(change);
  if (!method) return { reason: describeMissingMigration(old, now) };
  if (!from || !to)
    return { reason: `${old.product} isn't a StatefulSet in the generated manifests` };

  const replacement = { from, to, replicas: now.members, disk: to.mount };
  if (method === "snapshot") {
    const summary = `${describeChange(change)}, by restoring a snapshot`;
    return { ...replacement, method, summary, folder: from.mount.path };
  }

  const [oldServer, newServer] = [serverOf(old, from), serverOf(now, to)];
  if (!isLikeMinio(old.product) || !oldServer || !newServer)
    return { reason: `the ${old.product} image doesn't include the MinIO client` };
  const summary = `${describeChange(change)}, by copying all buckets`;
  return { ...replacement, method, summary, oldServer, newServer, labels: labelsOfMilvus(before) };
}

function planInChart({ after }: Comparison, change: StoreChange): StoreMove | ProcedureObstacle {
  const { before: old, after: now } = change;
  const isResized =
    old.product === "minio" && now.product === "minio" && old.members !== now.members;
  if (!isResized || !contentCopyFor(change))
    return {
      reason:
        "with the Helm chart, milvusc can only migrate changes to the number of MinIO replicas",
    };
  if (after.hasParent) return { reason: "MinIO is installed by a parent chart" };

  const [from, to] = [workloadInChart(old), workloadInChart(now)];
  const disk = after.workloads
    .find(({ name }) => now.workloads.includes(name))
    ?.mounts.find(({ kind }) => kind === "claim");
  // Both names are derived from PVC names, so they differ if the values name an existing PVC.
  if (from.name !== to.name || !disk?.size)
    return { reason: "the MinIO PVC isn't created by the Helm chart" };

  const server = [`http://${to.name}:9000`, "MINIO_ACCESS_KEY", "MINIO_SECRET_KEY"] as const;
  return {
    method: "mirror",
    from,
    to,
    replicas: now.members,
    disk,
    summary: `${describeChange(change)}, by copying all buckets`,
    oldServer: server,
    newServer: server,
    // The copying pod gets MinIO's labels, because the network policies let MinIO's replicas reach each other.
    labels: { app: "minio", release: String(after.place.release?.text) },
  };
}

/** The chart runs one replica of MinIO as a Deployment with a PVC of the same name, and several as a StatefulSet. */
function workloadInChart({ members, disks }: Store): StoreWorkload {
  const claims = disks[0]?.source.text ?? "";
  return members === 1
    ? { kind: "deployment", name: claims, claims }
    : { kind: "statefulset", name: claims.replace(/^export-/, ""), claims };
}

function describeChange({ before, after }: StoreChange): string {
  const [from, to] = [before, after].map(
    ({ product, members }) => `${product} with ${counted(members, "replica")}`,
  );
  return `from ${from} to ${to}`;
}

function serverOf({ product }: Store, { name }: StoreWorkload): ObjectServer | undefined {
  const server = productOf(product)?.server;
  if (server === undefined) return undefined;

  const { user, password } = server.login;
  return [`http://${name}:${server.port}`, String(user[0]), String(password[0])];
}

/**
 * Returns the labels by which the network policies select Milvus' pods. `app.kubernetes.io/name` is left out, so that
 * the copying pod is not mistaken for a pod of Milvus.
 */
function labelsOfMilvus({ workloads }: View): Readonly<Record<string, string>> {
  const roles = workloads.filter(isMilvus);
  const role = roles.find(({ component }) => component === "datanode") ?? roles[0];
  const labels = get(role?.node, "spec", "template", "metadata", "labels");
  const entries = ["instance", "component", "part-of", "managed-by"]
    .map((key) => `app.kubernetes.io/${key}`)
    .map((key) => [key, textAt(labels, key)] as const)
    .filter(([, value]) => value !== undefined);
  return Object.fromEntries(entries) as Record<string, string>;
}
