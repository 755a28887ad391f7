/** Lets a node get each new image, in a pod that runs nothing. Only it knows its mirrors and loaded images. */

import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { fieldsOf } from "../../../../base/fields.ts";
import { contentHash } from "../../../../base/text/hash.ts";
import { isPassingPullFailure } from "../../../cluster/condition.ts";
import { parseErrors } from "../../../cluster/kubernetes/dry-run.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { conditionOf, findSame, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { hasEnded } from "../../../cluster/kubernetes/pods.ts";
import { printObjects } from "../../../cluster/kubernetes/reader.ts";
import type { Findings } from "../../installer.ts";
import { findAccount } from "./admission.ts";
import { type Rollout, startsPods } from "./planned-rollout.ts";
import {
  findTemplate,
  isReady,
  lacksImage,
  listContainers,
  listStatuses,
  selectPods,
} from "./pods.ts";
import type { Situation } from "./situation.ts";

const notice = defineNotices({
  "images-without-nodes": {
    effect: "none",
    text: message`whether the new images can be pulled`,
    why: message`the Kubernetes cluster has no nodes`,
  },
  "unpullable-optional-image": { effect: "none", text: message`${"reason"}. ${"answer"}` },
  "untried-image": {
    effect: "none",
    text: message`whether image ${"image"} can be pulled`,
    why: message`${"why"}`,
  },
});

export interface Trial {
  readonly image: string;
  readonly pod: KubeObject;
  /** If not, a failure is only a warning. */
  readonly isRequired: boolean;
}

const pollSeconds = 1;
const schedulingSeconds = 10;
const pullSeconds = 600;
/** The kubelet pulls again after 10, 20, 40 and 80 seconds. */
const retrySeconds = 180;
const size = { cpu: "100m", memory: "64Mi", "ephemeral-storage": "16Mi" };

/** Returns a trial for each image that a workload newly gets, and for each group of nodes that needs it. */
export function planTrials({ rollouts, live }: Situation, instance: string): readonly Trial[] {
  const uses = rollouts.filter(startsPods).flatMap((rollout) => {
    const known = rollout.live
      ? [rollout.live, ...selectPods(rollout.live, live).filter(isReady)]
      : [];
    const present = known.flatMap(listContainers).map(({ image }) => image);
    return listContainers(rollout.wanted)
      .filter(({ image }) => !present.includes(image))
      .map(
        ({ image, imagePullPolicy }): Trial => ({
          image,
          pod: makeTrialPod({ image, imagePullPolicy }, rollout.wanted, live, instance),
          isRequired: isImageRequired(rollout),
        }),
      );
  });

  return [...Map.groupBy(uses, ({ pod }) => pod.metadata.name).values()].flatMap(
    (same) => same.find(({ isRequired }) => isRequired) ?? same.slice(0, 1),
  );
}

/** Milvus runs without its backup. And an undo must pass while the registry is down: the old node has the image. */
function isImageRequired({ wanted, live }: Rollout): boolean {
  return (
    wanted.kind !== "CronJob" && (live === undefined || Number(live.status?.readyReplicas) > 0)
  );
}

function makeTrialPod(
  source: object,
  workload: KubeObject,
  live: readonly KubeObject[],
  instance: string,
): KubeObject {
  const { nodeSelector, tolerations, imagePullSecrets, affinity } = fieldsOf(
    findTemplate(workload).spec,
  );
  const placement = {
    nodeSelector,
    tolerations,
    imagePullSecrets,
    affinity: { nodeAffinity: fieldsOf(affinity).nodeAffinity },
  };
  const container = {
    name: "trial",
    ...source,
    // No image has this program, so a newer Milvus or store never starts.
    command: ["/milvusc-trial"],
    resources: { requests: size, limits: size },
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"] },
    },
  };

  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: `milvusc-trial-${contentHash(JSON.stringify([instance, source, placement])).slice(0, 10)}`,
      // With the labels of the workload, its Service and its controller would select the pod.
      labels: { "milvusc/trial": instance, "sidecar.istio.io/inject": "false" },
    },
    spec: {
      ...placement,
      serviceAccountName: findAccount(workload, live),
      automountServiceAccountToken: false,
      restartPolicy: "Never",
      activeDeadlineSeconds: pullSeconds,
      terminationGracePeriodSeconds: 0,
      securityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
      containers: [container],
    },
  };
}

/** Returns what the trial of each new image shows. Their pods are deleted, also after Ctrl-C. */
export async function tryImages(
  namespace: Namespace,
  situation: Situation,
): Promise<readonly Partial<Findings>[]> {
  const trials = planTrials(situation, namespace.instance);
  if (trials.length === 0) return [];

  const { live, forbidden } = situation;
  const hasNodes = forbidden.includes("nodes") || live.some(({ kind }) => kind === "Node");
  if (!hasNodes) return [{ unchecked: [notice("images-without-nodes")] }];

  const pods = trials.map(({ pod }) => namespace.withLabels(pod));
  // A run that was killed has left its pods.
  await deletePods(
    namespace,
    pods.filter((pod) => findSame(live, pod)),
  );
  try {
    const obstacle = await createPods(namespace, pods);
    return await awaitTrials(namespace, trials, obstacle ?? "its test pod was deleted");
  } finally {
    await deletePods(namespace, pods);
  }
}

/** Returns why the server refuses some of them. */
async function createPods(
  { tools, name }: Namespace,
  pods: readonly KubeObject[],
): Promise<string | undefined> {
  const command = ["kubectl", "create", "-f", "-", "--validate=false"];
  const ended = await tools.attempt(command, { input: printObjects(pods, name) });
  if (ended.status === 0) return undefined;
  return ended.errors.includes("(AlreadyExists)")
    ? undefined
    : parseErrors(command, ended)[0]?.message;
}

/** A pod that stays ends at its deadline, so a failure is no reason to stop. */
async function deletePods(namespace: Namespace, pods: readonly KubeObject[]): Promise<void> {
  const names = pods.map(({ metadata }) => metadata.name);
  if (names.length > 0)
    await namespace.tools.attempt(
      namespace.kubectl("delete", "pod", ...names, "--ignore-not-found", "--timeout=20s"),
    );
}

async function awaitTrials(
  namespace: Namespace,
  trials: readonly Trial[],
  obstacle: string,
): Promise<readonly Partial<Findings>[]> {
  const { machine, seconds, onOutput } = namespace.tools.environment;
  const start = machine.now();
  const firstFailures = new Map<Trial, number>();

  for (;;) {
    const pods = await namespace.find(trials.map(({ pod }) => pod));
    const waited = machine.now() - start;
    const isLate = waited >= Math.min(seconds, pullSeconds);
    const results = trials.map((trial) => {
      const pod = findSame(pods, trial.pod);
      const failedAt = firstFailures.get(trial) ?? waited;
      if (pod && listStatuses(pod).some(lacksImage)) firstFailures.set(trial, failedAt);

      const failing = isLate ? retrySeconds : waited - failedAt;
      const result = pod ? judgeTrial(trial, pod, waited, failing) : skip(trial, obstacle);
      return result ?? (isLate ? skip(trial, "it's still being pulled") : undefined);
    });

    const open = trials.filter((_, index) => results[index] === undefined);
    if (open.length === 0 || results.some((result) => result?.refusals))
      return results.flatMap((result) => result ?? []);

    onOutput(`pulling ${open.map(({ image }) => image).join(", ")}`);
    await machine.wait(pollSeconds);
    namespace.tools.stopIfInterrupted();
  }
}

/** Returns what the live pod of a trial shows, or undefined while its node is still pulling. */
export function judgeTrial(
  trial: Trial,
  pod: KubeObject,
  waitedSeconds: number,
  failingSeconds = 0,
): Partial<Findings> | undefined {
  const scheduled = conditionOf(pod, "PodScheduled")?.status;
  if (scheduled === "False" || (scheduled === undefined && waitedSeconds >= schedulingSeconds))
    return skip(trial, "its test pod couldn't be scheduled on any node");
  if (hasEnded(pod) && pod.status?.reason)
    return skip(trial, `its test pod ended with ${pod.status.reason}`);

  const status = listStatuses(pod).find(({ name }) => name === "trial");
  if (status === undefined) return undefined;

  // The kubelet creates a container only when it has the image, so each later failure is a success here.
  const { waiting } = status.state ?? {};
  if (waiting === undefined || /^(?:Create|Run)Container/.test(String(waiting.reason))) return {};
  if (!lacksImage(status) || waiting.message?.includes("QPS exceeded")) return undefined;

  const mayPass = isPassingPullFailure(String(waiting.message));
  if (mayPass && failingSeconds < retrySeconds) return undefined;

  const reason = `couldn't pull image ${trial.image}`;
  const answer = `The node reports: ${waiting.message ?? waiting.reason}`;
  const remedy = [
    answer,
    "Fix the image name, add a `pull-secret`, or copy the image to a registry that the nodes can reach.",
  ];
  return trial.isRequired
    ? { refusals: [{ code: "unpullable-image", reason, remedy }] }
    : { warnings: [notice("unpullable-optional-image", { reason, answer })] };
}

function skip({ image }: Trial, why: string): Partial<Findings> {
  return { unchecked: [notice("untried-image", { image, why })] };
}
