/** Turns the live objects into the files that they would have come from, so that `changes/` can rank the plan. */

import * as z from "zod/mini";
import { fieldsOf, without } from "../../../base/fields.ts";
import { fileOf, type YamlFile } from "../../../view/node.ts";
import { reader } from "../../../view/readers/k8s/reader.ts";
import type { View } from "../../../view/view.ts";
import { type DryRun, withoutBookkeeping } from "../../cluster/kubernetes/dry-run.ts";
import { instanceLabel, type Namespace } from "../../cluster/kubernetes/namespace.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  lastAppliedOf,
  listReferences,
  titleOf,
} from "../../cluster/kubernetes/objects.ts";
import { isStore, type Leftovers, readRole } from "./pruning/leftovers.ts";
import { planUpdate, type Update } from "./updates.ts";

export function installedFile(documents: readonly unknown[], header = ""): YamlFile {
  return fileOf({ name: "the installed cluster", text: header }, documents);
}

/** Returns what these objects deploy, whoever has installed them. */
export function viewObjects(objects: readonly KubeObject[]): View | undefined {
  return reader.read([installedFile(objects)], {}).value;
}

/** Returns the installed side of the plan. `present` and `missing` are the objects that the files name. */
export function assembleInstalled(
  present: readonly KubeObject[],
  missing: readonly KubeObject[],
  leftovers: Leftovers,
): readonly KubeObject[] {
  const installed = [...present, ...selectCompared(leftovers, present).map(asFile)];

  // After an interrupted run, a store or its Service may be missing, and would be read as an external store. So such
  // objects are taken to be as the files say. What they had, the record says.
  const hasMilvus = installed.some(readRole);
  const standIns = missing.filter(
    (object) => object.kind !== "NetworkPolicy" && !(hasMilvus && readRole(object)),
  );
  return [...installed, ...standIns];
}

const revisionList = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string() }),
      data: z.object({ spec: z.object({ template: z.record(z.string(), z.unknown()) }) }),
    }),
  ),
});

/**
 * Returns those of the `missing` StatefulSets whose pods still run, as after `--cascade=orphan`. Each has the template
 * of its pods, which their ControllerRevision keeps. Without that, it has their containers.
 */
export async function recoverOrphaned(
  namespace: Namespace,
  missing: readonly KubeObject[],
  dryRun: DryRun,
): Promise<readonly Update[]> {
  const statefulSets = missing.filter(({ kind }) => kind === "StatefulSet");
  if (statefulSets.length === 0) return [];

  const selector = `--selector=${instanceLabel}=${namespace.instance}`;
  const { objects } = await namespace.tryList("pods", selector);
  const orphans = objects.filter(
    ({ kind, metadata }) =>
      kind === "Pod" && !metadata.ownerReferences?.length && !metadata.deletionTimestamp,
  );
  if (orphans.length === 0) return [];

  const command = namespace.kubectl("get", "controllerrevisions", selector, "--output=json");
  const { items: revisions } = await namespace.tools.readAs(revisionList, command);
  return statefulSets.flatMap((wanted) => {
    const pod = orphans.find(
      ({ metadata }) => metadata.name.replace(/-\d+$/, "") === wanted.metadata.name,
    );
    if (pod === undefined) return [];

    const name = pod.metadata.labels?.["controller-revision-hash"];
    const stored = revisions.find(({ metadata }) => metadata.name === name);
    const answer = findSame(dryRun.objects, wanted) ?? wanted;
    const template = stored
      ? without(stored.data.spec.template, "$patch")
      : { ...fieldsOf(answer.spec?.template), spec: pod.spec };
    return planUpdate(
      wanted,
      { ...answer, spec: { ...answer.spec, template } },
      { objects: [answer], errors: [] },
    );
  });
}

/** What stays is no change, unless the installed Milvus needs it to be understood. */
function selectCompared(
  { own, closed, stopped, lifted, last }: Leftovers,
  present: readonly KubeObject[],
): readonly KubeObject[] {
  const going = [...closed, ...lifted, ...last];
  // A standalone beside its successors would be read as a second cluster.
  const hasSuccessor = present.map(readRole).some((role) => role !== undefined && role !== "cdc");
  const hasBothModes = hasSuccessor && [...present, ...own].map(readRole).includes("standalone");
  const candidates = own.filter((object) => !(hasBothModes && stopped.includes(object)));

  const stores = own.some(isStore) ? viewObjects([...present, ...candidates])?.stores : [];
  const used = stores?.flatMap(({ workloads }) => workloads) ?? [];
  const usesOldStore = own.some((object) => isStore(object) && used.includes(titleOf(object)));
  const mounted = listReferences([...present, ...candidates]);

  const isNeeded = (object: KubeObject): boolean => {
    if (isStore(object)) return used.includes(titleOf(object));
    if (object.kind === "Service") return usesOldStore;
    if (object.kind === "ConfigMap") return mounted.includes(titleOf(object));
    const isStoppedNow = stopped.includes(object) && object.spec?.replicas !== 0;
    return isStoppedNow || (!hasSuccessor && isWorkload(object));
  };
  return candidates.filter((object) => going.includes(object) || isNeeded(object));
}

/** The record of a Service lacks the ports that the server has chosen, as its file did. */
function asFile(live: KubeObject): KubeObject {
  return withoutBookkeeping(live.kind === "Service" ? (lastAppliedOf(live) ?? live) : live);
}
