/** Plans `destroy` for a Helm release and the objects beside it. It goes by the release, not by the files. */

import { fieldsOf, listOf } from "../../../base/fields.ts";
import { sideOf } from "../../../review/changes/files/snapshot.ts";
import type { Built } from "../../cluster/built.ts";
import { helmCommand } from "../../cluster/helm/release.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  titleOf,
} from "../../cluster/kubernetes/objects.ts";
import { managerLabel } from "../../cluster/kubernetes/ownership.ts";
import { printObjects } from "../../cluster/kubernetes/reader.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Destruction, OwnData, Refusal } from "../installer.ts";
import { isTerminating } from "../kubernetes/checks/pods.ts";
import { readOwnObjects, refuseDataInPods, refuseOwnedClaims } from "../kubernetes/destruction.ts";
import { viewObjects } from "../kubernetes/installed-side.ts";
import { isClaim, readClaims } from "../kubernetes/pruning/claims.ts";
import { readRole } from "../kubernetes/pruning/leftovers.ts";
import { awaitSteps, deletionSteps, referTo } from "../kubernetes/removal.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { asValuesFile, type Seen } from "./installed.ts";
import {
  hasKeepPolicy,
  isOfRelease,
  markRelease,
  policyKey,
  type ReleaseLeftovers,
  sortReleaseLeftovers,
} from "./leftovers.ts";

/** Returns what `destroy` does. The caller has made sure that the release is ours. */
export async function readReleaseDestruction(
  built: Built,
  namespace: Namespace,
  seen: Seen,
  recorded: OwnData,
  keepsHistory: boolean,
): Promise<Destruction> {
  const { release, isUninstalled, live, running, forbidden } = seen;
  if (forbidden.length > 0) throw namespace.lackOfRights("get", forbidden);
  const own = await readOwnObjects(namespace);

  const files = release && !isUninstalled ? [asValuesFile(release, namespace)] : undefined;
  const installed =
    files && (await sideOf({ ...built.snapshot, files, counterpart: built.view.files })).value;
  if (files && installed === undefined)
    throw new Failure(
      `couldn't work out where the data is from the values of Helm release "${namespace.instance}"`,
    );

  // `helm uninstall` goes by the latest revision, and takes the policy from its record, not from the live object.
  const latest =
    release?.attempts.find(({ revision }) => revision === release.latest.revision) ?? release;
  const doomed = (latest?.objects ?? []).filter((object) => !hasKeepPolicy(object));
  const leftovers = sortReleaseLeftovers(
    live.filter((object) => !isClaim(object)),
    doomed,
    [],
    namespace,
    true,
  );
  const spared = live
    .filter((object) => findSame(doomed, object) && !leftovers.going.includes(object))
    .filter((object) => !isUninstalled || isTerminating(object));
  const lost = recoverSecrets(seen, doomed, namespace);

  const views = [built.view, installed, viewObjects(live)].filter((view) => view !== undefined);
  const { claims, data, kept, unchecked } = await readClaims(namespace, running, {
    owner: namespace.owner,
    own: [...live.filter((object) => isOfRelease(object, namespace)), ...own.objects],
    views,
    recorded,
  });
  const workloads = leftovers.going.filter(isWorkload);
  const title = `Helm release ${namespace.instance}`;
  const isStopped = keepsHistory && isUninstalled;
  return {
    removed: [
      ...(release && !isStopped ? [title] : []),
      ...leftovers.going.map(titleOf),
      ...own.removed,
    ],
    kept: [
      ...kept,
      ...leftovers.kept,
      ...own.kept,
      ...(release && keepsHistory ? [`the history of ${title}`] : []),
    ],
    data,
    unchecked: [...own.unchecked, ...unchecked],
    warnings: [],
    refusals: [
      ...own.refusals,
      ...spared.filter((object) => !canBePutBack(object, namespace)).map(refuseDoomed),
      ...refuseDataInPods(installed),
      ...refuseOwnedClaims(running, live.filter(isWorkload)),
      ...workloads.filter(dissolvesEtcd).map(refuseDissolution),
    ],
    steps: [
      ...own.steps.first,
      ...(release
        ? planUninstall(namespace, leftovers, { spared, lost, isUninstalled, keepsHistory })
        : []),
      ...own.steps.last,
    ],
    dataDeletions: deletionSteps(namespace, claims),
  };
}

/** Returns the Secrets that an interrupted run has not put back, as Helm has created them. */
function recoverSecrets(
  { release, live }: Seen,
  doomed: readonly KubeObject[],
  namespace: Namespace,
): readonly KubeObject[] {
  if (!release?.latest.status.startsWith("uninstall")) return [];

  return doomed
    .filter((object) => object.kind === "Secret" && !findSame(live, object))
    .map(({ metadata, ...secret }) => ({
      ...secret,
      metadata: {
        ...metadata,
        labels: { ...metadata.labels, [managerLabel]: "Helm" },
        annotations: { ...metadata.annotations, ...markRelease(namespace) },
      },
    }));
}

interface Restoration {
  /** The live objects that Helm deletes although they must stay. */
  readonly spared: readonly KubeObject[];
  /** Those that it has deleted already. */
  readonly lost: readonly KubeObject[];
  /** Only the history is left of the release. */
  readonly isUninstalled: boolean;
  readonly keepsHistory: boolean;
}

/** Milvus needs its stores to shut down. The release goes last, so that a second run knows what is left. */
function planUninstall(
  namespace: Namespace,
  { going, closed }: ReleaseLeftovers,
  { spared, lost, isUninstalled, keepsHistory }: Restoration,
): readonly Step[] {
  const roles = going.filter(readRole);
  const others = going.filter((object) => !roles.includes(object) && !closed.includes(object));
  const deletions = [closed, roles, others].flatMap((objects) => deletionSteps(namespace, objects));

  // A hook may delete anything.
  const uninstall = [...helmCommand(namespace, "uninstall"), "--no-hooks"];
  const removeObjects = isUninstalled ? [] : [commandStep([...uninstall, "--keep-history"])];
  const removeAll = keepsHistory ? [] : [commandStep(uninstall)];
  if (spared.length + lost.length === 0)
    return [...deletions, ...(keepsHistory ? removeObjects : removeAll)];

  // Helm has no option that spares an object. Until these are back, its history still has them.
  const copies = [...spared, ...lost].map(
    ({ metadata: { uid, resourceVersion, ...metadata }, ...object }) => ({
      ...object,
      metadata,
    }),
  );
  return [
    ...deletions,
    ...removeObjects,
    ...awaitSteps(namespace, spared),
    {
      ...commandStep(["kubectl", "create", "-f", "-"]),
      input: printObjects(copies, namespace.name),
      comment: `restores ${copies.map(referTo).join(", ")}`,
    },
    ...removeAll,
  ];
}

/** These kinds hold all that they are. The deletion of a PVC or of a custom resource may take more with it. */
function canBePutBack(object: KubeObject, namespace: Namespace): boolean {
  const isPlain =
    ["Secret", "ConfigMap"].includes(object.kind) || object.apiVersion.startsWith("rbac.");
  return isPlain && isOfRelease(object, namespace);
}

function refuseDoomed(object: KubeObject): Refusal {
  return {
    code: isClaim(object) ? "deleted-claim" : "foreign-object",
    reason: `Helm would delete ${titleOf(object)} along with the release`,
    remedy: [
      `To keep it, add the annotation \`${policyKey}: keep\` to it in the Helm values, and run ` +
        "`milvusc apply` first.",
      "If nobody needs it, delete it.",
    ],
  };
}

/** In Bitnami's own image, each member leaves etcd when its pod stops (bitnami/charts#5443). */
function dissolvesEtcd({ spec }: KubeObject): boolean {
  const { containers } = fieldsOf(fieldsOf(spec?.template).spec);
  return listOf(containers)
    .map(fieldsOf)
    .some(
      ({ image, lifecycle }) =>
        /bitnami\w*\/etcd/.test(String(image)) && fieldsOf(lifecycle).preStop,
    );
}

function refuseDissolution(workload: KubeObject): Refusal {
  return {
    code: "dissolved-etcd",
    reason:
      `the members of ${titleOf(workload)} leave the etcd cluster when they stop, so they couldn't ` +
      "start again with their data",
    remedy: [
      "Add `set etcd.removeMemberOnContainerTermination false` to the cluster file's `target helm` " +
        "block and run `milvusc apply`. Then run `milvusc destroy` again.",
    ],
  };
}
