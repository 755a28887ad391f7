/**
 * Finds the PersistentVolumeClaims (PVCs) that Milvus' Helm chart renders as objects, and reads the annotations that
 * protect them. Helm, Flux and Argo CD can delete these PVCs. They do not own those that a StatefulSet creates.
 */

import { uniqueBy } from "../../../base/text/lists.ts";
import { get, textAt, type YamlNode } from "../../../view/node.ts";
import type { Value } from "../../../view/value.ts";
import type { Store, View, Workload } from "../../../view/view.ts";

export interface ChartClaim {
  readonly name: Value;
  /** The section of the Helm values that configures the PVC: `standalone` or `minio`. */
  readonly workload: string;
  readonly stores: readonly Store[];
  /** The value of `persistence.annotations` in the workload's section. */
  readonly annotations: YamlNode | undefined;
}

/** The chart's own PVCs in which a store keeps data. */
export function chartClaimsOf({ workloads, stores }: View): readonly ChartClaim[] {
  const claims = workloads.filter(hasOwnClaim).flatMap(({ name, node, mounts: [mount] }) => {
    if (mount?.kind !== "claim" || mount.isExternal) return [];
    const held = stores.filter(({ disks }) =>
      disks.some(({ source }) => source.text === mount.source.text),
    );
    const annotations = get(node, "persistence", "annotations");
    return held.length > 0 ? { name: mount.source, workload: name, stores: held, annotations } : [];
  });
  return uniqueBy(claims, ({ name }) => name.text);
}

/**
 * Whether the chart renders a PVC for this workload. Source: zilliztech/milvus-helm charts/milvus/templates/pvc.yaml
 * and charts/minio/templates/pvc.yaml.
 */
function hasOwnClaim({ name, values }: Workload): boolean {
  if (name === "minio") return values?.value("mode")?.text !== "distributed";
  return name === "standalone";
}

/** Says how to protect the PVC. It names the full key, because the chart silently ignores a wrong one. */
export function adviseAnnotation({ workload }: ChartClaim, annotation: string): string {
  return (
    `First, in a separate change, add \`${annotation}\` under \`${workload}.persistence.annotations\` in the ` +
    "Helm values. Wait until the PVC has that annotation, and then make this change."
  );
}

/** The sync options of Argo CD in the annotations of the PVC. */
export function syncOptionsOf({ annotations }: ChartClaim): readonly string[] {
  const written = textAt(annotations, "argocd.argoproj.io/sync-options") ?? "";
  return written.split(",").map((option) => option.trim());
}

/** Whether the PVC survives `helm uninstall`. The chart's default is `keep`, unless another value or `null` is set. */
export function isKeptByHelm({ annotations }: ChartClaim): boolean {
  const policy = annotations?.fields?.get("helm.sh/resource-policy");
  return policy === undefined || policy.value === "keep";
}
