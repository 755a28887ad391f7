/** Runs the pod that copies. It has the user and the nodes of a data store, and its tasks are shell functions. */

import { podFields } from "../../../../grammar/pod-fields.ts";
import { type Fields, fieldsOf, listOf } from "../../../base/fields.ts";
import { catchFailure } from "../../apply/flow/session.ts";
import { findTemplate } from "../../apply/kubernetes/checks/pods.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { requestDeletion } from "../../cluster/kubernetes/requests.ts";
import { Failure } from "../../cluster/tools.ts";
import { withFileTasks } from "../file-tasks.ts";
import { createObject, deleteObject } from "./changes.ts";
import { findObject, requireObject, type Site, waitUntil } from "./site.ts";
import { requireStopped } from "./stopping.ts";
import { copyLabel } from "./workloads.ts";

/** Where and as whom the pod runs. */
export interface PodSettings {
  /** Fields of the pod's spec, such as `tolerations` and `affinity`. */
  readonly spec: Fields;
  /** That of the container. */
  readonly securityContext: Fields | undefined;
  readonly image: string;
}

export interface PodTask {
  /** The call of a function, such as `listing /from`. */
  readonly task: string;
  /** The PVC at /from. It is writable, because SELinux can't label a read-only volume. So its store must be stopped. */
  readonly from?: string;
  /** The PVC at /to. */
  readonly to?: string;
  /** Replaces file-tasks.sh. Such functions must begin the lines of their result with `result: ` themselves. */
  readonly functions?: string;
  readonly shell?: string;
  readonly memory?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly env?: readonly unknown[];
}

const containerName = "copy";
const defaultMemory = "256Mi";
/** How often a long task gives a sign of life in the lock, and has its progress read. */
const progressSeconds = 6;
const briefSeconds = 5;

export function nameCopyPod({ namespace }: Site): string {
  return `${namespace.instance}-copy`;
}

/** Returns the settings of a workload's pods, with the image of Milvus. */
export function readPodSettings({ own }: Site, workload: KubeObject): PodSettings {
  const spec = fieldsOf(findTemplate(workload).spec);
  const inherited = podFields
    .filter(({ field, isInherited }) => isInherited && spec[field] !== undefined)
    .map(({ field }) => [field, spec[field]]);
  const { nodeAffinity } = fieldsOf(spec.affinity);
  const { securityContext } = fieldsOf(listOf(spec.containers)[0]);

  return {
    spec: {
      ...Object.fromEntries(inherited),
      ...(nodeAffinity ? { affinity: { nodeAffinity } } : {}),
    },
    securityContext: securityContext ? fieldsOf(securityContext) : undefined,
    image: own.image,
  };
}

export function hasUser({ spec, securityContext }: PodSettings): boolean {
  return (securityContext?.runAsUser ?? fieldsOf(spec.securityContext).runAsUser) !== undefined;
}

export function onNode(settings: PodSettings, node: string): PodSettings {
  const term = { matchFields: [{ key: "metadata.name", operator: "In", values: [node] }] };
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [term] },
  };
  return { ...settings, spec: { ...settings.spec, affinity: { nodeAffinity } } };
}

/** Returns the resources of a container that copies. It asks for little, so that it fits next to the store. */
export async function chooseResources(site: Site, memory = defaultMemory): Promise<Fields> {
  const { copyCpu, copyMemory } = site.settings;
  const { objects } = await site.namespace.tryList("limitranges");
  const hasRatio = objects
    .flatMap(({ spec }) => listOf(spec?.limits))
    .some((limit) => fieldsOf(limit).maxLimitRequestRatio !== undefined);

  if (!hasRatio && copyCpu === undefined && copyMemory === undefined)
    return {
      requests: { cpu: "10m", memory: "64Mi", "ephemeral-storage": "16Mi" },
      limits: { cpu: "1", memory, "ephemeral-storage": "1Gi" },
    };
  const both = { cpu: copyCpu ?? "500m", memory: copyMemory ?? memory, "ephemeral-storage": "1Gi" };
  return { requests: both, limits: both };
}

/** Runs the task, and returns its result. Throws if it fails, or if Milvus or a user of `guarded` starts meanwhile. */
export async function runPod(
  site: Site,
  settings: PodSettings,
  task: PodTask,
  guarded: readonly string[] = [],
): Promise<string> {
  await startPod(site, settings, task);
  return await finishPod(site, guarded);
}

export async function startPod(site: Site, settings: PodSettings, task: PodTask): Promise<void> {
  await deletePod(site);
  const pod = describePod(site, settings, task, await chooseResources(site, task.memory));
  const created = await createPod(site, pod, task.memory);

  // Another run may have taken over during that request, and the pod would then write to its finished copy.
  const loss = await catchFailure(site.lock.check());
  if (loss === undefined) return;

  // The scheduler changes the pod's version, so only its UID is a condition.
  const { resourceVersion: _, ...metadata } = created.metadata;
  await requestDeletion(site.namespace, { ...created, metadata }, "Background");
  throw loss;
}

async function createPod(site: Site, pod: KubeObject, memory = defaultMemory): Promise<KubeObject> {
  try {
    return await createObject(site, pod);
  } catch (error) {
    if (!(error instanceof Failure && /cpu|memory/.test(error.details.join(" ")))) throw error;
    const variables = `COPY_CPU=250m COPY_MEMORY=${memory}`;
    throw new Failure("couldn't create the pod that copies the data", [
      ...error.details,
      `To choose its requests and limits, run for example: export ${variables}`,
    ]);
  }
}

function describePod(
  site: Site,
  settings: PodSettings,
  task: PodTask,
  resources: Fields,
): KubeObject {
  const { namespace } = site;
  const claims = (["from", "to"] as const).filter((name) => task[name] !== undefined);
  // The log may have other lines than those of the task, so these get a mark.
  const script =
    task.functions === undefined
      ? withFileTasks(`{ ${task.task}; } | sed 's/^/result: /'`)
      : `${task.functions}\n${task.task}`;
  const container = {
    name: containerName,
    image: settings.image,
    securityContext: settings.securityContext,
    command: [task.shell ?? "bash", "-c", script],
    env: task.env ?? [{ name: "LD_PRELOAD", value: "" }],
    resources,
    volumeMounts: ["tmp", ...claims].map((name) => ({ name, mountPath: `/${name}` })),
  };

  return namespace.withLabels({
    apiVersion: "v1",
    kind: "Pod",
    metadata: {
      name: nameCopyPod(site),
      labels: { ...task.labels, [copyLabel]: namespace.instance },
      annotations: { "karpenter.sh/do-not-disrupt": "true" },
    },
    spec: {
      ...settings.spec,
      containers: [container],
      volumes: [
        { name: "tmp", emptyDir: {} },
        ...claims.map((name) => ({ name, persistentVolumeClaim: { claimName: task[name] } })),
      ],
      restartPolicy: "Never",
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      terminationGracePeriodSeconds: 1,
    },
  });
}

/** Returns the pod once its container is in that state or has ended. A running task has no time limit. */
export async function awaitPod(
  site: Site,
  wanted: "running" | "terminated",
  guarded: readonly string[] = [],
): Promise<KubeObject> {
  const { machine } = site.namespace.tools.environment;
  const name = nameCopyPod(site);
  const began = machine.now();
  let notedAt = began;
  let pod: KubeObject | undefined;

  await waitUntil(site, async () => {
    pod = await findObject(site, `pod/${name}`);
    // Whoever takes the lock over deletes this pod, and may start another one of the same name.
    await site.lock.check();
    await requireStopped(site, ...guarded);
    pod ??= await requireObject(site, `pod/${name}`);

    const state = readState(pod);
    if (pod.status?.phase === "Failed" || state.terminated || state[wanted]) return true;
    if (!state.running && machine.now() >= began + site.settings.waitSeconds)
      throw await explainPending(site, name);
    if (state.running && machine.now() >= notedAt + progressSeconds) {
      notedAt = machine.now();
      await showProgress(site);
    }
    // Each round makes several requests, so a long copy gets fewer rounds.
    if (machine.now() >= began + briefSeconds) await site.run.pause(1);
    return false;
  });
  return pod as KubeObject;
}

function readState({ status }: KubeObject): Fields {
  const container = listOf(status?.containerStatuses)
    .map(fieldsOf)
    .find(({ name }) => name === containerName);
  return fieldsOf(container?.state);
}

function logCommand(site: Site, lines: number): readonly string[] {
  return site.namespace.kubectl("logs", nameCopyPod(site), "-c", containerName, `--tail=${lines}`);
}

async function showProgress(site: Site): Promise<void> {
  await site.lock.update();
  const { output } = await site.namespace.tools.attempt(logCommand(site, 1));
  const amount = /^progress: (.*)/.exec(output)?.[1];
  if (amount !== undefined) site.run.showAmount(amount);
}

/** Returns the failure that says why this pod, or a pod of this workload, hasn't started. */
export async function explainPending(site: Site, name: string): Promise<Failure> {
  const { namespace, settings } = site;
  const pending = (await namespace.list("persistentvolumeclaims"))
    .filter(({ status }) => status?.phase === "Pending")
    .map(({ metadata, spec }) => `  ${metadata.name} (${spec?.storageClassName ?? "no class"})`);

  const stem = name.replace(/-\d+$/, "");
  const { objects } = await namespace.tryList("events", "--field-selector=type=Warning");
  const warnings = objects.map(fieldsOf).flatMap(({ involvedObject, message }) => {
    const { kind, name: subject } = fieldsOf(involvedObject);
    const isRelevant = kind === "PersistentVolumeClaim" || `${subject}-`.startsWith(`${stem}-`);
    return isRelevant ? `${kind} ${subject}: ${message}` : [];
  });

  return new Failure(`${name} didn't start within ${settings.waitSeconds} seconds`, [
    ...warnings.slice(-5),
    ...(pending.length > 0 ? ["Check the storage class of these PVCs:", ...pending] : []),
    "To wait longer, set the environment variable WAIT to a number of seconds.",
  ]);
}

/** Waits for the end of the task, deletes the pod, and returns the result. Throws if the task has failed. */
async function finishPod(site: Site, guarded: readonly string[] = []): Promise<string> {
  const pod = await awaitPod(site, "terminated", guarded);
  const { reason = "evicted" } = fieldsOf(readState(pod).terminated);
  const { tools } = site.namespace;
  // An evicted pod has no log.
  const log =
    reason === "Completed"
      ? await tools.read(logCommand(site, 20))
      : (await tools.attempt(logCommand(site, 20))).output;
  await deletePod(site);
  site.run.showAmount("");

  const lines = log.split("\n").filter((line) => line !== "" && !line.startsWith("progress: "));
  const result = lines.flatMap((line) => /^result: (.*)/.exec(line)?.[1] ?? []).join("\n");
  if (reason === "Completed") return result;

  throw new Failure(
    result.replace(/\.$/, "") || `the pod that copies the data ended: ${reason}`,
    lines.filter((line) => !line.startsWith("result: ")),
  );
}

/** Deletes the pod that copies. Somebody else's pod of that name stays. */
export async function deletePod(site: Site): Promise<void> {
  const reference = `pod/${nameCopyPod(site)}`;
  const { metadata } = (await findObject(site, reference)) ?? {};
  if (metadata?.labels?.[copyLabel] === site.namespace.instance)
    await deleteObject(site, reference, { uid: metadata.uid });
}
