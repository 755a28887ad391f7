/** The commands that operate a resource of the Milvus operator. */

import { droppedSections, leftovers } from "../../../targets/operator/leftovers.ts";
import { changedPaths } from "../../base/fields.ts";
import { listed } from "../../base/text/lists.ts";
import { shellWord, toolText } from "../../base/text/shell.ts";
import type { Platform, ProcedureObstacle, RemovalContext } from "../../review/changes/platform.ts";
import { type Commands, indented, refuse } from "../../review/changes/shell.ts";
import { entriesAt, get, textAt } from "../../view/node.ts";
import type { View, Workload } from "../../view/view.ts";
import { listCreatedClaims } from "../scripts/kubernetes/claims.ts";
import { deletions } from "../scripts/kubernetes/deletions.ts";
import { planMove } from "../scripts/kubernetes/move/move.ts";
import { ownWorkloads, restartTogether } from "../scripts/kubernetes/own-workloads.ts";
import {
  deleteOwnClaims,
  deleteOwnObjects,
  labelPath,
  listRemovable,
  protectData,
  readMounts,
  setDeletionPolicies,
  storeOwnerKey,
} from "../scripts/kubernetes/removal.ts";
import { upgrading } from "../scripts/kubernetes/upgrading.ts";
import {
  isMilvus,
  kubectl,
  leftObjects,
  orphanOwners,
  placeSettings,
  releaseOf,
} from "../scripts/kubernetes/workloads.ts";

export const platform: Platform = {
  name: "the Milvus Operator",
  keepPlace: (view) => placeSettings(view, "name"),
  // zilliztech/milvus-operator pkg/controllers/deploy_ctrl_util.go, planScaleForRollout.
  doubledRole: "querynode",
  leftovers: (before, after) => [
    ...leftObjects(before, after),
    ...leftovers(
      before.root.value,
      after.root.value,
      after.workloads.filter(isMilvus).map(({ component }) => component),
      toolText("kubectl", after.context),
    ).map((one) => ({
      ...one,
      help: "Do that after you apply the files.",
    })),
  ],
  droppedSections: (before, after) =>
    droppedSections(
      before.root.value,
      after.root.value,
      after.stores.flatMap(({ placement, product }) => (placement === "deployed" ? product : [])),
    ),
  deletions,
  remove,
  move: planMove,
  restartTogether,
  recreate: orphanOwners,
  whyNotRecreated,
  upgrade: {
    ...upgrading,
    isDocumented: () => true,
    prerequisite: ({ operator }) =>
      `This upgrade needs Milvus Operator ${operator} or later, so upgrade the operator first.`,
  },
  rolling: {
    note: "The operator replaces the roles itself, and will continue even if these commands are interrupted.",
    obstacle,
    whyOutOfOrder,
  },
};

/**
 * Before it upgrades a release whose name contains "etcd", the operator fails unless the StatefulSet of that name
 * exists: Reconcile and reconcilePVCs in pkg/controllers/dependencies.go, since 1.3.3.
 */
function whyNotRecreated(view: View, { product }: Workload): string | undefined {
  if (!`${releaseOf(view)}-${product}`.includes("etcd")) return undefined;
  return "Don't delete its StatefulSet, because the operator would never recreate it.";
}

function imageOf({ root }: View): string {
  return textAt(root, "spec", "components", "image") ?? "";
}

/** zilliztech/milvus-operator pkg/controllers: updateMilvusContainer and IsImageUpdated @1.3.8. */
function obstacle(_: View, after: View): ProcedureObstacle | undefined {
  const roles = after.workloads.filter((one) => isMilvus(one) && one.count > 0);
  if (get(after.root, "spec", "components", "enableRollingUpdate")?.value === false) {
    const coordinators = roles.filter(({ component }) => component.endsWith("coord"));
    const statements = coordinators.map(({ component }) => `\`${component} x2\``);
    return {
      reason:
        "with only one coordinator replica, milvusc turns off the operator's rolling update, so " +
        "all roles would be replaced at once",
      help: `Set ${listed(statements)}, build and apply that change, and then plan the upgrade again.`,
    };
  }
  const own = roles.find(({ image }) => image?.text !== imageOf(after));
  return (
    own && {
      reason: `${own.component} has its own image, so the operator would wait for it forever`,
      help:
        "Give all roles the same image with `roles { image … }`, build and apply that change, and " +
        "then plan the upgrade again.",
    }
  );
}

/** The operator holds back only the image of Milvus' own container: updatePodTemplate in pkg/controllers @1.3.8. */
function whyOutOfOrder(before: View, after: View): string | undefined {
  const [old, now] = [before, after].map(({ root }) => get(root, "spec")?.value);
  const changed = changedPaths(old, now)
    .map((path) => path.join("."))
    .filter((path) => !/^components\.(?:image|version)$/.test(path));
  if (changed.length === 0) return undefined;
  const what = changed.every((path) => path.includes("initContainers"))
    ? "their init containers, which use the Milvus image"
    : "other pod settings";
  return (
    "All roles will restart at once, in no particular order. The operator only orders changes to " +
    `the main image, and this upgrade also changes ${what}.`
  );
}

function on(view: View, verb: string): string {
  return `${kubectl(view)} ${verb} milvus ${releaseOf(view)}`;
}

function patch(view: View, spec: object): string {
  return `${on(view, "patch")} --type=merge -p '${JSON.stringify({ spec })}'`;
}

/**
 * The object store is only stopped. These commands cannot tell whether Helm would keep its PVC, or whether the operator
 * could install it again: see src/catalog/charts/silo.ts.
 */
function tieStoresToResource(view: View): string {
  const stores = entriesAt(view.root, "spec", "dependencies")
    .filter(([, node]) => get(node, "inCluster") !== undefined)
    .map(([name]) => name);
  return patch(view, { dependencies: setDeletionPolicies(stores, ["storage"]) });
}

/** Returns the workload of the object store, unless that is external. */
function nameObjectStore(view: View): readonly string[] {
  const workloads = view.workloads.filter(({ product }) => product === "minio");
  return ownWorkloads({ ...view, workloads }).stores.map(shellWord);
}

/** A single MinIO has a PVC of its own name in its release, and is itself one of those that mount it. */
function uninstallObjectStore(view: View): Commands {
  const [helm, name] = [toolText("helm", view.context), releaseOf(view)];
  const fields = `{.spec.replicas},{.metadata.annotations.${storeOwnerKey}}`;
  const claim = listCreatedClaims(view).find(({ instance }) => instance === `${name}-minio`);
  const mount = shellWord(`^ (.* )?${claim?.pattern ?? `${name}-minio`}( |$)`);

  return nameObjectStore(view).flatMap((store) => [
    `found=$(${kubectl(view)} get ${store} --ignore-not-found -o jsonpath='${fields}')`,
    readMounts(view),
    `case $found,$(echo "$mounts" | grep -cE ${mount} || true) in`,
    `  0,${name},[01]) ${helm} uninstall ${name}-minio --namespace ${view.place.namespace?.text} --no-hooks --wait ;;`,
    `  [0-9]*) echo "Kept release ${name}-minio: milvusc did not stop it, or other workloads mount its PVC." ;;`,
    "esac",
  ]);
}

const foreignResource =
  "Kept this resource, because milvusc did not install it. If it is yours, add the label " +
  "app.kubernetes.io/managed-by=milvusc to it.";

function remove(view: View, { staying }: RemovalContext): ReturnType<Platform["remove"]> {
  const [tool, name] = [kubectl(view), releaseOf(view)];
  const ifPresent = (object: string, command: string): string =>
    `[ -z "$(${tool} get ${object} --ignore-not-found -o name)" ] || ${tool} ${command}`;

  const stopStore = nameObjectStore(view).flatMap((store) => [
    ifPresent(store, `annotate --overwrite ${store} ${storeOwnerKey}=${name}`),
    ifPresent(store, `scale ${store} --replicas=0`),
    "echo 'The object store is still installed, with 0 replicas. milvusc apply will start it again.'",
  ]);
  // The operator gives this PVC no label, and nothing else would show later whose it is.
  const labelClaim = listCreatedClaims(view)
    .filter(({ pattern }) => pattern === `${name}-data`)
    .map(() =>
      ifPresent(
        `pvc ${name}-data`,
        `label --overwrite pvc ${name}-data app.kubernetes.io/instance=${name}`,
      ),
    );

  const fields = `{.kind} ${labelPath("managed-by")} {.spec.dependencies.*.persistence.pvcDeletion}`;
  return protectData(view, {
    stop: [
      `found=$(${on(view, "get")} --ignore-not-found -o jsonpath='${fields}')`,
      "case $found in",
      `*true*) ${refuse("The operator would delete a PVC. First set persistence.pvcDeletion to false.")} ;;`,
      "'Milvus milvusc '*)",
      ...indented([
        tieStoresToResource(view),
        on(view, "delete"),
        ...labelClaim,
        ...stopStore,
        ";;",
      ]),
      `?*) ${refuse(foreignResource)} ;;`,
      "esac",
      ...deleteOwnObjects(view, listRemovable(view, staying)),
    ],
    erase: [...uninstallObjectStore(view), ...deleteOwnClaims(view)],
  });
}
