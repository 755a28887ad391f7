/** Reads the locks of targets/shared/scripts/docker/lock.sh and targets/shared/scripts/kubernetes/lock.sh. */

import type { Inspected } from "./docker/objects.ts";
import type { Survey } from "./docker/survey.ts";
import type { Metadata } from "./kubernetes/kinds.ts";
import type { Files, Procedure } from "./observations/observations.ts";

const labelOf = (container: Inspected | undefined, name: string): string | undefined =>
  container?.Config?.Labels?.[`milvusc.${name}`] || undefined;

export function procedureOnEngine(
  survey: Survey,
  project: string | undefined,
  files: Files | undefined,
): Procedure | undefined {
  return procedureInMarkers(survey.all ?? [], project) ?? (files && tracesInFolder(survey, files));
}

export function procedureInMarkers(
  containers: readonly Inspected[],
  project: string | undefined,
): Procedure | undefined {
  const markers = (kind: string): Inspected[] =>
    containers.filter((container) => project && labelOf(container, kind) === project);
  const [lock] = markers("lock");
  const numberOf = (marker: Inspected): number => Number(labelOf(marker, "number"));
  const [job] = markers("unfinished").sort((one, other) => numberOf(other) - numberOf(one));
  if (!lock && !job) return undefined;
  return {
    job: labelOf(job ?? lock, "job") ?? "job",
    step: labelOf(job ?? lock, "step"),
    finish: labelOf(job ?? lock, "finish"),
    holder: labelOf(lock ?? job, "holder"),
    since: labelOf(lock ?? job, "since"),
    hasRun: lock !== undefined,
    isUnfinished: job !== undefined,
  };
}

/** Only milvusc 0.7 migrated data without a lock. */
const oldMigration = "use the script that began it, or a move.sh from milvusc 0.18";

function traced(job: string, trace: string, finish: string): Procedure {
  return { job, trace, finish, isUnfinished: true };
}

function tracesInFolder({ session }: Survey, { folder, main }: Files): Procedure | undefined {
  const exists = (name: string): boolean => Boolean(session.machine.statusOf(`${folder}/${name}`));
  const rolledBack = main.find(({ text }) => /^The .* is unfinished\./m.test(text));
  if (rolledBack)
    return traced(
      "rollback",
      `the last line of ${rolledBack.name} records an unfinished rollback`,
      "run the rollback commands from the upgrade plan again",
    );
  if (exists("unfinished-restore.txt"))
    return traced(
      "restore",
      "unfinished-restore.txt exists",
      "run the command in unfinished-restore.txt",
    );
  if (exists("compose.next.places"))
    return traced("move", "compose.next.places exists", oldMigration);
  return undefined;
}

interface MarkedObject {
  readonly metadata: Metadata;
  readonly data?: Readonly<Record<string, string>> | undefined;
  readonly spec?: Readonly<Record<string, unknown>> | undefined;
}

type NamespaceObjects = Readonly<Record<"locks" | "workloads" | "claims", readonly MarkedObject[]>>;

/** Without a `release`, the procedure of any Milvus in the namespace counts. */
export function procedureInNamespace(
  { locks, workloads, claims }: NamespaceObjects,
  release: string | undefined,
): Procedure | undefined {
  const isOurs = (instance: string | undefined): boolean =>
    instance !== undefined && (release === undefined || instance === release);
  const own = locks.filter(({ metadata }) => isOurs(metadata.labels?.["milvusc/lock"]));
  const unfinished = own.find(({ data }) => data?.unfinished);
  if (unfinished) return procedureInLock(unfinished);
  const spares = claims.filter(({ metadata }) => isOurs(metadata.labels?.["milvusc/instance"]));
  const stopped = workloads.find(
    ({ metadata, spec }) =>
      spec?.replicas === 0 && isOurs(metadata.annotations?.["milvusc/stopped-for"]),
  );
  return tracesInNamespace(stopped, spares) ?? (own[0] && procedureInLock(own[0]));
}

export function procedureInLock({ data = {} }: Pick<MarkedObject, "data">): Procedure {
  const { job = "job", step, holder, since, finish, run, unfinished } = data;
  return {
    job,
    step,
    holder,
    since,
    finish,
    hasRun: Boolean(run),
    isUnfinished: Boolean(unfinished),
  };
}

function tracesInNamespace(
  stopped: MarkedObject | undefined,
  spares: readonly MarkedObject[],
): Procedure | undefined {
  const stateOf = ({ metadata }: MarkedObject) => metadata.annotations?.["milvusc/state"];
  const suffixOf = (spare: MarkedObject | undefined) => spare?.metadata.labels?.["milvusc/spare"];
  // A move that has finished marks its spares as kept.
  const moving = spares.find(
    (spare) => stateOf(spare) === "verified" && suffixOf(spare) === "spare",
  );
  const trace = moving
    ? `PVC "${moving.metadata.name}" may contain the only copy of its data`
    : stopped && `a milvusc script scaled "${stopped.metadata.name}" to 0 replicas`;
  if (trace === undefined) return undefined;
  // The spares of an upgrade have the version in this label. A kept spare may be from an earlier job.
  const suffix = suffixOf(moving ?? spares.find((spare) => stateOf(spare) !== "kept"));
  if (suffix === "spare") return traced("move", trace, oldMigration);
  const plan = "continue with the plan from `milvusc upgrade`";
  return suffix
    ? traced("upgrade", trace, plan)
    : traced("move or upgrade", trace, `${oldMigration}, or ${plan}`);
}
