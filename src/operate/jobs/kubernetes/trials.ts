/**
 * Tries a copy while the store runs. No trial mounts the PVC of a running store, because some drivers refuse a second
 * mount, and SELinux would lock the store out.
 */

import { fieldsOf, listOf } from "../../../base/fields.ts";
import { parseQuantity } from "../../../ir/quantity.ts";
import { parsePodSpec } from "../../apply/kubernetes/checks/pods.ts";
import { deletesClaims } from "../../apply/kubernetes/pruning/leftovers.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { Failure } from "../../cluster/tools.ts";
import { tryRestart } from "./checks.ts";
import { hasUser, onNode, type PodSettings, readPodSettings, runPod } from "./pods.ts";
import { requireObject, type Site } from "./site.ts";
import { printPodSettings } from "./spare-notes.ts";
import { annotateSpare, createSpare, type Disk, nameSpare, readDisk } from "./spares.ts";
import { findOwners, findUsers, requireUnshared, type Workload } from "./workloads.ts";

export function toKibibytes(size: unknown): number {
  return Math.round((parseQuantity(size) ?? 0) / 1024);
}

/** Creates the spare of a PVC, and tries it. It gets the PVC's size and class, or these. */
export async function prepareSpare(
  site: Site,
  claim: string,
  copies: number,
  wanted: Partial<Disk> = {},
): Promise<void> {
  const disk = { ...readDisk(await requireObject(site, `pvc/${claim}`)), ...wanted };
  await createSpare(site, claim, disk);
  await trySpare(site, {
    claim,
    name: claim,
    kibibytes: toKibibytes(disk.size),
    factor: 1,
    copies,
  });
}

interface Trial {
  /** The PVC that has the data. */
  readonly claim: string;
  /** That of the spare, without the suffix. */
  readonly name: string;
  /** `factor` times the data must fit into the spare, and into this many KiB. */
  readonly kibibytes: number;
  readonly factor: number;
  /** How many times the data will be copied. */
  readonly copies: number;
}

/** Throws unless the data fits. It notes the pod's settings on the spare, and adds an estimate. */
export async function trySpare(site: Site, trial: Trial): Promise<void> {
  const { claim, name, copies } = trial;
  const { machine } = site.namespace.tools.environment;
  const owner = await findStoppableOwner(site, claim);
  const [pod] = await findUsers(site, claim);
  const settings = await readStoreSettings(site, owner.object, pod);
  await annotateSpare(site, name, { "milvusc/pod": printPodSettings(settings) });

  const amount =
    (await measure(site, claim, owner, pod, settings)) ?? (await doWithout(site, trial));
  const [kibibytes, files] = [amount.kibibytes * trial.factor, amount.files];
  // On the node of the store, a spare that binds late gets the store's zone.
  const placed = pod?.spec?.nodeName ? onNode(settings, String(pod.spec.nodeName)) : settings;

  site.run.print(`Testing PVC ${nameSpare(site, name)}.`);
  const began = machine.now();
  const task = `fits 'PVC ${claim}' ${kibibytes} ${files} ${trial.kibibytes}; copy_speed`;
  const speed = await runPod(site, placed, { task, to: nameSpare(site, name) });
  const podSeconds = machine.now() - began;
  site.notes.estimates.push({ name, kibibytes, files, copies, podSeconds, speed });
}

/** Returns the workload that mounts the PVC. Throws unless it can stop, keep the PVC, and start again. */
export async function findStoppableOwner(site: Site, claim: string): Promise<Workload> {
  await requireUnshared(site, claim);
  const [owner] = await findOwners(site, claim);
  if (owner === undefined)
    throw new Failure(`no Deployment or StatefulSet in the generated files mounts PVC ${claim}`);
  if (deletesClaims(owner.object))
    throw new Failure(`${owner.reference} would delete its PVCs when it stops`, [
      "Set its persistentVolumeClaimRetentionPolicy to Retain.",
    ]);

  await tryRestart(site, [owner.object]);
  return owner;
}

/** Returns the settings of a store's pods, with the store's user also if only its image names one. */
async function readStoreSettings(
  site: Site,
  workload: KubeObject,
  pod: KubeObject | undefined,
): Promise<PodSettings> {
  const settings = readPodSettings(site, workload);
  if (hasUser(settings)) return settings;

  const answer = await runInStore(site, pod, "sh", "-c", 'echo "$(id -u):$(id -g)"');
  const [, user, group] = /^(\d+):(\d+)$/m.exec(answer ?? "") ?? [];
  if (user !== undefined) {
    const ids = { runAsUser: Number(user), runAsGroup: Number(group) };
    return { ...settings, securityContext: { ...ids, ...settings.securityContext } };
  }

  // The store's own image has its user. But the images of these three lack the tools of a copy.
  const image = parsePodSpec(workload).containers[0]?.image ?? settings.image;
  return /(?:^|\/)(?:etcd|minio|seaweedfs)[^/]*$/.test(image) ? settings : { ...settings, image };
}

/** Returns what the command prints. Undefined if it fails, as it does in an image without a shell. */
async function runInStore(
  { namespace }: Site,
  pod: KubeObject | undefined,
  ...words: readonly string[]
): Promise<string | undefined> {
  if (pod === undefined) return undefined;
  const command = namespace.kubectl("exec", pod.metadata.name, "--", ...words);
  // `du` takes long if the store has millions of files.
  const { status, output } = await namespace.tools.attemptLong(command);
  return status === 0 ? output : undefined;
}

interface Amount {
  readonly kibibytes: number;
  readonly files: number;
}

const measuring =
  'cd "$0" && command -v du >/dev/null && echo $(du -sk .) $(du -a . | wc -l) ' +
  String.raw`"$(find . -name lost+found -prune -o ! -type l ! -readable -exec test -e {} \; -print -quit)"`;

/** Returns undefined if the amount of data is unknown. */
async function measure(
  site: Site,
  claim: string,
  owner: Workload,
  pod: KubeObject | undefined,
  settings: PodSettings,
): Promise<Amount | undefined> {
  if (pod === undefined) {
    if (owner.object.spec?.replicas !== 0) return undefined;
    const result = await runPod(site, settings, { task: `measure 'PVC ${claim}'`, from: claim });
    const [, size, files] = /^(\d+) (\d+)$/m.exec(result) ?? [];
    return size === undefined ? undefined : { kibibytes: Number(size), files: Number(files) };
  }

  const found = await runInStore(site, pod, "sh", "-c", measuring, findMountPath(pod, claim));
  const [, size, files, unreadable] = /^(\d+) \. (\d+) ?(?:\.\/)?(.*)/m.exec(found ?? "") ?? [];
  if (unreadable)
    throw new Failure(
      `the user that ${owner.reference} runs as can't read ${unreadable} in PVC ${claim}`,
      ["Fix the file's owner."],
    );
  if (size !== undefined) return { kibibytes: Number(size), files: Number(files) };

  // The image of etcd has no shell. Next to its database, etcd keeps up to five logs of 64 MiB.
  const status = await runInStore(site, pod, "etcdctl", "endpoint", "status", "-w", "fields");
  const [, bytes] = /^"DBSize" : (\d+)/m.exec(status ?? "") ?? [];
  return bytes === undefined
    ? undefined
    : { kibibytes: Math.round(Number(bytes) / 1024) + 5 * 65536, files: 20 };
}

function findMountPath({ spec }: KubeObject, claim: string): string {
  const volume = listOf(spec?.volumes)
    .map(fieldsOf)
    .find(({ persistentVolumeClaim }) => fieldsOf(persistentVolumeClaim).claimName === claim);
  const mount = listOf(fieldsOf(listOf(spec?.containers)[0]).volumeMounts)
    .map(fieldsOf)
    .find(({ name }) => name === volume?.name);
  // No folder has this name, so `cd` fails.
  return String(mount?.mountPath ?? "/dev/null");
}

/** The data surely fits into a spare that is as large as its PVC. */
async function doWithout(site: Site, { claim, kibibytes }: Trial): Promise<Amount> {
  const { size } = readDisk(await requireObject(site, `pvc/${claim}`));
  const why = "That needs a running pod with du, and permission to create pods/exec.";
  if (kibibytes < toKibibytes(size))
    throw new Failure(
      `couldn't measure PVC ${claim} to see whether its data fits in a smaller PVC`,
      [why],
    );

  site.run.print(`Couldn't measure PVC ${claim}, so the estimate doesn't include it. ${why}`);
  return { kibibytes: 0, files: 0 };
}
