/** Observations → findings. This is pure, so saved observations give the same report on any machine. */

import { type Diagnostic, hasErrors } from "../../base/diagnostics/diagnostic.ts";
import { counted, uniqueBy } from "../../base/text/lists.ts";
import { currentText } from "../../view/value.ts";
import { addressOf } from "../cluster/address.ts";
import { runningView } from "../cluster/docker/running-view.ts";
import { givenOf, readFileView } from "../cluster/files.ts";
import type { Observations } from "../cluster/observations/observations.ts";
import { skipped, subject } from "../cluster/observations/skipped-checks.ts";
import { subjectOf } from "../cluster/subject.ts";
import { isShutDown, nameOf, type System, servesClients, systemOf } from "../cluster/system.ts";
import { listApplications } from "./applications/judge.ts";
import type { Check, Diagnosis } from "./diagnosis.ts";
import { describeAccess } from "./evidence/access.ts";
import { hasTls } from "./evidence/address.ts";
import { withCopies } from "./evidence/copies.ts";
import { flushGaps } from "./evidence/flush.ts";
import { describeSkipped, listGaps } from "./evidence/gaps.ts";
import { healingGaps } from "./evidence/healing.ts";
import { checksOf } from "./evidence/health.ts";
import { collectionGaps, listCollections } from "./evidence/loaded-copies.ts";
import { comparisonGaps } from "./evidence/missing.ts";
import { listRoom } from "./evidence/room.ts";
import { placementGaps } from "./evidence/spread.ts";
import { isAboutCluster } from "./impacts.ts";
import { findingsOfCheck } from "./lint.ts";
import type { SystemRule } from "./rule.ts";
import { rulesFor } from "./rules/index.ts";
import { withProcedureFirst } from "./rules/state/unfinished-procedure.ts";
import { withoutApplications } from "./verdict.ts";

export async function analyse(observations: Observations): Promise<Diagnosis> {
  const { platform, files, place, isPlaceNamed } = observations;
  const isEngine = platform.tool !== "kubectl";
  const given = givenOf(files, isEngine && isPlaceNamed ? place : undefined);
  const read = files && (await readFileView(files, given));
  const file = read?.value;
  const { seen, copied } = withCopies(observations, file);
  const running = isEngine && seen.containers?.length ? runningView(seen, file, given) : undefined;
  const system = systemOf(seen, file, running, copied);
  const checks = checksOf(system);
  const status = statusOf(system, checks);
  const found: Diagnostic[] = [];
  // What a cluster logged before it was shut down says nothing about now.
  const isQuiet = ({ mayBeEffect, code }: SystemRule): boolean =>
    mayBeEffect === true &&
    (hasErrors(found.filter(isAboutCluster)) ||
      (status === "stopped" && code !== "stopped-container"));
  for (const rule of rulesFor(system)) if (!isQuiet(rule)) found.push(...rule.run(system, found));
  found.push(...(read?.diagnostics ?? []));
  found.unshift(...(await findingsOfCheck(system, status, found.filter(isAboutCluster))));
  const diagnostics = (["error", "warning", "note"] as const).flatMap((severity) =>
    withProcedureFirst(found).filter((one) => one.severity === severity),
  );
  const unread = (isEngine ? ((file ?? running)?.unread ?? []) : []).map(({ why }) =>
    skipped(subject("configuration"), why),
  );
  const shown = system.members.filter(
    ({ role, condition }) => role !== "task" || (condition !== "ready" && condition !== "waiting"),
  );
  const missingDisks = hasKeptData(system) ? listMissingDisks(system) : [];
  const room = listRoom(system.members);
  const applications = listApplications(system);
  const access = describeAccess(system);

  const notLookedAt = uniqueBy(
    [
      ...seen.notLookedAt,
      ...unread,
      ...collectionGaps(system),
      ...comparisonGaps(system),
      ...placementGaps(system),
      ...healingGaps(system),
      ...flushGaps(system),
    ],
    ({ code, params, why }) => JSON.stringify([code, params, why]),
  );
  const gaps = status === "unseen" ? [] : listGaps(system, checks, notLookedAt);
  const failsByApplication =
    hasErrors(diagnostics) && !hasErrors(diagnostics.filter(isAboutCluster));

  return {
    status: hasErrors(diagnostics) ? "failing" : hasKeptData(system) ? "stopped" : status,
    ...(failsByApplication && { clusterStatus: status }),
    subject: subjectOf(seen),
    containers: [
      ...shown.map((one) => ({
        name: one.pod ? nameOf(one) : one.name,
        condition: one.condition,
        restarts: one.restarts,
      })),
      ...listStrandedPods(system),
    ],
    stopping: seen.objects?.stopping,
    ...(missingDisks.length > 0 && { missingDisks }),
    missingPods: describeMissingPods(seen),
    collections: listCollections(system),
    ...(room.length > 0 && { room }),
    checks,
    ...(applications.length > 0 && { applications }),
    address: checks.some(({ name }) => name === "health") ? addressOf(system) : undefined,
    ...(hasTls(system) && { hasTls: true }),
    ...(access.length > 0 && { access }),
    diagnostics,
    ...(files?.environment && { environment: files.environment }),
    ...(ranOutOfTime(seen) && { ranOutOfTime: true }),
    ...(mayBeServing(system, checks) && { mayBeServing: true }),
    ...(gaps.length > 0 && { gaps }),
    notLookedAt: notLookedAt.map(describeSkipped),
  };
}

/** Milvus also works while a member of a store is being deleted, or does not yet pass its probe. */
function describeMissingPods({ objects, containers = [] }: Observations): string | undefined {
  for (const { name, wanted, ready } of objects?.workloads ?? []) {
    // The status of a workload still counts a pod that is being deleted.
    const pods = new Set(
      containers.filter(({ service }) => service === name).map((pod) => pod.name),
    );
    const count = Math.min(ready, pods.size);
    if (count < wanted) return `${name} has ${count} of ${counted(wanted, "pod")} ready`;
  }
  return undefined;
}

function listStrandedPods({ objects }: System): Diagnosis["containers"] {
  return (objects?.unreadyNodes ?? [])
    .flatMap(({ pods }) => pods)
    .filter(({ isReplaced }) => !isReplaced)
    .map(({ name }) => ({ name, condition: "down", restarts: 0 }));
}

function mayBeServing({ containers, members }: System, checks: readonly Check[]): boolean {
  if (containers === undefined) return true;
  if (checks.some(({ name, outcome }) => name === "request" && outcome === "passed")) return false;

  return members
    .filter(servesClients)
    .some(
      ({ state, answer, request }) =>
        state === "running" && answer?.isGood !== false && request?.outcome !== "failed",
    );
}

function ranOutOfTime(seen: Observations): boolean {
  const hasLateRead = seen.containers?.some(({ reads }) => reads?.copies?.isLate);
  return Boolean(seen.ranOutOfTime || hasLateRead);
}

/** Any other error may be about data, or hide a finding that is. These come after all such rules. */
const harmlessToData = ["denied-writes", "expired-certificate"];

/** Why `--write` must write nothing, as a clause. Undefined if it may. */
export function obstacleToWrite(diagnosis: Diagnosis): string | undefined {
  const { status, diagnostics, checks } = withoutApplications(diagnosis);
  const finding = diagnostics.find(({ code, severity }) =>
    severity === "error"
      ? !harmlessToData.includes(code)
      : ["missing-data", "unfinished-procedure"].includes(code),
  );
  if (finding) return `of the ${finding.code} finding`;
  if (status === "starting") return "the cluster is still starting";
  const request = checks.find(({ name }) => name === "request");
  if (request === undefined) return "Milvus isn't running";
  return request.outcome === "passed" ? undefined : "Milvus couldn't list its collections";
}

/** Returns whether the containers are gone and the data is not, as after `milvusc stop` or `docker compose down`. */
function hasKeptData({ containers, members, objects, machine, file }: System): boolean {
  if (containers === undefined || members.length > 0) return false;
  if (objects !== undefined) return objects.isStopped === true;

  // The user creates an external volume before the first start.
  const mounts = file?.workloads.flatMap((workload) => workload.mounts) ?? [];
  const hasVolume = mounts.some(
    ({ source, isExternal }) => !isExternal && machine?.volumes?.[currentText(source)],
  );
  return hasVolume || machine?.folders?.some(({ hasFiles }) => hasFiles) === true;
}

function listMissingDisks({ objects, machine }: System): readonly string[] {
  const volumes = Object.entries(machine?.volumes ?? {});
  // A store creates the folders below its mount when it first needs them.
  const folders = (machine?.folders ?? []).filter(
    ({ path }, _, all) => !all.some((other) => path.startsWith(`${other.path}/`)),
  );
  return [
    ...(objects?.missingClaims ?? []),
    ...volumes.filter(([, exists]) => !exists).map(([name]) => name),
    ...folders.filter(({ owner }) => owner === undefined).map(({ path }) => path),
  ];
}

function statusOf(system: System, checks: readonly Check[]): Diagnosis["status"] {
  const { containers, members, objects } = system;
  if (containers === undefined) return "unseen";
  if (members.length === 0 && objects !== undefined)
    return objects.workloads.length > 0 ? "starting" : "unseen";
  if (members.length === 0) return "absent";
  if (isShutDown(system)) return "stopped";
  const needed = members.filter(
    ({ role, reason }) => role !== "task" && role !== "other" && reason !== "Evicted",
  );
  const isUp =
    needed.some(({ role }) => role === "milvus") &&
    needed.every(({ condition }) => condition === "ready");
  if (!isUp || checks.some(({ outcome }) => outcome === "failed")) return "starting";
  return checks.every(({ outcome }) => outcome === "passed") ? "ready" : "running";
}
