/**
 * Plans the move of a store on Kubernetes that gets another number of members (replicas) or another product. The
 * store's files cannot be copied as they are, so etcd is restored from a snapshot, and buckets are copied over S3.
 */

import { counted } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { isLikeMinio, productOf } from "../../../../compiler/catalog/products.ts";
import { fieldsOf } from "../../../../compiler/read/fields.ts";
import { get, itemsAt } from "../../../../compiler/read/node.ts";
import type { Mount, Store, View, Workload } from "../../../../compiler/read/view.ts";
import type { Comparison, StoreChange } from "../../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../../review/changes/platform.ts";
import type { Commands } from "../../../../review/changes/shell.ts";
import { describeMissingMigration } from "../../../../review/changes/stores.ts";
import { contentCopyFor } from "../../contents.ts";
import { isMilvus } from "../workloads.ts";
import { shellCall } from "./script.ts";

/** A StatefulSet of the manifests, which has one PVC named `data-NAME-N` for each pod. */
export interface StoreStatefulSet {
  readonly name: string;
  readonly workload: Workload;
  readonly mount: Mount;
  readonly size: string;
  readonly storageClass: string;
}

/** One store's part of the move script. `check` runs before Milvus is stopped, and `move` afterwards. */
export interface MemberMove {
  readonly summary: string;
  /** The objects that the move deletes, as the summary at the start of the script lists them. */
  readonly deletes: string;
  readonly check: Commands;
  readonly move: Commands;
}

export function storeStatefulSetOf(workload: Workload | undefined): StoreStatefulSet | undefined {
  const name = /^StatefulSet (.+)/.exec(workload?.name ?? "")?.[1];
  const [mount, ...more] = workload?.mounts.filter(({ kind }) => kind === "claim") ?? [];
  if (!workload || !name || mount?.source.text !== `data-${name}` || more.length > 0)
    return undefined;
  const [size, storageClass] = [mount.size?.text ?? "", mount.storageClass?.text ?? ""];
  return { name, workload, mount, size, storageClass };
}

export function memberMove(
  { before, after }: Comparison,
  change: StoreChange,
): MemberMove | ProcedureObstacle {
  const { before: old, after: now } = change;
  const find = ({ workloads }: View, store: Store) =>
    storeStatefulSetOf(workloads.find(({ name }) => store.workloads.includes(name)));
  const [from, to] = [find(before, old), find(after, now)];
  const way = contentCopyFor(change);
  if (!way) return { reason: describeMissingMigration(old, now) };
  if (!from || !to)
    return { reason: `${old.product} isn't a StatefulSet in the generated manifests` };
  const { size, storageClass } = to;
  if (way === "snapshot")
    return {
      summary: `${describeChange(change)}, by restoring a snapshot`,
      deletes: `statefulset/${from.name} with its PVCs`,
      check: [shellCall("check_etcd", to.name, now.members, size, storageClass)],
      move: withEtcdRestoreFlags(shellCall("move_etcd", to.name, now.members, from.mount.path), to),
    };
  const [source, target] = [serverOf(old, from), serverOf(now, to)];
  if (!isLikeMinio(old.product) || !source || !target)
    return { reason: `the ${old.product} image doesn't include the MinIO client` };
  return mirrorMove(change, {
    workloads: [`statefulset/${from.name}`, `statefulset/${to.name}`],
    servers: [source, target],
    labels: labelsOfMilvus(before),
    size,
    storageClass,
  });
}

function describeChange({ before, after }: StoreChange): string {
  const [from, to] = [before, after].map(
    ({ product, members }) => `${product} with ${counted(members, "replica")}`,
  );
  return `from ${from} to ${to}`;
}

interface BucketMirror {
  readonly workloads: readonly [old: string, now: string];
  readonly servers: readonly [old: string, now: string];
  /** The labels with which the network policies let the copying pod reach both stores. */
  readonly labels: string;
  readonly size: string;
  readonly storageClass: string;
}

export function mirrorMove(change: StoreChange, given: BucketMirror): MemberMove {
  const { workloads, servers, labels, size, storageClass } = given;
  return {
    summary: `${describeChange(change)}, by copying all buckets`,
    deletes: `${workloads[0]}${workloads[0] === workloads[1] ? " with" : ", but not"} its PVCs`,
    check: [
      `old_store=${shellWord(servers[0])}`,
      `new_store=${shellWord(servers[1])}`,
      `client_labels=${shellWord(labels)}`,
      shellCall("check_buckets", ...workloads, change.after.members, size, storageClass),
    ],
    move: [shellCall("move_buckets", ...workloads)],
  };
}

/** Returns a store's URL and the names of its two login variables, as bucket-tasks.sh takes them. */
function serverOf({ product }: Store, { name }: StoreStatefulSet): string | undefined {
  const server = productOf(product)?.server;
  return (
    server && `http://${name}:${server.port} ${server.login.user[0]} ${server.login.password[0]}`
  );
}

/**
 * Returns the labels by which the network policies select Milvus' pods. `app.kubernetes.io/name` is left out, so that
 * the copying pod is not mistaken for a pod of Milvus.
 */
function labelsOfMilvus({ workloads }: View): string {
  const roles = workloads.filter(isMilvus);
  const role = roles.find(({ component }) => component === "datanode") ?? roles[0];
  const labels = fieldsOf(get(role?.node, "spec", "template", "metadata", "labels")?.value);
  return ["instance", "component", "part-of", "managed-by"]
    .map((key) => `app.kubernetes.io/${key}`)
    .map((key) => `${key}: ${JSON.stringify(labels[key])}`)
    .join(", ");
}

/** Continues a command with the flags that tell `etcdutl snapshot restore` who the members are. */
export function withEtcdRestoreFlags(command: string, { workload }: StoreStatefulSet): Commands {
  // The arguments are read from the YAML node, because the parsed workload no longer has `$(POD_NAME)` in them.
  const [container] = itemsAt(workload.node, "spec", "template", "spec", "containers");
  const own = itemsAt(container, "args")
    .map(({ value }) => String(value))
    .filter((word) => /^--initial-(?:cluster|cluster-token|advertise-peer-urls)=/.test(word));
  const peers = own.length > 0 ? own : ["--initial-cluster=$(POD_NAME)=http://localhost:2380"];
  const lines = [
    command,
    ...["--name=$(POD_NAME)", ...peers].map((flag) => `  ${shellWord(flag)}`),
  ];
  return [
    "# shellcheck disable=SC2016 # Kubernetes replaces POD_NAME.",
    ...lines.map((line, index) => (index < lines.length - 1 ? `${line} \\` : line)),
  ];
}
