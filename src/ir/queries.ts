/** Functions that derive facts from a deployment. The IR itself contains no derived values. */
import { uniqueBy } from "../base/text/lists.ts";
import { once } from "../base/text/once.ts";
import type {
  Component,
  Connection,
  Dependency,
  Deployment,
  Endpoint,
  External,
  Job,
  LoginVariables,
  Publication,
  Template,
  TemplatePart,
  Variable,
  Workload,
} from "./schema.ts";

/** Returns the value if it is visible in the source: a literal, or the default of an environment variable. */
export function literalOf(text: Template | undefined): string | undefined {
  if (text === undefined || typeof text === "string") return text;
  const [part] = text;
  if (text.length !== 1 || part === undefined) return undefined;
  if (typeof part === "string") return part;
  return part.kind === "environment" ? part.default || undefined : undefined;
}

export const componentsByName = once(
  ({ components }: Deployment): ReadonlyMap<string, Component> =>
    new Map(components.map((component) => [component.name, component])),
);

/**
 * The deployment without its own Prometheus, Grafana and Alertmanager, because Kubernetes clusters usually have them
 * already. Each endpoint has at most one fixed port there.
 */
export const onKubernetes = once((deployment: Deployment): Deployment => {
  const whole = withServicePorts(deployment);
  const gone = new Set(whole.components.filter((one) => one.hostOnly).map(({ name }) => name));
  if (gone.size === 0) return whole;
  const connections = whole.connections.filter(({ from }) => !gone.has(from));
  const used = new Set(connections.map(({ to }) => to));
  const isUsed = ({ name }: { readonly name: string }) =>
    used.has(name) || whole.connections.every(({ to }) => to !== name);
  return {
    ...whole,
    components: whole.components.filter(({ name }) => !gone.has(name)),
    connections,
    externals: whole.externals.filter(isUsed),
    networks: whole.networks.map((one) => ({
      ...one,
      members: one.members.filter((name) => !gone.has(name)),
    })),
    startDependencies: whole.startDependencies.filter(
      (wait) => !gone.has(wait.component) && !gone.has(wait.for),
    ),
    publications: whole.publications.filter(({ component }) => !gone.has(component)),
  };
});

function withServicePorts(deployment: Deployment): Deployment {
  const all = deployment.publications;
  const first = uniqueBy(all, ({ component, endpoint }) => `${component}.${endpoint}`);
  if (first.length === all.length && all.every(isFixedPort)) return deployment;

  const publications = first.map((publication) => {
    if (isFixedPort(publication)) return publication;
    const port = publication.port || publishedEndpoint(deployment, publication).port;
    return { ...publication, port, variable: undefined };
  });
  return { ...deployment, publications };
}

/** Targets that deploy to Kubernetes. All others run containers on a single machine. */
export const kubernetesTargets: readonly string[] = ["k8s", "helm", "operator"];

export function isKubernetes(target: string): boolean {
  return kubernetesTargets.includes(target);
}

/** The part of the deployment that `target` deploys. Returns all of it if no target is given. */
export function deployedBy(target: string | undefined, whole: Deployment): Deployment {
  return target !== undefined && isKubernetes(target) ? onKubernetes(whole) : whole;
}

export function isMilvus({ product }: Pick<Component, "product">): boolean {
  return product === "milvus";
}

export function dependencyOf({ dependencies }: Deployment, kind: Dependency["kind"]): Dependency {
  return dependencies.find((dependency) => dependency.kind === kind) as Dependency;
}

/** The external service for a kind of dependency. Undefined if the dependency is deployed or runs inside Milvus. */
export function externalOf(deployment: Deployment, kind: Dependency["kind"]): External | undefined {
  const { product } = dependencyOf(deployment, kind);
  return deployment.externals.find(({ name }) => name === product);
}

/** The components of the deployed stores, and a standalone, whose disk may hold stores too. Other roles only cache. */
export function storeComponents({ components, dependencies }: Deployment): readonly Component[] {
  return components.filter((one) =>
    isMilvus(one)
      ? one.role === "standalone"
      : dependencies.some(({ product }) => product === one.product),
  );
}

export interface Login {
  readonly user: Variable;
  readonly password: Variable;
}

/** Looks up the two variables of a component that hold a user name and a password. */
export function loginIn(
  { variables }: Component,
  names: LoginVariables | undefined,
): Login | undefined {
  const [user, password] = [names?.user, names?.password].map((wanted) =>
    variables.find(({ name }) => name === wanted),
  );
  return user && password && { user, password };
}

/** The user and password with which Milvus logs in to a dependency. */
export function clientLogin(deployment: Deployment, kind: Dependency["kind"]): Login | undefined {
  const client = deployment.components.find(isMilvus);
  return client && loginIn(client, dependencyOf(deployment, kind).login);
}

/** The text of the component's notice, unless one of its variables settles the matter. */
export function noticeOf({ notice, variables }: Component): string | undefined {
  return variables.some(({ name }) => notice?.unless.includes(name)) ? undefined : notice?.text;
}

/** Whether the host port is known: neither a variable nor Docker decides it. */
export function isFixedPort({ port, variable }: Publication): boolean {
  return port !== 0 && variable === undefined;
}

/** Returns the host port for people to read: `19530`, `$PORT or 19530`, or `random`. */
export function hostPortText({ port, variable }: Pick<Publication, "port" | "variable">): string {
  const text = port === 0 ? "random" : String(port);
  return variable === undefined ? text : `$${variable} or ${text}`;
}

/** The listener that a broker gets for clients outside the cluster. */
export const outsideEndpoint = "outside";

export function isAdvertisedPort({ endpoint }: Publication): boolean {
  return endpoint === outsideEndpoint;
}

/** The endpoint that a publication makes available outside. */
export function publishedEndpoint(deployment: Deployment, publication: Publication): Endpoint {
  const component = componentsByName(deployment).get(publication.component);
  return component?.endpoints.find(({ name }) => name === publication.endpoint) as Endpoint;
}

/**
 * Whether a published port is behind a load balancer. Milvus roles in a distributed cluster always get one, because
 * their replicas come and go and each joins only one network (targets/compose/attachment.ts). Other components get one
 * if they have several members.
 */
export function isBalanced(deployment: Deployment, { component: name }: Publication): boolean {
  const component = componentsByName(deployment).get(name) as Component;
  return isMilvus(component) ? deployment.mode === "distributed" : component.count > 1;
}

/** The destination ports of a connection. For an external service, returns the ports of all its addresses. */
export function portsOf(
  { components, externals }: Deployment,
  { to, endpoint }: Connection,
): readonly number[] {
  const component = components.find(({ name }) => name === to);
  const external = externals.find(({ name }) => name === to);
  const found =
    component?.endpoints.filter(({ name }) => name === endpoint) ?? external?.addresses ?? [];
  return [...new Set(found.map(({ port }) => port))];
}

/** Maps each component name to the networks it belongs to. */
export const networksOf = once(
  ({ networks }: Deployment): ReadonlyMap<string, readonly string[]> => {
    const byComponent = new Map<string, string[]>();
    for (const { name, members } of networks)
      for (const member of members) {
        const names = byComponent.get(member);
        if (names === undefined) byComponent.set(member, [name]);
        else names.push(name);
      }
    return byComponent;
  },
);

/** Returns the components that the `after` of a component names. */
export function listAfter({ startDependencies }: Deployment, name: string): readonly string[] {
  return startDependencies.flatMap((wait) =>
    wait.isWritten && wait.component === name ? wait.for : [],
  );
}

/** Whether two components are on the same network and can therefore reach each other. */
export function shareNetwork(deployment: Deployment, one: string, other: string): boolean {
  const networks = networksOf(deployment);
  const theirs = networks.get(other);
  return networks.get(one)?.some((name) => theirs?.includes(name)) ?? false;
}

/** All connections except those between components that share no network. */
export const allowedConnections = once((deployment: Deployment): readonly Connection[] =>
  deployment.connections.filter(
    ({ from, to }) => !componentsByName(deployment).has(to) || shareNetwork(deployment, from, to),
  ),
);

/** All references, such as host names and secrets, in the commands and variables of a component or job. */
export function templateParts(one: Component | Job): readonly TemplatePart[] {
  const { command = [], variables } = one;
  const others = "done" in one ? one.done : (one.entrypoint ?? []);
  return [...others, ...command, ...variables.map(({ value }) => value)].flatMap(partsOf);
}

export function partsOf(text: Template): readonly TemplatePart[] {
  return typeof text === "string" ? [] : text.filter((part) => typeof part === "object");
}

/** Whether an address is only reachable from the same machine. IPv6 addresses may have brackets and leading zeros. */
export function isLoopback(address: string): boolean {
  return /^127\.|^\[?(?:0*:)+:?0*1\]?$/.test(address);
}

export function addressText({ host, port }: External["addresses"][number]): string {
  return `${host}:${port}`;
}

export function totalBytes(volumes: readonly { readonly sizeBytes: number }[]): number {
  return volumes.reduce((total, { sizeBytes }) => total + Math.round(sizeBytes), 0);
}

/** The Milvus role that applications connect to. */
export function accessRole({ mode }: Pick<Deployment, "mode">): "standalone" | "proxy" {
  return mode === "standalone" ? "standalone" : "proxy";
}

/** Returns the publications of Milvus' client port. etcd and ZooKeeper have an endpoint `client` too. */
export function clientPublications(deployment: Deployment): readonly Publication[] {
  return deployment.publications.filter(
    ({ component, endpoint }) => component === accessRole(deployment) && endpoint === "client",
  );
}

/** Whether the component is a role of Milvus without a port for clients. */
export function isInnerRole(name: string, deployment: Deployment): boolean {
  const product = componentsByName(deployment).get(name)?.product;
  return product === "milvus" && name !== accessRole(deployment);
}

/** Whether the variable names the folder that `log-files` gives to a replica. */
export function isLogFolder({ value }: Variable, { logFiles }: Deployment): boolean {
  return logFiles !== undefined && typeof value !== "string" && value[0] === `${logFiles.path}/`;
}

export function workloadsOf({ workload, workloads }: Deployment): readonly Workload[] {
  return workloads ?? (workload === undefined ? [] : [workload]);
}
