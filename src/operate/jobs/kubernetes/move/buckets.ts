/** Replaces an object store: it mirrors all buckets into a MinIO on the spare, and from there into the new store. */

import { linesOf } from "../../../../../targets/shared/scripts/library.ts";
import { fieldsOf, listOf } from "../../../../base/fields.ts";
import { objectCopy } from "../../../../catalog/stores/object-copy.ts";
import { findTemplate, parsePodSpec } from "../../../apply/kubernetes/checks/pods.ts";
import type { KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { commandText, Failure } from "../../../cluster/tools.ts";
import {
  type MirrorMove,
  referToStore,
  type StoreWorkload,
} from "../../../scripts/kubernetes/move/stores.ts";
import { runPod } from "../pods.ts";
import { requireObject, type Site } from "../site.ts";
import { parsePodSettings } from "../spare-notes.ts";
import { annotateSpare, nameSpare } from "../spares.ts";
import { countReplicas, stopStores } from "../stopping.ts";
import { toKibibytes, trySpare } from "../trials.ts";
import bucketTasks from "./bucket-tasks.sh?raw";
import { toDisk } from "./expected.ts";
import {
  createStore,
  createStoreSpare,
  nameFirstClaim,
  readOldSize,
  startStore,
} from "./stores.ts";

/** The spare's annotation with the image that has MinIO and its client. The new store's image may have neither. */
const clientKey = "milvusc/client";

/** Returns how many of MinIO's drives hold data. They form equal sets of at most 16, each with its own parity. */
export function countDataDrives(drives: number): number {
  let perSet = 16;
  while (drives % perSet !== 0) perSet--;
  const parity = perSet > 7 ? 4 : Math.floor(perSet / 2);
  return drives - (parity * drives) / perSet;
}

/** Creates the spare, and tries it and the way to the old store, which is the workload `old`. */
export async function prepareMirror(site: Site, move: MirrorMove, old: KubeObject): Promise<void> {
  const { from, to } = move;
  const oldDrives = countDataDrives(countReplicas(old));
  const kibibytes = Math.min(
    (await readOldSize(site, move)) * oldDrives,
    toKibibytes(toDisk(move.disk).size) * countDataDrives(move.replicas),
  );
  await createStoreSpare(site, move, `${kibibytes}Ki`);

  // A mirror through two servers counts as two copies in each direction.
  const claim = nameFirstClaim(from);
  await trySpare(site, { claim, name: from.claims, kibibytes, factor: oldDrives, copies: 4 });

  const client = String(parsePodSpec(old).containers[0]?.image);
  await annotateSpare(site, from.claims, { [clientKey]: client });
  await startStore(site, from);
  const check = from.name === to.name ? "check_users" : "reach_store";
  await runBucketTask(site, move, from, [check, ...move.oldServer]);
}

/** Copies the buckets into the spare, and leaves the old store stopped. */
export async function saveBuckets(site: Site, move: MirrorMove): Promise<void> {
  const { from } = move;
  await startStore(site, from);
  site.run.print(`Copying the buckets of ${from.name} to PVC ${nameSpare(site, from.claims)}.`);
  site.run.print(await runBucketTask(site, move, from, ["to_spare", ...move.oldServer]));
  await stopStores(site, [nameFirstClaim(from)]);
}

/** Creates the new store from its objects, and copies the buckets from the spare into it. */
export async function restoreBuckets(
  site: Site,
  move: MirrorMove,
  objects: readonly KubeObject[],
): Promise<void> {
  const { from, to } = move;
  await createStore(site, move, objects);
  site.run.print(`Copying the buckets from PVC ${nameSpare(site, from.claims)} to ${to.name}.`);
  site.run.print(await runBucketTask(site, move, to, ["from_spare", ...move.newServer]));

  // A store only has everything on its disk after it has stopped.
  await stopStores(site, [nameFirstClaim(to)]);
  await startStore(site, to);
}

/** Returns the result of a task of bucket-tasks.sh, which gets the spare and the credentials of `store`. */
async function runBucketTask(
  site: Site,
  { from, labels }: MirrorMove,
  store: StoreWorkload,
  task: readonly string[],
): Promise<string> {
  const spare = await requireObject(site, `pvc/${nameSpare(site, from.claims)}`);
  const image = spare.metadata.annotations?.[clientKey];
  if (!image)
    throw new Failure(`the annotation ${clientKey} of PVC ${spare.metadata.name} is missing`);

  const workload = await requireObject(site, referToStore(store));
  const [container] = listOf(fieldsOf(findTemplate(workload).spec).containers);
  const functions = [
    ...linesOf(bucketTasks),
    ...["copy_objects() {", "  cat <<'COPY'", ...objectCopy, "COPY", "}"],
  ];
  // The pod's labels let it reach the store. It never gets ready, so no Service sends it a request.
  const settings = parsePodSettings(spare);
  const spec = { ...settings.spec, readinessGates: [{ conditionType: "milvusc/never" }] };

  return await runPod(
    site,
    { ...settings, spec, image },
    {
      task: commandText(task),
      to: spare.metadata.name,
      functions: functions.join("\n"),
      shell: "sh",
      memory: "2Gi",
      labels,
      env: listOf(fieldsOf(container).env),
    },
  );
}
