/** Turns the live objects into the files that they would have come from, so that `changes/` can rank the plan. */

import { fileOf, type YamlFile } from "../../../compiler/read/node.ts";
import type { View } from "../../../compiler/read/view.ts";
import { reader } from "../../../review/readers/k8s/reader.ts";
import { withoutBookkeeping } from "../../running/kubernetes/dry-run.ts";
import {
  isWorkload,
  type KubeObject,
  lastAppliedOf,
  listReferences,
  titleOf,
} from "../../running/kubernetes/objects.ts";
import { isStore, type Leftovers, readRole } from "./pruning/leftovers.ts";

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
  // objects are taken to be as the files say. Where the data is, the installed Milvus says.
  const hasMilvus = installed.some(readRole);
  // Where no pod runs, as after `destroy`, new policies take nobody's access away.
  const hasNoPods = missing.some(isWorkload) && !installed.some(isWorkload);
  const standIns = missing.filter(
    (object) => (hasNoPods || object.kind !== "NetworkPolicy") && !(hasMilvus && readRole(object)),
  );
  return [...installed, ...standIns];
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
