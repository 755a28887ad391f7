/** Finds out that the cluster's namespace is being deleted. Its workloads can then look unchanged for minutes. */

import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import type { Refusal } from "../installer.ts";
import { isTerminating } from "./checks/pods.ts";

/** Returns undefined also for a user who may not read the Namespace. */
export async function refuseDeletedNamespace(namespace: Namespace): Promise<Refusal | undefined> {
  const { name } = namespace;
  const { objects } = await namespace.tryFind([
    { apiVersion: "v1", kind: "Namespace", metadata: { name } },
  ]);
  if (!objects.some(isTerminating)) return undefined;

  const doctor = ["milvusc", "doctor", "--namespace", name];
  const { context } = namespace.tools.environment;
  return {
    code: "deleted-namespace",
    reason: `namespace "${name}" is being deleted, along with its PVCs and Secrets`,
    remedy: [
      "Kubernetes can't undo that. To keep the remaining volumes, run this right away and follow its advice:",
      `  ${namespace.advice([...doctor, ...(context ? ["--context", context] : [])])}`,
    ],
  };
}
