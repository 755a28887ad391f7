/** Asks Kubernetes, before Milvus stops, whether it will accept the objects that a migration creates later. */

import { checkQuotas } from "../../../apply/kubernetes/checks/quotas.ts";
import { listTemplates, withDisks } from "../../../apply/kubernetes/disks/requests.ts";
import { referTo } from "../../../apply/kubernetes/removal.ts";
import { findSame, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { referToStore, type StoreMove } from "../../../scripts/kubernetes/move/stores.ts";
import { requireFindings, tryCreation } from "../checks.ts";
import { findObject, requireObject, type Site } from "../site.ts";
import { describeClaim, nameSpare, readDisk } from "../spares.ts";
import { toDisk } from "./expected.ts";
import { tryObjects } from "./objects.ts";
import { listStoreClaims, namePods } from "./receivers.ts";
import { isInPlace } from "./stores.ts";

/** What one step of a migration deletes and creates. */
export interface Exchange {
  readonly removed: readonly KubeObject[];
  readonly created: readonly KubeObject[];
  /** The store whose pods are replaced, with its new number of replicas. */
  readonly store?: { readonly workload: KubeObject; readonly replicas: number };
}

/** Returns what replacing a store does. `old` is its live workload. It also tries one of the new PVCs. */
export async function tryStoreExchange(
  site: Site,
  move: StoreMove,
  old: KubeObject,
): Promise<Exchange> {
  const { from, replicas } = move;
  const spare = await requireObject(site, `pvc/${nameSpare(site, from.claims)}`);
  const disk = { ...readDisk(spare), size: toDisk(move.disk).size };
  const created = namePods(`${from.claims}-trial`, replicas).map((name) =>
    site.namespace.withLabels(describeClaim(name, disk)),
  );
  await tryCreation(site, "the new PVCs", created.slice(0, 1));

  const names = isInPlace(move) ? await listStoreClaims(site, from) : [];
  const removed = names.map((name) => ({ ...spare, metadata: { name } }));
  return { removed, created, store: { workload: old, replicas } };
}

/** Throws if a ResourceQuota is too small at any point. The spares exist by now, so the quotas already count them. */
export async function checkExchanges(site: Site, exchanges: readonly Exchange[]): Promise<void> {
  if (exchanges.length === 0) return;

  const kinds = "pods,persistentvolumeclaims,resourcequotas";
  const { objects: live, forbidden } = await site.namespace.tryList(kinds);
  const findings = exchanges.map((_, index) => {
    const done = exchanges.slice(0, index + 1);
    const rollouts = done
      .flatMap(({ store }) => store ?? [])
      .map(({ workload, replicas }) => ({
        wanted: { ...workload, spec: { ...workload.spec, volumeClaimTemplates: [] } },
        live: workload,
        replicas,
        isTemplateChanged: false,
      }));
    const objects = done.flatMap(({ created }) => created);
    const removed = done.flatMap((exchange) => exchange.removed);
    return checkQuotas({
      objects,
      removed,
      live,
      rollouts,
      forbidden,
      unknownKinds: [],
      errors: [],
    });
  });

  const refusals = findings.flatMap((finding) => finding.refusals ?? []);
  const counted = "That includes the spare PVCs, which hold the data during the migration.";
  requireFindings(site, {
    unchecked: findings[0]?.unchecked ?? [],
    refusals: refusals.map((refusal) => ({ ...refusal, remedy: [counted, ...refusal.remedy] })),
  });
}

/** What a migration deletes and creates again. */
export interface Replacements {
  readonly stores: readonly StoreMove[];
  readonly claims: readonly string[];
  /** The StatefulSets that only get another template for their PVCs. */
  readonly statefulSets: readonly KubeObject[];
}

function selectReplaced(
  objects: readonly KubeObject[],
  { stores, claims }: Replacements,
): readonly KubeObject[] {
  const names = [
    ...stores.flatMap(({ to }) => [referToStore(to), "configmap/data-check"]),
    ...claims.map((name) => `persistentvolumeclaim/${name}`),
  ];
  return objects.filter((object) => names.includes(referTo(object)));
}

/** Throws if the server would refuse to create what the migration deletes. `objects` are those of the new files. */
export function tryReplacements(
  site: Site,
  objects: readonly KubeObject[],
  replacements: Replacements,
): Promise<void> {
  const created = [...selectReplaced(objects, replacements), ...replacements.statefulSets];
  return tryCreation(site, "the new objects", created);
}

/** Throws if the server would refuse the rest of the new files once the migration has made its replacements. */
export async function tryKeptObjects(
  site: Site,
  objects: readonly KubeObject[],
  replacements: Replacements,
): Promise<void> {
  const { statefulSets } = replacements;
  const replaced = selectReplaced(objects, replacements);

  // With its present disks, the server judges whether the rest of such a StatefulSet can change.
  const kept: KubeObject[] = [];
  for (const object of objects.filter((one) => !replaced.includes(one))) {
    const live = findSame(statefulSets, object) && (await findObject(site, referTo(object)));
    const templates = live ? listTemplates(live) : [];
    kept.push(
      live ? withDisks(object, (name) => templates.find((one) => one.name === name)) : object,
    );
  }

  await tryObjects(site, kept);
}
