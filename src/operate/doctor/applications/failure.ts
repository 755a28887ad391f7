/** Finds an application's latest error about Milvus, and what it says about the present. */

import type { Dial } from "../../../advice/yaml-rules/applications/dials.ts";
import type { ClientErrorKind } from "../../../catalog/clients/errors.ts";
import { findClientError, rankOf } from "../../../catalog/clients/match.ts";
import type { Workload } from "../../../view/view.ts";
import { startSeconds } from "../../cluster/condition.ts";
import type { Container, LogEntry } from "../../cluster/observations/observations.ts";
import type { System } from "../../cluster/system.ts";
import { findDial } from "./log.ts";
import { listFronts } from "./sides.ts";

export interface Failure {
  readonly kind: ClientErrorKind;
  /** The phrase from our table of errors that the log contained. */
  readonly phrase: string;
  readonly entry: LogEntry;
  /** The address that the client has named. */
  readonly dial: Dial | undefined;
  /**
   * - `fatal`: the application crashed, with this error as its last words.
   * - `repeating`: the error has repeated since Milvus came up, last within two minutes.
   * - `overcome`: it only failed to connect before Milvus came up, and has logged other lines since.
   * - `undecided`: the log does not show whether the application works now.
   */
  readonly standing: "fatal" | "repeating" | "overcome" | "undecided";
  /** It is a failure to connect, from before Milvus came up. */
  readonly isEarly: boolean;
}

/** What clients get while Milvus is down or starting. */
const outageKinds: readonly ClientErrorKind[] = ["starting", "unknown-host", "refused"];
const transientKinds: readonly ClientErrorKind[] = [
  ...outageKinds,
  "unreachable",
  "closed",
  "no-connection",
];

/** Java logs a failed lookup ten seconds before it gives up, and a program takes a while to exit. */
const attemptSeconds = 15;
/** A container that has just been restarted may not have failed again yet. */
const youngSeconds = 60;
/** A request that began before Milvus was ready can fail this much later. */
const requestSeconds = 30;
const recentSeconds = 120;

/** Whether it has ended by itself, with an error. 137 and 143 come from `stop`. */
export function hasCrashed({ state, exitCode = 0, wasOutOfMemory }: Container): boolean {
  if (state === "restarting") return true;
  return state === "exited" && (wasOutOfMemory === true || ![0, 137, 143].includes(exitCode));
}

export function isYoungAfterRestart({ restarts, startedAt = 0, state }: Container, now: number) {
  return restarts > 0 && state === "running" && now - startedAt < youngSeconds;
}

export function findFailure(
  container: Container,
  workload: Workload | undefined,
  system: System,
): Failure | undefined {
  const { log = [], startedAt = 0 } = container;
  // An engine notes the start after the first lines may have been printed, and Kubernetes gives whole seconds.
  const since = isYoungAfterRestart(container, system.at) ? system.at - 600 : startedAt - 1;
  const errors = log
    .filter(({ last }) => last >= since)
    .flatMap((entry) => {
      const match = findClientError(entry.text);
      return match ? { kind: match.kind, phrase: match.text, entry } : [];
    });

  const latest = Math.max(...errors.map(({ entry }) => entry.last));
  const attempt = errors.filter(({ entry }) => entry.last > latest - attemptSeconds);
  const [error] = attempt.toSorted((one, other) => rankOf(one.kind) - rankOf(other.kind));
  if (error === undefined) return undefined;

  const isEarly = (logged: LoggedError): boolean =>
    isBeforeMilvus(container, logged, workload, system);
  const timing = { isEarly: isEarly(error), areAllEarly: errors.every(isEarly) };
  const addresses = attempt.flatMap(({ entry }) => findDial(entry.text) ?? []);
  return {
    ...error,
    // Behind a proxy on localhost, gRPC's line names the proxy, and the SDK's line names Milvus.
    dial: addresses.at(-1),
    standing: standingOf(container, error, timing, system),
    isEarly: timing.isEarly,
  };
}

type LoggedError = Pick<Failure, "kind" | "entry">;

function startOfMilvus(system: System): number {
  return Math.max(...listFronts(system).map(({ startedAt = 0 }) => startedAt));
}

/** Returns the time from which clients must be able to connect. Only Kubernetes tells when Milvus became ready. */
export function findTimeOfReadiness(system: System): number {
  const readyAt = Math.max(...listFronts(system).map((front) => front.readyAt ?? 0));
  return readyAt > 0 ? readyAt + requestSeconds : startOfMilvus(system) + startSeconds;
}

function isBeforeMilvus(
  { restarts, createdAt, startedAt = 0 }: Container,
  { kind, entry }: LoggedError,
  workload: Workload | undefined,
  system: System,
): boolean {
  if (!transientKinds.includes(kind) || entry.last > findTimeOfReadiness(system)) return false;

  const fronts = listFronts(system);
  const ownStart = restarts > 0 ? createdAt : startedAt;
  const upAt = Math.max(...fronts.map(({ readyAt, startedAt = 0 }) => readyAt ?? startedAt));
  if (ownStart <= upAt || kind === "starting") return true;

  const hasWaited = workload?.waitsFor?.some(
    ({ workload: name, until }) =>
      until === "healthy" && fronts.some(({ service }) => service === name),
  );
  if (hasWaited || fronts.some(({ readyAt }) => readyAt !== undefined)) return false;
  // Compose starts both within seconds. For a later client, the vaguer kinds may well be a failed TLS handshake.
  return ownStart < upAt + 5 || outageKinds.includes(kind);
}

function standingOf(
  container: Container,
  { kind, entry }: LoggedError,
  { isEarly, areAllEarly }: { readonly isEarly: boolean; readonly areAllEarly: boolean },
  system: System,
): Failure["standing"] {
  const { state, startedAt = 0, endedAt = system.at, application } = container;
  const isLastWord = hasCrashed(container) && endedAt - entry.last < attemptSeconds;
  const hasEndedLastRun = isYoungAfterRestart(container, system.at) && entry.last < startedAt;
  // A restart policy gets an application past an early failure.
  if (state === "exited" ? isLastWord : !isEarly && (isLastWord || hasEndedLastRun)) return "fatal";

  // One failure is often logged on several lines at once.
  const hasRepeated = entry.last - entry.first > 1;
  const upAt = transientKinds.includes(kind) ? findTimeOfReadiness(system) : startOfMilvus(system);
  const isRecent = entry.last > upAt && system.at - entry.last < recentSeconds;
  if (state !== "exited" && hasRepeated && isRecent) return "repeating";

  // Later lines may be mere health checks, so they excuse no other error.
  const hasGoneOn =
    (application?.lastLineAt ?? 0) > Math.max(entry.last + 1, startOfMilvus(system));
  return areAllEarly && hasGoneOn ? "overcome" : "undecided";
}
