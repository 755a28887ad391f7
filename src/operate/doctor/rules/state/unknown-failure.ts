import { shellWord } from "../../../../base/text/shell.ts";
import { isLooping } from "../../../cluster/condition.ts";
import type { LogEntry } from "../../../cluster/observations/observations.ts";
import { isStore, isUnwell, type Member, quoteName } from "../../../cluster/system.ts";
import { isCurrent, namesOf, stateOf, tellingLines } from "../../evidence/evidence.ts";
import { logs, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { endedSilently, firstError, suspectMemory } from "./queries.ts";

const unrecognized =
  "The container's state and log don't match any problem that milvusc recognizes.";

export const unknownFailure = defineSystemRule({
  code: "unknown-failure",
  severity: "error",
  effect: "none",
  mayBeEffect: true,
  summary: "a container is failing for an unknown reason",
  symptoms: [
    "`CrashLoopBackOff`",
    "exit code 1, 2, 134 or 139",
    "`unhealthy`",
    "`dependency failed to start`, as in `dependency failed to start: container is unhealthy`",
  ],
  why: unrecognized,
  help:
    "Read the container's logs around the first error. If you ask for help, run `milvusc doctor --save FILE` " +
    "and attach that file.",
  source: "the container's own log",
  messages: {
    failed: message`${"who"} failed${"first"}, and milvusc couldn't identify the cause`,
    silent: message`${"who"} failed${"first"}, probably because it ran out of memory`,
  },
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
    const isStuck = ({ fault, pod }: Member): boolean =>
      fault?.kind === "unstarted" && pod !== undefined;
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
    const errors = firstError(current(first), first.lastLines);
    const lines =
      errors.length > 0
        ? ["the first error in its log is:", ...errors]
        : first.lastLines?.length
          ? ["its log has no errors, and ends with:", ...first.lastLines]
          : [];
    // A store says little, so its last words often name the cause.
    const lastWords =
      isStore(first) && errors.length > 0
        ? (first.lastLines ?? []).filter((line) => !errors.includes(line))
        : [];
    const event = system.objects?.events.findLast(({ object }) => object === `Pod/${first.name}`);
    const isSilent =
      errors.length === 0 &&
      isLooping(first, system.at) &&
      endedSilently(first, current(first), system);
    report(isSilent ? "silent" : "failed", {
      at: serviceSpanOf(first),
      seen: [
        stateOf(first, system),
        ...(first.health === "healthy" && first.pod?.unreadySince !== undefined
          ? [
              "it passes its probe, but its pod isn't Ready: check the other containers and readiness gates",
            ]
          : []),
        ...lines,
        ...(lastWords.length > 0 ? ["its log ends with:", ...lastWords] : []),
        ...tellingLines(
          system.members.filter((one) => isStore(one) && one.condition === "ready"),
          system,
        ),
        ...(first.healthOutput ? [`its health check printed: ${first.healthOutput}`] : []),
        ...(event && !first.healthOutput
          ? [`its last Kubernetes event was: ${event.message}`]
          : []),
        ...(later.length > 0 ? [`also failing: ${namesOf(later)}`] : []),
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
          ? toolStep(system, `describe pod ${shellWord(first.name)}`)
          : logs(system, first),
      ],
      ...(later.length > 0 && {
        why: `${unrecognized} The other containers may only be failing because this one is.`,
      }),
      ...(isSilent && suspectMemory(first)),
      params: { who: quoteName(first), first: later.length > 0 ? " first" : "" },
    });
  },
});
