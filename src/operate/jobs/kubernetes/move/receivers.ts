/**
 * Fills the PVCs of a new StatefulSet. It's created as a "receiver", with an init container that waits. So Kubernetes
 * places each pod and its PVC as it would for the store, and the store doesn't start. The name of that container ends
 * with the ID of the run, so that an earlier run can't write to it.
 */

import { type Fields, fieldsOf, listOf } from "../../../../base/fields.ts";
import { findTemplate } from "../../../apply/kubernetes/checks/pods.ts";
import { instanceLabel } from "../../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { type Command, Failure, failureOf, type Tools } from "../../../cluster/tools.ts";
import { referToStore, type StoreWorkload } from "../../../scripts/kubernetes/move/stores.ts";
import { withFileTasks } from "../../file-tasks.ts";
import { createObject, deleteObject } from "../changes.ts";
import { chooseResources, explainPending } from "../pods.ts";
import { findObject, type Site, waitUntil } from "../site.ts";
import { deleteCheckedClaim } from "../spares.ts";
import { awaitUnused, requireStopped, stopWorkload } from "../stopping.ts";

const receivingKey = "milvusc/receiving";
const snapshotFile = "snapshot.db";

/** A container that has the files to send at /from. */
export interface Sender {
  readonly tools: Tools;
  /** Returns the command that runs a task of file-tasks.sh there. */
  command(task: string): Command;
}

export function isReceiver({ metadata }: KubeObject): boolean {
  return metadata.annotations?.[receivingKey] !== undefined;
}

/** Returns the receivers of this run or of an earlier one. */
export async function listReceivers({ namespace }: Site): Promise<readonly StoreWorkload[]> {
  const selector = `--selector=${instanceLabel}=${namespace.instance}`;
  return (await namespace.list("statefulsets", selector))
    .filter(isReceiver)
    .map(({ metadata: { name } }) => ({ kind: "statefulset", name, claims: `data-${name}` }));
}

export function namePods(name: string, replicas: number): readonly string[] {
  return Array.from({ length: replicas }, (_, index) => `${name}-${index}`);
}

/** Returns the PVCs of a store, also if its workload doesn't exist. */
export async function listStoreClaims(
  { namespace }: Site,
  { kind, claims }: StoreWorkload,
): Promise<readonly string[]> {
  const stemOf = (name: string): string | undefined =>
    kind === "deployment" ? name : /^(.+)-\d+$/.exec(name)?.[1];
  return (await namespace.list("persistentvolumeclaims"))
    .map(({ metadata }) => metadata.name)
    .filter((name) => stemOf(name) === claims);
}

/** DELETES the PVCs of a store, and then its workload. The caller has made sure that the data is elsewhere. */
export async function deleteStore(site: Site, store: StoreWorkload): Promise<void> {
  await stopWorkload(site, referToStore(store));
  const claims = await listStoreClaims(site, store);
  await awaitUnused(site, claims);
  for (const claim of claims) await deleteCheckedClaim(site, claim);
  await deleteWorkload(site, store);
}

/** Deletes the workload with its pods, but not its PVCs. */
export function deleteWorkload(site: Site, store: StoreWorkload): Promise<void> {
  return deleteObject(site, referToStore(store), { propagation: "Foreground" });
}

/** Creates the StatefulSet as a receiver, and waits for its pods. With `restores`, they restore a snapshot of etcd. */
export async function createReceiver(
  site: Site,
  statefulSet: KubeObject,
  restores: boolean,
): Promise<void> {
  const { metadata, spec } = statefulSet;
  const template = findTemplate(statefulSet);
  const [podMetadata, pod] = [fieldsOf(template.metadata), fieldsOf(template.spec)];
  const annotations = {
    ...fieldsOf(podMetadata.annotations),
    "karpenter.sh/do-not-disrupt": "true",
  };

  await createObject(site, {
    ...statefulSet,
    metadata: { ...metadata, annotations: { ...metadata.annotations, [receivingKey]: "true" } },
    spec: {
      ...spec,
      podManagementPolicy: "Parallel",
      template: {
        metadata: { ...podMetadata, annotations },
        spec: {
          ...pod,
          volumes: [{ name: "receive", emptyDir: {} }, ...listOf(pod.volumes)],
          initContainers: await describeInitContainers(site, pod, restores),
        },
      },
    },
  });
  for (const name of namePods(metadata.name, Number(spec?.replicas ?? 1)))
    await awaitContainer(site, name, "receive");
}

async function describeInitContainers(
  site: Site,
  pod: Fields,
  restores: boolean,
): Promise<readonly unknown[]> {
  const store = fieldsOf(listOf(pod.containers)[0]);
  const shared = {
    securityContext: store.securityContext,
    resources: await chooseResources(site),
    volumeMounts: [
      { name: "data", mountPath: "/to" },
      { name: "receive", mountPath: "/tmp" },
    ],
  };
  const describeWaiting = (name: string): Fields => ({
    ...shared,
    name: nameContainer(site, name),
    image: site.own.image,
    env: [{ name: "LD_PRELOAD", value: "" }],
    command: ["bash", "-c", 'trap "exit 1" TERM; until rm /tmp/go 2>/dev/null; do sleep 1; done'],
  });
  const restore = {
    ...shared,
    name: "restore",
    image: store.image,
    env: [{ name: "POD_NAME", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } }],
    command: [
      ...["etcdutl", "snapshot", "restore", `/to/${snapshotFile}`, "--data-dir=/to/restored"],
      ...listMemberFlags(store),
    ],
  };

  return [
    describeWaiting("receive"),
    ...(restores ? [restore, describeWaiting("finish")] : []),
    // SeaweedFS only finds the received files after its own init container has moved them into a subfolder.
    ...listOf(pod.initContainers).filter((one) => fieldsOf(one).name === "prepare-data-folder"),
  ];
}

/** Returns the flags that tell `etcdutl snapshot restore` who the members are. Kubernetes replaces `$(POD_NAME)`. */
function listMemberFlags({ args }: Fields): readonly string[] {
  const own = listOf(args)
    .map(String)
    .filter((word) => /^--initial-(?:cluster|cluster-token|advertise-peer-urls)=/.test(word));
  const peers = own.length > 0 ? own : ["--initial-cluster=$(POD_NAME)=http://localhost:2380"];
  return ["--name=$(POD_NAME)", ...peers];
}

function nameContainer({ lock }: Site, name: string): string {
  return `${name}-${lock.run}`;
}

/** Waits until that init container runs. */
async function awaitContainer(site: Site, pod: string, name: string): Promise<void> {
  const { namespace, lock, settings } = site;
  const isRunning = async (): Promise<boolean> => {
    await lock.check();
    await requireStopped(site);
    const status = listOf((await findObject(site, `pod/${pod}`))?.status?.initContainerStatuses)
      .map(fieldsOf)
      .find((container) => container.name === nameContainer(site, name));
    return fieldsOf(status?.state).running !== undefined;
  };

  await waitUntil(site, isRunning, {
    seconds: settings.waitSeconds,
    async onTimeout() {
      const { message, details } = await explainPending(site, pod);
      const log = namespace.kubectl("logs", pod, "-c", "restore", "--tail=5");
      const { output } = await namespace.tools.attempt(log);
      return new Failure(message, [...output.split("\n").filter(Boolean), ...details]);
    },
  });
}

/** Returns the command that runs a task of file-tasks.sh in a pod of a receiver. */
export function inReceiver(site: Site, pod: string, task: string, ...options: Command): Command {
  const container = ["-c", nameContainer(site, "receive")];
  const script = ["bash", "-c", withFileTasks(task)];
  return site.namespace.kubectl("exec", ...options, pod, ...container, "--", ...script);
}

/** Returns what a task prints. It has no time limit, and its failure is about `subject`, such as `pod etcd-0`. */
export async function runTask(
  tools: Tools,
  command: Command,
  subject: string,
  input?: string,
): Promise<string> {
  const ended = await tools.attemptLong(command, { input });
  const output = ended.output.trim();
  if (ended.status === 0) return output;

  // A task says on standard output why it has failed.
  const { details } = failureOf(command.slice(0, 1), ended);
  throw new Failure(output.replace(/\.$/, "") || `a command in ${subject} failed`, details);
}

/** Gives a task in a pod of a receiver what `source` prints. */
export async function stream(
  site: Site,
  source: readonly [Tools, Command],
  pod: string,
  task: string,
): Promise<void> {
  const { namespace, run, lock } = site;
  const ends = await namespace.tools.pipe(source, inReceiver(site, pod, task, "-i"), (bytes) =>
    run.showAmount(`copied ${Math.floor(bytes / 2 ** 20)} MiB`),
  );
  run.showAmount("");
  await lock.update();

  const failed = ends.filter(({ status }) => status !== 0);
  if (failed.length > 0)
    throw new Failure(
      `couldn't send data to pod ${pod}`,
      failed.flatMap(({ errors }) => errors.split("\n").filter(Boolean).slice(-5)),
    );
}

/** Copies the files that match `pattern` into the PVC of that pod. */
export async function send(site: Site, sender: Sender, pod: string, pattern = "*"): Promise<void> {
  const { namespace, run } = site;
  run.print(`Copying to PVC data-${pod}.`);
  await stream(site, [sender.tools, sender.command(`pack '${pattern}'`)], pod, "unpack");

  // A stream through kubectl can break off without an error, so both sides compute a checksum.
  const ofSource = sender.command(`digest /from '${pattern}'`);
  const sent = await runTask(sender.tools, ofSource, "the container that reads the data");
  const ofCopy = inReceiver(site, pod, `digest /to '${pattern}'`);
  const received = await runTask(namespace.tools, ofCopy, `pod ${pod}`);
  if (sent === "" || received !== sent)
    throw new Failure(`the copy in PVC data-${pod} differs from its source`);
}

/** Restores the sender's snapshot in each of these pods. etcd checks the checksum of the snapshot. */
export async function restoreEtcd(
  site: Site,
  sender: Sender,
  pods: readonly string[],
): Promise<void> {
  const { namespace } = site;
  for (const pod of pods) {
    await send(site, sender, pod, snapshotFile);
    await runTask(namespace.tools, inReceiver(site, pod, "touch /tmp/go"), `pod ${pod}`);
  }

  const script = `cd /to; mv restored/member .; rm -r restored ${snapshotFile}; sync -f .`;
  for (const pod of pods) {
    await awaitContainer(site, pod, "finish");
    const words = [pod, "-c", nameContainer(site, "finish"), "--", "bash", "-ec", script];
    await runTask(namespace.tools, namespace.kubectl("exec", ...words), `pod ${pod}`);
  }
}

/** Returns where etcd saves the snapshot that `restoreEtcd` sends. `folder` is where it mounts its disk. */
export function locateSnapshot(folder: string): string {
  return `${folder}/${snapshotFile}`;
}

/** Returns the StatefulSet among the objects of the new files. */
export function findStatefulSet(objects: readonly KubeObject[], name: string): KubeObject {
  const statefulSet = objects.find(
    ({ kind, metadata }) => kind === "StatefulSet" && metadata.name === name,
  );
  if (statefulSet === undefined)
    throw new Failure(`your Kustomize overlay removes StatefulSet ${name}, which the data needs`);
  return statefulSet;
}
