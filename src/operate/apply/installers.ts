/** Chooses the installer of a cluster's target, and loads only that one. */

import type { Host } from "../../base/host/host.ts";
import type { Built } from "../cluster/built.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { Installer } from "./installer.ts";

/** `overlaid` are the stored objects of a revision, which replace those from the checkout's overlay. */
export async function openInstaller(
  cluster: Cluster,
  built: Built,
  host: Host,
  overlaid?: readonly unknown[],
): Promise<Installer> {
  if (cluster.kind === "project")
    return new (await import("./compose/installer.ts")).Compose(cluster, host);

  switch (built.view.target) {
    case "helm": {
      const helm = (await import("./helm/installer.ts")).openHelm(built, cluster);
      if (!cluster.tools.environment.actsForOwner) return helm;
      return await (await import("./helm/for-owner.ts")).openForOwner(helm, built, cluster);
    }
    case "operator":
      return (await import("./kubernetes/operator.ts")).openOperator(built, cluster, host);
    default:
      return (await import("./kubernetes/manifests.ts")).openManifests(
        built,
        cluster,
        host,
        overlaid,
      );
  }
}
