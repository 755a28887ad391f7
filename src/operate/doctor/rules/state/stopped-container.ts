import { listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { killedCode } from "../../../cluster/condition.ts";
import type { Objects } from "../../../cluster/observations/observations.ts";
import {
  isShutDown,
  isStore,
  isUnwell,
  type Member,
  milvusOf,
  quoteName,
  type System,
  stopText,
  stopTimeOf,
  wasStopped,
} from "../../../cluster/system.ts";
import { isCurrent, stateOf } from "../../evidence/evidence.ts";
import { isBeforeStreaming } from "../../evidence/health.ts";
import { contentsOf, isStartUnguarded, uncomparedStoresOf } from "../../evidence/missing.ts";
import { explainShutdown } from "../../evidence/startup.ts";
import { apply, isKubernetes, onEach, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { isUpRisky } from "../../safeguard.ts";

/** Whether a cluster of these containers needs the role. Installers and upgrades leave others at 0. */
function isNeeded(role: string, milvus: readonly Member[]): boolean {
  const has = (...roles: readonly string[]): boolean =>
    milvus.some(({ component }) => roles.includes(component));
  if (has(role, "standalone")) return false;
  if (role === "standalone") return milvus.length === 0;
  if (role === "streamingnode") return !milvus.some(isBeforeStreaming);
  if (role === "indexnode") return milvus.some(isBeforeStreaming);
  if (role === "mixcoord") return !has("rootcoord");
  if (/^(?:root|query|data)coord$/.test(role)) return !has("mixcoord");
  return ["proxy", "querynode", "datanode"].includes(role);
}

/** The Deployments and StatefulSets of the cluster that have no pod. None if the pods could not be listed. */
function withoutPodsOf(system: System): Objects["workloads"] {
  const { containers, members, objects, at } = system;
  if (containers === undefined) return [];
  return (objects?.workloads ?? []).filter(({ name, milvusRole, wanted, createdAt }) => {
    if (members.some(({ service }) => service === name)) return false;
    // Its pods are being created. The operator starts some Deployments at 0.
    if (at - createdAt <= 60) return false;
    if (wanted > 0) return true;
    if (milvusRole !== undefined) return isNeeded(milvusRole, milvusOf(system));
    return /(?:standalone|etcd|minio|silo|kafka|(?<!pulsar\w*-)proxy)$/.test(name);
  });
}

/** The services, Deployments and StatefulSets of the cluster that have no container. */
function absentOf(system: System): readonly string[] {
  const { file, members, objects } = system;
  const has = (name: string): boolean => members.some(({ service }) => service === name);
  if (objects !== undefined) return withoutPodsOf(system).map(({ name }) => name);
  if (members.length === 0) return [];
  // Any other service that is new in the file is left to `unapplied-change`.
  const stores = file?.stores.flatMap(({ workloads }) => workloads) ?? [];
  const needed = file?.workloads.filter(
    ({ name, product, count }) => count > 0 && (product === "milvus" || stores.includes(name)),
  );
  return (needed ?? []).map(({ name }) => name).filter((name) => !has(name));
}

/** Compose creates all containers within seconds, once it has all images. */
function mayBeCreating({ members, objects, machine, at }: System): boolean {
  return !objects && !machine?.absentImages && members.some(({ createdAt }) => at - createdAt < 10);
}

/** Whether Milvus was asked to stop. That is SIGTERM: it sends itself SIGINT when it has lost its session. */
function wasTerminated(member: Member): boolean {
  const signal = member.log?.findLast(({ text }) => text.includes(stopText));
  return stopTimeOf(member) !== undefined && !signal?.text.includes("signal=interrupt");
}

/** Returns the action that brings the containers back, without a full stop. */
function describeRestart(paused: number, total: number): string {
  if (paused === 0) return "Start the container again";
  if (paused < total) return "Unpause the paused containers and start the others again";
  return `Unpause the ${paused === 1 ? "container" : "containers"}`;
}

function helpFor(
  system: System,
  areStoresFirst: boolean,
  lacksImage: boolean,
  action: string,
): string {
  if (isKubernetes(system))
    return "Scale the workload back up, or check its events to see why it has no pods.";
  if (areStoresFirst)
    return (
      "Start only the data stores with the command below. Before you start Milvus, run `milvusc doctor` again, " +
      "so that it can check that etcd matches the object store."
    );
  if (lacksImage)
    return "Check the image's name and tag, pull or load the image, and start the cluster again.";
  if (system.copied.length > 0)
    return (
      `You've copied the data of ${listed(system.copied)} from the stopped container to a folder on the host, ` +
      "and your Compose file now mounts that folder. You can recreate the containers now."
    );
  if (isStartUnguarded(system) && contentsOf(system) === undefined)
    return (
      `${action}, unless you've replaced etcd's data. milvusc couldn't check that etcd matches ` +
      "the object store, and Milvus deletes any files that etcd doesn't list."
    );
  return `${action}.`;
}

/** Returns a hint that a logout may have stopped rootless Podman, if it is unknown whether lingering is enabled. */
function suspectLogout({ host, platform, machine }: System): string | undefined {
  const isLocal = machine?.listeners !== undefined;
  if (host !== undefined || platform.tool !== "podman" || !platform.isRootless || !isLocal)
    return undefined;
  return (
    "Either someone stopped the cluster, or its user logged out. Rootless Podman containers only survive a " +
    "logout if you run `sudo loginctl enable-linger USER`."
  );
}

export const stoppedContainer = defineSystemRule({
  code: "stopped-container",
  severity: "error",
  effect: "starts",
  mayBeEffect: true,
  summary: "part of the cluster is stopped, paused or missing",
  symptoms: [
    "exit code 0 or 143",
    "exit code 137 without `OOMKilled`",
    "nothing is running after a reboot",
  ],
  why:
    "A container stays stopped if someone stops it, " +
    "or if Docker or Podman shuts down and the container has no restart policy.",
  help: "Start the container again.",
  source: "docs.docker.com/engine/containers/start-containers-automatically",
  messages: { stopped: message`${"who"} ${"is"} not running` },
  check(system, report) {
    const { members, at } = system;
    const paused = members.filter(({ state }) => state === "paused");
    // Compose starts a service when those that it waits for are healthy.
    const isBusy = members.some(
      (one) => one.condition === "starting" || isUnwell(one) || at - (one.startedAt ?? 0) < 30,
    );
    const unstarted = members.filter(
      ({ condition, pod, createdAt }) =>
        condition === "waiting" && !pod && !isBusy && at - createdAt > 30,
    );
    // Some releases of Milvus end with exit code 0 when they lose etcd.
    const hasCause = (one: Member): boolean =>
      one.exitCode === 0 &&
      one.role === "milvus" &&
      members.every((other) => !isStore(other) || other.state === "running") &&
      !wasTerminated(one) &&
      (one.log ?? []).some(
        (entry) => /lease|keepalive/.test(entry.text) && isCurrent(entry, one, system),
      );
    // After a reset, the exit codes say nothing.
    const hostCause = explainShutdown(system);
    const stopped = members.filter((one) =>
      hostCause ? one.state === "exited" && one.role !== "task" : wasStopped(one) && !hasCause(one),
    );
    const absent = absentOf(system);
    const all = [...paused, ...stopped, ...unstarted];
    const names = [...new Set([...all.map(quoteName), ...absent.map((name) => `"${name}"`)])];
    if (names.length === 0) return;
    if (all.length === 0 && mayBeCreating(system))
      return report("stopped", {
        at: system.file?.workloads.find(({ name }) => name === absent[0])?.at,
        seen: absent.map((name) => `service "${name}" has no container`),
        severity: "warning",
        effect: "none",
        why: "Compose is either still creating the containers or has failed, for example while pulling an image.",
        help: "Check the output from Compose, and run `milvusc doctor` again in ten seconds.",
        params: { who: listed(names), is: names.length === 1 ? "is" : "are" },
      });
    const wasKilled = stopped.some(({ exitCode }) => exitCode === killedCode);
    const isNormal = isShutDown(system) && absent.length === 0 && hostCause === undefined;
    const stores = uncomparedStoresOf(system);
    const canApply =
      apply(system).length > 0 &&
      (absent.length > 0 || system.copied.length > 0 || !isUpRisky(system));
    const start =
      stores.length === 0 && canApply
        ? apply(system)
        : onEach(system, "start", stores.length > 0 ? stores : [...stopped, ...unstarted]);
    const pausedCount = new Set(paused.map(quoteName)).size;
    const action = describeRestart(pausedCount, names.length);
    const pauseCause =
      pausedCount === names.length
        ? "A paused container keeps its memory, but answers no requests until it's unpaused."
        : undefined;
    const images = absent.length > 0 ? (system.machine?.absentImages ?? []) : [];
    const scaling = withoutPodsOf(system)
      // A store needs the number of members that it had, which nothing here tells.
      .filter(({ wanted, milvusRole }) => wanted === 0 && milvusRole !== undefined)
      .map(({ kind, name }) =>
        toolStep(system, `scale ${kind.toLowerCase()} ${shellWord(name)} --replicas=1`, "starts"),
      );
    report("stopped", {
      at:
        serviceSpanOf(all[0]) ?? system.file?.workloads.find(({ name }) => name === absent[0])?.at,
      seen: [
        ...all.slice(0, 5).map((one) => stateOf(one, system)),
        ...absent.map((name) => `"${name}" has no ${isKubernetes(system) ? "pod" : "container"}`),
        ...images.map((image) => `image ${image} hasn't been pulled or loaded`),
      ],
      why:
        pauseCause ??
        hostCause ??
        (wasKilled && !isNormal
          ? "Exit code 137 means that the container was killed: manually, because it took too long to stop, or " +
            "because the host ran out of memory."
          : images.length > 0
            ? "Compose can't create a container without its image."
            : isNormal
              ? suspectLogout(system)
              : undefined),
      effect: stores.length > 0 ? "compares" : undefined,
      severity: isNormal
        ? "note"
        : absent.length === 0 && all.every(({ role }) => role === "other")
          ? "warning"
          : "error",
      help: helpFor(system, stores.length > 0, images.length > 0, action),
      commands: isKubernetes(system)
        ? [toolStep(system, "get deployments,statefulsets"), ...scaling]
        : [...onEach(system, "unpause", paused), ...(names.length > paused.length ? start : [])],
      params: { who: listed(names), is: names.length === 1 ? "is" : "are" },
    });
  },
});
