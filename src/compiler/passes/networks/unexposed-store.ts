import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { namespaceOfHost } from "../../../ir/hosts.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { comparePlacements, type Placement, placementOf } from "../../../ir/placement.ts";
import { isKubernetes, storeComponents } from "../../../ir/queries.ts";
import { type End, exposuresOf, type Listener } from "../../../ir/reach.ts";
import type { Component, External } from "../../../ir/schema.ts";
import { namespaceOf, releaseOf, resourceNameOf } from "../../../ir/target-settings.ts";
import { publishes } from "../ports/published.ts";
import { defineWorkspaceRule, message, type TableOf } from "../rule.ts";

const example = (address: string): string =>
  `cluster a standalone < milvus 2.6.27; target k8s { } >
cluster b standalone < milvus 2.6.27; external etcd "${address}"; root-path b; target k8s { } >`;

export const unexposedStore = defineWorkspaceRule({
  code: "unexposed-store",
  // A policy of the user may let the connection in.
  severity: "warning",
  summary:
    "`external` points to another cluster's data store, but that " +
    "cluster's network policies block the connection",
  why: "Milvus won't be able to connect to the data store, so it won't start.",
  help:
    "Use a data store outside the other cluster, or allow the connection by adding " +
    "`expose` and `clients namespace NAME` to the other cluster.",
  dataWarning: dataWarnings.otherStore,
  source: "kubernetes/website concepts/services-networking/network-policies.md",
  messages: {
    closed: message`cluster "${"caller"}" uses the ${"store"} of cluster "${"owner"}", whose network policies block
      the connection`,
  },
  examples: { wrong: example("etcd.a:2379"), right: example("etcd.infra:2379") },
  check({ resolved, targetsOf, tableOf, report }) {
    if (resolved.length < 2) return;
    const tenants = resolved.flatMap((cluster) =>
      targetsOf(cluster.deployment)
        .filter(isKubernetes)
        .map((target) => tenantOf(cluster, target)),
    );
    const byNamespace = Map.groupBy(tenants, ({ namespace }) => namespace);

    for (const caller of tenants)
      for (const { name, addresses } of caller.cluster.deployment.externals) {
        const [owner] = addresses.flatMap((address) => {
          const candidates = byNamespace.get(namespaceOfHost(address.host, caller.namespace) ?? "");
          return candidates?.find((candidate) => blocks(candidate, caller, address, tableOf)) ?? [];
        });
        if (owner === undefined) continue;

        report("closed", {
          at: ["externals", name],
          in: caller.cluster,
          params: {
            owner: owner.cluster.deployment.name,
            caller: caller.cluster.deployment.name,
            store: name,
          },
        });
      }
  },
  yaml: {
    via: "never",
    reason:
      "Two YAML files are often two versions of the same deployment, so milvusc doesn't compare them.",
  },
});

/** A cluster in its namespace. */
interface Tenant {
  readonly cluster: Resolved;
  readonly target: string;
  readonly namespace: string;
  readonly placement: Placement;
}

function tenantOf(cluster: Resolved, target: string): Tenant {
  const { deployment } = cluster;
  return {
    cluster,
    target,
    namespace: namespaceOf(deployment, target),
    placement: placementOf(deployment, target),
  };
}

function blocks(
  owner: Tenant,
  caller: Tenant,
  { host, port }: External["addresses"][number],
  tableOf: TableOf,
): boolean {
  const { deployment } = owner.cluster;
  const isNeighbour =
    deployment.name !== caller.cluster.deployment.name &&
    comparePlacements(owner.placement, caller.placement) !== "apart";
  const table = isNeighbour ? tableOf(owner.cluster, owner.target) : undefined;
  if (table === undefined) return false;

  const stores = storeComponents(deployment).filter((store) => isHostOf(store, host, owner));
  const isDialled = (listener: Listener): boolean =>
    listener.port === port ||
    deployment.publications.some(
      (publication) => publication.port === port && publishes(publication, listener),
    );
  const isLetIn = exposuresOf(table)
    .filter(({ listener }) => stores.some(({ name }) => name === listener.component?.name))
    .filter(({ listener, row }) => row.ports.length === 0 || isDialled(listener))
    .some(({ row }) => mayInclude(row.from, caller));
  return stores.length > 0 && !isLetIn;
}

/** Whether the host is a Service or a pod of the store, such as `etcd-0.…` or `RELEASE-pulsarv3-proxy.…`. */
function isHostOf(store: Component, host: string, { cluster, target }: Tenant): boolean {
  const [label = ""] = host.toLowerCase().split(".");
  if (store.aliases.includes(label)) return true;

  const service = label.replace(/-(?:\d+|headless|exposed)$/, "");
  if (target === "k8s") return service === store.name;
  const nameOf = target === "helm" ? releaseOf : resourceNameOf;
  return (
    service.replace(/(?:v3)?-(?:proxy|broker)$/, "") ===
    `${nameOf(cluster.deployment)}-${store.group}`
  );
}

/** The addresses and the labels of the caller's pods are not known. */
function mayInclude(end: End, { namespace }: Tenant): boolean {
  return end.kind !== "pods" || (end.namespace ?? namespace) === namespace;
}
