/**
 * The operator moves query nodes from one Deployment to a second, and does nothing while a pod of either is not ready
 * (zilliztech/milvus-operator#340). `imageUpdateMode: force` would end that wait, but also stop all healthy pods.
 */

import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { conditionOf, isObserved, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { hasEnded } from "../../../cluster/kubernetes/pods.ts";
import type { Command } from "../../../cluster/tools.ts";
import type { Cause, Progress } from "../../installer.ts";
import type { Step } from "../../steps/step.ts";
import { isLongUnready } from "../rollout.ts";
import { type Role, selectDeployments } from "./operator-workloads.ts";
import { isTerminating, listUnready, selectPods } from "./pods.ts";

/** Returns the step that lets the rollout of a role go on. */
export async function freeRollout(
  namespace: Namespace,
  resource: KubeObject,
  role: Role,
  live: readonly KubeObject[],
): Promise<Partial<Progress>> {
  const pair = selectDeployments(role, live).filter(({ metadata }) =>
    metadata.ownerReferences?.some(({ uid }) => uid === resource.metadata.uid),
  );
  if (pair.length !== 2) return {};

  const now = namespace.tools.environment.machine.now();
  const blocking = pair.filter((deployment) => hasBlockingPod(deployment, live, now));
  const { name, annotations, labels, generation } = resource.metadata;
  const key = await deriveStateKey(role);
  const currentId = annotations?.[`milvus.io/${key}-current-group-id`];
  if (currentId === undefined)
    return { causes: blocking.map((deployment) => advise(namespace, deployment)) };

  // A Deployment that an earlier operator created has no number in its name.
  const outdated = blocking.find(
    ({ metadata }) => (metadata.name === `${role.name}-1` ? "1" : "0") !== currentId,
  );
  if (outdated) return { steps: [unlessChanged(outdated, removeOnePod(namespace, outdated))] };

  // The label has the generation that began the rollout. While it is there, the operator ignores a correction.
  // The operator's own defaults can raise the generation too. The rollout then goes on without the label.
  const label = `milvus.io/${key}-rolling-id`;
  const isSuperseded = blocking.length > 0 && Number(labels?.[label]) < Number(generation);
  // With an autoscaler, the operator needs the label to stop the old pods.
  if (!isSuperseded || Number(role.fields.replicas) < 0) return {};
  return {
    steps: [unlessChanged(resource, namespace.kubectl("label", `milvus/${name}`, `${label}-`))],
  };
}

/** As `GetStateKey` in the operator's pkg/controllers/components.go. */
async function deriveStateKey({ component, fields: { name: group } }: Role): Promise<string> {
  if (typeof group !== "string") return component;

  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(group));
  return `${component}-${new DataView(digest).getBigUint64(0).toString(16).padStart(16, "0")}`;
}

function hasBlockingPod(deployment: KubeObject, live: readonly KubeObject[], now: number): boolean {
  const { spec, status } = deployment;
  const pods = selectPods(deployment, live).filter((pod) => !hasEnded(pod));
  const isSteady =
    isObserved(deployment) && !pods.some(isTerminating) && pods.length <= Number(spec?.replicas);
  if (!isSteady || Number(status?.readyReplicas ?? 0) >= Number(spec?.replicas)) return false;

  const isRefused = conditionOf(deployment, "ReplicaFailure")?.status === "True";
  return isRefused || pods.some((pod) => hasFault(pod, now) || isLongUnready(pod, now));
}

/** Each pod of a sound rollout is pending for a while, so that alone is no fault. */
function hasFault(pod: KubeObject, now: number): boolean {
  return listUnready(pod, now).some(({ condition }) => condition.fault !== undefined);
}

/** A ReplicaSet removes a pod that is not ready before any that is. */
function removeOnePod(namespace: Namespace, { metadata, spec }: KubeObject): Command {
  return namespace.kubectl(
    "scale",
    `deployment/${metadata.name}`,
    `--replicas=${Number(spec?.replicas) - 1}`,
  );
}

function advise(namespace: Namespace, deployment: KubeObject): Cause {
  const command = namespace.advice(removeOnePod(namespace, deployment));
  const reason =
    "the operator won't replace a pod that isn't ready. If this pod has an outdated configuration, " +
    `run \`${command}\``;
  return { component: deployment.metadata.name, reason };
}

function unlessChanged({ metadata }: KubeObject, command: Command): Step {
  return { action: "repair", command, version: metadata.resourceVersion };
}
