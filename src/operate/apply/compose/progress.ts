/** Tells which services are ready, and why the others wait. */

import { listed } from "../../../base/text/lists.ts";
import type { Workload } from "../../../view/view.ts";
import {
  type Crash,
  conditionOf,
  describeCrash,
  describeFault,
  isCrash,
} from "../../cluster/condition.ts";
import type { EngineContainer } from "../../cluster/docker/project.ts";
import { identityOf } from "../../cluster/system.ts";
import { chooseRole } from "../breakdown.ts";
import type { Cause, Progress, Unready } from "../installer.ts";

/** Returns whether a service has all its containers, and they run or have done their task. */
export function isStarted(
  { name, count, isTask }: Workload,
  containers: readonly EngineContainer[],
): boolean {
  // A container that crashes goes back and forth between two states, and the plan must be the same in both.
  const started = containers.filter(
    ({ service, state, exitCode }) =>
      service === name &&
      (isTask
        ? state === "exited" && exitCode === 0
        : state === "running" || state === "restarting"),
  );
  return started.length >= count;
}

/** `isStarted` decides whether a container may have exited. */
function isWell(container: EngineContainer, now: number): boolean {
  return container.state === "exited" || conditionOf(container, false, now).state === "ready";
}

/** A service has no container for a moment while Compose replaces it. */
function describeUnready(
  { name, isTask, product, component }: Workload,
  containers: readonly EngineContainer[],
  now: number,
): Unready {
  const [first] = containers;
  const assumed = { component, role: product === "milvus" ? "milvus" : "other" } as const;
  return {
    name,
    role: isTask ? "task" : chooseRole(first ? identityOf(first) : assumed),
    isDown: !containers.some((container) => conditionOf(container, false, now).state === "ready"),
  };
}

export class Watch {
  readonly #services: readonly Workload[];
  readonly #earlier: readonly EngineContainer[];
  readonly #readLog: (container: EngineContainer) => Promise<readonly string[]>;
  /** By ID: why a container last ended. The engine forgets that at each restart. */
  readonly #ends = new Map<string, Crash>();
  /** The IDs of containers that were seen to end without an error. */
  readonly #finished = new Set<string>();

  /** `earlier` are the containers that the steps replace or start. Their old faults are no news. */
  constructor(
    services: readonly Workload[],
    earlier: readonly EngineContainer[],
    readLog: (container: EngineContainer) => Promise<readonly string[]>,
  ) {
    this.#services = services;
    this.#earlier = earlier;
    this.#readLog = readLog;
  }

  /** Returns the progress that these containers show at the time `now`, in seconds. */
  assess(containers: readonly EngineContainer[], now: number): Progress {
    for (const container of containers)
      if (container.state === "exited" && container.exitCode === 0 && !this.#isOld(container))
        this.#finished.add(container.raw.Id);

    const select = (name: string) => containers.filter(({ service }) => service === name);
    // Each further `up` runs the tasks again, which must not excuse a crash of the service that waits for them.
    const isRepeatedTask = ({ name, isTask }: Workload): boolean =>
      isTask === true &&
      select(name).some(({ raw, state }) => state === "running" && this.#finished.has(raw.Id));
    const isReady = (service: Workload): boolean =>
      isRepeatedTask(service) ||
      (isStarted(service, containers) &&
        select(service.name).every((container) => isWell(container, now)));
    const unready = this.#services.filter((service) => !isReady(service));
    const waiting = unready.map(({ name }) => name);

    const causes = unready.flatMap(({ name, waitsFor = [] }): readonly Cause[] => {
      const own = select(name).filter((container) => !this.#isOld(container));
      const awaited = waitsFor
        .map(({ workload }) => workload)
        .filter((other) => waiting.includes(other));
      const [fault] = own.flatMap((container) => this.#findFault(container, now) ?? []);
      if (fault !== undefined) return [{ component: name, ...fault }];

      if (own.some(({ health }) => health === "starting"))
        return [{ component: name, reason: "running, but not ready yet" }];
      const needed = waitsFor.map(({ workload }) => workload);
      return awaited.length > 0
        ? [{ component: name, reason: `will start after ${listed(needed)}` }]
        : [];
    });
    return {
      ready: this.#services.filter(isReady).map(({ name }) => name),
      waiting,
      unready: unready.map((service) => describeUnready(service, select(service.name), now)),
      causes,
      steps: [],
    };
  }

  #isOld({ raw, startedAt }: EngineContainer): boolean {
    const earlier = this.#earlier.find((container) => container.raw.Id === raw.Id);
    const wasStopped = earlier?.state === "exited" || earlier?.state === "created";
    return earlier !== undefined && (!wasStopped || earlier.startedAt === startedAt);
  }

  #findFault(container: EngineContainer, now: number): Omit<Cause, "component"> | undefined {
    const { raw, state, exitCode, restartPolicy } = container;
    const { fault, state: condition } = conditionOf(container, false, now);
    const readLog = (): Promise<readonly string[]> => this.#readLog(container);
    if (fault?.kind === "refused-start")
      return { reason: fault.detail, fault, isPermanent: state !== "restarting" };
    if (fault?.kind === "paused")
      return { reason: "its container is paused", fault, isPermanent: true };

    // With a restart policy, `exited` means that Compose has stopped the container, and will start it again.
    if (state === "exited") {
      const crash = describeCrash(container, now);
      return exitCode && restartPolicy === "no"
        ? { reason: describeFault(crash), fault: crash, readLog, staysDown: true }
        : undefined;
    }

    if (fault?.kind === "unready") return { reason: "its health check is failing", fault, readLog };
    if (!isCrash(fault)) return undefined;

    if (state === "restarting") this.#ends.set(raw.Id, fault);
    const crash = {
      ...(this.#ends.get(raw.Id) ?? fault),
      exits: fault.exits,
      isLoop: fault.isLoop,
    };

    return {
      reason: describeFault(crash),
      fault: crash,
      readLog,
      isFirstCrash: crash.exits === 1 && condition !== "failing",
      replica: raw.Id,
      createdAt: container.createdAt,
    };
  }
}
