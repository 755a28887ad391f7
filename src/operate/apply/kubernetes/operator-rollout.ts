/** Says how far the Milvus operator has got with a resource. */

import { fieldsOf, listOf } from "../../../base/fields.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import {
  conditionOf,
  isObserved,
  isWorkload,
  type KubeObject,
} from "../../cluster/kubernetes/objects.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Progress } from "../installer.ts";
import { freeRollout } from "./checks/operator-pairs.ts";
import { listRoles, type Role, selectDeployments } from "./checks/operator-workloads.ts";
import { parsePodSpec } from "./checks/pods.ts";
import { progressOf, readRunning } from "./rollout.ts";

/** Returns the live resource, if there is one. */
export async function findResource(
  namespace: Namespace,
  resource: KubeObject,
): Promise<KubeObject | undefined> {
  try {
    return (await namespace.find([resource]))[0];
  } catch (error) {
    const isKindUnknown =
      error instanceof Failure && error.details.some((line) => /no matches for kind/.test(line));
    if (!isKindUnknown) throw error;
    throw new Failure("the Milvus Operator isn't installed in this Kubernetes cluster", [
      "Install it first. See `milvusc explain operator`.",
    ]);
  }
}

/** Returns the progress of the resource, of its roles, and of the releases NAME-etcd and so on that have its stores. */
export async function progressOfResource(
  namespace: Namespace,
  resource: KubeObject,
): Promise<Progress> {
  const [live, running] = await Promise.all([
    findResource(namespace, resource),
    readRunning(namespace),
  ]);
  return await judgeResource(namespace, live, running);
}

/** Returns the progress for the live resource, and the `runningKinds` of its namespace. */
export async function judgeResource(
  namespace: Namespace,
  live: KubeObject | undefined,
  running: readonly KubeObject[],
): Promise<Progress> {
  const name = `milvus/${namespace.instance}`;
  if (live === undefined) return { ready: [], waiting: [name], steps: [] };

  const releases = ["etcd", "minio", "pulsar", "kafka"].map(
    (store) => `${namespace.instance}-${store}`,
  );
  const stores = running.filter(
    (object) =>
      isWorkload(object) &&
      releases.some(
        (release) => release === object.metadata.annotations?.["meta.helm.sh/release-name"],
      ),
  );
  const roles = listRoles(live);
  const deployments = roles.flatMap((role) => selectDeployments(role, running));
  const inUse = deployments.filter(({ spec, status }) => spec?.replicas !== 0 || status?.replicas);
  const parts = progressOf(namespace, [...stores, ...inUse], running);

  const isOutdated = (deployment: KubeObject): boolean =>
    roles.some(
      (role) =>
        selectDeployments(role, [deployment]).length > 0 &&
        role.fields.image !== parsePodSpec(deployment).containers[0]?.image,
    );
  const current = inUse
    .filter((deployment) => !isOutdated(deployment))
    .map(({ metadata }) => metadata.name);
  const isUpdated = neverReportsUpdate(live)
    ? parts.waiting.length === 0 &&
      !inUse.some(isOutdated) &&
      !Object.keys(live.metadata.labels ?? {}).some((key) => key.endsWith("-rolling-id"))
    : conditionOf(live, "MilvusUpdated")?.status === "True";
  const isMoving = roles.some((role) => selectDeployments(role, inUse).length > 1);
  // The operator calls a Milvus ready and updated that it has not yet touched, also one without pods.
  const isUntouched = waitsForStore(live) || roles.some((role) => isStillStopped(role, running));
  const isDone =
    !isMoving &&
    !isUntouched &&
    isObserved(live) &&
    isUpdated &&
    conditionOf(live, "MilvusReady")?.status === "True";

  // While a rollout is stuck, the operator does not report the new generation as observed.
  const pairs = await Promise.all(roles.map((role) => freeRollout(namespace, live, role, running)));
  const explanations =
    isDone || parts.waiting.length > 0 ? [] : explainResource(live, inUse.some(isOutdated));
  return {
    ready: isDone ? [...parts.ready, name] : parts.ready,
    waiting: isDone ? parts.waiting : [...parts.waiting, name],
    unready: parts.unready,
    causes: [
      // The operator may not yet have brought a correction to the workload.
      ...parts.causes.map((cause) =>
        current.includes(cause.component) ? cause : { ...cause, isPermanent: false },
      ),
      ...pairs.flatMap(({ causes = [] }) => causes),
      ...explanations.map((reason) => ({ component: name, reason })),
    ],
    obstacle: isObserved(live) || waitsForStore(live) ? parts.obstacle : undefined,
    steps: [...parts.steps, ...pairs.flatMap(({ steps = [] }) => steps)],
  };
}

/** Until it reaches all stores, the operator changes no role: IsDependencyReady in its pkg/controllers. */
function waitsForStore(resource: KubeObject): boolean {
  return ["EtcdReady", "StorageReady", "MsgStreamReady"].some(
    (type) => conditionOf(resource, type)?.status === "False",
  );
}

function isStillStopped(role: Role, running: readonly KubeObject[]): boolean {
  const deployments = selectDeployments(role, running);
  const wantsPods = role.fields.replicas !== 0 && !role.fields.enableManualMode;
  return (
    wantsPods && deployments.length > 0 && deployments.every(({ spec }) => spec?.replicas === 0)
  );
}

/** In a rolling upgrade, the operator takes a role with its own image for one that is not yet upgraded. */
function neverReportsUpdate(resource: KubeObject): boolean {
  const { image } = fieldsOf(resource.spec?.components);
  const isUpgrading = /^Milvus(?:Up|Down)gradingImage$/.test(
    String(conditionOf(resource, "MilvusUpdated")?.reason),
  );
  return isUpgrading && listRoles(resource).some(({ fields }) => fields.image !== image);
}

function explainResource(resource: KubeObject, hasOutdatedRoles: boolean): readonly string[] {
  if (!isObserved(resource)) return ["the operator hasn't processed the change yet"];
  if (hasOutdatedRoles && neverReportsUpdate(resource))
    return [
      "a role with its own image can stall the upgrade. If that happens, add `set " +
        "spec.components.imageUpdateMode all`",
    ];

  const unmet = listOf(resource.status?.conditions)
    .map(fieldsOf)
    .filter(({ status }) => status !== "True");
  // The operator creates no role until it has reached each store.
  const ofStores = unmet.filter(({ type }) => !String(type).startsWith("Milvus"));
  if (ofStores.length === 0)
    return unmet.slice(0, 1).map(({ type }) => `waiting for the condition ${type}`);
  return ofStores.map(
    ({ type, reason, message }) =>
      `waiting for the condition ${type}: ${String(message ?? reason).replace(/\s+/g, " ")}`,
  );
}
