/**
 * The commands that `build` and `diff` print for a removed cluster. These never see the cluster, so each command proves
 * for itself what is ours. test/oracles/apply/ownership.ts holds them and `destroy` to one table of cases.
 */

import { fieldsOf } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import { shellWord, toolText } from "../../../base/text/shell.ts";
import { ownerKey } from "../../../ir/owner-mark.ts";
import { type Commands, refuse, untilFailure } from "../../../review/changes/shell.ts";
import type { View } from "../../../view/view.ts";
import { listCreatedClaims } from "./claims.ts";
import { ownNames } from "./own-workloads.ts";
import {
  instanceOf,
  keyOf,
  kubectl,
  listStateless,
  type ObjectName,
  releaseOf,
  resourceOf,
} from "./workloads.ts";

/** The annotation that says whose a stopped object store is, once the operator's resource is gone. */
export const storeOwnerKey = "milvusc/store-of";

/** Returns the JSONPath of a label such as `app.kubernetes.io/instance`. */
export function labelPath(name: string): string {
  return String.raw`{.metadata.labels.app\.kubernetes\.io/${name}}`;
}

type Removal = Readonly<Record<"stop" | "erase", Commands>>;

/** Returns the commands to paste. As `destroy` does, the stop refuses if data would go with a workload. */
export function protectData(view: View, { stop, erase }: Removal): Removal {
  const names = view.stores
    .flatMap(({ disks }) => disks)
    .flatMap(({ kind, workload }) => (kind === "none" ? workload : []));
  if (names.length === 0)
    return {
      stop: untilFailure([...refuseOwnedClaims(view), ...stop]),
      erase: untilFailure(erase),
    };

  const stores = [...new Set(names)];
  const verb = stores.length === 1 ? "has" : "have";
  const message = `Nothing was stopped, because ${listed(stores)} ${verb} no PVC, so the data would be lost.`;
  return {
    stop: [`echo ${shellWord(message)} >&2; false`],
    erase: untilFailure([...stop, ...erase]),
  };
}

/** Fails if a live workload has the policy `Delete` for its PVCs, or its UID is that of a PVC's owner. */
function refuseOwnedClaims(view: View): Commands {
  const statefulSets = listStateless(view).filter(({ kind }) => kind === "StatefulSet");
  const names = new Set([...ownNames(view).map(shellWord), ...statefulSets.map(resourceOf)]);
  const fields = "{..metadata.uid} {..whenDeleted} {..whenScaled}";
  const message =
    "Kubernetes would delete PVCs. First set their retention policy to Retain, or remove their ownerReferences.";
  return [
    `owners=$(${kubectl(view)} get pvc -o jsonpath='{.items[*].metadata.ownerReferences[*].uid}')`,
    `found=$(${kubectl(view)} get ${[...names].join(" ")} --ignore-not-found -o jsonpath='${fields}')`,
    'for one in $(echo "$found"); do case " Delete $owners " in',
    `  *" $one "*) ${refuse(message)} ;;`,
    "esac; done",
  ];
}

/** Returns the objects in the files that a stopped cluster does not need, and that no cluster of `staying` has. */
export function listRemovable(view: View, staying: readonly View[]): readonly ObjectName[] {
  const neighbours = staying.filter(
    ({ place }) => place.namespace?.text === view.place.namespace?.text,
  );
  const objects = listStateless(view).filter(
    (object) => !neighbours.some(({ others }) => Object.hasOwn(others, keyOf(object))),
  );

  // Workloads come first. kubectl fails for a kind whose definition is not installed, so those come last.
  const rank = (object: ObjectName): number => {
    const index = view.workloads.findIndex(({ name }) => name === keyOf(object));
    const { apiVersion } = fieldsOf(view.others[keyOf(object)]);
    const isCustom = /\.coreos\.com\/|^gateway\./.test(String(apiVersion));
    return index >= 0 ? index : view.workloads.length + Number(isCustom);
  };
  return objects.toSorted((first, second) => rank(first) - rank(second));
}

/** Returns commands that delete those of the objects which have their own mark, or no mark and our labels. */
export function deleteOwnObjects(view: View, objects: readonly ObjectName[]): Commands {
  if (objects.length === 0) return [];

  const instance = shellWord(instanceOf(view));
  const manager = `{.metadata.ownerReferences[*].kind}${labelPath("managed-by")}`;
  const fields = `${manager},{.metadata.annotations.${ownerKey}},${labelPath("instance")}`;
  const proofs = [
    `milvusc,${view.target}/${instance}:*/"\${one#*/}",*`,
    `milvusc,,${instance}`,
    // Most objects beside the operator's resource have no label for the instance.
    ...(view.target === "operator" ? ["milvusc,,"] : []),
  ];
  const kinds = [...Map.groupBy(objects, ({ kind }) => kind).values()];
  return [
    "delete_own() { for one; do",
    `  proof=$(${kubectl(view)} get "$one" --ignore-not-found -o jsonpath='${fields}')`,
    "  case $proof in",
    `    ${proofs.join(" | ")}) ${kubectl(view)} delete "$one" ;;`,
    '    ?*) echo "Kept $one, because it does not belong to this cluster." ;;',
    "  esac",
    "done; }",
    ...kinds.map((names) => `delete_own ${names.map(resourceOf).join(" ")}`),
  ];
}

/** Sets `mounts` to a line of PVCs for each object. That of an ending pod starts with a time, others with a space. */
export function readMounts(view: View): string {
  const kinds = "deployments,statefulsets,daemonsets,cronjobs,jobs,pods";
  const fields = String.raw`{range .items[*]}{.metadata.deletionTimestamp} {.spec..claimName}{"\n"}{end}`;
  return `mounts=$(${kubectl(view)} get ${kinds} -o jsonpath='${fields}')`;
}

/** Returns commands that delete the PVCs which the files create, if they have our label and nothing mounts them. */
export function deleteOwnClaims(view: View): Commands {
  const claims = [...Map.groupBy(listCreatedClaims(view), ({ instance }) => instance)];
  if (claims.length === 0) return [];

  const fields = `{range .items[*]}{.metadata.name},${labelPath("instance")},{.metadata.labels.release}{"\\n"}{end}`;
  return [
    `claims=$(${kubectl(view)} get pvc -o jsonpath='${fields}')`,
    readMounts(view),
    String.raw`mounted=$(echo "$mounts" | sed -n '/^ /p' | tr '\n' ' ')`,
    'delete_pvcs() { for one in $(echo "$claims" | grep -E "^($2),"); do',
    `  name=\${one%%,*}`,
    '  case "$one $mounted " in',
    '    *" $name "*) echo "Kept PVC $name, because it is still mounted." ;;',
    `    "$name,$1,"* | "$name,,$1 "*) ${kubectl(view)} delete pvc "$name" ;;`,
    '    *) echo "Kept PVC $name, because it does not have the label of this cluster." ;;',
    "  esac",
    "done; }",
    ...claims.map(
      ([instance, all]) =>
        `delete_pvcs ${shellWord(instance)} ${shellWord(all.map(({ pattern }) => pattern).join("|"))}`,
    ),
  ];
}

/** Returns commands that uninstall the release, if Helm's record shows Milvus' chart and keeps each PVC. */
export function uninstallRelease(view: View): Commands {
  const helm = toolText("helm", view.context);
  const [release, namespace] = [releaseOf(view), `--namespace ${view.place.namespace?.text}`];
  const filter = shellWord(`^${instanceOf(view)}$`);
  return [
    `found=$(${helm} list ${namespace} --deployed --failed --pending --short --filter ${filter})`,
    `[ -z "$found" ] || { ${helm} get manifest ${release} ${namespace}; echo ---; } | awk '`,
    String.raw`  /Source: milvus\// { ours = 1 }`,
    "  /^kind: PersistentVolumeClaim/ { claim = 1 } /resource-policy.*keep/ { kept = 1 }",
    "  /^---/ { lost += claim > kept; claim = kept = 0 } END { exit ours == 0 || lost }' ||",
    `  ${refuse("Kept the release: it uses a different chart, or has a PVC without helm.sh/resource-policy: keep.")}`,
    `${helm} uninstall ${release} ${namespace} --no-hooks --wait --ignore-not-found`,
  ];
}

/**
 * Returns the `spec.dependencies` with which the operator uninstalls the `stores` of a deleted resource, except the
 * `retained` ones. Both are keys such as `etcd`. The live resource may have `pvcDeletion` although the files do not,
 * and `Delete` would then take the PVCs too.
 */
export function setDeletionPolicies(
  stores: readonly string[],
  retained: readonly string[],
): object {
  const entries = stores.map((store) => {
    const deletionPolicy = retained.includes(store) ? "Retain" : "Delete";
    return [store, { inCluster: { deletionPolicy, pvcDeletion: false } }];
  });
  return Object.fromEntries(entries);
}
