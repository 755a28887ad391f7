/** Pairs each disk that the files ask for with the real PVCs. The cluster may be running or stopped. */
import * as z from "zod/mini";
import { fieldsOf, listOf } from "../../../../base/fields.ts";
import { parseQuantity } from "../../../../ir/quantity.ts";
import type { View } from "../../../../view/view.ts";
import { findSame, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import type { Owner } from "../../../cluster/kubernetes/ownership.ts";
import { isClaim, sortClaims, usesClaim } from "../pruning/claims.ts";

export interface Disk {
  readonly size: string;
  readonly storageClass: string | undefined;
}

export interface DiskRequest extends Disk {
  /** The name of its PVCs, without the number of a member. */
  readonly name: string;
  readonly claims: readonly KubeObject[];
  /** The live StatefulSet that makes them, and what its template says. */
  readonly template?: (Disk & { readonly owner: KubeObject }) | undefined;
  /** The operator changes the template of its etcd itself, and would never create a deleted StatefulSet again. */
  readonly isLeftToOperator?: boolean;
}

const claimSpec = z.object({
  storageClassName: z.nullish(z.string()),
  resources: z.object({ requests: z.object({ storage: z.union([z.string(), z.number()]) }) }),
});

/** Returns what a PVC or a template of PVCs asks for. */
export function readDisk(claim: unknown): Disk | undefined {
  const { data } = claimSpec.safeParse(fieldsOf(claim).spec);
  return (
    data && {
      size: String(data.resources.requests.storage),
      storageClass: data.storageClassName ?? undefined,
    }
  );
}

export function isSmaller(size: unknown, other: unknown): boolean {
  return Number(parseQuantity(size)) < Number(parseQuantity(other));
}

export function hasOtherTemplate({ size, storageClass, template }: DiskRequest): boolean {
  if (template === undefined) return false;
  return (
    storageClass !== template.storageClass ||
    isSmaller(size, template.size) ||
    isSmaller(template.size, size)
  );
}

function nameClaims(template: unknown, { metadata }: KubeObject): string {
  return `${fieldsOf(fieldsOf(template).metadata).name}-${metadata.name}`;
}

export function listTemplates(
  owner: KubeObject,
): readonly (Disk & { readonly name: string; readonly owner: KubeObject })[] {
  return listOf(owner.spec?.volumeClaimTemplates).flatMap((template) => {
    const disk = readDisk(template);
    return disk ? { ...disk, name: nameClaims(template, owner), owner } : [];
  });
}

function selectNumbered(claims: readonly KubeObject[], name: string): readonly KubeObject[] {
  return claims.filter(({ metadata }) => /^(.+)-\d+$/.exec(metadata.name)?.[1] === name);
}

/** Returns a StatefulSet or a PVC with the size and the class that `choose` has for each name of PVCs. */
export function withDisks(
  object: KubeObject,
  choose: (name: string) => Disk | undefined,
): KubeObject {
  const rewrite = <T extends { spec?: unknown }>(claim: T, disk: Disk | undefined): T => {
    if (disk === undefined) return claim;
    const spec = fieldsOf(claim.spec);
    const resources = { ...fieldsOf(spec.resources), requests: { storage: disk.size } };
    return { ...claim, spec: { ...spec, resources, storageClassName: disk.storageClass } };
  };
  if (isClaim(object)) return rewrite(object, choose(object.metadata.name));

  const volumeClaimTemplates = listOf(object.spec?.volumeClaimTemplates).map((template) =>
    rewrite(fieldsOf(template), choose(nameClaims(template, object))),
  );
  return { ...object, spec: { ...object.spec, volumeClaimTemplates } };
}

/** Returns the requests of manifests or of a rendered chart. `live` has the StatefulSets and PVCs of the namespace. */
export function listRequests(
  wanted: readonly KubeObject[],
  live: readonly KubeObject[],
): readonly DiskRequest[] {
  const single = wanted.filter(isClaim).flatMap((object) => {
    const [disk, claim] = [readDisk(object), findSame(live, object)];
    return disk && claim ? { ...disk, name: object.metadata.name, claims: [claim] } : [];
  });

  const numbered = wanted.flatMap(listTemplates).map(({ owner, ...disk }) => {
    const current = findSame(live, owner);
    return {
      ...disk,
      claims: selectNumbered(live.filter(isClaim), disk.name).filter((claim) =>
        usesClaim(owner, claim),
      ),
      template: current && listTemplates(current).find(({ name }) => name === disk.name),
    };
  });
  return [...single, ...numbered];
}

/** Returns the requests that the operator's resource has in writing. Only the operator knows its defaults. */
export function listOperatorRequests(
  view: View,
  owner: Owner,
  live: readonly KubeObject[],
): readonly DiskRequest[] {
  const evidence = { owner, own: [], views: [view], recorded: {} };
  const own = sortClaims(live.filter(isClaim), evidence).claims;

  return view.workloads.flatMap(({ product, mounts }) =>
    mounts.flatMap(({ kind, isExternal, source: { text: name }, size, storageClass }) => {
      const claims = [
        ...own.filter(({ metadata }) => metadata.name === name),
        ...selectNumbered(own, name),
      ];
      if (kind !== "claim" || isExternal || size?.at === undefined || claims.length === 0)
        return [];

      const template = live.flatMap(listTemplates).find((candidate) => candidate.name === name);
      // The operator takes each release with this word in its name for etcd.
      const isLeftToOperator = template?.owner.metadata.name.includes("etcd") === true;
      if (isLeftToOperator && product !== "etcd") return [];
      return {
        name,
        size: size.text,
        storageClass: storageClass?.text || undefined,
        claims,
        template,
        isLeftToOperator,
      };
    }),
  );
}
