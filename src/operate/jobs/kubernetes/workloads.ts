/** Finds the workloads and pods of the cluster. It goes by the names in the files, because labels get copied. */

import { fieldsOf, listOf } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import {
  findTemplate,
  isReady,
  isTerminating,
  listContainers,
} from "../../apply/kubernetes/checks/pods.ts";
import { referTo } from "../../apply/kubernetes/removal.ts";
import type { Pod } from "../../cluster/kubernetes/kinds.ts";
import { instanceLabel, milvusIn } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { hasEnded, ownerOf } from "../../cluster/kubernetes/pods.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Reference, Site } from "./site.ts";

const nameLabel = "app.kubernetes.io/name";

/** The label of the pod that copies. Its value is the cluster's name. */
export const copyLabel = "milvusc/copy";

export interface Workload {
  readonly reference: Reference;
  /** `unnamed` has the labels and the image of Milvus, but isn't in the files. */
  readonly part: "milvus" | "store" | "unnamed" | "foreign";
  readonly object: KubeObject;
}

/** Returns all Deployments and StatefulSets of the namespace. */
export async function listWorkloads(site: Site): Promise<readonly Workload[]> {
  return (await site.namespace.list("deployments,statefulsets")).map((object) => ({
    reference: referTo(object),
    part: choosePart(site, object),
    object,
  }));
}

function choosePart({ own, namespace }: Site, workload: KubeObject): Workload["part"] {
  const resources = (workload.metadata.ownerReferences ?? [])
    .filter(({ kind }) => kind === "Milvus")
    .map(({ name }) => `milvus/${name}`);
  if ([referTo(workload), ...resources].some((name) => own.milvus.includes(name))) return "milvus";
  if (own.stores.includes(referTo(workload))) return "store";

  const { metadata, spec } = findTemplate(workload);
  const labels = fieldsOf(fieldsOf(metadata).labels);
  const hasLabels = labels[instanceLabel] === namespace.instance && labels[nameLabel] === own.app;
  const hasImage = listOf(fieldsOf(spec).containers).some(
    (container) => nameRepository(String(fieldsOf(container).image)) === nameRepository(own.image),
  );
  return hasLabels && hasImage ? "unnamed" : "foreign";
}

/** Returns the name and the tag of an image. An admission controller may change the registry, or add a digest. */
export function readTag(image: string): string {
  return image.replace(/^.*\/|@.*$/g, "");
}

function nameRepository(image: string): string {
  return readTag(image).replace(/:.*/, "");
}

export function isOwn({ part }: Workload): boolean {
  return part === "milvus" || part === "store";
}

/** Returns the workloads that stop with Milvus. */
export async function listMilvus(site: Site): Promise<readonly Workload[]> {
  return (await listWorkloads(site)).filter(({ part }) => part === "milvus");
}

/** Returns the images of Milvus' workloads, unless one of them is the image of the site's files. */
export async function findOtherImages(site: Site): Promise<readonly string[] | undefined> {
  const containers = (await listMilvus(site)).flatMap(({ object }) => listContainers(object));
  const images = [...new Set(containers.flatMap(({ image }) => image ?? []))];
  return images.map(readTag).includes(readTag(site.own.image)) ? undefined : images;
}

/** Returns whether the workload mounts the PVC. Kubernetes names those of a StatefulSet TEMPLATE-NAME-N. */
export function mountsClaim({ object }: Workload, claim: string): boolean {
  const stems = listOf(object.spec?.volumeClaimTemplates).map(
    (template) => `${fieldsOf(fieldsOf(template).metadata).name}-${object.metadata.name}`,
  );
  return (
    stems.includes(claim.replace(/-\d+$/, "")) ||
    listClaimNames(findTemplate(object).spec).includes(claim)
  );
}

function listClaimNames(podSpec: unknown): readonly unknown[] {
  return listOf(fieldsOf(podSpec).volumes).map(
    (volume) => fieldsOf(fieldsOf(volume).persistentVolumeClaim).claimName,
  );
}

/** Returns the cluster's workloads that mount the PVC. */
export async function findOwners(site: Site, claim: string): Promise<readonly Workload[]> {
  return (await listWorkloads(site)).filter((one) => isOwn(one) && mountsClaim(one, claim));
}

/** Returns the pods that mount one of the PVCs, except for those that copy. */
export async function findUsers(
  site: Site,
  ...claims: readonly string[]
): Promise<readonly KubeObject[]> {
  if (claims.length === 0) return [];
  return (await site.namespace.list("pods")).filter(
    (pod) =>
      !hasEnded(pod) &&
      pod.metadata.labels?.[copyLabel] === undefined &&
      claims.some((claim) => listClaimNames(pod.spec).includes(claim)),
  );
}

/** Returns the pods of Milvus that haven't ended, also if their workload is gone. */
export async function listMilvusPods(site: Site): Promise<readonly KubeObject[]> {
  return (await listAllMilvusPods(site)).filter((pod) => !hasEnded(pod));
}

/** Like `listMilvusPods`, but with the pods that were evicted or have failed. */
export async function listAllMilvusPods(site: Site): Promise<readonly KubeObject[]> {
  const { namespace, own } = site;
  const others = (await listWorkloads(site))
    .filter(({ part }) => part !== "milvus")
    .map(({ reference }) => reference);
  const selector = `--selector=${instanceLabel}=${namespace.instance},${nameLabel}=${own.app}`;

  return (await namespace.list("pods", selector)).filter((pod) => {
    const { kind, name } = ownerOf((pod as Pod).metadata);
    const isOfWorkload = kind === "Deployment" || kind === "StatefulSet";
    return isOfWorkload && !others.includes(`${kind.toLowerCase()}/${name}`);
  });
}

/** The chart gives Attu and Woodpecker the labels of Milvus, so the roles decide. */
export async function readMilvusState(site: Site): Promise<"running" | "not ready" | "stopped"> {
  const pods = (await listMilvusPods(site)).filter((pod) => !isTerminating(pod) && milvusIn(pod));
  const ready = pods.filter(isReady).map((pod) => milvusIn(pod)?.component);
  const has = (...roles: readonly string[]): boolean => roles.some((role) => ready.includes(role));

  if (has("standalone") || (has("proxy") && has("mixcoord", "rootcoord") && has("querynode")))
    return "running";
  return pods.length > 0 ? "not ready" : "stopped";
}

/** Throws if a workload that isn't in the files could write to one of the PVCs. */
export async function requireUnshared(site: Site, ...claims: readonly string[]): Promise<void> {
  const foreign = (await listWorkloads(site)).filter((one) => !isOwn(one));
  for (const claim of claims)
    refuseForeign(
      site,
      foreign.filter((one) => mountsClaim(one, claim)),
      `mounts PVC ${claim}`,
    );
}

/** Throws unless all these workloads are stopped. `fact` says why they are in the way. */
export function refuseForeign({ namespace }: Site, all: readonly Workload[], fact: string): void {
  const names = all.filter(({ object }) => object.spec?.replicas !== 0).map((one) => one.reference);
  if (names.length === 0) return;

  throw new Failure(`a workload that isn't in the generated files ${fact}: ${listed(names)}`, [
    "milvusc won't stop it for you. Stop it now, and start it again afterwards:",
    `  ${namespace.advice(namespace.kubectl("scale", ...names, "--replicas=0"))}`,
  ]);
}
