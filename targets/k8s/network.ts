/** NetworkPolicies: deny everything to the pods of this cluster, then allow what the table allows. */

import { compareText } from "../../src/base/text/lists.ts";
import { once } from "../../src/base/text/once.ts";
import { noted, type Yaml } from "../../src/compiler/artifact.ts";
import { takeName } from "../../src/compiler/target.ts";
import { neededRow, own, type Reach, type ReachTable } from "../../src/ir/reach.ts";
import type { Component } from "../../src/ir/schema.ts";
import type { Layout } from "../shared/kubernetes/layout.ts";
import { type KubernetesObject, object } from "../shared/kubernetes/objects.ts";
import {
  dnsEgress,
  egressRules,
  ingressRules,
  policyRows,
  policySpec,
} from "../shared/kubernetes/policy.ts";
import { kubernetesReach } from "../shared/reach/kubernetes.ts";
import type { PodSet } from "../shared/reach/pods.ts";
import { labelsOf, ownerOf, selector } from "./names.ts";
import { isDedicated, isShared } from "./namespace.ts";

/** A job has the ways out of its component, and accepts no connections. */
const podsOf = once((layout: Layout): readonly PodSet[] => {
  const { components, jobs } = layout.deployment;
  const sorted = [...components].sort((a, b) => compareText(a.name, b.name));
  return [
    ...sorted.map((component) => ({
      name: component.name,
      labels: selector(component, layout),
      owner: component,
      serves: component,
      measures: component,
    })),
    ...jobs.map((job) => ({
      name: job.name,
      labels: selector(job, layout),
      owner: ownerOf(job, layout),
    })),
  ];
});

export const reachOf = once((layout: Layout): ReachTable => {
  const calls = layout.connections.flatMap(({ from, to, endpoint, why }) => {
    const ports = layout.componentByName.get(to)?.endpoints.filter(({ name }) => name === endpoint);
    const jobs = layout.deployment.jobs.filter(({ component }) => component === from);
    return ports === undefined
      ? []
      : [from, ...jobs.map(({ name }) => name)].map((name) =>
          neededRow(own(name), own(to), ports, { kind: "connection", why }),
        );
  });
  return kubernetesReach(layout, {
    pods: podsOf(layout),
    calls,
    isNamespaceClosed: isDedicated(layout),
  });
});

export function networkPolicies(layout: Layout): readonly KubernetesObject[] {
  const { deployment, options } = layout;
  if (!options.hasPolicies) return [];

  const workloads = [...deployment.components, ...deployment.jobs];
  const names = new Set(workloads.map(({ name }) => name));
  const general = (name: string, spec: Yaml) =>
    object("NetworkPolicy", takeName(policyPrefix(layout) + name, names), layout, { spec });
  const podSelector = isDedicated(layout)
    ? noted({}, { flow: true })
    : { matchLabels: layout.labels };

  const [table, pods] = [reachOf(layout), podsOf(layout)];
  const [incoming, outgoing] = [policyRows(table, "to"), policyRows(table, "from")];
  const policies = workloads.map((workload) => {
    const rows = byEndpoint(incoming.get(workload.name) ?? [], ownerOf(workload, layout));
    const ingress = ingressRules(rows, pods);
    const egress = egressRules(outgoing.get(workload.name) ?? [], pods);
    return object("NetworkPolicy", workload.name, layout, {
      labels: labelsOf(workload, layout),
      // A Helm release with the name of the cluster has the same `instance`, and may have a `proxy` too.
      spec: policySpec({ ...selector(workload, layout), ...layout.labels }, { ingress, egress }),
    });
  });

  return [
    general("default-deny", { podSelector, policyTypes: ["Ingress", "Egress"] }),
    general("dns", { podSelector, policyTypes: ["Egress"], egress: [dnsEgress] }),
    ...policies,
  ];
}

/** A shared namespace often has a `default-deny` already. Replacing it with ours would open the other applications. */
export function policyPrefix(layout: Layout): string {
  return isShared(layout) ? `${layout.deployment.name}-` : "";
}

/** In the order of the component's endpoints, and Prometheus last. */
function byEndpoint(rows: readonly Reach[], { endpoints }: Component): readonly Reach[] {
  const rank = ({ origin, ports }: Reach) =>
    origin.kind === "monitor"
      ? endpoints.length
      : endpoints.findIndex(({ port }) => port === ports[0]?.port);
  return [...rows].sort((a, b) => rank(a) - rank(b));
}
