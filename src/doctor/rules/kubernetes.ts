/** Rules about why Kubernetes does not run a pod. They read the status of pods and claims, and events. */
import { groupBy, listed } from "../../text/lists.ts";
import { shellWord } from "../../text/shell.ts";
import { ago, namesOf } from "../evidence.ts";
import type { Objects } from "../observations.ts";
import { onEach, tool } from "../remedies.ts";
import { defineSystemRule, lineOf, message } from "../rule.ts";
import type { Member, System } from "../system.ts";

/** How long a provisioner, an autoscaler or a controller may take before waiting for it is a fault. */
const patienceSeconds = 60;

function eventOf(
  { objects }: System,
  object: string,
  reason: RegExp,
): Objects["events"][number] | undefined {
  return objects?.events.findLast((one) => one.object === object && reason.test(one.reason));
}

/** The members with such a reason, grouped by what `keyOf` finds in Kubernetes' message. */
function withReason(
  { members }: System,
  reason: RegExp,
  keyOf: (member: Member) => string,
): readonly (readonly [Member, ...Member[]])[] {
  const all = members.filter((one) => one.condition !== "ready" && reason.test(one.reason ?? ""));
  return [...groupBy(all, keyOf).values()] as [Member, ...Member[]][];
}

export const pendingClaim = defineSystemRule({
  code: "pending-claim",
  severity: "error",
  summary: "a claim gets no volume",
  symptoms: ["a pod stays `Pending`", "`pod has unbound immediate PersistentVolumeClaims`"],
  why:
    "A pod does not start before its claims are bound. Often the cluster has no default storage " +
    "class, or not the one named.",
  help:
    "Name a storage class that the cluster has. A claim's class cannot change, so delete the pending " +
    "claims, which hold no data.",
  source: "milvus-io/milvus#28322",
  messages: { pending: message`no volume is provided for ${"claims"}` },
  check(system, report) {
    const pending = (system.objects?.claims ?? []).flatMap((claim) => {
      const user = system.members.find(({ mounts }) =>
        mounts.some(({ kind, source }) => kind === "claim" && source === claim.name),
      );
      const event = eventOf(
        system,
        `PersistentVolumeClaim/${claim.name}`,
        /ProvisioningFailed|FailedBinding/,
      );
      // With WaitForFirstConsumer, the claim waits for a pod that has no node for another reason.
      const isBlocked =
        user?.reason === "Unschedulable" &&
        !/PersistentVolumeClaim|persistent volume/i.test(user.error ?? "");
      const isLate =
        event !== undefined || (system.at - claim.createdAt > patienceSeconds && !isBlocked);
      return claim.phase !== "Bound" && user && isLate ? { ...claim, user, event } : [];
    });
    const [first] = pending;
    if (first === undefined) return;
    const mount = first.user.workload?.mounts.find(({ kind }) => kind === "claim");
    const storageClass = first.storageClass
      ? `the storage class ${first.storageClass}`
      : "no storage class";
    report("pending", {
      at: mount?.storageClass?.at ?? mount?.at ?? lineOf(first.user),
      seen: [
        `${first.name} was created ${ago(first.createdAt, system)} with ${storageClass}, and is ${first.phase}`,
        ...(first.event ? [first.event.message] : []),
      ],
      commands: [`${tool(system)} get storageclasses`],
      params: { claims: listed(pending.map(({ name }) => name)) },
    });
  },
});

export const unschedulablePod = defineSystemRule({
  code: "unschedulable-pod",
  severity: "error",
  summary: "a pod fits no node",
  symptoms: [
    "a pod stays `Pending`",
    "`Insufficient memory`",
    "`Insufficient cpu`",
    "`FailedScheduling`",
  ],
  why: "No node has what the pod requests, or its selectors, tolerations and affinities allow none.",
  help: "Lower the pod's requests, relax its placement, or add a node.",
  source: "kubernetes.io/docs/tasks/debug/debug-application/debug-pods",
  messages: { unplaced: message`no node has room for ${"who"}` },
  check(system, report) {
    for (const all of withReason(system, /^Unschedulable$/, ({ error = "" }) => error)) {
      const [{ error = "", workload, name, createdAt }] = all;
      if (/unbound .*PersistentVolumeClaims/.test(error)) continue;
      const isScalingUp =
        eventOf(system, `Pod/${name}`, /TriggeredScaleUp|Nominated/) && system.at - createdAt < 600;
      const resource = /Insufficient (memory|cpu)/.exec(error)?.[1] as "memory" | "cpu" | undefined;
      report("unplaced", {
        at:
          (resource && (workload?.requests[resource] ?? workload?.limits[resource])?.at) ??
          workload?.at,
        seen: [error],
        severity: isScalingUp ? "note" : "error",
        commands: [`${tool(system)} describe nodes`],
        params: { who: namesOf(all.filter(({ pod }) => !pod?.isInit)) },
      });
    }
  },
});

export const unpullableImage = defineSystemRule({
  code: "unpullable-image",
  severity: "error",
  summary: "a node cannot pull an image",
  symptoms: ["`ImagePullBackOff`", "`ErrImagePull`"],
  why: "The tag does not exist, the registry wants a login, or the node cannot reach the registry.",
  help: "Correct the image, add a pull secret, or copy the image to a registry that the nodes reach.",
  source: "kubernetes.io/docs/concepts/containers/images",
  messages: { unpulled: message`the image ${"image"} cannot be pulled` },
  check(system, report) {
    for (const all of withReason(
      system,
      /^(?:ErrImage|ImagePull|InvalidImage)/,
      ({ image }) => image,
    )) {
      const [{ name, image, reason, error, workload }] = all;
      const event = system.objects?.events.findLast(
        (one) => one.object === `Pod/${name}` && /^Failed to pull/.test(one.message),
      );
      const seen = [`${namesOf(all)}: ${reason}`, event?.message ?? error ?? ""];
      report("unpulled", { at: workload?.image?.at ?? workload?.at, seen, params: { image } });
    }
  },
});

export const absentSecret = defineSystemRule({
  code: "absent-secret",
  severity: "error",
  summary: "a Secret, a ConfigMap or one of their keys does not exist",
  symptoms: ["`CreateContainerConfigError`", '`secret "NAME" not found`', "`couldn't find key`"],
  why: "Kubernetes does not start a container before all that it refers to exists in its namespace.",
  help: "Create it in this namespace. The pods then start by themselves. The header of emitted files has the command.",
  source: "kubernetes.io/docs/concepts/configuration/secret",
  messages: { absent: message`${"what"} does not exist` },
  check(system, report) {
    const absent = system.members.flatMap((member) => {
      if (member.state !== "created") return [];
      const text =
        member.error ?? eventOf(system, `Pod/${member.name}`, /FailedMount/)?.message ?? "";
      const [, kind, name] = /(secret|configmap) "([^"]+)" not found/.exec(text) ?? [];
      const [, key, owner] = /couldn't find key (\S+) in (\w+ \S+)/.exec(text) ?? [];
      const what = kind
        ? `the ${kind === "secret" ? "Secret" : "ConfigMap"} ${name}`
        : key && `the key ${key} of the ${owner}`;
      return what ? { member, text, what, name: name ?? `/${key}` } : [];
    });
    for (const [what, all] of groupBy(absent, (one) => one.what)) {
      const [first] = all;
      const user = [...(first?.member.workload?.variables.values() ?? [])].find(
        ({ value }) => value.text.startsWith("<secret") && value.text.includes(first?.name ?? ""),
      );
      const seen = [`${namesOf(all.map(({ member }) => member))}: ${first?.text}`];
      report("absent", { at: user?.at ?? lineOf(first?.member), seen, params: { what } });
    }
  },
});

export const evictedPod = defineSystemRule({
  code: "evicted-pod",
  severity: "error",
  summary: "a node has evicted a pod",
  symptoms: [
    "`Evicted`",
    "`The node was low on resource`",
    "`ephemeral local storage usage exceeds`",
  ],
  why: "A node ends pods that exceed their limit of local storage, and any pod when its own memory or disk runs out.",
  help: "Raise the pod's request and limit for the resource that the message names, or free that resource on the node.",
  source: "kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction",
  messages: { evicted: message`${"who"} was evicted` },
  check(system, report) {
    // A StatefulSet replaces an evicted pod under the same name, so only the event tells.
    const evicted = system.members.flatMap((member) => {
      const event = eventOf(system, `Pod/${member.name}`, /^Evicted$/);
      const text = member.reason === "Evicted" ? member.error : event?.message;
      return text === undefined || member.pod?.isInit
        ? []
        : { member, text, last: event?.last ?? member.endedAt };
    });
    for (const [service, all] of groupBy(evicted, ({ member }) => member.service)) {
      const { member, text, last } = all.at(-1) as (typeof all)[number];
      const owner = system.objects?.workloads.find(({ name }) => name === service);
      const hasOtherFault = system.members.some(
        (one) => one.service === service && one.error !== undefined && one.reason !== "Evicted",
      );
      report("evicted", {
        at: lineOf(member),
        seen: [`${ago(last, system)}: ${text}`],
        severity: (owner && owner.ready >= owner.wanted) || hasOtherFault ? "warning" : "error",
        commands: onEach(
          system,
          "delete pod",
          all.flatMap((one) => (one.member.reason === "Evicted" ? one.member : [])),
        ),
        params: { who: namesOf(all.map((one) => one.member)) },
      });
    }
  },
});

export const refusedPod = defineSystemRule({
  code: "refused-pod",
  severity: "error",
  summary: "Kubernetes does not create a pod, or cannot prepare its volumes or its network",
  symptoms: [
    "`FailedCreate`",
    "`exceeded quota`",
    "`violates PodSecurity`",
    "a pod stays `ContainerCreating`",
    "`Multi-Attach error`",
  ],
  why: "A quota, a policy or a driver of the cluster stands in the way.",
  help: "Remove the obstacle that the message names. Kubernetes tries again by itself.",
  source: "kubernetes.io/docs/tasks/debug/debug-application/debug-pods",
  mayBeEffect: true,
  messages: { refused: message`Kubernetes cannot start ${"who"}` },
  check(system, report) {
    const { workloads = [], events = [] } = system.objects ?? {};
    const uncreated = workloads.flatMap(({ kind, name, wanted }) => {
      const pods = new Set(
        system.members.filter((one) => one.service === name).map((one) => one.name),
      );
      // A Deployment creates its pods through a ReplicaSet.
      const isOwn = (object: string): boolean =>
        object === `${kind}/${name}` || object.replace(/-\w+$/, "") === `ReplicaSet/${name}`;
      const event = events.findLast(
        ({ object, reason }) => reason === "FailedCreate" && isOwn(object),
      );
      return event && pods.size < wanted ? { who: name, event } : [];
    });
    const unprepared = system.members.flatMap(({ name, condition, createdAt }) => {
      const event = eventOf(
        system,
        `Pod/${name}`,
        /^Failed(?:Mount|AttachVolume|CreatePodSandBox)/,
      );
      return event &&
        condition === "waiting" &&
        system.at - Math.max(createdAt, event.last - 300) > patienceSeconds &&
        system.at - event.last < 300
        ? { who: name, event }
        : [];
    });
    const all = [...uncreated, ...unprepared];
    const event = all[0]?.event;
    if (event === undefined) return;
    const commands = [`${tool(system)} describe ${shellWord(event.object)}`];
    report("refused", {
      at: undefined,
      seen: [event.message],
      commands,
      params: { who: listed([...new Set(all.map(({ who }) => who))]) },
    });
  },
});

export const stuckRollout = defineSystemRule({
  code: "stuck-rollout",
  severity: "warning",
  summary: "both of the operator's Deployments for a role keep replicas",
  symptoms: ["the Milvus resource is never `Updated`", "`last deploy not scale to 0`"],
  why:
    "The operator moves query nodes from one Deployment to the other. Before 1.3.6, an autoscaler " +
    "keeps the old one alive.",
  help:
    "Upgrade the operator to 1.3.6 or later. Until then, delete the autoscaler of the old " +
    "Deployment, and scale it to 0 step by step.",
  source: "zilliztech/milvus-operator#416",
  messages: { both: message`${"names"} both keep replicas` },
  check(system, report) {
    const pairs = (system.objects?.workloads ?? []).filter(
      ({ name, wanted }) => wanted > 0 && /-milvus-\w+-[01]$/.test(name),
    );
    for (const pair of groupBy(pairs, ({ name }) => name.slice(0, -2)).values()) {
      const pods = system.members.filter(({ service }) =>
        pair.some(({ name }) => name === service),
      );
      // A rollout that makes progress has a young pod.
      if (pair.length < 2 || pods.some(({ createdAt }) => system.at - createdAt < 1800)) continue;
      report("both", {
        at: lineOf(pods[0]),
        seen: pair.map(({ name, wanted }) => `${name} wants ${wanted}`),
        commands: [`${tool(system)} get hpa`],
        params: { names: listed(pair.map(({ name }) => name)) },
      });
    }
  },
});
