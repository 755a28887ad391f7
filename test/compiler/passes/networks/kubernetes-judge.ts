/** Evaluates NetworkPolicies as Kubernetes defines them, and holds milvusc's claims against the result. */
import { BlockList } from "node:net";
import type { Tree } from "../../../targets/k8s/manifests.ts";
import { type Blocked, blockedProblems, type Claims, loginProblems } from "./claims.ts";
import { type Address, isStore } from "./settings.ts";
import type { Pod, Service, Workloads } from "./workloads.ts";

type Labels = Readonly<Record<string, string>>;

/** A pod, or with `address` something outside Kubernetes. */
interface Peer {
  readonly name: string;
  readonly namespace?: string;
  readonly labels?: Labels;
  readonly address?: string;
}

const home = "prod";
const internet: Peer = { name: "the internet", address: "203.0.113.9" };
const prometheus: Peer = {
  name: "Prometheus",
  namespace: "monitoring",
  labels: { "app.kubernetes.io/name": "prometheus" },
};
const controller: Peer = { name: "the Ingress controller", namespace: "ingress" };
const storeClient = Object.fromEntries(
  ["prod-etcd", "minio", "prod-kafka", "prod-zookeeper"].map((name) => [`${name}-client`, "true"]),
);
export const strangers: readonly Peer[] = [
  internet,
  { name: "the office", address: "198.51.100.7" },
  ...[home, "apps", "monitoring", "elsewhere"].flatMap((namespace) => [
    { name: `a pod in ${namespace}`, namespace },
    { name: `the shop in ${namespace}`, namespace, labels: { app: "shop" } },
    { name: `a client of the stores in ${namespace}`, namespace, labels: storeClient },
  ]),
];

function has(labels: Labels = {}, wanted: Labels = {}): boolean {
  return Object.entries(wanted).every(([key, value]) => labels[key] === value);
}

function isInRange({ address }: Peer, cidr: string): boolean {
  const [base = "", length] = cidr.split("/");
  const range = new BlockList();
  range.addSubnet(base, Number(length));
  return address !== undefined && range.check(address);
}

function isNamedBy({ ipBlock, namespaceSelector, podSelector }: Tree, peer: Peer): boolean {
  if (ipBlock) return isInRange(peer, ipBlock.cidr);
  if (peer.namespace === undefined || !has(peer.labels, podSelector?.matchLabels)) return false;
  return namespaceSelector
    ? has({ "kubernetes.io/metadata.name": peer.namespace }, namespaceSelector.matchLabels)
    : peer.namespace === home;
}

export class Cluster {
  readonly workloads: Workloads;
  readonly #policies: readonly Tree[];

  constructor(workloads: Workloads, policies: readonly Tree[]) {
    this.workloads = workloads;
    this.#policies = policies.map(({ spec }) => spec);
  }

  #allows(pod: Peer, direction: "Ingress" | "Egress", other: Peer, port: number): boolean {
    const own = this.#policies.filter(
      ({ podSelector, policyTypes = ["Ingress"] }) =>
        pod.namespace === home &&
        policyTypes.includes(direction) &&
        has(pod.labels, podSelector.matchLabels),
    );
    const matches = ({ from, to, ports }: Tree) =>
      ((from ?? to)?.length ? (from ?? to).some((entry: Tree) => isNamedBy(entry, other)) : true) &&
      (ports?.some(
        (entry: Tree) => (entry.protocol ?? "TCP") === "TCP" && (entry.port ?? port) === port,
      ) ??
        true);
    return (
      own.length === 0 ||
      own.flatMap((policy) => policy[direction.toLowerCase()] ?? []).some(matches)
    );
  }

  reaches(from: Peer | Pod, to: Peer | Pod, port: number): boolean {
    const [source, target] = [from, to].map((end) =>
      "image" in end ? { ...end, namespace: home } : end,
    ) as [Peer, Peer];
    return (
      this.#allows(source, "Egress", target, port) && this.#allows(target, "Ingress", source, port)
    );
  }

  /** The pods behind a port of a Service, with the port that they see. */
  behind(service: Service, wanted?: number | string): readonly (readonly [Pod, number])[] {
    const ports = service.ports.filter(([name, port]) => [undefined, name, port].includes(wanted));
    return this.workloads.pods
      .filter(({ labels }) => has(labels, service.selector))
      .flatMap((pod) =>
        ports.map(([, , target]) => [pod, pod.ports[target] ?? Number(target)] as const),
      )
      .filter(([pod]) => Object.keys(pod.ports).length > 0);
  }

  service(host: string): Service | undefined {
    return this.workloads.services.find(
      ({ name }) =>
        host.split(".").slice(0, 2).includes(name) && !/\.(?:infra|tenant|models)\b/.test(host),
    );
  }
}

/** A Service of somebody else forwards to another port than its own. */
function outsideOf({ host, port }: Address): readonly [Peer, number] {
  if (/^[\d.]+$/.test(host)) return [{ name: host, address: host }, port];
  if (host.endsWith(".com")) return [{ ...internet, name: host }, port];
  return [{ name: host, namespace: host.split(".")[1] ?? home }, port + 1];
}

/** Pulsar's Job only records the brokers' address in ZooKeeper, and MinIO's only signs a token with it. */
const unusedAddresses = /-pulsar-init -> .*-broker:|-update-prometheus-secret -> /;

function dialled(cluster: Cluster): { blocked: Blocked[]; astray: string[] } {
  const blocked: Blocked[] = [];
  const astray: string[] = [];
  for (const pod of cluster.workloads.pods)
    for (const address of pod.dials) {
      const { host, port, product, topic } = address;
      const what = `${pod.name} -> ${host}:${port}`;
      if (unusedAddresses.test(what)) continue;

      const service = cluster.service(host);
      const ends = service ? cluster.behind(service, port) : [outsideOf(address)];

      const isIntended =
        ends.length > 0 &&
        ends.every(([end]) => !("image" in end) || end.image.includes(product ?? ""));
      if (product && (!isIntended || (!service && !host.includes("."))))
        astray.push(`leads astray: ${what}`);
      if (ends.some(([end, at]) => end !== pod && !cluster.reaches(pod, end, at)))
        blocked.push({ what, topic });
    }
  return { blocked, astray };
}

/** Load balancers, Ingresses and monitors. */
function forwarded(cluster: Cluster): readonly Blocked[] {
  const { pods, services, routed, monitors } = cluster.workloads;
  const outer = services
    .filter(({ type }) => type !== "ClusterIP")
    .flatMap((service) => cluster.behind(service, service.ports[0]?.[1]))
    .map((end) => [internet, end, "balancer|Balancer|[nN]ode ?[pP]ort"] as const);
  const routes = routed
    .flatMap(([name, port]) => cluster.behind(cluster.service(name) as Service, port))
    .map((end) => [controller, end, "Ingress"] as const);
  const scraped = monitors.flatMap(({ kind, selector, port }) =>
    kind === "ServiceMonitor"
      ? services
          .filter(({ labels }) => has(labels, selector))
          .flatMap((service) => cluster.behind(service, port))
      : pods
          .filter((pod) => has(pod.labels, selector) && Object.keys(pod.ports).length > 0)
          .map((pod) => [pod, pod.ports[port] ?? Number(port)] as const),
  );

  return [...outer, ...routes, ...scraped.map((end) => [prometheus, end, undefined] as const)]
    .filter(([, [, port]]) => !Number.isNaN(port))
    .filter(([from, [pod, port]]) => !cluster.reaches(from, pod, port))
    .map(([from, [pod, port], topic]) => ({ what: `${from.name} -> ${pod.name}:${port}`, topic }));
}

function isCoveredBy(end: Tree, peer: Peer): boolean {
  if (end.kind === "range") return isInRange(peer, end.cidr);
  if (end.kind !== "pods") return end.kind === "anybody";
  return (
    peer.namespace !== undefined &&
    (end.namespace ?? peer.namespace) === peer.namespace &&
    has({ "kubernetes.io/metadata.name": peer.namespace }, end.namespaceLabels) &&
    has(peer.labels, end.labels)
  );
}

/** Whom a sentence such as "only from the namespace apps" lets in. */
export function isAdmittedBy(sentence: string, peer: Peer): boolean {
  const direct = sentence.replace(/from [^,]*? through .*/, (doors) =>
    doors.slice(0, doors.lastIndexOf("from ")),
  );
  const groups = [...direct.matchAll(/from (?:pods with (\S+)=(\S+) in )?the namespace ([\w-]+)/g)];
  return (
    direct.includes("from inside Kubernetes") ||
    groups.some(([, key, value = "", namespace]) =>
      isCoveredBy({ kind: "pods", namespace, labels: key && { [key]: value } }, peer),
    ) ||
    (direct.match(/[\d.]+\/\d+/g) ?? []).some((cidr) => isInRange(peer, cidr))
  );
}

function connectProblems(cluster: Cluster, claims: Claims): readonly string[] {
  const { pods, services, routed } = cluster.workloads;
  const entry = pods.find(({ role }) => role === "standalone" || role === "proxy") as Pod;
  const [connect = ""] = claims.connect;
  const lines = [connect, claims.access].flatMap((line) => [
    ...strangers
      .filter((peer) => cluster.reaches(peer, entry, 19530) !== isAdmittedBy(line, peer))
      .map(({ name }) => `untrue of ${name}: ${line}`),
    ...loginProblems(line, entry.needsLogin === true),
  ]);

  const doors = [
    ...services.filter(({ type }) => type !== "ClusterIP"),
    ...routed.map(([name]) => cluster.service(name) as Service),
  ];
  const hasDoor = doors.some((door) =>
    cluster.behind(door).some(([pod]) => pod === entry || pod.image === "attu"),
  );
  const isWarned = claims.warnings.some((warning) => warning.includes("missing-authorization"));
  return [
    ...lines,
    ...(isWarned === (hasDoor && !entry.needsLogin) ? [] : ["missing-authorization is wrong"]),
  ];
}

const chartNames: Readonly<Record<string, string>> = { "kafka-keeper": "zookeeper" };

export function graphProblems(
  cluster: Cluster,
  { graph, isOutboundClosed }: Claims,
): readonly string[] {
  const rows: Tree[] = graph.target.reach.filter(
    ({ allowed, through }: Tree) => allowed && !through,
  );
  const isAbout = (end: Tree, pod: Pod) =>
    end.kind === "own" && `-${pod.name}`.endsWith(`-${chartNames[end.name] ?? end.name}`);
  const hasPort = ({ ports }: Tree, port: number) =>
    ports.length === 0 || ports.some((at: Tree) => at.port === port);
  const problems: string[] = [];

  for (const pod of cluster.workloads.pods) {
    const incoming = rows.filter(({ to }) => isAbout(to, pod));
    for (const port of Object.values(pod.ports))
      for (const peer of [...strangers, prometheus]) {
        const isShown = incoming.some((row) => hasPort(row, port) && isCoveredBy(row.from, peer));
        if (cluster.reaches(peer, pod, port) !== isShown)
          problems.push(`graph is untrue of ${peer.name} -> ${pod.name}:${port}`);
      }
    if (pod.role === undefined) continue;

    const outgoing = rows.filter(({ from }) => isAbout(from, pod));
    for (const port of [443, 8000, 9092, 12345]) {
      const isAnywhere = ({ kind, host }: Tree) =>
        kind === "anybody" || (kind === "host" && /[a-z]/.test(host));
      const isShown = outgoing.some((row) => hasPort(row, port) && isAnywhere(row.to));
      if (cluster.reaches(pod, internet, port) !== isShown)
        problems.push(`graph is untrue of ${pod.name} -> port ${port}`);
    }
    if (cluster.reaches(pod, internet, 12345) === isOutboundClosed)
      problems.push("the line on outbound traffic is untrue");
  }
  return problems;
}

export function kubernetesProblems(
  workloads: Workloads,
  policies: readonly Tree[],
  claims: Claims,
): readonly string[] {
  const cluster = new Cluster(workloads, policies);
  const { blocked, astray } = dialled(cluster);

  // An exporter has a store's name in its image, and none of its data.
  const stores = workloads.pods.filter(
    ({ image }) => isStore(image) && !image.includes("exporter"),
  );
  const open = (policies.length === 0 ? [] : stores).flatMap((store) =>
    Object.values(store.ports).flatMap((port) =>
      strangers
        .filter((peer) => cluster.reaches(peer, store, port))
        .map(({ name }) => `${name} reaches ${store.name}:${port}`),
    ),
  );

  // With `clients`, a note asks the user for the addresses and the namespace of whatever forwards.
  const isNarrowed = /^(?:only )?from (?!the namespace prod,|inside Kubernetes)/.test(
    claims.access,
  );
  const doors = forwarded(cluster).filter(
    ({ what, topic }) =>
      !(
        isNarrowed &&
        topic &&
        !isStore(what) &&
        !claims.warnings.some(
          (warning) => new RegExp(topic).test(warning) && /\bblock/.test(warning),
        )
      ),
  );
  return [
    ...astray,
    ...blockedProblems([...blocked, ...doors], claims),
    ...open,
    ...connectProblems(cluster, claims),
    ...graphProblems(cluster, claims),
  ];
}
