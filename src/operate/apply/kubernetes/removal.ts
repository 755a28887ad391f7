/** The steps that stop and delete objects. Each names the UID that the plan saw, so that a namesake is safe. */
import { fieldsOf, listOf } from "../../../compiler/read/fields.ts";
import {
  isWorkload,
  type KubeObject,
  pluralize,
  titleOf,
} from "../../running/kubernetes/objects.ts";
import { commandText, Failure, failureOf } from "../../running/tools.ts";
import { type Step, stepOf } from "../installer.ts";
import type { Namespace } from "./namespace.ts";

const pollSeconds = 1;

/** Returns a name for kubectl, such as `deployment/attu`. */
export function referTo({ kind, metadata }: KubeObject): string {
  return `${kind.toLowerCase()}/${metadata.name}`;
}

/** Returns a step that deletes these live objects, if there are any. Pods go before what they mount or need. */
export function deletionSteps(
  namespace: Namespace,
  objects: readonly KubeObject[],
): readonly Step[] {
  if (objects.length === 0) return [];

  const workloads = objects.filter((object) => isWorkload(object) || object.kind.endsWith("Job"));
  const others = objects
    .filter((object) => !workloads.includes(object))
    .toSorted((one, other) => Number(isGeneralPolicy(other)) - Number(isGeneralPolicy(one)));

  const run = async (): Promise<void> => {
    for (const workload of workloads) await deleteObject(namespace, workload);
    await waitForPods(namespace, workloads);
    for (const object of others) await deleteObject(namespace, object);
  };
  const command = namespace.kubectl("delete", ...[...workloads, ...others].map(referTo));
  return [{ text: commandText(command), run }];
}

/** Such a policy closes all pods, so it would cut off each one whose own policy is gone. */
function isGeneralPolicy({ kind, spec }: KubeObject): boolean {
  return (
    kind === "NetworkPolicy" && spec?.ingress === undefined && listOf(spec?.egress).length === 0
  );
}

/** Only a raw request can have a precondition. */
async function deleteObject({ tools, name }: Namespace, object: KubeObject): Promise<void> {
  const { apiVersion, kind, metadata } = object;
  const api = apiVersion.includes("/") ? "apis" : "api";
  const path = `/${api}/${apiVersion}/namespaces/${name}/${pluralize(kind)}/${metadata.name}`;
  const command = ["kubectl", "delete", "--raw", path, "-f", "-"];
  const options = { preconditions: { uid: metadata.uid }, propagationPolicy: "Background" };

  tools.stopIfInterrupted();
  const ended = await tools.attempt(command, { input: JSON.stringify(options) });
  if (ended.status === 0 || ended.errors.includes(`"${metadata.name}" not found`)) return;
  if (!ended.errors.includes("(Conflict)")) throw failureOf(command, ended);
  throw new Failure(`${titleOf(object)} was replaced after the plan was made, and stays`, [
    "Run this command again.",
  ]);
}

/** Returns a step that sets one field of a live object, such as `/spec/replicas`. */
export function replacementStep(
  namespace: Namespace,
  object: KubeObject,
  path: string,
  value: unknown,
): Step {
  const replacement = { op: "replace", path, value };
  const precondition = { op: "test", path: "/metadata/uid", value: object.metadata.uid };
  const patch = (...operations: readonly unknown[]) =>
    namespace.kubectl("patch", referTo(object), "--type=json", "-p", JSON.stringify(operations));

  const { run } = stepOf(namespace.tools, patch(precondition, replacement));
  return { text: commandText(patch(replacement)), run };
}

/** Returns a step that scales the workloads to 0 and waits. They stay, and tell a later run where the data is. */
export function stopSteps(namespace: Namespace, workloads: readonly KubeObject[]): readonly Step[] {
  if (workloads.length === 0) return [];

  const run = async (): Promise<void> => {
    for (const workload of workloads)
      await replacementStep(namespace, workload, "/spec/replicas", 0).run();
    await waitForPods(namespace, workloads);
  };
  const command = namespace.kubectl("scale", ...workloads.map(referTo), "--replicas=0");
  return [{ text: commandText(command), run }];
}

/** Returns when no pod of the workloads runs any more. */
export async function waitForPods(
  namespace: Namespace,
  workloads: readonly KubeObject[],
): Promise<void> {
  if (workloads.length === 0) return;

  await waitForNone(namespace, "still running", async () =>
    (await namespace.list("pods"))
      .filter(({ status }) => status?.phase !== "Failed" && status?.phase !== "Succeeded")
      .filter((pod) => workloads.some((workload) => isPodOf(pod, workload))),
  );
}

/** Returns when `read` finds nothing. `state` describes what it finds, for the error at the time limit. */
export async function waitForNone(
  { tools }: Namespace,
  state: string,
  read: () => Promise<readonly KubeObject[]>,
): Promise<void> {
  const { machine, seconds, onOutput } = tools.environment;
  const deadline = machine.now() + seconds;

  for (let objects = await read(); objects.length > 0; objects = await read()) {
    const titles = objects.map(titleOf).join(", ");
    if (machine.now() >= deadline)
      throw new Failure(`${state} after ${seconds} seconds: ${titles}`);

    onOutput(`${state}: ${titles}`);
    await machine.wait(pollSeconds);
    tools.stopIfInterrupted();
  }
}

/** The pods of a Deployment belong to ReplicaSets, which have its name and the hash of their template. */
function isPodOf({ metadata }: KubeObject, workload: KubeObject): boolean {
  const replicaSet = `${workload.metadata.name}-${fieldsOf(metadata.labels)["pod-template-hash"]}`;
  return (metadata.ownerReferences ?? []).some(
    ({ uid, name }) =>
      uid === workload.metadata.uid || (workload.kind === "Deployment" && name === replicaSet),
  );
}
