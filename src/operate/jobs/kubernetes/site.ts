/** Defines `Site`: the cluster on which an upgrade, a rollback or a migration works, and what the run has found. */

import { textAt } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import { NamespaceLock } from "../../apply/kubernetes/lock.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { Failure } from "../../cluster/tools.ts";
import { ownWorkloads } from "../../scripts/kubernetes/own-workloads.ts";
import { isMilvus } from "../../scripts/kubernetes/workloads.ts";
import type { JobRun } from "../job.ts";
import type { Estimate } from "./estimate.ts";

/** An object as kubectl names it, such as `pvc/data-etcd-0`. The lock and the spare PVCs store such names. */
export type Reference = string;

/** What the files say about the cluster. */
export interface OwnCluster {
  readonly installer: "manifests" | "helm" | "parent" | "operator";
  /** The image of Milvus. The pods that copy use it, because the nodes have it and it has GNU's tools. */
  readonly image: string;
  /** The label `app.kubernetes.io/name` of Milvus' pods. */
  readonly app: string;
  /** Only these workloads are stopped or deleted. `milvus/NAME` stands for all that the operator's resource owns. */
  readonly milvus: readonly Reference[];
  readonly stores: readonly Reference[];
  /** The names of the CronJobs. */
  readonly backups: readonly string[];
}

/** The environment variables that docs/operate/scripts.md lists. */
export interface Settings {
  /** How long a PVC may take to bind, a pod to start, or an object to go. */
  readonly waitSeconds: number;
  readonly copyCpu: string | undefined;
  readonly copyMemory: string | undefined;
  readonly usesSnapshots: boolean;
  /** Whether the user has suspended Argo CD, Flux and KEDA. */
  readonly isSuspended: boolean;
}

/** What a run finds out as it goes. */
export interface Notes {
  /** `readGeneration` at the time when this run stopped Milvus. */
  stopped: string | undefined;
  /** The UID of each PVC that this run has checked, by its name. No other PVC of a store is deleted. */
  claims: ReadonlyMap<string, string | undefined>;
  readonly estimates: Estimate[];
  /** Whether the run may have a pod, a spare or a snapshot to delete at its end. */
  hasTrials?: boolean;
}

export interface Site {
  readonly run: JobRun;
  readonly namespace: Namespace;
  readonly own: OwnCluster;
  /** The copy of a PVC is named PVC-suffix. It is `spare` for a migration, and like `2-6-26` for an upgrade. */
  readonly suffix: string;
  readonly lock: NamespaceLock;
  readonly settings: Settings;
  readonly notes: Notes;
  /** Set while the run removes what it has only tried. Ctrl-C doesn't end that. */
  readonly isCleaningUp?: true;
}

interface SiteOptions {
  readonly suffix: string;
  /** The other versions of the files, whose workloads belong to the cluster too. */
  readonly otherViews?: readonly View[];
  /** The installed roles, which the files may no longer have. */
  readonly roles?: readonly Reference[];
}

export function openSite(run: JobRun, view: View, options: SiteOptions): Site {
  const { suffix, otherViews = [], roles = [] } = options;
  const { cluster: namespace, host } = run.session;
  if (namespace.kind !== "namespace") throw new Error("this job needs a cluster on Kubernetes");

  const { milvus, stores } = ownWorkloads(view, ...otherViews);
  const names = [...view.workloads.map(({ name }) => name), ...Object.keys(view.others)];
  return {
    run,
    namespace,
    suffix,
    own: {
      installer: nameInstaller(view),
      image: view.workloads.find(isMilvus)?.image?.text ?? "",
      app: textAt(view.root, "nameOverride") || "milvus",
      milvus: [...new Set([...milvus, ...roles])],
      stores,
      backups: names.flatMap((name) => /^CronJob (\S+)$/.exec(name)?.[1] ?? []),
    },
    lock: new NamespaceLock(namespace),
    settings: readSettings((name) => host.variable(name)),
    notes: { stopped: undefined, claims: new Map(), estimates: [] },
  };
}

function nameInstaller({ values, root, hasParent }: View): OwnCluster["installer"] {
  if (values === undefined) return "manifests";
  if (textAt(root, "kind") === "Milvus") return "operator";
  return hasParent ? "parent" : "helm";
}

function readSettings(variable: (name: string) => string | undefined): Settings {
  const wait = variable("WAIT") || "300";
  if (!/^\d+$/.test(wait))
    throw new Failure(
      `the environment variable WAIT must be a number of seconds, but it's "${wait}"`,
    );

  return {
    waitSeconds: Number(wait),
    copyCpu: variable("COPY_CPU") || undefined,
    copyMemory: variable("COPY_MEMORY") || undefined,
    usesSnapshots: variable("SNAPSHOTS") !== "0",
    isSuspended: variable("SUSPENDED") === "1",
  };
}

/** Returns the live object, if it exists. A failed request throws, so it never looks like a missing object. */
export async function findObject(
  { namespace }: Pick<Site, "namespace">,
  reference: Reference,
): Promise<KubeObject | undefined> {
  return (await namespace.list(reference, "--ignore-not-found"))[0];
}

/** Like `findObject`, but it throws if the object is missing. */
export async function requireObject(site: Site, reference: Reference): Promise<KubeObject> {
  const object = await findObject(site, reference);
  if (object === undefined)
    throw new Failure(`${reference} doesn't exist in ${site.namespace.subject}`);
  return object;
}

export function stopIfInterrupted({ namespace, isCleaningUp }: Site): void {
  if (!isCleaningUp) namespace.tools.stopIfInterrupted();
}

interface Patience {
  readonly seconds: number;
  /** Returns what is thrown when the time is over. */
  onTimeout(): Failure | Promise<Failure>;
}

const pollSeconds = 1;

/** Calls `isDone` once a second, until it returns true. Without `patience`, there is no time limit. */
export async function waitUntil(
  site: Site,
  isDone: () => Promise<boolean>,
  patience?: Patience,
): Promise<void> {
  const { machine } = site.namespace.tools.environment;
  const began = machine.now();
  while (!(await isDone())) {
    if (patience && machine.now() >= began + patience.seconds) throw await patience.onTimeout();
    await (site.isCleaningUp ? machine.wait(pollSeconds) : site.run.pause(pollSeconds));
  }
}
