/** Opens a cluster on Kubernetes for `status` and `logs`. */

import { findComponents } from "../../cluster/kubernetes/components.ts";
import type { ListedNamespace } from "../../cluster/kubernetes/listing.ts";
import { readPodSecrets } from "../../cluster/kubernetes/secrets.ts";
import { procedureInLock } from "../../cluster/procedures.ts";
import { NamespaceRecords } from "../record/kubernetes.ts";
import type { ReadableCluster } from "./status.ts";

/** Returns a cluster of any Kubernetes target, with its saved state. */
export function inspectNamespace({ namespace, view, listing }: ListedNamespace): ReadableCluster {
  const { subject, tools } = namespace;
  const readComponents = async () => findComponents(await listing, namespace, view);
  return {
    view,
    subject,
    tools,
    records: new NamespaceRecords(namespace),
    readComponents,
    async readProcedure() {
      const lock = `configmap/milvusc-lock-${namespace.instance}`;
      const { objects } = await namespace.tryList(lock, "--ignore-not-found");
      return objects[0] && procedureInLock(objects[0]);
    },
    async readPodSecrets(names) {
      const pods = (await listing).filter(
        ({ kind, metadata }) => kind === "Pod" && names.includes(metadata.name),
      );
      return await readPodSecrets(namespace, pods);
    },
  };
}
