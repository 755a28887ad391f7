/** NetworkPolicies: deny everything, then allow the required connections of each component. */
import { noted, type Yaml } from "../../src/emit/artifact.ts";
import type { Layout } from "../../src/emit/kubernetes/layout.ts";
import { scraperRules } from "../../src/emit/kubernetes/monitoring.ts";
import { type KubernetesObject, object } from "../../src/emit/kubernetes/objects.ts";
import {
  dnsEgress,
  externalEgress,
  openRule,
  openTo,
  podsWith,
  policyPort,
  policySpec,
  proxyEgress,
} from "../../src/emit/kubernetes/policy.ts";
import { takeName } from "../../src/emit/target.ts";
import type { Component, Job } from "../../src/model/schema.ts";
import { labelsOf, ownerOf, selector } from "./names.ts";

export function networkPolicies(layout: Layout): readonly KubernetesObject[] {
  const pods = [...layout.deployment.components, ...layout.deployment.jobs];
  const names = new Set(pods.map(({ name }) => name));
  const podSelector = noted({}, { flow: true });
  return [
    // Deny all traffic in the namespace. This assumes that nothing else runs in it.
    object("NetworkPolicy", takeName("default-deny", names), layout, {
      spec: { podSelector, policyTypes: ["Ingress", "Egress"] },
    }),
    object("NetworkPolicy", takeName("dns", names), layout, {
      spec: { podSelector, policyTypes: ["Egress"], egress: [dnsEgress] },
    }),
    ...pods.map((one) => policy(one, layout)),
  ];
}

/** The NetworkPolicy of a component or job. A job gets its component's egress rules and no ingress. */
function policy(one: Component | Job, layout: Layout): KubernetesObject {
  const ingress = "component" in one ? [] : ingressRules(one, layout);
  const egress = egressRules(ownerOf(one, layout), layout);
  return object("NetworkPolicy", one.name, layout, {
    labels: labelsOf(one, layout),
    spec: policySpec(selector(one, layout), { ingress, egress }),
  });
}

/** Ingress rules by endpoint, for components and for published ports. */
function ingressRules(component: Component, layout: Layout): readonly Yaml[] {
  const { connections, deployment } = layout;
  const byEndpoint = component.endpoints.flatMap((endpoint) => {
    const callers = connections
      .filter((one) => one.to === component.name && one.endpoint === endpoint.name)
      .map(({ from }) => from);
    const jobs = deployment.jobs.filter((job) => callers.includes(job.component));
    const names = new Set([...callers, ...jobs.map(({ name }) => name)]);
    const from = [...names].map((name) => podsWith(selector({ name }, layout)));
    const opening = openTo(component, endpoint, layout);
    return [
      ...(names.size > 0 && opening !== "everybody"
        ? [{ from, ports: [policyPort(endpoint)] }]
        : []),
      ...(opening === "nobody" ? [] : [openRule(endpoint, opening)]),
    ];
  });
  return [...byEndpoint, ...scraperRules(component, layout)];
}

function egressRules(component: Component, layout: Layout): readonly Yaml[] {
  const { connections, componentByName, deployment } = layout;
  const own = connections.filter(({ from }) => from === component.name);
  const rules = [...new Set(own.map(({ to }) => to))].flatMap((name): readonly Yaml[] => {
    const target = componentByName.get(name);
    if (target === undefined)
      return deployment.externals.filter((one) => one.name === name).flatMap(externalEgress);
    const ports = own
      .filter(({ to }) => to === name)
      .flatMap(({ endpoint }) => target.endpoints.filter((one) => one.name === endpoint))
      .map(policyPort);
    return [{ to: [podsWith(selector(target, layout))], ports }];
  });
  return [...rules, ...proxyEgress(component)];
}
