/** Decides the state that `milvusc status` reports. It asks only Docker or Kubernetes, and never Milvus itself. */

import type { ClusterView } from "../../../review/changes/pair.ts";
import { type Component, listComponents, type Running } from "../../cluster/components.ts";
import { startSeconds } from "../../cluster/condition.ts";
import type { PodSecrets } from "../../cluster/kubernetes/secrets.ts";
import type { Procedure } from "../../cluster/observations/observations.ts";
import { isStore } from "../../cluster/system.ts";
import type { Installer } from "../installer.ts";
import type { DataRecord, Revision, SavedRevision } from "../record/format.ts";
import { findValidRecord, listDisks } from "../record/records.ts";
import { summarizeView } from "../record/summary.ts";

/** A cluster that is open for reading. */
export interface ReadableCluster extends Pick<Installer, "subject" | "tools" | "records"> {
  /** What the cluster file deploys. */
  readonly view: ClusterView;
  /** Reads the containers, with as few calls as possible. */
  readComponents(): Promise<Running>;
  /** Reads the job that has the cluster's lock. */
  readProcedure(): Promise<Procedure | undefined>;
  /** On Kubernetes, reads the secrets of these pods that aren't in their own variables. */
  readPodSecrets?(names: readonly string[]): Promise<PodSecrets>;
}

export type State = "running" | "starting" | "unhealthy" | "stopped" | "not-installed";

export interface Status {
  readonly cluster: string;
  readonly target: string;
  /** The project or the namespace, and the context, as a phrase. */
  readonly subject: string;
  readonly state: State;
  readonly components: readonly Component[];
  /** The components that were applied, and have neither a container nor a workload now. */
  readonly missing: readonly string[];
  /** Only of a stopped cluster. */
  readonly data: Data | undefined;
  /** An upgrade, a migration or a restore that has begun to change the cluster, and hasn't finished. */
  readonly procedure: Procedure | undefined;
  readonly address: string | undefined;
  readonly otherFolder: string | undefined;
  readonly lastApply: (Revision & { readonly isFinished: boolean }) | undefined;
  /** The last run that changed the cluster. */
  readonly revision: SavedRevision | undefined;
}

/** What has become of the disks of a cluster that doesn't run. */
export interface Data {
  /** `unknown`: the cluster has no disks of its own, or they can't all be seen from here. */
  readonly state: "kept" | "incomplete" | "unknown";
  /** The volumes, folders and PVCs that don't exist. */
  readonly missing: readonly string[];
}

/** Returns the state of the cluster, and changes nothing. */
export async function readStatus(cluster: ReadableCluster): Promise<Status> {
  const [running, saved, job] = await Promise.all([
    cluster.readComponents(),
    cluster.records.read(),
    cluster.readProcedure(),
  ]);
  const procedure = job?.isUnfinished ? job : undefined;
  const deployed = countDeployed(cluster.view, saved);
  const components = listComponents(running, deployed).filter(
    ({ role, state }) => role !== "task" || state === "failing" || state === "stopped",
  );

  const essential = components.filter((part) => part.role === "milvus" || isStore(part));
  const isDown = essential.every(
    ({ state, problems }) =>
      state === "stopped" && !problems.some(({ kind }) => kind === "leaving"),
  );
  const absent = isDown ? [] : listMissing(deployed, components);
  const { state, data } = isDown
    ? await chooseIdleState(cluster, running, essential, procedure)
    : { state: chooseActiveState(cluster.view, running, components, absent), data: undefined };

  const applied = state === "not-installed" ? undefined : saved?.applied;
  return {
    cluster: cluster.view.cluster,
    target: cluster.view.target,
    subject: cluster.subject,
    state,
    components,
    missing: state === "starting" ? [] : absent,
    data,
    procedure,
    address: running.address,
    otherFolder: running.otherFolder,
    lastApply: applied && { ...applied, isFinished: applied.time === saved?.succeeded?.time },
    revision: state === "not-installed" ? undefined : saved?.revisions?.at(-1),
  };
}

function chooseActiveState(
  view: ClusterView,
  running: Running,
  components: readonly Component[],
  missing: readonly string[],
): State {
  // A role may be scaled to zero on purpose, but a cluster needs at least one.
  const wanted = components.filter(({ replicas }) => replicas > 0);
  if (wanted.some(({ state }) => state === "failing" || state === "stopped")) return "unhealthy";

  if (!wanted.some(({ role }) => role === "milvus"))
    return view.target === "operator" && areStoresStarting(running, wanted)
      ? "starting"
      : "unhealthy";
  if (missing.length > 0) return "unhealthy";
  return wanted.every(({ state }) => state === "ready") ? "running" : "starting";
}

/** The operator creates Milvus at its first look after all stores have become ready. */
function areStoresStarting({ at }: Running, components: readonly Component[]): boolean {
  return components
    .filter(isStore)
    .some(
      ({ state, containers }) =>
        state === "starting" || containers.some(({ readyAt = 0 }) => at - readyAt < startSeconds),
    );
}

/** `docker compose down` and `helm uninstall` leave no saved state, so the disks count too. */
async function chooseIdleState(
  { view, records, tools }: ReadableCluster,
  running: Running,
  stopped: readonly Component[],
  procedure: Procedure | undefined,
): Promise<{ readonly state: State; readonly data?: Data }> {
  // A job erases and replaces disks, so finding them proves nothing.
  if (procedure) return { state: "stopped", data: { state: "unknown", missing: [] } };

  const hasMilvus = stopped.some(({ role }) => role === "milvus");
  const [survey, requestedAt] = await Promise.all([
    records.survey(),
    hasMilvus ? undefined : running.findResourceTime?.(),
  ]);
  // The operator has yet to install anything.
  if (requestedAt !== undefined)
    return { state: running.at - requestedAt < startSeconds ? "starting" : "unhealthy" };

  const record = findValidRecord(survey);
  const disks = listDisks(record?.cluster ?? summarizeView(view, survey.resolveFolder));
  const findings = disks.map((disk) => ({ disk, found: survey.find(disk) }));
  if (!hasMilvus && record === undefined && !findings.some(({ found }) => found?.length))
    return { state: "not-installed" };

  // A folder without files proves nothing, because an object store has none until Milvus first flushes.
  const { machine } = tools.environment;
  const missing = findings
    .filter(({ found }) => found?.length === 0)
    .map(({ disk }) => ({ ...disk, folder: disk.kind === "folder" ? disk.source : disk.folder }))
    .filter(({ folder }) => folder === undefined || machine.statusOf(folder) === null);
  const names = [...new Set(missing.map(({ folder, source }) => folder ?? source))];
  const isSeen = disks.length > 0 && findings.every(({ found }) => found?.length);
  const state = names.length > 0 ? "incomplete" : isSeen ? "kept" : "unknown";
  return { state: "stopped", data: { state, missing: names } };
}

/**
 * Returns how many replicas each role and each store was deployed with. What only the cluster file has is a change that
 * wasn't applied yet, and what only the saved state has may have been removed with other tools.
 */
function countDeployed(
  view: ClusterView,
  saved: DataRecord | undefined,
): ReadonlyMap<string, number> {
  const holders = view.stores.flatMap(({ workloads }) => workloads);
  const counts = new Map<string, number>();
  for (const { name, component, product, count, isTask } of view.workloads) {
    if (isTask || !(product === "milvus" || holders.includes(name))) continue;

    const applied = saved?.cluster.workloads.find((workload) => workload.name === name);
    const limit = saved === undefined ? count : applied ? (applied.replicas ?? 1) : 0;
    counts.set(component, (counts.get(component) ?? 0) + Math.min(count, limit));
  }
  return counts;
}

/** Returns the deployed components of which nothing is left. */
function listMissing(
  deployed: ReadonlyMap<string, number>,
  present: readonly Component[],
): readonly string[] {
  const has = (name: string): boolean => present.some((component) => component.name === name);
  const names = [...deployed]
    .filter(([, count]) => count > 0)
    .flatMap(([name]) => (name === "pulsar" && partsOfPulsar.some(has) ? partsOfPulsar : name));
  return [...new Set(names)].filter((name) => !has(name));
}

/** Helm values describe Pulsar as one workload, which the chart installs as several. It can't work without these. */
const partsOfPulsar = ["pulsar-bookie", "pulsar-broker", "pulsar-zookeeper"];
