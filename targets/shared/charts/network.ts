/** Objects that the chart and the operator lack: NetworkPolicies, and PodMonitors for all components. */

import { uniqueBy } from "../../../src/base/text/lists.ts";
import { isMilvus } from "../../../src/ir/queries.ts";
import {
  type End,
  isOwn,
  neededRow,
  own,
  type Reach,
  type ReachTable,
} from "../../../src/ir/reach.ts";
import type { Component } from "../../../src/ir/schema.ts";
import { chartMonitoring } from "../kubernetes/monitoring.ts";
import { type KubernetesObject, object, truncateName } from "../kubernetes/objects.ts";
import {
  dnsEgress,
  egressRules,
  ingressRules,
  policyRows,
  policySpec,
} from "../kubernetes/policy.ts";
import { kubernetesReach } from "../reach/kubernetes.ts";
import { additionsOf } from "../reach/own-pods.ts";
import type { OwnSwitches } from "../reach/own-switches.ts";
import type { PodSet } from "../reach/pods.ts";
import { type Installation, objectLabels } from "./installation.ts";
import { entryPods, type Pods, planPods } from "./pods.ts";
import { isPulsar } from "./slots.ts";

export interface InstalledNetwork {
  readonly pods: readonly PodSet[];
  readonly table: ReachTable;
}

/**
 * `switches` is undefined for a program without own values. `installer` are the pods of an installer that connects to
 * the dependencies as Milvus does.
 */
export function installedNetwork(
  layout: Installation,
  switches: OwnSwitches | undefined,
  installer?: End,
): InstalledNetwork {
  const plan = planPods(layout);
  const served = new Map(
    layout.deployment.components.map((component) => [entryPods(component, layout), component]),
  );
  const planned = plan.pods.map(
    (pods): PodSet => ({
      name: pods.name,
      labels: pods.labels,
      owner: pods.owner,
      serves: served.get(pods),
      measures: isMonitored(pods) ? pods.component : undefined,
    }),
  );
  const calls = plan.calls.map(({ from, to, ports, why = "the chart connects them" }) =>
    neededRow(own(from), own(to), ports, { kind: "connection", why }),
  );

  const additions = switches && additionsOf(layout, planned, switches);
  const pods = [...planned, ...(additions?.pods ?? [])];
  const table = kubernetesReach(layout, {
    pods,
    calls,
    otherRows: [
      ...(installer ? installerRows(installer, planned, calls) : []),
      ...(additions?.rows ?? []),
    ],
    ownDoors: additions?.doors ?? [],
    ownKeys: switches?.settings ?? [],
  });
  return { pods, table };
}

function installerRows(
  installer: End,
  pods: readonly PodSet[],
  calls: readonly Reach[],
): readonly Reach[] {
  const roles = pods.filter(({ owner }) => owner && isMilvus(owner));
  const ofRoles = calls.filter(({ from }) => roles.some(({ name }) => isOwn(from, name)));
  const origin = { kind: "installer", why: "the operator checks the store's health" } as const;

  return pods
    .filter((store) => !roles.includes(store))
    .flatMap(({ name }) => {
      const used = ofRoles.filter(({ to }) => isOwn(to, name)).flatMap(({ ports }) => ports);
      const ports = uniqueBy(used, ({ port }) => port);
      return ports.length === 0 ? [] : neededRow(installer, own(name), ports, origin);
    });
}

export function networkPolicies(
  layout: Installation,
  { pods, table }: InstalledNetwork,
): readonly KubernetesObject[] {
  if (!layout.options.hasPolicies) return [];

  const [incoming, outgoing] = [policyRows(table, "to"), policyRows(table, "from")];
  return pods
    .filter(({ owner }) => owner !== undefined)
    .map(({ name, labels, owner }) => {
      const ingress = ingressRules(incoming.get(name) ?? [], pods);
      const egress = [dnsEgress, ...egressRules(outgoing.get(name) ?? [], pods)];
      return object("NetworkPolicy", truncateName(`${layout.name}-${name}`), layout, {
        labels: objectLabels(owner, layout),
        spec: policySpec(labels, { ingress, egress }),
      });
    });
}

/**
 * Whether Prometheus scrapes these pods. Pulsar is skipped: the chart splits it into processes differently than milvusc
 * does, so the metrics endpoints in the IR do not apply.
 */
function isMonitored(pods: Pods): pods is Pods & { readonly component: Component } {
  return pods.component !== undefined && !isPulsar(pods.component);
}

/** Replaces the chart's ServiceMonitor, which covers only Milvus and exposes port 9091 to clients. */
export function monitoring(layout: Installation): readonly KubernetesObject[] {
  const pods = planPods(layout).pods.filter(isMonitored);
  return chartMonitoring(layout, layout.name, pods);
}
