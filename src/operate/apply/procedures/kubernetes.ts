/** Reads the lock, the records and the spare PVCs of the jobs in src/operate/jobs/kubernetes. */

import * as z from "zod/mini";
import { fieldsOf, listOf } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import { parseBytes } from "../../../ir/quantity.ts";
import type { View } from "../../../view/view.ts";
import { loadYaml } from "../../../view/yaml.ts";
import type { Pod } from "../../cluster/kubernetes/kinds.ts";
import { instanceLabel, milvusIn, type Namespace } from "../../cluster/kubernetes/namespace.ts";
import { type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import { containersOf } from "../../cluster/kubernetes/pods.ts";
import { readRootPassword } from "../../cluster/root-password.ts";
import { isStoreClaim } from "../../scripts/kubernetes/claims.ts";
import { chartDeployments, ownWorkloads } from "../../scripts/kubernetes/own-workloads.ts";
import { parseNamespaceLock } from "../kubernetes/lock.ts";
import { referTo } from "../kubernetes/removal.ts";
import {
  type Copy,
  findRoleNamed,
  type InstalledRole,
  markPassedCopies,
  type ProcedureReader,
  type ProcedureState,
  parseCopyState,
  readImageVersion,
  type Storage,
} from "./state.ts";

/** The entry of `managedFields` that has set a copy's state. A run that takes the lock over adds another entry. */
const stateManager = z.object({
  time: z.string(),
  fieldsV1: z.object({ "f:data": z.object({ "f:state": z.object({}) }) }),
});
const claimSpec = z.object({
  spec: z.object({
    storageClassName: z.nullish(z.string()),
    resources: z.object({ requests: z.object({ storage: z.string() }) }),
  }),
});

/** Returns the reader for the cluster that `view` describes. */
export function readOnKubernetes(view: View, namespace: Namespace): ProcedureReader {
  const { instance } = namespace;
  const selector = `--selector=milvusc/instance=${instance}`;
  return {
    readCopies: async () =>
      findCopies(await namespace.list("configmaps,persistentvolumeclaims", selector), instance),
    readState: () => readState(view, namespace),
    compareDisks: async (copy) => compareDisks(view, copy, await findStorage(copy, namespace)),
    openContainers: () => openContainers(namespace),
    readRootPassword: () =>
      readRootPassword(view, (name) =>
        namespace.tools.attempt(
          namespace.kubectl("get", "secrets", name, "--ignore-not-found", "--output=json"),
        ),
      ),
    describeData: async (side) =>
      describeData(side, await namespace.list("persistentvolumeclaims")),
  };
}

/** Returns the copies among the ConfigMaps and PVCs that the jobs have labelled. */
export function findCopies(objects: readonly KubeObject[], instance: string): readonly Copy[] {
  const ofUpgrades = objects.flatMap(({ kind, metadata, data }): readonly Copy[] => {
    const [, owner, suffix] = /^milvusc-upgrade-(.+)-(\d+-\d+-\d+)$/.exec(metadata.name) ?? [];
    if (kind !== "ConfigMap" || owner !== instance || suffix === undefined) return [];

    const holders = [...(data?.methods?.matchAll(/^(\S+) (\S+)$/gm) ?? [])].map(
      ([, claim, method]): Storage => ({
        kind: method === "pvc" ? "PersistentVolumeClaim" : "VolumeSnapshot",
        name: `${claim}-${suffix}`,
        claim: String(claim),
      }),
    );
    return [
      {
        version: suffix.replaceAll("-", "."),
        time: metadata.creationTimestamp,
        state: parseCopyState(data?.state),
        stateTime: listOf(metadata.managedFields)
          .flatMap((entry) => stateManager.safeParse(entry).data?.time ?? [])
          .sort()
          .at(-1),
        objects: holders,
      },
    ];
  });

  // A spare in another state may have the only copy of its data.
  const spares = objects.filter(
    ({ kind, metadata: { name, labels, annotations } }) =>
      kind === "PersistentVolumeClaim" &&
      name.endsWith("-spare") &&
      labels?.["milvusc/spare"] === "spare" &&
      annotations?.["milvusc/state"] === "kept",
  );
  const ofMoves: Copy = {
    version: undefined,
    time: spares
      .flatMap(({ metadata }) => metadata.creationTimestamp ?? [])
      .sort()
      .at(-1),
    state: "ready",
    objects: spares.map(({ metadata: { name } }) => ({ kind: "PersistentVolumeClaim", name })),
  };
  return markPassedCopies(spares.length === 0 ? ofUpgrades : [...ofUpgrades, ofMoves]);
}

function findStorage({ objects }: Copy, namespace: Namespace): Promise<readonly KubeObject[]> {
  return namespace.find(
    objects.map(({ kind, name }) => ({
      apiVersion: kind === "VolumeSnapshot" ? "snapshot.storage.k8s.io/v1" : "v1",
      kind,
      metadata: { name },
    })),
  );
}

/** A rollback creates each PVC as it was. Kubernetes would then refuse the program's class, and perhaps its size. */
function compareDisks(view: View, copy: Copy, holders: readonly KubeObject[]): readonly string[] {
  const mounts = view.workloads
    .flatMap(({ mounts }) => mounts)
    .filter(({ kind }) => kind === "claim");

  return holders.flatMap((holder) => {
    const claim = copy.objects.find(({ name }) => name === holder.metadata.name)?.claim;
    const mount = mounts.find(({ source }) =>
      [claim, claim?.replace(/-\d+$/, "")].includes(source.text),
    );
    const text = holder.metadata.annotations?.["milvusc/pvc"];
    const manifest =
      text === undefined ? holder : loadYaml({ name: "", text }).value?.documents[0]?.value;
    const spec = claimSpec.safeParse(manifest).data?.spec;
    if (mount === undefined || spec === undefined) return [];

    const [size, storageClass] = [mount.size?.text, mount.storageClass?.text];
    const oldSize = spec.resources.requests.storage;
    const oldClass = spec.storageClassName
      ? `storage class ${spec.storageClassName}`
      : "no storage class";
    return [
      ...(size && parseBytes(size) !== parseBytes(oldSize)
        ? [`${claim} was ${oldSize}, but the cluster file has ${size}`]
        : []),
      ...(storageClass && storageClass !== spec.storageClassName
        ? [`${claim} had ${oldClass}, but the cluster file has ${storageClass}`]
        : []),
    ];
  });
}

async function openContainers(namespace: Namespace): ReturnType<ProcedureReader["openContainers"]> {
  const { instance, tools } = namespace;
  // The operator installs etcd as a release of its own.
  const pods = (await namespace.list("pods")).filter(
    ({ metadata: { labels, deletionTimestamp } }) =>
      [instance, `${instance}-etcd`].some((name) => name === labels?.[instanceLabel]) &&
      !deletionTimestamp,
  );
  return {
    running: pods
      .flatMap((pod) => containersOf(pod as Pod, tools.environment.machine.now()))
      .filter(({ state }) => state === "running"),
    exec: ({ name, pod }, words, options) =>
      tools.attempt(
        namespace.kubectl(
          "exec",
          "--stdin",
          name,
          "--container",
          String(pod?.container),
          "--",
          ...words,
        ),
        { input: options?.input },
      ),
  };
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
    stores.includes(referTo(workload)) && workload.spec?.replicas === 0;
  return {
    lock: lock && parseNamespaceLock(lock, namespace),
    roles: workloads.flatMap((workload) => readRole(workload, view, instance) ?? []),
    hasStoppedStores: workloads.some(isStoppedStore),
  };
}

/** Labels get copied, so a role must also have a name that milvusc or the chart gives it, or belong to the resource. */
function readRole(workload: KubeObject, view: View, instance: string): InstalledRole | undefined {
  const { name, labels, ownerReferences = [] } = workload.metadata;
  const milvus = milvusIn(workload);
  if (milvus === undefined || labels?.[instanceLabel] !== instance) return undefined;

  const { component: role, image } = milvus;
  const reference = referTo(workload);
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

function describeData(view: View, claims: readonly KubeObject[]): string {
  const sizes = claims
    .filter(({ metadata }) => isStoreClaim(view, metadata.name))
    .map(({ metadata, spec }) => {
      const { storage } = fieldsOf(fieldsOf(spec?.resources).requests);
      return `${metadata.name} (${storage})`;
    });

  if (sizes.length === 0) return "storage other than this namespace's PVCs";
  return listed(sizes);
}
