/** `log-files` on Kubernetes: one claim that all pods of Milvus mount. */

import type { Yaml } from "../../../src/compiler/artifact.ts";
import { formatBytes } from "../../../src/ir/quantity.ts";
import { isMilvus } from "../../../src/ir/queries.ts";
import type { Component } from "../../../src/ir/schema.ts";
import type { SharedLimits } from "./codes.ts";
import type { Layout } from "./layout.ts";
import { type KubernetesObject, keptAnnotations, object, truncateName } from "./objects.ts";
import { storageClassOf } from "./settings.ts";

/** The claim to create. Undefined without `log-files`, and with an existing claim. */
export function logClaim({ deployment, options, client }: Layout) {
  const { logFiles, mode } = deployment;
  if (logFiles === undefined || logFiles.claim !== undefined) return undefined;
  return {
    accessMode: mode === "standalone" ? "ReadWriteOnce" : "ReadWriteMany",
    storageClass: logFiles.storageClass ?? storageClassOf(client.component, options),
    size: formatBytes(Math.round(logFiles.sizeBytes)),
  };
}

/** `owner` is the name with which the claim's name starts. */
export function logClaimObjects(owner: string, layout: Layout): readonly KubernetesObject[] {
  const claim = logClaim(layout);
  if (claim === undefined) return [];
  const spec = {
    accessModes: [claim.accessMode],
    storageClassName: claim.storageClass,
    resources: { requests: { storage: claim.size } },
  };
  return [
    object("PersistentVolumeClaim", truncateName(owner, "-logs"), layout, {
      annotations: keptAnnotations(layout),
      spec,
    }),
  ];
}

export function logVolumes(
  owner: string,
  component: Component,
  { deployment: { logFiles } }: Layout,
): { volumes: Yaml[]; mounts: Yaml[] } {
  if (logFiles === undefined || !isMilvus(component)) return { volumes: [], mounts: [] };
  const claimName = logFiles.claim ?? truncateName(owner, "-logs");
  return {
    volumes: [{ name: "log-files", persistentVolumeClaim: { claimName } }],
    mounts: [{ name: "log-files", mountPath: logFiles.path }],
  };
}

/** A claim that several nodes cannot mount would keep Milvus from starting, so the class must be chosen. */
export function checkLogFiles(
  { deployment }: Layout,
  { unsupported }: SharedLimits,
  forCompose: SharedLimits,
): void {
  const { logFiles, mode } = deployment;
  if (logFiles === undefined) return;
  const { folder, claim, storageClass } = logFiles;
  if (mode === "distributed" && claim === undefined && storageClass === undefined) {
    const help =
      "Choose a storage class that supports it, such as NFS or EFS, with `log-files { storage-class NAME }`. Or " +
      "specify an existing PVC with `claim`.";
    unsupported("logClaim", ["logFiles"], {}, help);
  }
  if (folder !== undefined)
    forCompose.dropped(
      "logFolder",
      ["logFiles", "folder"],
      { folder },
      "Remove the folder's path from `log-files`. If the cluster is only for Compose, add `target compose { }`.",
    );
}
