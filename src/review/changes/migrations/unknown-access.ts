/** Stops a build that may cut off clients, if there are no earlier files that would show it. */
import { diagnosticOf } from "../../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import type { Target } from "../../../compiler/target.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { clientPublications, isKubernetes } from "../../../ir/queries.ts";
import { admitsOnlyNamespace } from "../../../ir/reach.ts";
import { changeCodes } from "../diagnostics.ts";
import { acceptsNewDefaults } from "./changed-meanings.ts";

/**
 * Returns an error if release 0.19 admitted every namespace to this cluster, and today only its own may connect. There
 * is no pin, because `clients all` would open a cluster that a later release has deployed.
 */
export function requireClients(written: Resolved, target: Target): readonly Diagnostic[] {
  const { deployment, origins } = written;
  const hasLogin = deployment.authorization || deployment.tls === "mutual";
  const isDefault = clientPublications(deployment).some((publication) => publication.isDefault);
  if (!isKubernetes(target.name) || !hasLogin || !isDefault) return [];
  if (acceptsNewDefaults({ written }) || !admitsOnlyNamespace(target.reach(written))) return [];

  return [
    diagnosticOf("changed-meaning", changeCodes["changed-meaning"], "unknown", {
      at: origins.placeOf([]),
      params: { cluster: deployment.name },
      why:
        "Before milvusc 0.20, turning on authentication admitted every namespace. Now only the cluster's own " +
        "namespace can connect. Git ignores the generated files, so milvusc can't tell which of the two is deployed.",
      help:
        "To keep the cluster as it is, run `milvusc apply --fix`, which reads the running cluster. Or say who can " +
        "connect: add `clients namespace NAME` or `clients all not-inherited` to the `target` block. To admit only " +
        `the cluster's own namespace, add \`expose client 127.0.0.1:${clientPort}\`.`,
    }),
  ];
}
