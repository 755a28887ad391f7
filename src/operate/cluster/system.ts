/** `System`: observations and views put together, as the doctor's rules read them. */

import { once } from "../../base/text/once.ts";
import { withoutGroup } from "../../catalog/milvus/groups.ts";
import { productOf } from "../../catalog/products.ts";
import { groupVariable } from "../../ir/groups.ts";
import { identify, roleOf } from "../../view/cluster/commands.ts";
import { labelOf } from "../../view/groups.ts";
import { known } from "../../view/value.ts";
import type { Store, View, Workload } from "../../view/view.ts";
import {
  type Condition,
  conditionOf,
  endedOnRequest,
  type Fault,
  isLooping,
  killedCode,
  terminatedCode,
} from "./condition.ts";
import type { Container, Observations } from "./observations/observations.ts";

export interface System extends Observations {
  /** What the files deploy. */
  readonly file: View | undefined;
  /** What the containers are, on Docker and Podman. */
  readonly running: View | undefined;
  /** The containers of the cluster. */
  readonly members: readonly Member[];
  /** The other containers of the project. */
  readonly neighbours: readonly Container[];
  /** The stopped services whose data the user has copied out, and whose new containers would mount the copy. */
  readonly copied: readonly string[];
}

export interface Member extends Container {
  readonly product: string | undefined;
  readonly component: string;
  /** `other` is a console or a balancer. */
  readonly role: "milvus" | Store["kind"] | "task" | "other";
  /** Its part of the files. */
  readonly workload: Workload | undefined;
  readonly condition: Condition["state"];
  readonly fault: Fault | undefined;
}

/** A command can hold the whole script of the data check, so each container is searched only once. */
export const identityOf = once(identifyContainer);

function identifyContainer({
  service,
  image,
  command,
  pod,
}: Container): Pick<Member, "product" | "component" | "role"> {
  const isTask =
    pod?.isInit === true ||
    pod?.owner === "Job" ||
    /^(?:data-check|backup$)|-(?:init|owner)(?:-\d+)?$/.test(withoutGroup(service));
  const words = command.map((word) => known(word));
  const { product, component } = identify(service, { image: known(image), command: words });
  if (isTask) return { product: undefined, component: service, role: "task" };
  // People also use Milvus' image for `sleep` or `curl`.
  const isOtherUse =
    words.length > 0 && !roleOf(words) && !/\.sh\b|\/milvus\//.test(command.join(" "));
  if (product === "milvus" && isOtherUse)
    return { product: undefined, component: service, role: "other" };
  if (product === "milvus") return { product, component, role: "milvus" };
  const kind = product === "zookeeper" ? "queue" : productOf(product ?? "")?.kind;
  const isStore = kind === "metadata" || kind === "objects" || kind === "queue";
  return { product, component, role: isStore ? kind : "other" };
}

export function systemOf(
  seen: Observations,
  file: View | undefined,
  running: View | undefined,
  copied: readonly string[] = [],
): System {
  const names = new Set(
    [file, running].flatMap((view) => view?.workloads.map(({ name }) => name) ?? []),
  );
  const all = seen.containers ?? [];
  const isMember = (one: Container): boolean => one.pod !== undefined || names.has(one.service);
  const members = all.filter(isMember).map((container): Member => {
    const identity = identityOf(container);
    const candidates = file?.workloads.filter(({ name, component }) =>
      container.pod === undefined ? name === container.service : component === identity.component,
    );
    const workload =
      candidates?.find((one) => labelOf(one) === container.variables[groupVariable]) ??
      candidates?.[0];
    const role = workload?.isTask ? "task" : identity.role;
    const { state: condition, fault } = conditionOf(container, role === "task", seen.at);
    const log = logOf(container, seen.at);
    return { ...container, ...identity, role, workload, condition, fault, log };
  });
  return {
    ...seen,
    file,
    running,
    members,
    copied,
    neighbours: all.filter((one) => !isMember(one)),
  };
}

/** What Milvus logs when it is asked to stop. */
export const stopText = "Get signal to exit";

function logOf(container: Container, now: number): Container["log"] {
  const { log, lastLines, state } = container;
  const stoppedAt = stopTimeOf(container) ?? Infinity;
  return log?.flatMap((entry) => {
    // While Milvus shuts down, its roles lose each other and their stores.
    if (entry.first > stoppedAt) return [];
    if (!entry.text.startsWith("data check: waiting for")) return entry;
    // The data check says once what it waits for. That holds until it logs something else.
    return state === "running" && entry.text === lastLines?.at(-1) ? { ...entry, last: now } : [];
  });
}

/** When a Milvus that has ended was asked to stop. */
export function stopTimeOf({ log, state, startedAt = 0 }: Container): number | undefined {
  if (state !== "exited") return undefined;
  return log?.findLast(({ text, last }) => text.includes(stopText) && last > startedAt)?.last;
}

export function isStore({ role }: Pick<Member, "role">): boolean {
  return role === "metadata" || role === "objects" || role === "queue";
}

/** Whether Milvus connects to this part of a store. It does not to the helpers of a queue. */
export function isDialled({ component }: Pick<Member, "component">): boolean {
  return !/zookeeper|bookie|autorecovery|pulsar-proxy/.test(component);
}

export function servesClients({ role, component }: Pick<Member, "role" | "component">): boolean {
  return role === "milvus" && (component === "standalone" || component === "proxy");
}

export function isBalancer({ component }: Pick<Member, "component">): boolean {
  return component.startsWith("balancer");
}

/** Whether it has the root coordinator, which keeps the quotas and the clock. */
export function isCoordinator({ role, component }: Pick<Member, "role" | "component">): boolean {
  return role === "milvus" && /^(?:standalone|mixcoord|rootcoord)$/.test(component);
}

/** Whether it is a role that assigns or writes the channels of the write-ahead log. */
export function hasChannels({ role, component }: Pick<Member, "role" | "component">): boolean {
  return (
    role === "milvus" &&
    /^(?:standalone|mixcoord|rootcoord|datacoord|streamingnode)$/.test(component)
  );
}

/** Whether it ended because of `docker stop` or `docker kill`. Milvus may crash while it shuts down. */
export function wasStopped(member: Member): boolean {
  const { role, pod, wasOutOfMemory } = member;
  if (role === "task" || pod !== undefined || wasOutOfMemory) return false;
  return endedOnRequest(member) || stopTimeOf(member) !== undefined;
}

/** Whether the whole cluster was shut down, as by `docker compose stop`. */
export function isShutDown({ members }: System): boolean {
  const all = members.filter((one) => one.role === "milvus" || isStore(one));
  const wasAsked = (one: Member): boolean =>
    stopTimeOf(one) !== undefined ||
    (one.exitCode !== killedCode && (isStore(one) || one.exitCode === terminatedCode));
  return all.every(wasStopped) && all.some(wasAsked);
}

export function isUnwell({ condition }: Member): boolean {
  return condition === "failing" || condition === "down";
}

/** Whether a store has ended by itself, once or again and again. What Milvus logs is then an effect. */
export function hasCrashedStore({ members, at }: System): boolean {
  return members.filter(isStore).some((store) => {
    if (!isUnwell(store) || store.reason === "Evicted") return false;
    if (store.state === "exited") return !wasStopped(store);
    return store.state === "restarting" || (store.state === "running" && isLooping(store, at));
  });
}

export function milvusOf({ members }: System): readonly Member[] {
  return members.filter(({ role }) => role === "milvus");
}

/** Whether a Milvus exists, and all its containers answer. */
export function isServing(system: System): boolean {
  const all = milvusOf(system);
  return all.length > 0 && all.every(({ condition }) => condition === "ready");
}

export function storeOf(view: View | undefined, kind: Store["kind"]): Store | undefined {
  return view?.stores.find((one) => one.kind === kind);
}

/** What messages call a container: its service, or on Kubernetes its pod. */
export function nameOf({ pod, name, service }: Container): string {
  if (pod === undefined) return service;
  return pod.isInit ? `${name} (${pod.container})` : name;
}

/** Returns the name for use in a sentence. A service's name is quoted, because it could be read as a word. */
export function quoteName(container: Container): string {
  return container.pod === undefined ? `"${container.service}"` : nameOf(container);
}
