/**
 * Finds changes of Kubernetes objects after which a PVC or a `hostPath` keeps its name, but leads to other data. The
 * "title" of an object is its kind and name, such as `PersistentVolume data`.
 */

import { type Fields, fieldsOf, isSame } from "../../../base/fields.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { isKustomization } from "../../../view/kubernetes/kustomize.ts";
import { get } from "../../../view/node.ts";
import type { Disk, View } from "../../../view/view.ts";
import { selectsNode } from "../harmless.ts";
import type { FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { quoteObject } from "../sentences.ts";
import { dataOf } from "../subject.ts";

interface Rebinding extends Pick<FoundChange, "message" | "why"> {
  /** The kind and name of the PVC or PersistentVolume that changes, if one does. */
  readonly title?: string;
}

/** Finds the disks of stores that lead to another volume or node. The kind `moved-volume` reports them. */
export function reboundClaims(comparison: Comparison): readonly (FoundChange & Rebinding)[] {
  const found = comparison.kept.flatMap(({ before, after }) =>
    before.disks
      .filter(({ kind }) => kind === "claim" || kind === "folder")
      .flatMap((disk) => {
        const change =
          disk.kind === "claim"
            ? (describeRebinding(disk, comparison) ?? describeNodeChange(disk, comparison))
            : describeNodeChange(disk, comparison);
        const found = { subjects: dataOf(disk.workload), store: after.product, causes: [] };
        return change ? { ...found, at: after.at, ...change } : [];
      }),
  );
  return uniqueBy(found, ({ message }) => message);
}

/** The new namespace of an object that both sides have, if it is another one. Empty if the files name none. */
export function otherNamespaceOf(title: string, { before, after }: Comparison): string | undefined {
  if (!(Object.hasOwn(before.others, title) && Object.hasOwn(after.others, title)))
    return undefined;
  const [from, to] = [namespaceOf(title, before), namespaceOf(title, after)];
  return from === to ? undefined : (to ?? "");
}

/** Words the result of `otherNamespaceOf`. */
export function describeNamespace(namespace: string): string {
  return namespace === "" ? "kubectl's current namespace" : `namespace "${namespace}"`;
}

function namespaceOf(title: string, { others, place, files }: View): string | undefined {
  const written = fieldsOf(fieldsOf(others[title]).metadata).namespace;
  // The namespace of a kustomization replaces that of each object.
  const kustomizationSetsNamespace = files.some(
    (file) => isKustomization(file) && get(file.documents[0], "namespace"),
  );
  return typeof written === "string" && !kustomizationSetsNamespace
    ? written
    : place.namespace?.text;
}

/** The fields of a PersistentVolume that do not say where its data is. */
const fieldsWithoutLocation = [
  "accessModes",
  "capacity",
  "claimRef",
  "mountOptions",
  "persistentVolumeReclaimPolicy",
  "storageClassName",
  "volumeAttributesClassName",
];

function describeRebinding(
  { source, workload }: Disk,
  comparison: Comparison,
): Rebinding | undefined {
  const { before, after } = comparison;
  const claim = `PersistentVolumeClaim ${source.text}`;
  const namespace = otherNamespaceOf(claim, comparison) ?? otherNamespaceOf(workload, comparison);
  if (namespace !== undefined)
    return {
      title: claim,
      message: `PVC "${source.text}" will be replaced by one in ${describeNamespace(namespace)}`,
      why:
        "The PVC in the other namespace will be new and empty. The data will stay in the old PVC, " +
        "unless a tool prunes it.",
    };
  const [old, now] = [before, after].map((view) => bindingOf(view, claim));
  const field = Object.keys({ ...old, ...now }).find(
    (key) => old && now && !isSame(old[key], now[key]),
  );
  if (field !== undefined)
    return {
      title: claim,
      message: `the \`${field}\` field of PVC "${source.text}" will change`,
      why:
        "Kubernetes rejects this change for a bound PVC. If you delete the PVC to force it, " +
        "the data store will end up with different data.",
    };
  const volume = volumesOf(before, source.text, old?.volumeName).find(
    (title) => after.others[title] && !isSame(backingOf(before, title), backingOf(after, title)),
  );
  return volume === undefined
    ? undefined
    : { title: volume, message: `${quoteObject(volume)} will point to different storage` };
}

/**
 * Reports a pod that may move to another node while its data is in a `hostPath`, which is another folder on each node.
 * The `hostPath` may also be that of a PersistentVolume without `nodeAffinity`.
 */
function describeNodeChange(
  { kind, source, workload }: Disk,
  { before, after }: Comparison,
): Rebinding | undefined {
  const bound = bindingOf(before, `PersistentVolumeClaim ${source.text}`)?.volumeName;
  const isOnNode =
    kind === "folder" ||
    volumesOf(before, source.text, bound)
      .map((title) => backingOf(before, title))
      .some(({ hostPath, nodeAffinity }) => hostPath && !nodeAffinity);
  if (!isOnNode) return undefined;
  const [old, now] = [before, after].map(({ workloads, neighbours }) => {
    const own = [...workloads, ...neighbours].find(({ name }) => name === workload);
    return own && nodeRulesIn(own.node?.value ?? own.definition, []).toSorted();
  });
  if (!old || !now || isSame(old, now)) return undefined;
  return {
    message:
      `a pod may be scheduled on a different node, but its data (${source.text}) is in a ` +
      "folder on the current node",
    why: "The data will stay on the old node, and the same folder on another node will be empty.",
  };
}

function nodeRulesIn(value: unknown, path: readonly string[]): readonly string[] {
  if (typeof value !== "object") return selectsNode(path) ? [`${path.join(".")}=${value}`] : [];
  return Object.entries(value ?? {}).flatMap(([key, one]) => nodeRulesIn(one, [...path, key]));
}

/** What selects the volume of a PVC. Undefined if the files do not have the PVC. */
function bindingOf({ others }: View, claim: string): Fields | undefined {
  if (others[claim] === undefined) return undefined;
  const { volumeName, selector, dataSource, dataSourceRef } = specOf(others[claim]);
  return { volumeName: volumeName || undefined, selector, dataSource, dataSourceRef };
}

/** The titles of the PersistentVolumes in the files to which the PVC may be bound. */
function volumesOf({ others }: View, claim: string, volumeName: unknown): readonly string[] {
  const all = Object.keys(others).filter((title) => title.startsWith("PersistentVolume "));
  if (volumeName) return all.filter((title) => title === `PersistentVolume ${volumeName}`);
  const storageClass = specOf(others[`PersistentVolumeClaim ${claim}`]).storageClassName;
  return all.filter((title) => {
    const { claimRef, storageClassName } = specOf(others[title]);
    if (claimRef)
      return String(fieldsOf(claimRef).name).replace(/-\d+$/, "") === claim.replace(/-\d+$/, "");
    return storageClass !== undefined && storageClass === storageClassName;
  });
}

function backingOf({ others }: View, title: string): Fields {
  const entries = Object.entries(specOf(others[title]));
  return Object.fromEntries(entries.filter(([key]) => !fieldsWithoutLocation.includes(key)));
}

function specOf(object: unknown): Fields {
  return fieldsOf(fieldsOf(object).spec);
}
