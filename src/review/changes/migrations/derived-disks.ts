/** Pins for the disks that `workload` derives, which are large enough for the first load since release 0.20. */
import { isSameFamily, productOf } from "../../../compiler/catalog/products.ts";
import { valuesOf } from "../../../compiler/catalog/sizing/copies.ts";
import { demandOf, sizeRole } from "../../../compiler/catalog/sizing/derive.ts";
import { estimateStore, leastDiskOf } from "../../../compiler/catalog/sizing/disks.ts";
import { storeFootprintOf } from "../../../compiler/catalog/sizing/footprint.ts";
import { standaloneDiskBytes } from "../../../compiler/catalog/sizing/roles.ts";
import { formatBytes } from "../../../compiler/model/quantity.ts";
import { workloadsOf } from "../../../compiler/model/queries.ts";
import type { Level } from "../../../compiler/syntax/edit.ts";
import type { MigratedCluster, Pin } from "./pin.ts";

/** Keeps the size of the sizing tool. The volumes of a Compose project have no size. */
export function derivedDiskPins(cluster: MigratedCluster): readonly Pin[] {
  const { old, deployment, pinned } = cluster;
  const { mode, milvusVersion } = deployment;
  const workloads = workloadsOf(deployment);
  if (workloads.length === 0 || old.place.project !== undefined) return [];

  return deployment.dependencies.flatMap(
    ({ product: name, placement, members }): readonly Pin[] => {
      const product = productOf(name);
      const isLocal = name === "local";
      const exists = old.stores.some((store) => isSameFamily(store.product, name));
      if (product === undefined || !exists || (placement !== "deployed" && !isLocal)) return [];
      const origin = pinned.origins.get(["components", isLocal ? "standalone" : name, "volumes"]);
      if (origin?.kind !== "derived") return [];

      const bytes = isLocal
        ? (sizeRole(
            demandOf(workloads, milvusVersion, mode, valuesOf(deployment)),
            "standalone",
            {},
          )?.diskBytes ?? standaloneDiskBytes)
        : (estimateStore(product, storeFootprintOf(workloads, milvusVersion), mode)?.diskBytes ??
          product.defaultSizes(members).diskBytes);
      if (bytes === undefined || leastDiskOf(workloads, product, members) <= bytes) return [];

      const store: Level = members > 1 ? [`storage ${name}`, `(${members})`] : [`storage ${name}`];
      return [
        {
          path: [isLocal ? ["standalone"] : store, ["disk", `${formatBytes(bytes)} not-inherited`]],
          why: `the PVC of ${isLocal ? "standalone" : name} would grow, which needs extra steps on Kubernetes`,
          alternative: "To grow the disk later, see `milvusc explain disks`.",
        },
      ];
    },
  );
}
