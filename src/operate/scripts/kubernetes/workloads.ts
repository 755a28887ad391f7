/**
 * Builds the kubectl commands that the manifests, Helm and the operator share: to scale, list and delete objects.
 * A `View` describes a cluster as its deployment files have it. `View.others` holds the objects that
 * are not workloads, by names such as `Service milvus`.
 */

import { fieldsOf } from "../../../base/fields.ts";
import { shellWord, toolText } from "../../../base/text/shell.ts";
import type { Level } from "../../../compiler/syntax/edit.ts";
import { printText } from "../../../compiler/syntax/print.ts";
import type { Leftover } from "../../../review/changes/platform.ts";
import type { Commands } from "../../../review/changes/shell.ts";
import { textAt } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";

/** Returns `kubectl --namespace NAME`. If the files name no namespace, that of the current context applies. */
export function kubectl({ place: { namespace }, context }: View): string {
  const tool = toolText("kubectl", context);
  return namespace?.kind === "known" ? `${tool} --namespace ${shellWord(namespace.text)}` : tool;
}

/** Returns the view for the commands of a script. The script chooses the context once, for all of them. */
export function withoutContext(view: View): View {
  return { ...view, context: undefined };
}

/** Returns the name of the Helm release or of the operator's resource, quoted for the shell. */
export function releaseOf({ place: { release } }: View): string {
  return release?.kind === "known" ? shellWord(release.text) : "NAME";
}

/** Returns the name of the Helm release, the operator's resource or the cluster. */
export function instanceOf({ place, workloads }: View): string {
  const label = textAt(
    workloads.find(isMilvus)?.node,
    "metadata",
    "labels",
    "app.kubernetes.io/instance",
  );
  return place.release?.text ?? label ?? "";
}

/**
 * Returns the settings with which a program keeps the view's namespace and release name, such as `namespace` in
 * `target helm`. `release` is what the target calls its setting for the release name.
 */
export function placeSettings(
  { target, place }: View,
  release = "",
): readonly (readonly Level[])[] {
  const settings = [
    ["namespace", place.namespace],
    [release, place.release],
  ] as const;
  return settings.flatMap(([name, value]) =>
    name !== "" && value?.kind === "known"
      ? [[[`target ${target}`], [name, printText(value.text)]] as const]
      : [],
  );
}

export function isMilvus({ product, isTask }: Workload): boolean {
  return product === "milvus" && isTask !== true;
}

export interface ObjectName {
  readonly kind: string;
  readonly name: string;
}

/** Returns the object that a workload of manifests is. */
export function objectOf({ node }: Workload): ObjectName {
  return { kind: textAt(node, "kind") ?? "", name: textAt(node, "metadata", "name") ?? "" };
}

/** Returns the key of an object in `View.others`, which is also the name of a workload. */
export function keyOf({ kind, name }: ObjectName): string {
  return `${kind} ${name}`;
}

/** Returns the objects of the files that hold no data, without the operator's resource. */
export function listStateless({ others }: View): readonly ObjectName[] {
  const lasting = ["Namespace", "PersistentVolume", "PersistentVolumeClaim", "Secret"];
  return Object.values(others)
    .map(fieldsOf)
    .map(({ kind, metadata }) => ({ kind: String(kind), name: String(fieldsOf(metadata).name) }))
    .filter((object) => Object.hasOwn(others, keyOf(object)) && !lasting.includes(object.kind));
}

/** Returns kubectl's name for an object, such as `statefulset/etcd`. */
export function resourceOf({ kind, name }: ObjectName): string {
  return shellWord(`${kind.toLowerCase()}/${name}`);
}

/** Lists the workloads that a HorizontalPodAutoscaler scales, with their minimum. */
export function autoscaled({ others }: View): readonly (ObjectName & { least: number })[] {
  return Object.values(others)
    .map(fieldsOf)
    .filter(({ kind }) => kind === "HorizontalPodAutoscaler")
    .map(({ spec }) => {
      const { scaleTargetRef, minReplicas = 1 } = fieldsOf(spec);
      const { kind, name } = fieldsOf(scaleTargetRef);
      return { kind: String(kind), name: String(name), least: Number(minReplicas) };
    });
}

/** Lists the objects that the new files lack and `kubectl apply` leaves, except those that hold or protect data. */
function goneObjects(before: View, after: Pick<View, "others">): readonly ObjectName[] {
  return listStateless(before)
    .filter((object) => !Object.hasOwn(after.others, keyOf(object)))
    .filter(({ kind, name }) => !(kind === "ConfigMap" && name.startsWith("data-check")));
}

function deleteNamed(view: View, objects: readonly ObjectName[]): string {
  return `${kubectl(view)} delete --ignore-not-found ${objects.map(resourceOf).join(" ")}`;
}

/** Reports the objects that the new files lack, and that keep acting until they are deleted, such as an Ingress. */
export function leftObjects(before: View, after: View): readonly Leftover[] {
  const kinds = /(?:Policy|Ingress|Route|Autoscaler|CronJob|Budget|Monitor|Rule)$/;
  const gone = goneObjects(before, after).filter((object) => {
    const { type } = fieldsOf(fieldsOf(before.others[keyOf(object)]).spec);
    return kinds.test(object.kind) || type === "LoadBalancer" || type === "NodePort";
  });
  if (gone.length === 0) return [];
  const objects = gone.map(keyOf);
  const left = { what: objects.join(", "), objects, command: deleteNamed(after, gone) };
  const help =
    "To keep the policies that apply to all pods, " +
    `use \`namespace ${after.place.namespace?.text} dedicated\`.`;
  return [objects.includes("NetworkPolicy default-deny") ? { ...left, help } : left];
}

/**
 * Deletes the StatefulSets that a chart made for these workloads, but not their pods. Helm values do not name the
 * StatefulSets, so the names are taken from the PVCs, which Kubernetes calls `TEMPLATE-STATEFULSET-N`.
 */
export function orphanOwners(view: View, workloads: readonly Workload[]): Commands {
  const names = workloads
    .flatMap(({ mounts }) => mounts)
    .filter(({ kind, isExternal }) => kind === "claim" && !isExternal)
    .flatMap(({ source: { text } }) => {
      // Pulsar's templates repeat the name of their StatefulSet.
      const found =
        /^(.+)-\w+-\1$/.exec(text) ?? /^(?:data|export|woodpecker-storage)-(.+)/.exec(text);
      return found?.[1] ?? [];
    });
  const words = [...new Set(names)].map(shellWord).join(" ");
  return words === "" ? [] : [`${kubectl(view)} delete statefulset ${words} --cascade=orphan`];
}
