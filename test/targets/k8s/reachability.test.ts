/** The connections that the emitted policies allow are those of the IR. */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Resolved } from "../../../src/ir/origins.ts";
import {
  accessRole,
  onKubernetes,
  publishedEndpoint,
  shareNetwork,
} from "../../../src/ir/queries.ts";
import type { Component, Deployment, Endpoint } from "../../../src/ir/schema.ts";
import { resolved } from "../../generator/deployment.ts";
import { runs } from "../../generator/runs.ts";
import { find, fixtureDeployments, isSupported, manifests, resolveText } from "./manifests.ts";
import {
  mayReach,
  openToEverybody,
  openToNamespace,
  type Pod,
  podsOf,
  resolvesNames,
  strangers,
  waysOut,
} from "./policies.ts";

/** The connections that components and their jobs need, as `from > to:port/protocol`. */
function neededPairs(deployment: Deployment): readonly string[] {
  const { components, jobs, connections } = deployment;
  const byName = new Map(components.map((one) => [one.name, one]));
  const pairs = connections.flatMap(({ from, to, endpoint }) => {
    const target = byName.get(to);
    if (target === undefined || !shareNetwork(deployment, from, to)) return [];
    const found = target.endpoints.find(({ name }) => name === endpoint) as Endpoint;
    const callers = [from, ...jobs.filter((job) => job.component === from).map(({ name }) => name)];
    return callers.map(
      (caller) => `${caller} > ${to}:${found.port}/${found.protocol.toUpperCase()}`,
    );
  });
  return [...new Set(pairs)].sort();
}

function openPairs(objects: ReturnType<typeof manifests>, deployment: Deployment) {
  const pods = podsOf(objects);
  const open: string[] = [];
  for (const from of pods)
    for (const to of pods)
      for (const { port, protocol } of probedPorts(deployment))
        if (mayReach(objects, from, to, { port, protocol }))
          open.push(`${from.name} > ${to.name}:${port}/${protocol}`);
  return [...new Set(open)].sort();
}

/** All ports of components, and some that nothing uses. */
function probedPorts({ components }: Deployment) {
  const ports = components.flatMap(({ endpoints }) => endpoints.map(({ port }) => port));
  const all = [...new Set([...ports, 22, 80, 443])];
  return all.flatMap((port) => ["TCP", "UDP"].map((protocol) => ({ port, protocol })));
}

/**
 * Connections that nobody needs but that policies allow: their port is open to all addresses, and so to each component.
 */
function byChance(deployment: Deployment, objects: ReturnType<typeof manifests>) {
  const pods = podsOf(objects);
  const pairs: string[] = [];
  for (const from of pods)
    for (const way of waysOut(objects, from))
      for (const to of pods)
        if (way.startsWith("*:") && openToEverybody(objects, to).includes(way.slice(2)))
          pairs.push(`${from.name} > ${to.name}:${way.slice(2)}/TCP`);
  return new Set(pairs.filter((pair) => !neededPairs(deployment).includes(pair)));
}

function outsideOf(
  { externals, connections, targets }: Deployment,
  name: string,
): readonly string[] {
  const dialled = externals.filter((one) =>
    connections.some(({ from, to }) => from === name && to === one.name),
  );
  const ways = dialled.flatMap(({ addresses }) =>
    addresses.map(({ host, port }) =>
      /^[\d.]+$/.test(host)
        ? `${host}/32:${port}`
        : host.includes(":")
          ? `${host.replace(/[[\]]/g, "")}/128:${port}`
          : `*:${port}`,
    ),
  );
  const written = (targets.k8s ?? [])
    .filter((setting) => setting.name === "egress" && "range" in setting.arguments)
    .map((setting) => setting.arguments)
    .filter(({ component = [name] }) => component.includes(name))
    .map(({ range, port }) => `${range}:${port}`);
  return [...new Set([...ways, ...written])].sort();
}

function publishedPorts(deployment: Deployment, { name }: Component, loopback: boolean) {
  // Without an `expose`, any of these settings opens the client port.
  const opensDefault = (deployment.targets.k8s ?? []).some(
    (setting) =>
      ["clients", "service", "ingress", "gateway"].includes(setting.name) &&
      !["off", "cluster-ip"].includes(String(setting.arguments.choice)),
  );
  return deployment.publications
    .filter(({ component }) => component === name)
    .filter(
      ({ address, isDefault }) =>
        (isDefault ? !opensDefault : /^(127\.|\[?::1)/.test(address ?? "")) === loopback,
    )
    .map((one) => String(publishedEndpoint(deployment, one).port))
    .sort();
}

/** The only Prometheus that may connect, and the ports with metrics that it may use. */
function scraperOf({ endpoints }: Component, { monitoring }: Deployment) {
  const ports = endpoints.filter(({ metrics }) => metrics !== undefined);
  if (monitoring === undefined || ports.length === 0) return [];
  const namespaceSelector = {
    matchLabels: { "kubernetes.io/metadata.name": monitoring.namespace },
  };
  const podSelector = {
    matchLabels: monitoring.podLabels ?? { "app.kubernetes.io/name": "prometheus" },
  };
  return [{ ports: ports.map(({ port }) => port), namespaceSelector, podSelector }];
}

/** The namespaces that `clients` admits to the port for clients. */
function clientsOf({ name }: Component, deployment: Deployment) {
  if (name !== accessRole(deployment)) return [];
  return (deployment.targets.k8s ?? [])
    .filter((setting) => setting.name === "clients")
    .flatMap((setting) => {
      const labels = setting.settings
        .filter((inner) => inner.name === "pod-label")
        .map(({ arguments: { key, value } }) => [key, value]);
      return (setting.arguments.namespaces ?? []).map((namespace) => ({
        ports: [19530],
        namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": namespace } },
        ...(labels.length > 0 && { podSelector: { matchLabels: Object.fromEntries(labels) } }),
      }));
    });
}

/** Where a pod without credentials may ask each cloud for a token. Policies cannot name hosts, so those are `*`. */
const tokenWays = {
  aws: ["*:443", "169.254.169.254/32:80", "169.254.170.23/32:80", "fd00:ec2::23/128:80"],
  gcp: ["169.254.169.254/32:80", "169.254.169.252/32:988"],
  azure: ["*:443", "169.254.169.254/32:80"],
  aliyun: ["*:443", "100.100.100.200/32:80"],
  tencent: ["*:443"],
  huawei: ["*:443"],
};

function runRules(one: Resolved, objects = manifests(one)): void {
  const deployment = onKubernetes(one.deployment);
  const chance = byChance(deployment, objects);
  expect(openPairs(objects, deployment).filter((pair) => !chance.has(pair))).toEqual(
    neededPairs(deployment),
  );
  const pods = new Map(podsOf(objects).map((pod) => [pod.name, pod]));
  for (const pod of pods.values()) expect(resolvesNames(objects, pod), pod.name).toBe(true);
  const isRouted = objects.some(({ kind }) => kind === "Ingress" || kind === "GRPCRoute");
  for (const component of deployment.components) {
    const pod = pods.get(component.name) as Pod;
    const needed = outsideOf(deployment, component.name);
    const isForTokens = (way: string) =>
      (component.cloudIdentity ?? []).some((cloud) => tokenWays[cloud].includes(way));
    expect(
      waysOut(objects, pod).filter((way) => needed.includes(way) || !isForTokens(way)),
    ).toEqual(needed);
    const isForClientsOnly = clientsOf(component, deployment).length > 0;
    const published = isForClientsOnly ? [] : publishedPorts(deployment, component, false);
    expect(strangers(objects, pod), component.name).toEqual([
      ...clientsOf(component, deployment),
      ...scraperOf(component, deployment),
    ]);
    const open = openToEverybody(objects, pod);
    expect(open).toEqual(isRouted ? expect.arrayContaining(published) : published);
    const inside = publishedPorts(deployment, component, true);
    expect(openToNamespace(objects, pod)).toEqual(inside.filter((port) => !open.includes(port)));
  }
}

describe("fixtures", () => {
  test.each(fixtureDeployments())("%s", (_name, one) => runRules(one));
});

describe("a changed policy is noticed", () => {
  const one = resolveText("cluster a distributed < milvus 2.6.27; storage pulsar, minio(4) >");
  const policy = (objects: ReturnType<typeof manifests>, name: string) =>
    find(objects, "NetworkPolicy", name).spec;
  const breaks: Readonly<Record<string, (objects: ReturnType<typeof manifests>) => void>> = {
    "all are let in": (objects) => {
      policy(objects, "minio").ingress = [{}];
    },
    "a port is open to all": (objects) => {
      policy(objects, "minio").ingress.push({ ports: [{ port: 9000 }] });
    },
    "another namespace is let in": (objects) => {
      policy(objects, "etcd").ingress.push({ from: [{ namespaceSelector: {} }] });
    },
    "an address is let in": (objects) => {
      policy(objects, "etcd").ingress.push({ from: [{ ipBlock: { cidr: "0.0.0.0/0" } }] });
    },
    "nobody is let in": (objects) => {
      delete policy(objects, "minio").ingress;
    },
    "one may go anywhere": (objects) => {
      policy(objects, "querynode").egress.push({});
    },
    "names are found no more": (objects) => {
      delete policy(objects, "dns").egress;
    },
    "it selects another pod": (objects) => {
      policy(objects, "minio").podSelector = policy(objects, "etcd").podSelector;
    },
    "it closes one way only": (objects) => {
      policy(objects, "default-deny").policyTypes = ["Ingress"];
      policy(objects, "querynode").policyTypes = ["Ingress"];
      policy(objects, "dns").policyTypes = ["Ingress"];
    },
  };
  test.each(Object.entries(breaks))("%s", (_name, change) => {
    runRules(one);
    const objects = structuredClone(manifests(one));
    change(objects as ReturnType<typeof manifests>);
    expect(() => runRules(one, objects)).toThrow();
  });
});

test("random programs", async () => {
  await fc.assert(
    fc.property(resolved.filter(isSupported), (one) => runRules(one)),
    runs(10),
  );
}, 120_000);

test("a connection without a common network is closed, needed or not", () => {
  const one = resolveText(`cluster a standalone < milvus 2.6.27 >`);
  const [first, ...others] = one.deployment.connections;
  const networks = one.deployment.networks.map((network) => ({
    ...network,
    members: network.members.filter((name) => name !== first?.to),
  }));
  const deployment = { ...one.deployment, networks };
  expect(others.length).toBeGreaterThan(0);
  const objects = manifests({ ...one, deployment });
  expect(openPairs(objects, deployment)).toEqual(neededPairs(deployment));
  expect(openPairs(objects, deployment).join()).not.toContain(`> ${first?.to}:`);
});
