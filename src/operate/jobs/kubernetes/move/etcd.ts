/** Gives etcd another number of members: it takes a snapshot, and restores that in each new member. */

import type { KubeObject } from "../../../cluster/kubernetes/objects.ts";
import type { SnapshotMove } from "../../../scripts/kubernetes/move/stores.ts";
import { withFileTasks } from "../../file-tasks.ts";
import { awaitPod, deletePod, nameCopyPod, startPod } from "../pods.ts";
import type { Site } from "../site.ts";
import { copyClaim, nameSpare, readSpareSettings } from "../spares.ts";
import { stopStores } from "../stopping.ts";
import { toKibibytes, trySpare } from "../trials.ts";
import { toDisk } from "./expected.ts";
import {
  createReceiver,
  deleteWorkload,
  findStatefulSet,
  locateSnapshot,
  namePods,
  restoreEtcd,
  type Sender,
} from "./receivers.ts";
import {
  createStore,
  createStoreSpare,
  nameFirstClaim,
  readOldSize,
  startStore,
} from "./stores.ts";

/** Creates the spare, and tries it. */
export async function prepareSnapshot(site: Site, move: SnapshotMove): Promise<void> {
  const { size } = toDisk(move.disk);
  await createStoreSpare(site, move, size);

  // etcd writes its snapshot next to its data, so the old PVC needs space for both too.
  await trySpare(site, {
    claim: nameFirstClaim(move.from),
    name: move.from.claims,
    kibibytes: Math.min(await readOldSize(site, move), toKibibytes(size)),
    factor: 2,
    copies: move.replicas + 1,
  });
}

/** Puts a snapshot into the spare, and leaves etcd stopped. */
export async function saveSnapshot(site: Site, { from, folder }: SnapshotMove): Promise<void> {
  const { namespace } = site;
  const runInMember = (...words: readonly string[]): Promise<void> =>
    namespace.tools.change(
      namespace.kubectl("exec", `${from.name}-0`, "-c", from.name, "--", ...words),
    );

  await startStore(site, from);
  // This read waits until the member has all that its cluster has.
  await runInMember("etcdctl", "endpoint", "health");
  await runInMember("etcdctl", "snapshot", "save", locateSnapshot(folder));
  await runInMember("etcdutl", "snapshot", "status", locateSnapshot(folder));

  await stopStores(site, [nameFirstClaim(from)]);
  await copyClaim(site, from.claims, nameFirstClaim(from), nameSpare(site, from.claims));
}

/** Creates the new etcd from its objects and the snapshot in the spare. */
export async function restoreSnapshot(
  site: Site,
  move: SnapshotMove,
  objects: readonly KubeObject[],
): Promise<void> {
  const { from, to, replicas } = move;
  const { namespace } = site;
  await createReceiver(site, findStatefulSet(objects, to.name), true);

  const task = { task: "sleep infinity", from: nameSpare(site, from.claims) };
  await startPod(site, await readSpareSettings(site, from.claims), task);
  await awaitPod(site, "running");
  const inSpare = ["exec", nameCopyPod(site), "-c", "copy", "--", "bash", "-c"];
  const sender: Sender = {
    tools: namespace.tools,
    command: (call) => namespace.kubectl(...inSpare, withFileTasks(call)),
  };
  await restoreEtcd(site, sender, namePods(to.name, replicas));

  await deletePod(site);
  await deleteWorkload(site, to);
  await createStore(site, move, objects);
}
