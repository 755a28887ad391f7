/** Opens a cluster on Kubernetes for `status` and `logs`. */

import type { ClusterView } from "../../../review/changes/pair.ts";
import { findComponents } from "../../cluster/kubernetes/components.ts";
import { Namespace } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { readPodSecrets } from "../../cluster/kubernetes/secrets.ts";
import type { Environment } from "../../cluster/tools.ts";
import { NamespaceRecords } from "../record/kubernetes.ts";
import type { Inspected } from "./status.ts";

/** Opens a cluster of any Kubernetes target for reading. `listing` is what `listNamespace` will return. */
export function inspectNamespace(
  view: ClusterView,
  environment: Environment,
  context: string | undefined,
  listing: Promise<readonly KubeObject[]>,
): Inspected {
  const namespace = new Namespace(view, environment, context);
  const { subject, tools } = namespace;
  const readComponents = async () => findComponents(await listing, namespace, view);
  return {
    view,
    subject,
    tools,
    records: new NamespaceRecords(namespace),
    readComponents,
    async readPodSecrets(names) {
      const pods = (await listing).filter(
        ({ kind, metadata }) => kind === "Pod" && names.includes(metadata.name),
      );
      return await readPodSecrets(namespace, pods);
    },
  };
}
