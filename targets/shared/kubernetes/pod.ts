/** Parts of pods: probes, resources, placement, and the settings for the Pod Security level "restricted". */

import { noted, type Yaml } from "../../../src/compiler/artifact.ts";
import { hasChartDefaults, omissionsOf } from "../../../src/ir/own-values.ts";
import { formatBytes, formatCpu } from "../../../src/ir/quantity.ts";
import type { Check, Component, Health } from "../../../src/ir/schema.ts";
import { topologyKeys } from "../../../src/ir/target-settings.ts";
import type { Labels, Layout } from "./layout.ts";
import type { KubernetesSettings } from "./settings.ts";

/** Maximum period of readiness probes, so that traffic to a failed pod stops quickly. */
const readinessSeconds = 10;

/**
 * The startup probe waits as long as Docker would: the start period plus `retries` failures. Liveness and readiness use
 * different checks: a failed dependency should make a pod unready, but a restart would not help.
 */
export function probes(health: Health) {
  const { startSeconds, intervalSeconds, timeoutSeconds, retries } = health;
  const every = wholeSeconds(intervalSeconds);
  const timeout = wholeSeconds(timeoutSeconds);
  const often = Math.min(every, readinessSeconds);
  const { alive, ready } = differentChecks(health);
  // Commands may time out on a busy node although the component is healthy, so they get more retries.
  // Not so `otherReady`, which must soon take a member that hangs out of its Service.
  const isCommand = !health.otherReady && (ready.kind === "exec" || ready.kind === "shell");
  const probe = (check: Check, periodSeconds: number, failureThreshold: number) => ({
    ...probeHandler(check),
    periodSeconds,
    timeoutSeconds: health.isTimeoutSet ? timeout : Math.min(timeout, periodSeconds),
    failureThreshold,
  });
  return {
    startupProbe: probe(
      alive,
      often,
      Math.max(1, Math.ceil((startSeconds + retries * intervalSeconds) / often)),
    ),
    livenessProbe: probe(alive, every, retries),
    readinessProbe: probe(
      ready,
      often,
      isCommand || health.areRetriesSet || health.isTuned ? retries : Math.min(retries, 3),
    ),
  };
}

/** After this time without progress, Kubernetes marks the rollout of a Deployment as failed. */
const usualDeadlineSeconds = 600;

/**
 * Returns a deadline that covers the start, the scheduling and the pull. Undefined if the usual one does.
 * A new pod may also wait for the room of an old one, which takes up to `stopSeconds` to stop.
 */
export function progressDeadline(
  { startSeconds, retries, intervalSeconds }: Health,
  stopSeconds = 0,
): number | undefined {
  const longestStart = startSeconds + retries * intervalSeconds;
  const longestWait = Math.ceil(Math.max(longestStart, stopSeconds));
  return longestWait > usualDeadlineSeconds ? longestWait + usualDeadlineSeconds : undefined;
}

/** Separate checks for liveness and readiness, even if the component defines only one. */
function differentChecks({ alive, ready, otherReady, inside }: Health): {
  alive: Check;
  ready: Check;
} {
  if (otherReady) return { alive, ready: otherReady };
  if (JSON.stringify(probeHandler(alive)) !== JSON.stringify(probeHandler(ready)))
    return { alive, ready };
  if (ready.kind === "http") return { alive: { kind: "tcp", port: ready.port }, ready };
  return { alive, ready: inside };
}

function probeHandler(check: Check): Readonly<Record<string, Yaml>> {
  switch (check.kind) {
    case "exec":
      return { exec: { command: check.command } };
    case "shell":
      return { exec: { command: ["sh", "-c", check.line] } };
    case "http":
      return { httpGet: { path: check.path, port: check.port } };
    case "tcp":
      return { tcpSocket: { port: check.port } };
  }
}

/** Kubernetes requires whole seconds, at least 1. */
function wholeSeconds(seconds: number): number {
  return Math.max(1, Math.round(seconds));
}

export function quantities({ requirements }: Component) {
  const { cpu, memory, gpu } = requirements;
  return {
    requests: {
      cpu: formatQuantity(cpu.request, formatCpu),
      memory: formatQuantity(memory.request, formatBytes),
    },
    limits: {
      cpu: formatQuantity(cpu.limit, formatCpu),
      memory: formatQuantity(memory.limit, formatBytes),
    },
    // GPUs need only a limit: Kubernetes uses it as the request too.
    devices: gpu === undefined ? undefined : "count" in gpu ? gpu.count : gpu.devices.length,
  };
}

function formatQuantity(amount: number | undefined, format: (amount: number) => string) {
  return amount === undefined ? undefined : format(Math.max(1, Math.round(amount)));
}

/** Whether the component is a query, data, index or streaming node with GPUs. */
export function isGpuNode({ requirements, role }: Component): boolean {
  return requirements.gpu !== undefined && role.endsWith("node");
}

/** The update strategy for a pool whose GPUs are all in use, where a further pod would stay pending. */
export function fullPoolStrategy(component: Component, { choiceOf }: KubernetesSettings): Yaml {
  if (!isGpuNode(component) || choiceOf("spare-gpu") === "on") return undefined;
  return noted(
    { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 1, maxSurge: 0 } },
    { before: "Stops an old pod first, so that the new pod can use its GPUs." },
  );
}

/**
 * Spreads pods strictly (`DoNotSchedule`). With a soft constraint, two members could get their disks in the same zone.
 * Disks do not move, so those members would always fail together.
 */
export function spread(component: Component, matchLabels: Labels, layout: Layout): Yaml {
  const over = component.spread;
  if (over === undefined) return undefined;
  return [
    {
      maxSkew: 1,
      topologyKey: topologyKeys[over],
      whenUnsatisfiable: "DoNotSchedule",
      nodeTaintsPolicy: skipsTaintedNodes(component, layout) ? "Honor" : undefined,
      labelSelector: { matchLabels },
      matchLabelKeys: spreadsEachRevision(component, layout) ? ["pod-template-hash"] : undefined,
    },
  ];
}

/**
 * If the old pods of a rolling update count too, the new ones end up uneven. Only Deployments have both at once.
 * Imported values must render as they did.
 */
function spreadsEachRevision(
  { product, volumes }: Component,
  { deployment, target }: Layout,
): boolean {
  const isDeployment = product === "milvus" && !volumes.some(({ persistent }) => persistent);
  const isOmittedWithout = omissionsOf(deployment, target).some(
    ({ value }) => value.includes("DoNotSchedule") && !value.includes("matchLabelKeys"),
  );
  return isDeployment && !isOmittedWithout && !hasChartDefaults(deployment, target);
}

/**
 * A tainted node counts as an empty one, so the further pod of a rolling update would fit nowhere
 * (kubernetes/kubernetes#116118). A store needs no further pod, and its member should wait for a node that is only
 * tainted while it starts. But beside a tainted control plane, each other node then takes only one member.
 */
function skipsTaintedNodes(
  { volumes }: Component,
  { deployment, target, options }: Layout,
): boolean {
  if (options.choiceOf("tainted-nodes") === "skip") return true;

  // An `omit` quotes the constraint, so one that an earlier import wrote would no longer match.
  const isOmittedWithout = omissionsOf(deployment, target).some(
    ({ value }) => value.includes("DoNotSchedule") && !value.includes("nodeTaintsPolicy"),
  );
  return !isOmittedWithout && !volumes.some(({ persistent }) => persistent);
}

/** Runs pods with these labels on different nodes or in different zones if possible. */
export function podAntiAffinity(over: keyof typeof topologyKeys, matchLabels: Labels): Yaml {
  const podAffinityTerm = { labelSelector: { matchLabels }, topologyKey: topologyKeys[over] };
  return { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] };
}

/** Linters flag lower user IDs, because they may collide with users on the node. */
const highId = 10_000;

const groupsNote = { before: "The container needs this group to run the image's executables." };

/**
 * The group that owns the files of the image, for a pod that runs as another user. OpenShift runs each container in
 * group 0, and its constraint `restricted-v2` admits any further group (`supplementalGroups: RunAsAny`).
 */
export function imageGroups({ user }: Component): Yaml {
  return user === undefined || user.gid === 0 ? undefined : noted([user.gid], groupsNote);
}

export function podSecurity(component: Component, { assignedIds }: KubernetesSettings): Yaml {
  const { uid, gid, groups } = component.confinement;
  const seccompProfile = { type: "RuntimeDefault" };
  // OpenShift adds a user and an `fsGroup` from the range of the namespace.
  if (assignedIds)
    return {
      runAsNonRoot: true,
      fsGroupChangePolicy: "OnRootMismatch",
      supplementalGroups: imageGroups(component),
      seccompProfile,
    };
  return {
    runAsNonRoot: true,
    runAsUser: uid,
    runAsGroup: gid,
    fsGroup: gid,
    fsGroupChangePolicy: "OnRootMismatch",
    supplementalGroups: groups.length === 0 ? undefined : noted(groups, groupsNote),
    seccompProfile,
  };
}

/** Creates a container with the component's image and security context. */
export function container(
  { image, confinement }: Component,
  resources: Yaml,
  { name, command, args, env, ...others }: Readonly<Record<string, Yaml>>,
): Yaml {
  return {
    name,
    image,
    // Lets pods restart while the registry is down. This is safe because images are pinned.
    imagePullPolicy: "IfNotPresent",
    command,
    args,
    env,
    resources,
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ["ALL"] },
      readOnlyRootFilesystem: confinement.writable === undefined ? undefined : true,
    },
    ...others,
  };
}

interface Exemption {
  /** Name of the check in kube-score. */
  readonly score: string;
  /** Name of the check in kube-linter. */
  readonly linter?: string;
  readonly reason: string;
}

/** The kube-score and kube-linter checks to suppress for a component, each with a reason. */
export function exemptions(
  { confinement }: Component,
  { assignedIds }: KubernetesSettings,
): readonly Exemption[] {
  const { uid, gid, writable } = confinement;
  const found: Exemption[] = [];
  if (assignedIds || uid < highId || gid < highId)
    found.push({
      score: "container-security-context-user-group-id",
      reason: assignedIds
        ? "the platform assigns the IDs"
        : `the image is made for user ${uid} of group ${gid}`,
    });
  if (writable === undefined)
    found.push({
      score: "container-security-context-readonlyrootfilesystem",
      linter: "no-read-only-root-fs",
      reason: "milvusc doesn't know which folders this container writes to",
    });
  return found;
}

/** Annotations that suppress kube-score and kube-linter findings. */
export function exemptionAnnotations(all: readonly Exemption[]): Record<string, Yaml> | undefined {
  if (all.length === 0) return undefined;
  const annotations: Record<string, Yaml> = {
    "kube-score/ignore": noted(all.map(({ score }) => score).join(","), {
      before: all.map(({ reason }) => reason).join("; "),
    }),
  };
  for (const { linter, reason } of all)
    if (linter !== undefined) annotations[`ignore-check.kube-linter.io/${linter}`] = reason;
  return annotations;
}
