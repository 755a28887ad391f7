/**
 * Whom the NetworkPolicies of the stores' charts admit. Policies add up, so ours cannot take that back. Read from the
 * templates of etcd 8.12.0, minio 8.0.17 and kafka 15.5.1. The charts of Pulsar have none.
 */

import { anybody, type End } from "../../ir/reach.ts";

type Labels = Readonly<Record<string, string>>;

export interface StoreChart {
  /** Returns a value of the chart, by a key such as `networkPolicy.enabled`. */
  readonly read: (key: string) => unknown;
  /** The name of its objects, such as `prod-etcd`. */
  readonly fullName: string;
  readonly namespace: string;
}

export interface Admission {
  readonly from: End;
  /** Empty for all ports. */
  readonly ports: readonly number[];
  /** The key that causes it. */
  readonly key: string;
}

const policySwitch = "networkPolicy.enabled";
const externalSwitch = "networkPolicy.allowExternal";

/** Returns the rules for others than the store's own members. None if the chart creates no policy. */
export function listAdmissions(store: string, chart: StoreChart): readonly Admission[] {
  if (!chart.read(policySwitch)) return [];

  switch (store) {
    case "etcd":
      return etcdAdmissions(chart);
    case "minio":
      return [
        clientAdmission([9000], {
          ...chart,
          fullName: String(chart.read("nameOverride") || "minio"),
        }),
      ];
    case "kafka":
      return [
        clientAdmission([9092], chart, chart.read("networkPolicy.explicitNamespacesSelector")),
        ...openedBy("externalAccess.enabled", 9094, chart),
      ];
    case "zookeeper":
      return [clientAdmission(chart.read("metrics.enabled") ? [2181, 9141] : [2181], chart)];
    default:
      return [];
  }
}

function clientAdmission(
  ports: readonly number[],
  chart: StoreChart,
  namespaces?: unknown,
): Admission {
  const allowsExternal = chart.read(externalSwitch);
  if (allowsExternal === undefined || allowsExternal)
    return { from: anybody, ports, key: policySwitch };

  const podSelector = { matchLabels: { [`${chart.fullName}-client`]: "true" } };
  const namespaceSelector = labelsIn(namespaces) && namespaces;
  return { from: readPeer({ podSelector, namespaceSelector }, chart), ports, key: externalSwitch };
}

function openedBy(key: string, port: number, { read }: StoreChart): readonly Admission[] {
  return read(key) ? [{ from: anybody, ports: [port], key }] : [];
}

/** The chart serves metrics on the client port, and so opens that to everybody for them. */
function etcdAdmissions(chart: StoreChart): readonly Admission[] {
  const clients = clientAdmission([2379, 2380], chart);
  if (clients.from === anybody) return [clients];

  const key = "networkPolicy.ingressNSMatchLabels";
  const namespaceLabels = labelsIn(chart.read(key));
  const labels = labelsIn(chart.read("networkPolicy.ingressNSPodMatchLabels"));
  const from: End = { kind: "pods", namespaceLabels, labels };
  return [
    clients,
    ...(namespaceLabels ? [{ from, ports: clients.ports, key }] : []),
    ...openedBy("metrics.enabled", 2379, chart),
    ...extraAdmissions(chart),
  ];
}

/** A template, a named port or a range of ports counts as the widest thing that it can mean. */
function extraAdmissions(chart: StoreChart): readonly Admission[] {
  const key = "networkPolicy.extraIngress";
  return listIn(chart.read(key)).flatMap((rule) => {
    const peers = listIn(rule.from).map((peer) => readPeer(peer, chart));
    const numbers = listIn(rule.ports).map(({ port, endPort }) => (endPort ? undefined : port));
    const ports = numbers.every((port) => typeof port === "number") ? numbers : [];
    return (peers.length === 0 ? [anybody] : peers).map((from) => ({ from, ports, key }));
  });
}

/** `matchExpressions` can only narrow a selector, and is left out. */
function readPeer(peer: Record<string, unknown>, { namespace }: StoreChart): End {
  const { ipBlock, podSelector, namespaceSelector } = peer;
  if (ipBlock) return { kind: "range", cidr: String(Object(ipBlock).cidr) };

  const labels = labelsIn(Object(podSelector).matchLabels);
  return namespaceSelector
    ? { kind: "pods", namespaceLabels: labelsIn(Object(namespaceSelector).matchLabels), labels }
    : { kind: "pods", namespace, labels };
}

function listIn(value: unknown): readonly Record<string, unknown>[] {
  return [value || []].flat().map((item) => Object(item));
}

function labelsIn(value: unknown): Labels | undefined {
  const pairs = Object.entries(Object(value)).map(([key, text]) => [key, String(text)]);
  return pairs.length === 0 ? undefined : Object.fromEntries(pairs);
}
