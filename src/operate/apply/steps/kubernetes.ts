/** The part of the executor that changes objects of Kubernetes, and waits for them. */
import { listed } from "../../../base/text/lists.ts";
import {
  isObserved,
  type KubeObject,
  titleOf,
  wasNeverBound,
} from "../../cluster/kubernetes/objects.ts";
import { parseObjects } from "../../cluster/kubernetes/reader.ts";
import { type Command, Failure, failureOf, type Tools } from "../../cluster/tools.ts";
import { stopIfAllStranded } from "../kubernetes/unready-nodes.ts";
import { FinalStop } from "./final-stop.ts";
import { commandsOn } from "./print.ts";
import type { Deletion, ObjectId } from "./step.ts";

const pollSeconds = 1;

export function makesPods({ kind }: Pick<ObjectId, "kind">): boolean {
  return ["Deployment", "StatefulSet", "Job", "CronJob"].includes(kind);
}

/** Pods end before what they mount or need is deleted. */
export async function deleteObjects(
  tools: Tools,
  deletion: Deletion,
  isFinal = false,
): Promise<void> {
  const { objects, orphansPods } = deletion;
  const stages = [objects.filter(makesPods), objects.filter((object) => !makesPods(object))];

  for (const stage of stages.filter(({ length }) => length > 0)) {
    await requireUnbound(tools, objects);
    const live = await findNamed(tools, stage);
    const namesake = live.find((object) => !isAmong(object, stage));
    if (namesake)
      throw new Failure(
        `${titleOf(namesake)} wasn't deleted, because it was replaced after the plan was made`,
        ["Run this command again."],
      );

    const present = stage.filter((id) => live.some((object) => isAmong(object, [id])));
    await requestDeletion(tools, present, orphansPods ? "orphan" : "background");
    await (orphansPods ? awaitAbsence(tools, stage) : awaitDeletion(tools, stage, isFinal));
  }
}

/** No step deletes a PVC that may hold data. One can get its volume after the plan was made. */
async function requireUnbound(tools: Tools, objects: readonly ObjectId[]): Promise<void> {
  const claims = objects.filter(({ kind }) => kind === "PersistentVolumeClaim");
  if (claims.length === 0) return;

  const bound = (await findNamed(tools, claims)).find((claim) => !wasNeverBound(claim));
  if (bound)
    throw new Failure(
      `${titleOf(bound)} wasn't deleted, because it was bound to a volume after the plan was made`,
      ["Run this command again."],
    );
}

/** `--raw` could have the UID as a precondition, but before 1.34 it drops the path of the server's address. */
async function requestDeletion(
  tools: Tools,
  objects: readonly ObjectId[],
  cascade: "orphan" | "background",
): Promise<void> {
  if (objects.length === 0) return;

  const options = [`--cascade=${cascade}`, "--ignore-not-found", "--wait=false"];
  await tools.change(["kubectl", "delete", "-f", "-", ...options], { input: printNames(objects) });
}

export async function awaitDeletion(
  tools: Tools,
  objects: readonly ObjectId[],
  isFinal = false,
): Promise<void> {
  await awaitAbsence(tools, objects);
  await awaitPods(tools, objects.filter(makesPods), isFinal);
}

function awaitAbsence(tools: Tools, objects: readonly ObjectId[]): Promise<void> {
  return waitForNone(tools, "waiting for deletion", () => findLive(tools, objects));
}

/** The successors of these workloads start only afterwards. */
export async function stopWorkloads(tools: Tools, workloads: readonly ObjectId[]): Promise<void> {
  for (const workload of workloads) await setField(tools, workload, "/spec/replicas", 0);
  await awaitPods(tools, workloads, true);
}

export async function setField(
  tools: Tools,
  object: ObjectId,
  path: string,
  value: unknown,
): Promise<void> {
  const patch = JSON.stringify([
    { op: "test", path: "/metadata/uid", value: object.uid },
    { op: "replace", path, value },
  ]);
  for (const command of commandsOn([object], "patch", "--type=json", "-p", patch))
    await tools.change(command);
}

export async function replacePod(
  tools: Tools,
  pod: ObjectId,
  version: string | undefined,
): Promise<void> {
  const [live] = await findLive(tools, [pod]);
  if (live && live.metadata.resourceVersion === version)
    await requestDeletion(tools, [pod], "background");
}

export async function repairUnlessChanged(
  tools: Tools,
  command: Command,
  version: string | undefined,
): Promise<void> {
  const ended = await tools.attempt([...command, `--resource-version=${version}`]);
  if (ended.status !== 0 && !/\(Conflict\)|Expected resource version/.test(ended.errors))
    throw failureOf(command, ended);
}

export async function awaitOperator(tools: Tools, resource: ObjectId): Promise<"seen" | "gone"> {
  await waitForNone(tools, "waiting for the operator to process the change", async () =>
    (await findLive(tools, [resource])).filter((live) => !isObserved(live)),
  );
  return (await findLive(tools, [resource])).length > 0 ? "seen" : "gone";
}

async function awaitPods(
  tools: Tools,
  workloads: readonly ObjectId[],
  isFinal: boolean,
): Promise<void> {
  const finalStop = isFinal ? new FinalStop(tools) : undefined;

  for (const namespace of new Set(workloads.map((workload) => workload.namespace))) {
    const command = ["kubectl", "--namespace", namespace, "get", "pods", "--output=json"];
    await waitForNone(tools, "waiting for pods to stop", async () => {
      const pods = parseObjects(command, await tools.read(command))
        .filter(({ status }) => status?.phase !== "Failed" && status?.phase !== "Succeeded")
        .filter((pod) => workloads.some((workload) => isPodOf(pod, workload)));
      stopIfAllStranded(pods);
      await finalStop?.endOverdue(pods, namespace);
      return pods;
    });
  }
}

/** The pods of a Deployment belong to ReplicaSets, which have its name and the hash of their template. */
function isPodOf({ metadata }: KubeObject, workload: ObjectId): boolean {
  const replicaSet = `${workload.name}-${metadata.labels?.["pod-template-hash"]}`;
  return (metadata.ownerReferences ?? []).some(
    ({ uid, name }) =>
      uid === workload.uid || (workload.kind === "Deployment" && name === replicaSet),
  );
}

/** Returns when `read` finds nothing. `state` describes what it finds. */
async function waitForNone(
  tools: Tools,
  state: string,
  read: () => Promise<readonly KubeObject[]>,
): Promise<void> {
  const { machine, seconds, onOutput } = tools.environment;
  const deadline = machine.now() + seconds;

  for (let objects = await read(); objects.length > 0; objects = await read()) {
    const titles = objects.map(describeWithFinalizers).join(", ");
    if (machine.now() >= deadline)
      throw new Failure(
        `timed out after ${seconds} seconds ${state}: ${titles}`,
        objects.some((object) => listFinalizers(object).length > 0) ? finalizerRemedy : [],
      );

    onOutput(`${state}: ${titles}`);
    await machine.wait(pollSeconds);
    tools.stopIfInterrupted();
  }
}

const finalizerRemedy = [
  "A finalizer blocks deletion until its controller has cleaned up. Check that the controller is " +
    "running, and read its log.",
  "Then run this command again.",
];

function listFinalizers({ metadata }: KubeObject): readonly string[] {
  return metadata.deletionTimestamp === undefined ? [] : (metadata.finalizers ?? []);
}

/** Returns a text such as `Ingress milvus (held by the finalizer example.com/cleanup)`. */
export function describeWithFinalizers(object: KubeObject): string {
  const finalizers = listFinalizers(object);
  if (finalizers.length === 0) return titleOf(object);

  const noun = finalizers.length === 1 ? "finalizer" : "finalizers";
  return `${titleOf(object)} (blocked by ${noun} ${listed(finalizers)})`;
}

async function findLive(tools: Tools, ids: readonly ObjectId[]): Promise<readonly KubeObject[]> {
  return (await findNamed(tools, ids)).filter((object) => isAmong(object, ids));
}

async function findNamed(tools: Tools, ids: readonly ObjectId[]): Promise<readonly KubeObject[]> {
  const command = ["kubectl", "get", "-f", "-", "--ignore-not-found", "--output=json"];
  return parseObjects(command, await tools.read(command, { input: printNames(ids) }));
}

function isAmong({ metadata }: KubeObject, ids: readonly ObjectId[]): boolean {
  return ids.some(({ uid }) => uid === metadata.uid);
}

/** Unlike `httproute/NAME`, this input cannot mean a kind of another API group. */
function printNames(ids: readonly ObjectId[]): string {
  const items = ids.map(({ apiVersion, kind, namespace, name }) => ({
    apiVersion,
    kind,
    metadata: { namespace, name },
  }));
  return JSON.stringify({ apiVersion: "v1", kind: "List", items });
}
