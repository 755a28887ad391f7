/** Decides the state that `milvusc status` reports. It asks only Docker or Kubernetes, and never Milvus itself. */

import type { ClusterView } from "../../../review/changes/pair.ts";
import type { Component, Running } from "../../cluster/components.ts";
import type { PodSecrets } from "../../cluster/kubernetes/secrets.ts";
import { isStore } from "../../cluster/system.ts";
import type { Installer } from "../installer.ts";
import type { DataRecord, Revision } from "../record/format.ts";
import { findValidRecord, listDisks } from "../record/records.ts";
import { summarizeView } from "../record/summary.ts";

/** A cluster that is open for reading. */
export interface Inspected extends Pick<Installer, "subject" | "tools" | "records"> {
  /** What the cluster file deploys. */
  readonly view: ClusterView;
  /** Reads the containers, with as few calls as possible. */
  readComponents(): Promise<Running>;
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
  readonly address: string | undefined;
  readonly otherFolder: string | undefined;
  readonly lastApply: (Revision & { readonly isFinished: boolean }) | undefined;
}

/** Returns the state of the cluster, and changes nothing. */
export async function readStatus(cluster: Inspected): Promise<Status> {
  const [running, saved] = await Promise.all([cluster.readComponents(), cluster.records.read()]);
  const components = running.components.filter(
    ({ role, state }) => role !== "task" || state === "failing" || state === "stopped",
  );

  const essential = components.filter((part) => part.role === "milvus" || isStore(part));
  const isDown = essential.every(({ state }) => state === "stopped");
  const missing = isDown ? [] : listMissing(cluster, saved, components);
  const state = isDown
    ? await chooseIdleState(cluster, essential)
    : chooseActiveState(components, missing);

  const applied = state === "not-installed" ? undefined : saved?.applied;
  return {
    cluster: cluster.view.cluster,
    target: cluster.view.target,
    subject: cluster.subject,
    state,
    components,
    missing,
    address: running.address,
    otherFolder: running.otherFolder,
    lastApply: applied && { ...applied, isFinished: applied.time === saved?.succeeded?.time },
  };
}

function chooseActiveState(components: readonly Component[], missing: readonly string[]): State {
  // A role may be scaled to zero on purpose, but a cluster needs at least one.
  const wanted = components.filter(({ replicas }) => replicas > 0);
  const isBroken = ({ state }: Component): boolean => state === "failing" || state === "stopped";
  const hasMilvus = wanted.some(({ role }) => role === "milvus");
  if (!hasMilvus || missing.length > 0 || wanted.some(isBroken)) return "unhealthy";

  return wanted.every(({ state }) => state === "ready") ? "running" : "starting";
}

/** `docker compose down` and `helm uninstall` leave no saved state, so the disks count too. */
async function chooseIdleState(
  { view, records }: Inspected,
  stopped: readonly Component[],
): Promise<State> {
  if (stopped.some(({ role }) => role === "milvus")) return "stopped";

  const survey = await records.survey();
  const disks = listDisks(summarizeView(view, survey.resolveFolder));
  const hasData =
    findValidRecord(survey) !== undefined || disks.some((disk) => survey.find(disk)?.length);
  return hasData ? "stopped" : "not-installed";
}

/** A component that only the cluster file has is a change that was not applied yet, and no problem. */
function listMissing(
  { view }: Inspected,
  saved: DataRecord | undefined,
  present: readonly Component[],
): readonly string[] {
  const holders = view.stores.flatMap(({ workloads }) => workloads);
  const wasApplied = (name: string): boolean =>
    saved?.cluster.workloads.some((workload) => workload.name === name) ?? true;

  const has = (name: string): boolean => present.some((component) => component.name === name);
  const names = view.workloads
    .filter(({ name, count, isTask }) => count > 0 && !isTask && wasApplied(name))
    .filter(({ name, product }) => product === "milvus" || holders.includes(name))
    .flatMap(({ component }) =>
      component === "pulsar" && partsOfPulsar.some(has) ? partsOfPulsar : component,
    );
  return [...new Set(names)].filter((name) => !has(name));
}

/** Helm values describe Pulsar as one workload, which the chart installs as several. It can't work without these. */
const partsOfPulsar = ["pulsar-bookie", "pulsar-broker", "pulsar-zookeeper"];
