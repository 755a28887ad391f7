/** Rules about containers that do not run or do not work, whatever the cause. */
import { listed } from "../../text/lists.ts";
import { shellWord } from "../../text/shell.ts";
import { ago, hasRestarted, isCurrent, namesOf, precedesRestart, stateOf } from "../evidence.ts";
import type { LogEntry } from "../observations.ts";
import { apply, isKubernetes, logs, onEach, tool } from "../remedies.ts";
import { defineSystemRule, lineOf, message } from "../rule.ts";
import { isStore, isUnwell, type Member, nameOf, type System } from "../system.ts";

export const refusedContainer = defineSystemRule({
  code: "refused-container",
  severity: "error",
  mayBeEffect: true,
  summary: "the engine cannot start a container",
  symptoms: [
    "`OCI runtime create failed`",
    "`not a directory`",
    "`executable file not found`",
    "`could not select device driver`",
    "exit code 126, 127 or 128",
  ],
  why: "A mount, a device, a network or the command does not exist as the file describes it.",
  help:
    "Correct what the message names. If a mounted file was missing, the engine has created a folder " +
    "of that name: remove it.",
  source: "docs.docker.com/engine/containers/run, exit status",
  messages: { refused: message`${"who"} cannot be started` },
  check(system, report) {
    const isHandled = ({ error = "", reason = "" }: Member): boolean =>
      /already (?:allocated|in use)/.test(error) ||
      /^(?:Unschedulable|Evicted|CrashLoopBackOff)$/.test(reason);
    const all = system.members.filter(
      (one) => one.error && one.condition === "down" && !isHandled(one),
    );
    const [first] = all;
    if (first !== undefined)
      report("refused", {
        at: lineOf(first),
        seen: [first.error ?? ""],
        commands: apply(system),
        params: { who: namesOf(all) },
      });
  },
});

/** The exit codes of `docker stop` and `docker kill`. */
function wasStopped({ state, exitCode = 0, role, pod }: Member): boolean {
  return (
    state === "exited" && role !== "task" && pod === undefined && [0, 137, 143].includes(exitCode)
  );
}

/** The services, Deployments and StatefulSets of the cluster that have no container. */
function absentOf({ file, members, objects, at }: System): readonly string[] {
  const has = (name: string): boolean => members.some(({ service }) => service === name);
  if (objects !== undefined)
    return objects.workloads
      .filter(
        ({ name, wanted, createdAt }) =>
          !has(name) &&
          at - createdAt > 60 &&
          (wanted > 0 || /standalone$|etcd$|minio$|proxy$/.test(name)),
      )
      .map(({ name }) => name);
  // Compose creates all containers within seconds. A service that is new in the file is left to `unapplied-change`.
  if (members.length === 0 || members.some(({ createdAt }) => at - createdAt < 10)) return [];
  const stores = file?.stores.flatMap(({ workloads }) => workloads) ?? [];
  const needed = file?.workloads.filter(
    ({ name, product, count }) => count > 0 && (product === "milvus" || stores.includes(name)),
  );
  return (needed ?? []).map(({ name }) => name).filter((name) => !has(name));
}

export const stoppedContainer = defineSystemRule({
  code: "stopped-container",
  severity: "error",
  mayBeEffect: true,
  summary: "a part of the cluster is stopped, paused or missing",
  symptoms: [
    "exit code 0 or 143",
    "exit code 137 without `OOMKilled`",
    "nothing runs after a reboot",
  ],
  why: "Somebody stopped it, or the engine did when it shut down. Without a restart policy, a container stays down.",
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
      members.every((other) => !isStore(other) || other.condition === "ready") &&
      (one.log ?? []).some(
        (entry) => /lease|keepalive/.test(entry.text) && isCurrent(entry, one, system),
      );
    const stopped = members.filter((one) => wasStopped(one) && !hasCause(one));
    const absent = absentOf(system);
    const all = [...paused, ...stopped, ...unstarted];
    const names = [...new Set([...all.map(nameOf), ...absent])];
    if (names.length === 0) return;
    const wasKilled = stopped.some(({ exitCode }) => exitCode === 137);
    const start =
      apply(system).length > 0
        ? apply(system)
        : onEach(system, "start", [...stopped, ...unstarted]);
    report("stopped", {
      at: lineOf(all[0]) ?? system.file?.workloads.find(({ name }) => name === absent[0])?.at,
      seen: [
        ...all.slice(0, 5).map((one) => stateOf(one, system)),
        ...absent.map((name) => `${name} has no ${isKubernetes(system) ? "pod" : "container"}`),
      ],
      why: wasKilled
        ? "Exit code 137 means that it was killed: by hand, by a stop that took too long, or by a " +
          "machine that ran out of memory."
        : undefined,
      severity:
        absent.length === 0 && all.every(({ role }) => role === "other") ? "warning" : "error",
      help: isKubernetes(system) ? "Give it replicas again, or look at its events." : undefined,
      commands: isKubernetes(system)
        ? [`${tool(system)} get deployments,statefulsets`]
        : [...onEach(system, "unpause", paused), ...(names.length > paused.length ? start : [])],
      params: { who: listed(names), is: names.length === 1 ? "is" : "are" },
    });
  },
});

export const brokenHealthCheck = defineSystemRule({
  code: "broken-health-check",
  severity: "error",
  mayBeEffect: true,
  summary: "a health check or a probe fails for a reason of its own",
  symptoms: [
    "`dependency failed to start: container is unhealthy`",
    "`curl: not found`",
    "`Liveness probe failed`",
  ],
  why: "What waits for the container does not start, and Kubernetes restarts it.",
  help:
    "Correct the check's command or port, or give it more time. Some images of MinIO have no curl: " +
    "use `mc ready local`.",
  source: "docs.docker.com/reference/dockerfile/#healthcheck",
  messages: { failing: message`the health check of ${"who"} fails, although its program runs` },
  check(system, report) {
    const all = system.members.filter(
      ({ health, answer, healthOutput = "", etcd, pod, startedAt = 0 }) => {
        const works = answer?.isGood || (etcd?.hasLeader && etcd.alarms?.length === 0 && !answer);
        const isMissing = /not found|no such file/i.test(healthOutput);
        const isOverdue = health === "unhealthy" && (!pod || system.at - startedAt > 60);
        return isMissing ? health !== "healthy" : isOverdue && works;
      },
    );
    const [first] = all;
    if (first === undefined) return;
    const seen = [`its last check printed: ${first.healthOutput || "nothing"}`];
    report("failing", {
      at: lineOf(first, "healthcheck"),
      seen,
      commands: apply(system),
      params: { who: namesOf(all) },
    });
  },
});

/** The first error and the first crash. Without either, the last warning. */
function firstError(entries: readonly LogEntry[]): readonly string[] {
  const [error, fatal] = (["error", "fatal"] as const).map((level) =>
    entries.find((one) => one.level === level),
  );
  const shown = error || fatal ? [error, fatal] : [entries.at(-1)];
  return shown
    .flatMap((one) => one ?? [])
    .sort((one, other) => one.first - other.first)
    .map(({ text }) => text);
}

export const unknownFailure = defineSystemRule({
  code: "unknown-failure",
  severity: "error",
  mayBeEffect: true,
  summary: "a container fails, and no rule knows why",
  symptoms: ["`CrashLoopBackOff`", "exit code 1, 2, 134 or 139", "`unhealthy`"],
  why: "Other containers may fail only because this one does.",
  help: "Read its log around the first error. To ask for help, attach the file of `milvusc doctor --save FILE`.",
  source: "the container's own log",
  messages: { failed: message`${"who"} failed${"first"}, and no rule knows the cause` },
  check(system, report) {
    const current = (member: Member): readonly LogEntry[] =>
      (member.log ?? []).filter((one) => isCurrent(one, member, system));
    const failedAt = (member: Member): number =>
      current(member).find(({ level }) => level !== "warning")?.first ??
      member.endedAt ??
      system.at;
    const isStoreStarting = system.members.some(
      (one) => isStore(one) && one.condition === "starting",
    );
    const isStuck = ({ condition, pod, createdAt }: Member): boolean =>
      condition === "waiting" && pod !== undefined && system.at - createdAt > 900;
    const failed = system.members
      .filter((one) => one.reason !== "Evicted" && (isUnwell(one) || isStuck(one)))
      // Milvus may end, and be restarted, until its stores are up.
      .filter(({ role, state }) => !(role === "milvus" && isStoreStarting && state !== "exited"))
      // Milvus needs its stores, and not the other way round.
      .sort(
        (one, other) =>
          Number(isStore(other)) - Number(isStore(one)) ||
          Number(isStuck(one)) - Number(isStuck(other)) ||
          failedAt(one) - failedAt(other),
      );
    const [first, ...later] = failed;
    if (first === undefined) return;
    const errors = firstError(current(first));
    const lines =
      errors.length > 0
        ? ["its first error:", ...errors]
        : first.lastLines?.length
          ? ["its log has no error, and ends with:", ...first.lastLines]
          : [];
    const event = system.objects?.events.findLast(({ object }) => object === `Pod/${first.name}`);
    report("failed", {
      at: lineOf(first),
      seen: [
        stateOf(first, system),
        ...lines,
        ...(first.healthOutput ? [`its health check printed: ${first.healthOutput}`] : []),
        ...(event && !first.healthOutput ? [`its last event: ${event.message}`] : []),
        ...(later.length > 0 ? [`also not well: ${namesOf(later)}`] : []),
      ],
      // A console or a backup that fails does not stop Milvus.
      severity: failed.every(
        ({ role, pod }) =>
          (role === "other" && !/^balancer/.test(first.service)) || pod?.owner === "Job",
      )
        ? "warning"
        : "error",
      commands: [
        first.state === "created" && first.pod
          ? `${tool(system)} describe pod ${shellWord(first.name)}`
          : logs(system, first),
      ],
      params: { who: nameOf(first), first: later.length > 0 ? " first" : "" },
    });
  },
});

export const unexplainedRestart = defineSystemRule({
  code: "unexplained-restart",
  severity: "warning",
  mayBeEffect: true,
  summary: "a container crashed in the last 24 hours, and works again",
  symptoms: ["the count of restarts grows"],
  why: "What ended it may come back.",
  help: "Read its log before the restart.",
  source: "the container's own log",
  messages: { restarted: message`${"who"} was restarted ${"when"}, and no rule knows why` },
  check(system, report, earlier) {
    if (earlier.some(({ code }) => ["stalled-etcd", "out-of-memory", "full-disk"].includes(code)))
      return;
    // While a cluster starts for the first time, its parts may end until the others are up.
    const all = system.members.filter(
      (one) =>
        hasRestarted(one, system) &&
        one.condition === "ready" &&
        (one.startedAt ?? 0) - one.createdAt > 120,
    );
    const [first] = all.toSorted((one, other) => (one.endedAt ?? 0) - (other.endedAt ?? 0));
    if (first === undefined) return;
    const errors = firstError(
      (first.log ?? []).filter((one) => precedesRestart(one, first, system)),
    );
    report("restarted", {
      at: lineOf(first),
      seen: [
        stateOf(first, system),
        ...(errors.length > 0 ? ["before that, it logged:", ...errors] : []),
      ],
      commands: [logs(system, first)],
      params: { who: namesOf(all), when: ago(first.startedAt, system) },
    });
  },
});

export const repeatedError = defineSystemRule({
  code: "repeated-error",
  severity: "warning",
  mayBeEffect: true,
  summary: "a container is ready, but keeps logging an error that no rule knows",
  symptoms: ["requests fail or hang, while all containers are healthy"],
  why: "Health checks ask only whether a process has started.",
  help: "Read its log around this error.",
  source: "the container's own log",
  messages: { repeated: message`${"who"} keeps logging an error, and no rule knows the cause` },
  check(system, report) {
    for (const member of system.members.filter(({ condition }) => condition === "ready")) {
      const lasting = ({ level, count, last }: LogEntry): boolean =>
        level !== "warning" &&
        count >= 10 &&
        last > (member.readyAt ?? member.startedAt ?? 0) + 120;
      const entry = member.log?.find((one) => lasting(one) && isCurrent(one, member, system));
      if (entry === undefined) continue;
      report("repeated", {
        at: lineOf(member),
        seen: [
          `${entry.count} times, first ${ago(entry.first, system)}, last ${ago(entry.last, system)}:`,
          entry.text,
        ],
        commands: [logs(system, member)],
        params: { who: nameOf(member) },
      });
      return;
    }
  },
});
