/**
 * The data check refuses a Milvus of an older line than the one that has used the data. Such a container has never
 * started Milvus, so it says nothing about the data, but its refusal does.
 */
import { compareVersions, lineName } from "../../../catalog/version.ts";
import { versionOf } from "../../../review/changes/kinds/versions.ts";
import { findDataCheckRefusal } from "../../cluster/crash-log.ts";
import { containerOf } from "../../cluster/docker/containers.ts";
import type { Inspected } from "../../cluster/docker/objects.ts";
import type { Project } from "../../cluster/docker/project.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { Failure } from "../../cluster/tools.ts";
import { isReady, listStatuses } from "../kubernetes/checks/pods.ts";
import type { Evidence, History, RefusedMilvus, Sides } from "./history.ts";

/** The first line of `refuse_older_line` in targets/shared/data-check/8-verdict.sh. */
const refusal =
  /^data check: Milvus is not started: this is Milvus \S+, but the newer Milvus ([\d.]+) has used/;

/** More than a refusal has. */
const logLines = 20;

/** Returns the version or line that the data check has named, if it refused one of these Milvus containers. */
export async function readRefusalInLogs(
  { engine }: Project,
  containers: readonly Inspected[],
): Promise<string | undefined> {
  for (const raw of containers) {
    const { health, restarts, exitCode, startedAt } = containerOf(raw);
    if (health === "healthy" || (restarts === 0 && exitCode !== 1)) continue;

    // Some log drivers can't be read. The container then counts as started, which is the cautious view.
    const log = await engine.readLog(raw.Id, logLines, startedAt).catch((error: unknown) => {
      if (error instanceof Failure) return [];
      throw error;
    });
    const version = refusal.exec(findDataCheckRefusal(log) ?? "")?.[1];
    if (version !== undefined) return version;
  }
  return undefined;
}

/** The same for pods, where the data check leaves its refusal as the termination message. */
export function findRefusalInPods(pods: readonly KubeObject[]): string | undefined {
  return pods
    .filter((pod) => !isReady(pod))
    .flatMap(listStatuses)
    .map(({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.message ?? "")
    .map((message) => refusal.exec(message)?.[1])
    .find((version) => version !== undefined);
}

/**
 * Returns the refusal of the installed Milvus, if the cluster file has a line that may start. An older cluster file is
 * left to the data check, because the user may have accepted the data or restored a backup since the refusal.
 */
export function findRefusedMilvus(
  { installed, wanted }: Sides,
  { survey: { refusedFor: newer, record } }: Evidence,
): RefusedMilvus | undefined {
  const [refused, next] = [installed && versionOf(installed), versionOf(wanted)];
  if (newer === undefined || !refused || !next || record?.isRestored) return undefined;

  const isOlder = (version: string): boolean =>
    compareVersions(version, `${lineName(newer)}.0`) < 0;
  return isOlder(refused) && !isOlder(next) ? { refused, newer } : undefined;
}

/** Returns `sides` without the workloads of Milvus. Its other roles can't have worked without their coordinator. */
export function withoutMilvus(sides: Sides): Sides {
  const roles = sides.installed?.workloads.filter(({ product }) => product === "milvus") ?? [];
  return { ...sides, missing: [...sides.missing, ...roles.map(({ name }) => name)] };
}

/** Returns the history with the version that the refusal names. Any patch of a line may follow an unknown one. */
export function withRefusal(history: History, refusal: RefusedMilvus | undefined): History {
  if (refusal === undefined) return history;

  const { last, wanted } = history;
  const { newer } = refusal;
  const ofLine = [last.milvus, wanted.milvus].find((one) => one && lineName(one) === newer);
  const milvus = lineName(newer) === newer ? (ofLine ?? `${newer}.0`) : newer;
  return { ...history, last: { ...last, milvus }, refusal };
}
