/** Header lines that Helm and the operator share. */

import { valueAt } from "../../../src/ir/value-keys.ts";
import type { KubernetesObject } from "../kubernetes/objects.ts";
import type { InstallStep } from "../steps.ts";
import { clientServiceName } from "./access.ts";
import type { Installation } from "./installation.ts";
import { accountMetadata } from "./metadata.ts";

const purposes: Readonly<Record<string, string>> = {
  NetworkPolicy: "network policies",
  CronJob: "backups",
  PodDisruptionBudget: "disruption budgets",
  HorizontalPodAutoscaler: "autoscalers",
  PersistentVolumeClaim: "the PVC for log files",
  Service: "Services",
  ServiceAccount: "service accounts",
  Ingress: "the Ingress for REST",
  GRPCRoute: "Gateway routes",
  PrometheusRule: "monitoring",
};

/** What the objects beside the installer's are for: `network policies, backups`. */
export function contentsOf(objects: readonly KubernetesObject[]): string {
  const kinds = new Set(objects.map(({ kind }) => kind));
  return Object.entries(purposes)
    .flatMap(([kind, purpose]) => (kinds.has(kind) ? [purpose] : []))
    .join(", ");
}

/** Returns a step for each existing claim: a child inherits its name, and its own namespace lacks that claim. */
export function claimSteps({ claims, namespace }: Installation): readonly InstallStep[] {
  return [...claims.existing.values()].map((claim) => ({
    label: "Before",
    action: `make sure that the PVC ${claim} is in the namespace ${namespace}.`,
    isManual: true,
  }));
}

/** The names that the user must give to applications and to the cloud. */
export function nameLines(layout: Installation): readonly string[] {
  const { namespace, client, fullName, deployment, target } = layout;
  const ownAccount = valueAt(deployment.ownValues?.[target]?.values, ["serviceAccount", "name"]);
  return [
    `Client: ${clientServiceName(layout)}.${namespace}:${client.port}`,
    ...(accountMetadata(layout)
      ? [`Cloud:  Milvus runs as the ServiceAccount ${namespace}/${ownAccount || fullName}.`]
      : []),
  ];
}
