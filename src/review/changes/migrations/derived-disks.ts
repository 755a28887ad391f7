/** Pins for the disks that `workload` derives, which are large enough for the first load since release 0.20. */
import { isSameFamily, productOf } from "../../../catalog/products.ts";
import { valuesOf } from "../../../catalog/sizing/copies.ts";
import { demandOf, leastDiskForFiles, sizeRole } from "../../../catalog/sizing/derive.ts";
import { estimateStore, leastDiskOf } from "../../../catalog/sizing/disks.ts";
import { storeFootprintOf } from "../../../catalog/sizing/footprint.ts";
import { standaloneDiskBytes } from "../../../catalog/sizing/roles.ts";
import type { Level } from "../../../compiler/syntax/edit.ts";
import { formatBytes } from "../../../ir/quantity.ts";
import { workloadsOf } from "../../../ir/queries.ts";
import type { MigratedCluster, Pin } from "./pin.ts";

/** Keeps the size of the sizing tool. The volumes of a Compose project have no size. */
export function derivedDiskPins(cluster: MigratedCluster): readonly Pin[] {
  const { old, deployment } = cluster;
  if (workloadsOf(deployment).length === 0 || old.place.project !== undefined) return [];
  return [...standalonePins(cluster), ...storePins(cluster)];
}

function standalonePins(cluster: MigratedCluster): readonly Pin[] {
  const { old, deployment } = cluster;
  const { mode, milvusVersion, dependencies } = deployment;
  if (mode !== "standalone" || old.mode !== mode || !isDerived(cluster, mode)) return [];

  const workloads = workloadsOf(deployment);
  const demand = demandOf(workloads, milvusVersion, mode, valuesOf(deployment));
  const bytes = sizeRole(demand, mode, {})?.diskBytes ?? standaloneDiskBytes;
  const local = dependencies.some(({ product }) => product === "local") && productOf("local");
  const least = Math.max(
    leastDiskForFiles(workloads, bytes),
    local ? leastDiskOf(workloads, local, 1) : 0,
  );
  return least > bytes ? [diskPin([mode], mode, bytes)] : [];
}

function storePins(cluster: MigratedCluster): readonly Pin[] {
  const { old, deployment } = cluster;
  const { mode, milvusVersion } = deployment;
  const workloads = workloadsOf(deployment);

  return deployment.dependencies.flatMap(({ product: name, placement, members }) => {
    const product = productOf(name);
    const exists = old.stores.some((store) => isSameFamily(store.product, name));
    if (!product || !exists || placement !== "deployed" || !isDerived(cluster, name)) return [];

    const bytes =
      estimateStore(product, storeFootprintOf(workloads, milvusVersion), mode)?.diskBytes ??
      product.defaultSizes(members).diskBytes;
    if (bytes === undefined || leastDiskOf(workloads, product, members) <= bytes) return [];
    const store: Level = members > 1 ? [`storage ${name}`, `(${members})`] : [`storage ${name}`];
    return diskPin(store, name, bytes);
  });
}

function isDerived({ pinned }: MigratedCluster, component: string): boolean {
  return pinned.origins.get(["components", component, "volumes"])?.kind === "derived";
}

function diskPin(block: Level, component: string, bytes: number): Pin {
  return {
    path: [block, ["disk", `${formatBytes(bytes)} not-inherited`]],
    why: `the PVC of ${component} would grow, which needs extra steps on Kubernetes`,
    alternative: "To grow the disk later, see `milvusc explain disks`.",
  };
}
