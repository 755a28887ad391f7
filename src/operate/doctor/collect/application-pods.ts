/** Finds the pods that name Milvus, in its namespace and in those of its clients, and reads their logs. */

import { fieldsOf, listOf } from "../../../base/fields.ts";
import { kubernetesCommands } from "../../cluster/commands.ts";
import {
  type ContainerSpec,
  kinds,
  type Pod,
  type Service,
} from "../../cluster/kubernetes/kinds.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { containersOf } from "../../cluster/kubernetes/pods.ts";
import { oneOrList } from "../../cluster/kubernetes/reader.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { skipped, subject } from "../../cluster/observations/skipped-checks.ts";
import type { ReadSession } from "../../cluster/session.ts";
import { identityOf } from "../../cluster/system.ts";
import { hasCrashed, isYoungAfterRestart } from "../applications/failure.ts";
import { applicationLines, createApplicationLog } from "../applications/log.ts";
import {
  asApplication,
  dialsOf,
  namesMilvus,
  passwordsOf,
  selectMentioned,
} from "../applications/variables.ts";
import { mostApplications } from "./applications.ts";

export interface Namespace {
  readonly name: string;
  /** Without those of the cluster. */
  readonly pods: readonly Pod[];
  /** Missing if they could not be listed. */
  readonly services: readonly Service[] | undefined;
}

export interface ApplicationPods {
  readonly containers: readonly Container[];
  readonly passwords: readonly string[];
}

type ConfigMaps = ReadonlyMap<string, Readonly<Record<string, string>>>;

const mostNamespaces = 10;
/** A Job leaves its failed pods behind. */
const jobSeconds = 3600;

/** `policies` are the network policies of Milvus' namespace, and `fronts` the names of its Services for clients. */
export async function observeApplicationPods(
  session: ReadSession,
  own: Namespace,
  policies: readonly KubeObject[],
  fronts: readonly string[],
): Promise<ApplicationPods> {
  const others = listClientNamespaces(policies).filter((name) => name !== own.name);
  for (const name of others.slice(mostNamespaces))
    session.gaps.push(
      skipped(
        subject("applications", { namespace: name }),
        `milvusc checks at most ${mostNamespaces} client namespaces`,
      ),
    );

  const services = own.services?.filter(({ metadata }) => !fronts.includes(metadata.name));
  const all = await Promise.all([
    observeNamespace(session, { ...own, services }),
    ...others
      .slice(0, mostNamespaces)
      .map(async (name) => observeNamespace(session, await readNamespace(session, name))),
  ]);
  return {
    containers: all.flatMap(({ containers }) => containers),
    passwords: all.flatMap(({ passwords }) => passwords),
  };
}

/** Returns the namespaces that the policies let in by name, as those of `clients` do. */
function listClientNamespaces(policies: readonly KubeObject[]): readonly string[] {
  const names = policies
    .flatMap((policy) => listOf(fieldsOf(fieldsOf(policy).spec).ingress))
    .flatMap((rule) => listOf(fieldsOf(rule).from))
    .map((peer) => fieldsOf(fieldsOf(fieldsOf(peer).namespaceSelector).matchLabels))
    .map((labels) => labels["kubernetes.io/metadata.name"]);
  return [...new Set(names.filter((name) => typeof name === "string"))];
}

async function readNamespace(session: ReadSession, name: string): Promise<Namespace> {
  const what = subject("applications", { namespace: name });
  const pods = await session.read(oneOrList(kinds.pod), what, kubernetesCommands.getIn, [
    "pods",
    name,
  ]);
  if (!pods?.length) return { name, pods: [], services: undefined };

  const services = await session.read(
    oneOrList(kinds.service),
    subject("application-objects", { kind: "Services", namespace: name }),
    kubernetesCommands.getIn,
    ["services", name],
  );
  return { name, pods, services };
}

async function observeNamespace(
  session: ReadSession,
  namespace: Namespace,
): Promise<ApplicationPods> {
  const now = session.machine.now();
  const candidates = namespace.pods
    .filter(({ metadata, status }) => !metadata.deletionTimestamp && status?.reason !== "Evicted")
    .flatMap((pod) => {
      const specs = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])];
      const hasSidecar = (pod.spec?.containers ?? []).length > 1 || undefined;
      return containersOf(pod, now).flatMap((container) => {
        const spec = specs.find(({ name }) => name === container.pod?.container);
        return spec && mayBeApplication(container, now) ? { container, spec, hasSidecar } : [];
      });
    });
  const configMaps = await readConfigMaps(
    session,
    namespace.name,
    candidates.map(({ spec }) => spec),
  );

  const applications = candidates
    .map(({ spec, ...candidate }) => ({ ...candidate, ...readEnvironment(spec, configMaps) }))
    .filter(({ variables }) => namesMilvus(variables))
    .sort((one, other) => +hasCrashed(other.container) - +hasCrashed(one.container));
  const serviceNames = namespace.services?.map(({ metadata }) => metadata.name);

  // One pod stands for all replicas.
  const chosen = applications
    .filter(
      ({ container }, index) =>
        applications.findIndex((other) => isReplica(other.container, container)) === index,
    )
    .slice(0, mostApplications);
  const containers = await Promise.all(
    chosen.map(async ({ container, variables, ...flags }) => {
      const facts = { namespace: namespace.name, ...flags };
      const reduced = asApplication(container, variables, undefined, facts);
      const { log, ...logged } = await readLog(session, reduced, namespace.name);
      const otherHosts = serviceNames && selectMentioned(serviceNames, { ...reduced, log });
      return asApplication({ ...container, log }, variables, undefined, {
        ...facts,
        ...logged,
        otherHosts,
      });
    }),
  );
  return { containers, passwords: chosen.flatMap(({ variables }) => passwordsOf(variables)) };
}

function mayBeApplication(container: Container, now: number): boolean {
  const { pod, state, endedAt = now } = container;
  const isPastJob = pod?.owner === "Job" && state === "exited" && now - endedAt > jobSeconds;
  return !isPastJob && state !== "created" && identityOf(container).product === undefined;
}

function isReplica(one: Container, other: Container): boolean {
  return one.service === other.service && one.pod?.container === other.pod?.container;
}

async function readConfigMaps(
  session: ReadSession,
  namespace: string,
  specs: readonly ContainerSpec[],
): Promise<ConfigMaps> {
  const names = specs.flatMap(({ env = [], envFrom = [] }) => [
    ...env.flatMap(({ valueFrom }) => valueFrom?.configMapKeyRef?.name ?? []),
    ...envFrom.flatMap(({ configMapRef }) => configMapRef?.name ?? []),
  ]);
  if (names.length === 0) return new Map();

  const configMaps = await session.read(
    oneOrList(kinds.configMap),
    subject("application-objects", { kind: "ConfigMaps", namespace }),
    kubernetesCommands.configMapsIn,
    [namespace, [...new Set(names)]],
  );
  return new Map(configMaps?.map(({ metadata, data = {} }) => [metadata.name, data]));
}

/** An application's Secrets are not read, so their variables have no values. */
function readEnvironment(
  { env = [], envFrom = [] }: ContainerSpec,
  configMaps: ConfigMaps,
): {
  readonly variables: Map<string, string | undefined>;
  readonly hasUnreadVariables: true | undefined;
} {
  const variables = new Map<string, string | undefined>();
  const sources = envFrom.map(({ configMapRef, prefix = "" }) => ({
    prefix,
    data: configMaps.get(configMapRef?.name ?? ""),
  }));
  for (const { prefix, data = {} } of sources)
    for (const [name, value] of Object.entries(data)) variables.set(prefix + name, value);

  for (const { name, value = "", valueFrom } of env) {
    const { name: configMap = "", key = "" } = valueFrom?.configMapKeyRef ?? {};
    const text = valueFrom ? configMaps.get(configMap)?.[key] : value;
    variables.set(name, text?.includes("$(") ? undefined : text);
  }
  return { variables, hasUnreadVariables: sources.some(({ data }) => !data) || undefined };
}

async function readLog(session: ReadSession, container: Container, namespace: string) {
  const reader = createApplicationLog(dialsOf(container));
  const values = [container.name, container.pod?.container ?? "", applicationLines, namespace];
  const options = { onLine: reader.add };
  const ended = await session.run(kubernetesCommands.logsIn, values, options);
  session.note(subject("log", { member: container.name }), ended);
  if (ended.status !== 0) return { log: undefined };

  // The plain log is that of the last run, until the next one starts. That may have been since the pods were listed.
  const mayHaveRestarted =
    hasCrashed(container) || isYoungAfterRestart(container, session.machine.now());
  if (mayHaveRestarted && reader.result().log.length === 0)
    await session.run(kubernetesCommands.formerLogsIn, values, options);
  return reader.result();
}
