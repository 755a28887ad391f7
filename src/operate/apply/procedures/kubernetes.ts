/** Reads the lock, the records and the spare PVCs of the scripts in src/operate/scripts/kubernetes. */

import { listed } from "../../../base/text/lists.ts";
import { fieldsOf } from "../../../compiler/read/fields.ts";
import type { View } from "../../../compiler/read/view.ts";
import { procedureInNamespace } from "../../doctor/collect/procedures.ts";
import { type KubeObject, titleOf } from "../../running/kubernetes/objects.ts";
import { claimsOf } from "../../scripts/kubernetes/claims.ts";
import { chartDeployments, ownWorkloads } from "../../scripts/kubernetes/own-workloads.ts";
import { instanceLabel, milvusIn, type Namespace } from "../kubernetes/namespace.ts";
import { finish } from "../locks.ts";
import {
  type Copy,
  findRoleNamed,
  hasEnded,
  type InstalledRole,
  type JobLock,
  type ProcedureReader,
  type ProcedureState,
  readImageVersion,
} from "./state.ts";

/** Returns the reader for the cluster that `view` describes. */
export function readOnKubernetes(view: View, namespace: Namespace): ProcedureReader {
  const { instance, context } = namespace;
  const selector = `--selector=milvusc/instance=${instance}`;
  return {
    variables: context === undefined ? {} : { CONTEXT: context },
    readCopies: async () =>
      findCopies(await namespace.list("configmaps,persistentvolumeclaims", selector), instance),
    readState: () => readState(view, namespace),
    describeData: async (side) =>
      describeData(side, await namespace.list("persistentvolumeclaims")),
  };
}

/** Returns the copies among the ConfigMaps and PVCs that the scripts have labelled. */
export function findCopies(objects: readonly KubeObject[], instance: string): readonly Copy[] {
  const ofUpgrades = objects.flatMap(({ kind, metadata, data }): readonly Copy[] => {
    const [, owner, suffix] = /^milvusc-upgrade-(.+)-(\d+-\d+-\d+)$/.exec(metadata.name) ?? [];
    if (kind !== "ConfigMap" || owner !== instance || suffix === undefined) return [];

    const holders = [...(data?.methods?.matchAll(/^(\S+) (\S+)$/gm) ?? [])].map(
      ([, claim, method]) =>
        `${method === "pvc" ? "PersistentVolumeClaim" : "VolumeSnapshot"} ${claim}-${suffix}`,
    );
    const version = suffix.replaceAll("-", ".");
    return [{ version, time: metadata.creationTimestamp, objects: holders }];
  });

  // A spare in another state may have the only copy of its data.
  const spares = objects.filter(
    ({ kind, metadata: { name, labels, annotations } }) =>
      kind === "PersistentVolumeClaim" &&
      name.endsWith("-spare") &&
      labels?.["milvusc/spare"] === "spare" &&
      annotations?.["milvusc/state"] === "kept",
  );
  const time = spares[0]?.metadata.creationTimestamp;
  const ofMoves = { version: undefined, time, objects: spares.map(titleOf) };
  return spares.length === 0 ? ofUpgrades : [...ofUpgrades, ofMoves];
}

async function readState(view: View, namespace: Namespace): Promise<ProcedureState> {
  const { instance } = namespace;
  const name = `milvusc-lock-${instance}`;
  const [[lock], workloads] = await Promise.all([
    namespace.find([{ apiVersion: "v1", kind: "ConfigMap", metadata: { name } }]),
    namespace.list("deployments,statefulsets"),
  ]);

  const { stores } = ownWorkloads(view);
  const isStoppedStore = (workload: KubeObject): boolean =>
    stores.includes(toReference(workload)) && workload.spec?.replicas === 0;
  return {
    lock: lock && parseLock(lock, namespace),
    roles: workloads.flatMap((workload) => readRole(workload, view, instance) ?? []),
    hasStoppedStores: workloads.some(isStoppedStore),
  };
}

function parseLock({ data = {} }: KubeObject, namespace: Namespace): JobLock | undefined {
  const { instance, tools } = namespace;
  const locks = [{ metadata: { name: instance, labels: { "milvusc/lock": instance } }, data }];
  const procedure = procedureInNamespace({ locks, workloads: [], claims: [] }, instance);
  if (procedure === undefined) return undefined;

  // A pasted plan of milvusc 0.9 goes on after the process that has taken its lock.
  const namesItsProcess = procedure.finish?.startsWith(finish) === true;
  const [holder, processId] = procedure.holder?.split(", process ") ?? [];
  const run = data.run || undefined;
  const isOver =
    run === undefined ||
    run === tools.environment.takeOver ||
    (namesItsProcess && hasEnded(holder, Number(processId), tools.environment));

  const from = data.unfinished?.match(/^\d+-\d+-\d+$/)?.[0].replaceAll("-", ".");
  return { procedure, job: procedure.job, from, run, isOver };
}

/** Labels get copied, so a role must also have a name that milvusc or the chart gives it, or belong to the resource. */
function readRole(workload: KubeObject, view: View, instance: string): InstalledRole | undefined {
  const { name, labels, ownerReferences = [] } = workload.metadata;
  const milvus = milvusIn(workload);
  if (milvus === undefined || labels?.[instanceLabel] !== instance) return undefined;

  const { component: role, image } = milvus;
  const reference = toReference(workload);
  const hasNameOfRole =
    view.values === undefined
      ? findRoleNamed(name) === role && labels["app.kubernetes.io/managed-by"] === "milvusc"
      : chartDeployments(view, role).includes(reference);
  const isOwn =
    hasNameOfRole ||
    ownWorkloads(view).milvus.includes(reference) ||
    ownerReferences.some((owner) => owner.kind === "Milvus" && owner.name === instance);
  // The operator keeps a second Deployment without pods for some roles, which has an earlier image.
  const isSpare =
    ownerReferences.length > 0 &&
    workload.spec?.replicas === 0 &&
    workload.metadata.annotations?.["milvusc/stopped-for"] === undefined;
  if (!isOwn || isSpare) return undefined;

  return { name: titleOf(workload), role, image, version: readImageVersion(image) };
}

function toReference({ kind, metadata }: KubeObject): string {
  return `${kind.toLowerCase()}/${metadata.name}`;
}

function describeData(view: View, claims: readonly KubeObject[]): string {
  const names = claimsOf(view);
  const sizes = claims
    .filter(
      ({ metadata: { name } }) => names.includes(name) || names.includes(name.replace(/-\d+$/, "")),
    )
    .map(({ metadata, spec }) => {
      const { storage } = fieldsOf(fieldsOf(spec?.resources).requests);
      return `${metadata.name} (${storage})`;
    });

  if (sizes.length === 0) return "no PVC of this namespace";
  return listed(sizes);
}
