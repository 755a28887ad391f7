/** The fields of pods and of their templates that the checks and the wait read. */
import * as z from "zod/mini";
import { type Fields, fieldsOf } from "../../../../base/fields.ts";
import { parseQuantity } from "../../../../ir/quantity.ts";
import { toReplica } from "../../../cluster/components.ts";
import { type Condition, isCrash, isPullFailure } from "../../../cluster/condition.ts";
import { kinds } from "../../../cluster/kubernetes/kinds.ts";
import { conditionOf, type KubeObject, titleOf } from "../../../cluster/kubernetes/objects.ts";
import { containersOf } from "../../../cluster/kubernetes/pods.ts";
import type { Container as LiveContainer } from "../../../cluster/observations/observations.ts";
import { Failure } from "../../../cluster/tools.ts";

// A chart renders `null` for what it leaves empty.
const text = z.nullish(z.string());
const map = z.nullish(z.record(z.string(), z.unknown()));
const list = <T>(item: z.ZodMiniType<T>) =>
  z.pipe(
    z.nullish(z.array(item)),
    z.transform((items) => items ?? []),
  );

const container = z.object({
  name: z.string(),
  image: z.string(),
  imagePullPolicy: text,
  restartPolicy: text,
  resources: z.nullish(z.object({ requests: map, limits: map })),
  env: list(
    z.object({
      name: text,
      value: z.optional(z.unknown()),
      valueFrom: z.nullish(
        z.object({ secretKeyRef: z.nullish(z.object({ name: text, key: text })) }),
      ),
    }),
  ),
  envFrom: list(z.object({ secretRef: z.nullish(z.object({ name: text })) })),
});

const podSpec = z.object({
  containers: list(container),
  initContainers: list(container),
  nodeSelector: map,
  tolerations: list(
    z.object({ key: text, operator: text, value: z.optional(z.unknown()), effect: text }),
  ),
  serviceAccountName: text,
  priorityClassName: text,
  runtimeClassName: text,
  overhead: map,
  nodeName: text,
});

const state = z.optional(
  z.object({
    waiting: z.optional(z.object({ reason: text, message: text })),
    running: map,
    terminated: z.optional(z.object({ exitCode: z.number(), reason: text, message: text })),
  }),
);

const containerStatus = z.object({
  name: z.string(),
  ready: z.optional(z.boolean()),
  started: z.optional(z.boolean()),
  restartCount: z.number(),
  state,
  lastState: state,
});

const podStatus = z.object({
  initContainerStatuses: list(containerStatus),
  containerStatuses: list(containerStatus),
});

export type Container = z.infer<typeof container>;
export type PodSpec = z.infer<typeof podSpec>;
export type ContainerStatus = z.infer<typeof containerStatus>;

function parse<T>(schema: z.ZodMiniType<T>, value: unknown, object: KubeObject): T {
  const result = schema.safeParse(value ?? {});
  if (result.success) return result.data;
  throw new Failure(
    `${titleOf(object)} has an invalid field: ${result.error.issues[0]?.path.join(".")}`,
  );
}

/** Returns the pod template of a workload, a Job or a CronJob. */
export function findTemplate({ spec }: KubeObject): Fields {
  return fieldsOf(spec?.template ?? fieldsOf(fieldsOf(spec?.jobTemplate).spec).template);
}

/** Returns the `spec` of a pod, or that of the pods of a workload. */
export function parsePodSpec(object: KubeObject): PodSpec {
  return parse(podSpec, object.kind === "Pod" ? object.spec : findTemplate(object).spec, object);
}

/** Returns the containers of a pod or a workload, the init containers first. */
export function listContainers(object: KubeObject): readonly Container[] {
  const { initContainers, containers } = parsePodSpec(object);
  return [...initContainers, ...containers];
}

/** Returns the states of a pod's containers, the init containers first. */
export function listStatuses(pod: KubeObject): readonly ContainerStatus[] {
  const { initContainerStatuses, containerStatuses } = parse(podStatus, pod.status, pod);
  return [...initContainerStatuses, ...containerStatuses];
}

/** Returns the pods of a live workload. It goes by owners, because labels get copied. */
export function selectPods(
  workload: KubeObject,
  live: readonly KubeObject[],
): readonly KubeObject[] {
  const { name, uid } = workload.metadata;
  const isOwner = (owner: { kind: string; name: string; uid?: string }): boolean =>
    owner.kind === "ReplicaSet"
      ? workload.kind === "Deployment" && owner.name.replace(/-[^-]+$/, "") === name
      : owner.uid === uid;
  return live.filter(
    ({ kind, metadata }) => kind === "Pod" && metadata.ownerReferences?.some(isOwner),
  );
}

export function isReady(pod: KubeObject): boolean {
  return conditionOf(pod, "Ready")?.status === "True";
}

export function isTerminating({ metadata }: KubeObject): boolean {
  return metadata.deletionTimestamp !== undefined;
}

/** Returns the containers of a live pod that aren't ready, each with its condition. */
export function listUnready(
  pod: KubeObject,
  now: number,
): readonly { readonly container: LiveContainer; readonly condition: Condition }[] {
  return containersOf(kinds.pod.safeParse(pod).data ?? { metadata: pod.metadata }, now)
    .map((container) => toReplica(container, now))
    .filter(({ condition }) => condition.state !== "ready");
}

/** Returns whether no process of the pod serves: it has not started, or it has crashed and not come up since. */
export function isBroken(pod: KubeObject, now: number): boolean {
  const isCrashing = listUnready(pod, now).some(({ container, condition }) =>
    container.state === "running"
      ? isCrash(condition.fault) && container.pod?.isInStartup
      : container.endedAt !== undefined || container.exitCode !== undefined,
  );
  return !isReady(pod) && (pod.status?.phase === "Pending" || isCrashing);
}

/** Returns whether the container waits because its node cannot get the image. */
export function lacksImage({ state }: ContainerStatus): boolean {
  return isPullFailure(state?.waiting?.reason);
}

/** By keys such as `requests.memory`, in bytes, cores or pieces. */
export type Amounts = ReadonlyMap<string, number>;

/** Returns what the scheduler and a quota count for a pod. Init containers run in turn, unless they are sidecars. */
export function sumResources({ containers, initContainers, overhead }: PodSpec): Amounts {
  const isSidecar = ({ restartPolicy }: Container): boolean => restartPolicy === "Always";
  const stages = [
    [...containers, ...initContainers.filter(isSidecar)],
    ...initContainers.map((init, index) => [
      init,
      ...initContainers.slice(0, index).filter(isSidecar),
    ]),
  ];

  const peaks = new Map<string, number>();
  for (const stage of stages)
    for (const [key, same] of Map.groupBy(stage.flatMap(listResources), ([key]) => key)) {
      const amount = same.reduce((sum, [, each]) => sum + each, 0);
      peaks.set(key, Math.max(peaks.get(key) ?? 0, amount));
    }

  // The overhead of a RuntimeClass is no limit of its own.
  for (const [name, amount] of Object.entries(overhead ?? {}))
    for (const key of [`requests.${name}`, `limits.${name}`])
      if (key.startsWith("requests.") || peaks.has(key))
        peaks.set(key, (peaks.get(key) ?? 0) + parseAmount(amount));
  return peaks;
}

/** A limit is also the request, unless there is one. */
function listResources({ resources }: Container): readonly (readonly [string, number])[] {
  const { limits, requests } = resources ?? {};
  return Object.entries({ limits, requests: { ...limits, ...requests } }).flatMap(
    ([kind, amounts]) =>
      Object.entries(amounts ?? {}).map(
        ([name, amount]) => [`${kind}.${name}`, parseAmount(amount)] as const,
      ),
  );
}

/** Returns a quantity as a number, or 0 if there is none. */
export function parseAmount(quantity: unknown): number {
  return parseQuantity(quantity) ?? 0;
}

/** Returns an amount of this resource as Kubernetes would write it, rounded. */
export function formatResource(key: string, amount: number): string {
  const isBytes = /memory$|storage$|hugepages/.test(key);
  const [size, unit] = amount >= 2 ** 30 ? [2 ** 30, "Gi"] : [2 ** 20, "Mi"];
  return isBytes
    ? `${Number((amount / size).toFixed(2))}${unit}`
    : String(Number(amount.toFixed(3)));
}
