/** Plans `destroy` for the operator's resource. Source: `Finalize` in the operator's pkg/controllers/milvus.go. */

import { type Fields, fieldsOf } from "../../../../compiler/read/fields.ts";
import { reader } from "../../../../review/readers/operator/reader.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  titleOf,
} from "../../../running/kubernetes/objects.ts";
import type { Built, Destruction, Refusal } from "../../installer.ts";
import { commandStep, type Step } from "../../steps/step.ts";
import {
  adviseDeletion,
  readOwnObjects,
  refuseDataInPods,
  refuseOwnedClaims,
  selectClaims,
} from "../destruction.ts";
import { installedFile } from "../installed-side.ts";
import type { Namespace } from "../namespace.ts";
import { findResource } from "../operator-rollout.ts";
import { managerLabel } from "../pruning/ownership.ts";
import { managedRefusals, otherInstallerRefusals } from "../refusals.ts";
import { awaitSteps, deletionSteps, referTo } from "../removal.ts";
import { isOwnedBy } from "./remnants.ts";

/** For each field of `dependencies`, the end of the name of its Helm release. */
const releaseSuffixes = {
  etcd: "etcd",
  storage: "minio",
  pulsar: "pulsar",
  kafka: "kafka",
  tei: "tei",
};

/** Returns what `destroy` does to the resource, its stores, and the objects beside it. */
export async function readOperatorDestruction(
  { view }: Built,
  namespace: Namespace,
  resource: KubeObject,
): Promise<Destruction> {
  const [live, own, all] = await Promise.all([
    findResource(namespace, resource),
    readOwnObjects(namespace),
    namespace.list("deployments,statefulsets,persistentvolumeclaims"),
  ]);
  const installed = live && reader.read([installedFile([live])], {}).value;
  const claims = selectClaims(all, [installed ?? view]).filter(
    (claim) => !findSame(own.objects, claim),
  );

  const stores = listStores(live ?? resource);
  const releases = stores.map(([, suffix]) => `${namespace.instance}-${suffix}`);
  const ofStores = all.filter(({ metadata }) =>
    releases.some((release) => release === metadata.annotations?.["meta.helm.sh/release-name"]),
  );
  const orphans = live ? [] : ofStores.filter(isWorkload);
  const workloads = live
    ? all.filter(
        (object) => isWorkload(object) && (isOwnedBy(object, live) || ofStores.includes(object)),
      )
    : [];
  const deleted = live ? [live, ...workloads] : [];

  return {
    removed: [...deleted.map(titleOf), ...own.removed],
    kept: [
      ...claims.map((claim) => `${titleOf(claim)}: holds data`),
      ...orphans.map(
        (store) => `${titleOf(store)}: its resource is gone, so remove it with \`helm uninstall\``,
      ),
      ...own.kept,
    ],
    refusals: [
      ...own.refusals,
      ...(live ? refuseResource(live, ofStores) : otherInstallerRefusals(namespace, all)),
      ...refuseDataInPods(installed),
      ...refuseOwnedClaims(all, deleted),
    ],
    warnings: [],
    unchecked: own.unchecked,
    steps: [
      ...own.steps.first,
      ...(live ? deleteResource(namespace, live, workloads) : []),
      ...own.steps.last,
    ],
    dataDeletions: adviseDeletion(namespace, claims),
  };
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

function refuseResource(live: KubeObject, ofStores: readonly KubeObject[]): readonly Refusal[] {
  if (live.metadata.labels?.[managerLabel] !== "milvusc") {
    const remedy = ["To take it over, run `milvusc apply` first."];
    return [
      { code: "foreign-object", reason: `milvusc has not installed ${titleOf(live)}`, remedy },
    ];
  }

  const settings = Object.entries(readDependencies(live)).flatMap(([field, store]) =>
    ["inCluster", "persistence"]
      .filter((section) => fieldsOf(fieldsOf(store)[section]).pvcDeletion === true)
      .map((section) => ({
        code: "deleted-claim" as const,
        reason: `the operator would delete the PVCs of ${field} together with ${titleOf(live)}`,
        remedy: [`Set \`spec.dependencies.${field}.${section}.pvcDeletion\` to false first.`],
      })),
  );
  // A single MinIO has its PVC in its release.
  const released = ofStores
    .filter(
      ({ kind, metadata }) =>
        kind === "PersistentVolumeClaim" &&
        metadata.annotations?.["helm.sh/resource-policy"] !== "keep",
    )
    .map((claim) => ({
      code: "deleted-claim" as const,
      reason: `Helm would delete ${titleOf(claim)} together with its store`,
      remedy: [
        "Add `helm.sh/resource-policy: keep` to `persistence.annotations` of that store, and apply that first.",
      ],
    }));
  return [...managedRefusals([live]), ...settings, ...released];
}

/** By default, the operator leaves the stores running when their resource is deleted. */
function deleteResource(
  namespace: Namespace,
  live: KubeObject,
  workloads: readonly KubeObject[],
): readonly Step[] {
  const inCluster = { deletionPolicy: "Delete", pvcDeletion: false };
  const dependencies = Object.fromEntries(
    listStores(live).map(([field]) => [field, { inCluster }]),
  );
  const patch = JSON.stringify({ metadata: { uid: live.metadata.uid }, spec: { dependencies } });
  const tieStores = commandStep(
    namespace.kubectl("patch", referTo(live), "--type=merge", "-p", patch),
  );

  return [tieStores, ...deletionSteps(namespace, [live]), ...awaitSteps(namespace, workloads)];
}
