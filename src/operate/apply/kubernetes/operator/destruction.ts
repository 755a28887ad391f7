/** Plans `destroy` for the operator's resource. Source: `Finalize` in the operator's pkg/controllers/milvus.go. */

import { type Fields, fieldsOf } from "../../../../base/fields.ts";
import { reader } from "../../../../view/readers/operator/reader.ts";
import type { View } from "../../../../view/view.ts";
import type { Built } from "../../../cluster/built.ts";
import { parseStoredManifest } from "../../../cluster/helm/stored-manifest.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { isWorkload, type KubeObject, titleOf } from "../../../cluster/kubernetes/objects.ts";
import { managerLabel } from "../../../cluster/kubernetes/ownership.ts";
import { setDeletionPolicies, storeOwnerKey } from "../../../scripts/kubernetes/removal.ts";
import { hasKeepPolicy } from "../../helm/leftovers.ts";
import type { Destruction, OwnData, Refusal } from "../../installer.ts";
import { NamespaceRecords } from "../../record/kubernetes.ts";
import { commandStep, type Step } from "../../steps/step.ts";
import { readOwnObjects, refuseDataInPods, refuseOwnedClaims } from "../destruction.ts";
import { installedFile } from "../installed-side.ts";
import { findResource } from "../operator-rollout.ts";
import { isClaim, readClaims, usesClaim } from "../pruning/claims.ts";
import { managedRefusals, otherInstallerRefusals } from "../refusals.ts";
import { awaitSteps, deletionSteps, referTo, stopSteps } from "../removal.ts";
import { findInstallObstacle, selectReleased, selectStoreWorkloads } from "./object-store.ts";
import { isOwnedBy } from "./remnants.ts";

/** For each field of `dependencies`, the end of the name of its Helm release. */
const releaseSuffixes = {
  etcd: "etcd",
  storage: "minio",
  pulsar: "pulsar",
  kafka: "kafka",
  tei: "tei",
};

interface Store {
  /** Its key in `dependencies`. */
  readonly field: string;
  readonly release: string;
  readonly workloads: readonly KubeObject[];
  /** Why it must not be uninstalled. */
  readonly risk: string | undefined;
}

/** Returns what `destroy` does to the resource, its stores, and the objects beside it. */
export async function readOperatorDestruction(
  { view }: Built,
  namespace: Namespace,
  resource: KubeObject,
  recorded: OwnData,
): Promise<Destruction> {
  const [live, own, all] = await Promise.all([
    findResource(namespace, resource),
    readOwnObjects(namespace),
    namespace.list("deployments,statefulsets,persistentvolumeclaims"),
  ]);
  const installed = live && reader.read([installedFile([live])], {}).value;
  const stores = await readStores(namespace, installed ?? view, live ?? resource, all);

  const going = live ? stores.filter(({ risk }) => risk === undefined) : [];
  const staying = stores.filter((store) => !going.includes(store));
  // Without the resource, only the record or the mark of our stop shows whose a store is.
  const known = all.filter(({ metadata }) =>
    recorded.claims?.some(({ uid }) => uid === metadata.uid),
  );
  const isRecorded = ({ workloads }: Store): boolean =>
    workloads.some((workload) => known.some((claim) => usesClaim(workload, claim)));
  const stopped = staying.filter(
    (store) =>
      store.field === "storage" &&
      (live || isStoppedBy(store, namespace.instance) || isRecorded(store)),
  );

  const roles = all.filter((object) => live && isWorkload(object) && isOwnedBy(object, live));
  const workloads = [...roles, ...going.flatMap((store) => store.workloads)];
  const resting = stopped.flatMap((store) => store.workloads);
  const deleted = live ? [live, ...workloads] : [];
  const { claims, data, kept, unchecked } = await readClaims(namespace, all, {
    owner: namespace.owner,
    own: [...own.objects, ...workloads, ...resting],
    views: [installed ?? view],
    recorded,
  });
  const mark = `${storeOwnerKey}=${namespace.instance}`;
  const marks = resting.map((store) =>
    commandStep(namespace.kubectl("annotate", "--overwrite", referTo(store), mark)),
  );
  // Helm would take a PVC of the release with it, also one that is not offered for deletion.
  const erasable = stopped.filter(({ release }) =>
    selectReleased(all, release)
      .filter(isClaim)
      .every((claim) => claims.includes(claim)),
  );

  return {
    removed: [...deleted.map(titleOf), ...own.removed],
    kept: [
      ...kept,
      ...staying.flatMap((store) => describeStaying(store, stopped.includes(store))),
      ...own.kept,
    ],
    refusals: [
      ...own.refusals,
      ...(live ? await refuseForeign(namespace, live, resource) : []),
      ...(live ? refuseResource(live, stores) : otherInstallerRefusals(namespace, all)),
      ...refuseDataInPods(installed),
      ...refuseOwnedClaims(all, [...deleted, ...resting]),
    ],
    warnings: [],
    unchecked: [...own.unchecked, ...unchecked],
    steps: [
      ...own.steps.first,
      ...(live ? [...marks, ...deleteResource(namespace, live, stores)] : []),
      ...awaitSteps(namespace, workloads),
      ...stopSteps(
        namespace,
        resting.filter(({ spec }) => spec?.replicas !== 0),
      ),
      ...own.steps.last,
    ],
    data,
    dataDeletions: [
      ...deletionSteps(namespace, claims),
      ...erasable.map(({ release }) =>
        commandStep(["helm", "uninstall", release, "--namespace", namespace.name, "--no-hooks"]),
      ),
    ],
  };
}

async function readStores(
  namespace: Namespace,
  view: View,
  resource: KubeObject,
  all: readonly KubeObject[],
): Promise<readonly Store[]> {
  const stores = listStores(resource).map(async ([field, suffix]): Promise<Store> => {
    const release = `${namespace.instance}-${suffix}`;
    const workloads = selectStoreWorkloads(view, all, release);
    const isObjectStore = field === "storage" && workloads.length > 0;
    const obstacle = isObjectStore ? await findInstallObstacle(namespace, resource) : undefined;
    const risk = obstacle?.reason ?? (await explainClaimLoss(namespace, release, all));
    return { field, release, workloads, risk };
  });
  return await Promise.all(stores);
}

/** A single MinIO has its PVC in its release. Helm takes the policy from its record, not from the live PVC. */
async function explainClaimLoss(
  namespace: Namespace,
  release: string,
  all: readonly KubeObject[],
): Promise<string | undefined> {
  const [claim] = selectReleased(all, release).filter(isClaim);
  if (claim === undefined) return undefined;

  const { objects } = await namespace.tryList("secrets", `--selector=owner=helm,name=${release}`);
  const manifest = await parseStoredManifest(objects);
  if (manifest === undefined)
    return `Helm may delete ${titleOf(claim)} along with its release (milvusc couldn't read the release's manifest)`;

  const doomed = manifest.find((object) => isClaim(object) && !hasKeepPolicy(object));
  return doomed && `Helm would delete ${titleOf(doomed)} along with its release`;
}

function isStoppedBy({ workloads }: Store, instance: string): boolean {
  return (
    workloads.length > 0 &&
    workloads.every(
      ({ metadata, spec }) =>
        spec?.replicas === 0 && metadata.annotations?.[storeOwnerKey] === instance,
    )
  );
}

function describeStaying({ release, workloads, risk }: Store, isOurs: boolean): readonly string[] {
  if (isOurs)
    return [
      `Helm release ${release}: will be stopped but not uninstalled${risk ? `, because ${risk}` : ""}`,
    ];

  const advice = risk ? `be aware that ${risk}` : "remove it with `helm uninstall`";
  return workloads.map(
    (workload) =>
      `${titleOf(workload)}: has no matching Milvus resource, so it may belong to someone else. If ` +
      `it's yours, ${advice}`,
  );
}

function readDependencies({ spec }: KubeObject): Fields {
  return fieldsOf(spec?.dependencies);
}

/** The operator uninstalls only the queue that is in use. */
function listStores(resource: KubeObject): readonly (readonly [field: string, suffix: string])[] {
  const dependencies = readDependencies(resource);
  return Object.entries(releaseSuffixes).filter(([field]) => {
    const { inCluster, external } = fieldsOf(dependencies[field]);
    const isOtherQueue =
      (field === "pulsar" || field === "kafka") && dependencies.msgStreamType !== field;
    return inCluster !== undefined && !external && !isOtherQueue;
  });
}

/** With `defaults chart`, the files give the resource no label. Then only the record shows that it is ours. */
async function refuseForeign(
  namespace: Namespace,
  live: KubeObject,
  written: KubeObject,
): Promise<readonly Refusal[]> {
  const manager = live.metadata.labels?.[managerLabel];
  if (manager === "milvusc") return [];

  const isAsWritten = manager === written.metadata.labels?.[managerLabel];
  if (isAsWritten && (await new NamespaceRecords(namespace).survey()).holder) return [];

  const remedy = ["To let milvusc manage it, run `milvusc apply` first."];
  return [
    { code: "foreign-object", reason: `${titleOf(live)} wasn't installed by milvusc`, remedy },
  ];
}

function refuseResource(live: KubeObject, stores: readonly Store[]): readonly Refusal[] {
  const settings = Object.entries(readDependencies(live)).flatMap(([field, store]) =>
    ["inCluster", "persistence"]
      .filter((section) => fieldsOf(fieldsOf(store)[section]).pvcDeletion === true)
      .map((section) => ({
        code: "deleted-claim" as const,
        reason: `deleting ${titleOf(live)} would make the operator delete the ${field} PVCs too`,
        remedy: [`First set \`spec.dependencies.${field}.${section}.pvcDeletion\` to false.`],
      })),
  );
  const remedy = [
    "First add `helm.sh/resource-policy: keep` to that data store's `persistence.annotations`, and " +
      "apply that change.",
  ];
  const released = stores.flatMap(({ field, risk }): readonly Refusal[] =>
    risk && field !== "storage" ? [{ code: "deleted-claim", reason: risk, remedy }] : [],
  );
  return [...managedRefusals([live]), ...settings, ...released];
}

/** By default, the operator leaves the stores running when their resource is deleted. */
function deleteResource(
  namespace: Namespace,
  live: KubeObject,
  stores: readonly Store[],
): readonly Step[] {
  const dependencies = setDeletionPolicies(
    stores.map(({ field }) => field),
    stores.filter(({ risk }) => risk).map(({ field }) => field),
  );
  const patch = JSON.stringify({ metadata: { uid: live.metadata.uid }, spec: { dependencies } });
  return [
    commandStep(namespace.kubectl("patch", referTo(live), "--type=merge", "-p", patch)),
    ...deletionSteps(namespace, [live]),
  ];
}
