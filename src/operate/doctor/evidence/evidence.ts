/** Finds signatures in logs, tells the present from the past, and words what was seen. */

import { counted, listed } from "../../../base/text/lists.ts";
import { type Signature, signatures } from "../../../catalog/signatures.ts";
import { isLooping, rememberedSeconds } from "../../cluster/condition.ts";
import type { Container, LogEntry } from "../../cluster/observations/observations.ts";
import {
  hasCrashedStore,
  isStore,
  type Member,
  quoteName,
  type System,
} from "../../cluster/system.ts";
import { isFailure } from "../logs.ts";
import { servesRequests } from "./requests.ts";

export interface Sighting {
  readonly member: Member;
  readonly entry: LogEntry;
  readonly signature: Signature;
}

/** A cause is logged at most this many seconds before the failure. */
const leadSeconds = 300;
/** A container that is ready must have logged a fault this recently. */
const freshSeconds = 60;
/** The same, while the doctor's requests work. A fault that they do not touch is retried, and so logged again soon. */
const freshSecondsWhileServing = 15;

export function hasSignature(
  text: string | undefined,
  code: string,
  from: Signature["from"],
): boolean {
  return signatures.some(
    (one) => one.code === code && one.from === from && contains(text ?? "", one),
  );
}

function contains(text: string, signature: Signature): boolean {
  return text.toLowerCase().includes(signature.text.toLowerCase());
}

/** The signatures of a code, however long ago they were logged. */
export function sightings(system: System, code: string): readonly Sighting[] {
  const own = signatures.filter((one) => one.code === code);
  const members = hasCrashedStore(system) ? system.members.filter(isStore) : system.members;
  return members.flatMap((member) => {
    const { role } = member;
    const fitting = own.filter(({ from }) => {
      if (from === "server") return role !== "other";
      return from === "milvus"
        ? role === "milvus" || role === "task"
        : from === "etcd" && role === "metadata";
    });
    return (member.log ?? []).flatMap((entry) => {
      const signature = fitting.find((one) => contains(entry.text, one));
      return signature === undefined ? [] : { member, entry, signature };
    });
  });
}

/** The signatures of a code that describe the present. */
export function logged(system: System, code: string): readonly Sighting[] {
  return sightings(system, code).filter(({ member, entry }) => isCurrent(entry, member, system));
}

/** Like `logged`, for texts that a Milvus that works may log too. */
export function loggedByUnready(system: System, code: string): readonly Sighting[] {
  return logged(system, code).filter(({ member }) => member.condition !== "ready");
}

/** The signatures of a code that a container has logged since its start, however long ago, and is not ready after. */
export function loggedByStuck(system: System, code: string): readonly Sighting[] {
  return sightings(system, code).filter(
    ({ member: { state, condition, startedAt = 0 }, entry }) =>
      state === "running" && condition !== "ready" && entry.last > startedAt,
  );
}

/** The signatures of a code that a container logged just before it ended and was started again. */
export function loggedBeforeRestart(system: System, code: string): readonly Sighting[] {
  return sightings(system, code).filter(({ member, entry }) =>
    precedesRestart(entry, member, system),
  );
}

export function hasRestarted(
  { restarts, startedAt = 0, state }: Container,
  { at }: System,
): boolean {
  return restarts > 0 && state === "running" && at - startedAt < rememberedSeconds;
}

export function precedesRestart({ last }: LogEntry, member: Member, system: System): boolean {
  const { startedAt = 0, endedAt = startedAt } = member;
  return hasRestarted(member, system) && last <= startedAt && last > endedAt - leadSeconds;
}

export function isCurrent({ last }: LogEntry, member: Member, system: System): boolean {
  const { at, members } = system;
  const { condition, state, log = [], startedAt = 0, endedAt = at } = member;
  // An engine notes the start after the first lines may have been printed, and Kubernetes gives whole seconds.
  const ownStart = startedAt - 1;
  if (state !== "running") return last >= Math.max(ownStart, endedAt - leadSeconds);
  // A store that has started since may have been repaired.
  const storeStarts = members.map(
    (one) => (isStore(one) && one.condition === "ready" && one.startedAt) || 0,
  );
  if (last < Math.max(...storeStarts)) return false;
  const fresh = servesRequests(system) ? freshSecondsWhileServing : freshSeconds;
  if (condition === "ready") return last >= Math.max(ownStart, at - fresh);
  if (isLooping(member, at)) return last >= Math.min(ownStart, endedAt) - leadSeconds;
  return last >= Math.max(ownStart, ...log.map((one) => one.last - leadSeconds));
}

/** Who logged it how often, and the latest line itself. */
export function describe(found: readonly Sighting[], system: System): readonly string[] {
  const [same] = [...Map.groupBy(found, ({ signature }) => signature).values()];
  if (same === undefined) return [];
  const latest = same.reduce((one, other) => (other.entry.last > one.entry.last ? other : one));
  const count = same.reduce((sum, { entry }) => sum + entry.count, 0);
  const who = namesOf(same.map(({ member }) => member));
  const times = count === 1 ? "" : ` ${count} times, most recently`;
  const text = latest.signature.text.replace(/^: |[:' ]+$/g, "");
  return [`${who} logged "${text}"${times} ${ago(latest.entry.last, system)}:`, latest.entry.text];
}

/** The failures that these containers log most often now, for a fault that no signature explains. */
export function tellingLines(members: readonly Member[], system: System): readonly string[] {
  const failures = members
    .flatMap((member) =>
      (member.log ?? [])
        .filter((entry) => isFailure(entry) && isCurrent(entry, member, system))
        .map((entry) => ({ member, entry })),
    )
    .sort((one, other) => other.entry.count - one.entry.count);
  return quoted(failures.slice(0, 3), system);
}

/** Each line of a log, after who logged it how often. */
export function quoted(
  found: readonly Pick<Sighting, "member" | "entry">[],
  system: System,
): readonly string[] {
  return found.flatMap(({ member, entry: { count, last, text } }) => [
    `${quoteName(member)} logged this${count === 1 ? "" : ` ${count} times, most recently`} ${ago(last, system)}:`,
    text,
  ]);
}

export function namesOf(containers: readonly Container[]): string {
  const names = [...new Set(containers.map(quoteName))];
  return listed(names.length > 4 ? [...names.slice(0, 3), `${names.length - 3} more`] : names);
}

export function ago(time: number | undefined, { at }: Pick<System, "at">): string {
  return `${formatPeriod(Math.max(0, at - (time ?? at)))} ago`;
}

/** Returns a rough time, such as `3 hours`. */
export function formatPeriod(seconds: number): string {
  const units = [
    ["day", 86_400],
    ["hour", 3600],
    ["minute", 60],
  ] as const;
  const [unit, length] = units.find(([, one]) => seconds >= 2 * one) ?? ["second", 1];
  return counted(Math.round(seconds / length), unit);
}

/** Such as `standalone ended with exit code 137 5 seconds ago, and was restarted 3 times`. */
export function stateOf(member: Member, system: System): string {
  const { state, exitCode, restarts, condition, answer } = member;
  const name = quoteName(member);
  const again = restarts === 0 ? "" : ` and has restarted ${counted(restarts, "time")}`;
  if (state === "created") return `${name} has never started`;
  if (state === "paused") return `${name} is paused`;
  if (state !== "running")
    return `${name} exited ${ago(member.endedAt, system)} with code ${exitCode}${again}`;
  const says = answer?.isGood === false ? ` (${answer.text})` : "";
  const how = condition === "ready" ? "is ready" : `isn't ready${says}`;
  const before = restarts === 0 ? "" : ` after ${counted(restarts, "restart")}`;
  return `${name} started ${ago(member.startedAt, system)}${before} and ${how}`;
}
