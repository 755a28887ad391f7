/** Describes the running Milvus and an application for the rule that the doctor shares with `check`. */

import { loginIn } from "../../../advice/yaml-rules/applications/login.ts";
import type {
  Application,
  DockerNetwork,
  Entrance,
  Milvus,
} from "../../../advice/yaml-rules/applications/settings.ts";
import { once } from "../../../base/text/once.ts";
import { normalPath } from "../../../base/text/posix-paths.ts";
import { clientPort, metricsPort, restPort } from "../../../catalog/milvus/roles.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { reader } from "../../../view/readers/compose/reader.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import type { Given, View, Workload } from "../../../view/view.ts";
import { loadYaml } from "../../../view/yaml.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { settingIn } from "../../cluster/settings.ts";
import {
  isBalancer,
  isStore,
  type Member,
  nameOf,
  type System,
  servesClients,
} from "../../cluster/system.ts";
import { namesOf } from "../evidence/clients.ts";
import { variablesOf } from "./variables.ts";

/** The observations have no passwords, only whether two agree. These words stand for two that do not. */
const standIns = { root: "one", other: "another" } as const;

const tlsKey = "common.security.tlsMode";
const loginKey = "common.security.authorizationEnabled";

/** The default networks of Docker and Podman resolve no names. */
const namelessNetworks = ["bridge", "podman"];

/** Returns the running containers that clients connect to, a balancer first. */
export function listFronts({ members }: System): readonly Member[] {
  const running = members.filter(({ state }) => state === "running");
  return [...running.filter(isBalancer), ...running.filter(servesClients)];
}

/** Returns undefined if no proxy or standalone runs. */
export function describeMilvus(system: System): Milvus | undefined {
  const fronts = listFronts(system);
  const server = fronts.find(servesClients);
  if (server === undefined) return undefined;

  const view = system.file ?? system.running;
  const { certificate, request } = server;
  const hasAnswered = request !== undefined && request.outcome !== "failed";
  const isOn = certificate !== undefined || Number(settingIn(server, view, tlsKey)) > 0;
  const hasTls = isOn || (hasAnswered ? false : undefined);
  const hasLogin = settingIn(server, view, loginKey)?.toLowerCase() === "true";

  const rest = hasTls ? [Number(settingIn(server, view, "proxy.http.port")) || restPort] : [];
  return {
    entrances: system.objects
      ? listServices(system, rest)
      : fronts.flatMap((front) => listEntrances(front, rest, system)),
    helperHosts: system.members
      .filter((member) => isStore(member) || member.product === "attu")
      .flatMap((member) => (member.pod ? [] : namesOf(member))),
    hasTls,
    certificateNames: certificate?.name === undefined ? undefined : [certificate.name],
    requiresLogin: hasLogin || request?.outcome === "login" || undefined,
    rootPassword: standIns.root,
  };
}

function listServices({ objects, place }: System, rest: readonly number[]): readonly Entrance[] {
  return (objects?.routes ?? [])
    .filter(({ pods }) => pods > 0)
    .map(({ service, address }) => ({
      server: service,
      hosts: [service],
      namespace: place,
      ports: [Number(address.split(":").at(-1)), ...rest],
      metricsPort,
    }));
}

function listEntrances(front: Member, rest: readonly number[], system: System): Entrance[] {
  const { name, service } = front;
  const ports = [front.clientPort ?? clientPort, ...rest];
  const published = (front.boundPorts ?? front.ports)
    .filter(({ target }) => ports.includes(target))
    .map(({ published: port, address = "0" }) => ({ port, isLoopback: isOwnHost(address) }));

  // Clients belong on a network that is not the stores' own.
  const isBackend = (network: { readonly name: string }) => +network.name.endsWith("_backend");
  const networks = front.networks.toSorted((one, other) => isBackend(one) - isBackend(other));
  return networks.map((network) => {
    const aliases = network.aliases.filter((alias) => alias !== name && alias !== service);
    const names = [service, ...aliases, name, ...(network.address ? [network.address] : [])];
    const hosts = [...new Set(names.map((host) => host.toLowerCase()))];
    const entrance = { server: nameOf(front), hosts, ports, metricsPort, published };
    if (!namelessNetworks.includes(network.name))
      return { ...entrance, network: { name: network.name, key: keyOf(network.name, system) } };

    const hostPorts = published.flatMap(({ port }) => port ?? []);
    return { ...entrance, ports: hostPorts, network: { name: "host", key: "host" } };
  });
}

function keyOf(name: string, { file, place }: System): string {
  const networks = file?.workloads.flatMap((workload) => workload.networks);
  const written = networks?.find((network) => currentText(network.name) === name);
  return written?.key ?? (name.startsWith(`${place}_`) ? name.slice(`${place}_`.length) : name);
}

/** Returns Milvus with the step by which this application joins each network, and stays on its own. */
export function withJoinSteps(milvus: Milvus, container: Container, system: System): Milvus {
  const { project, service, networks } = container;
  const isBeside = !isOutsider(container, system);
  // A service without `networks` is on `default`, but only as long as it lists none.
  const listsNone = networks.every(({ name }) => name === `${project}_default`);

  const joinStepOf = (network: DockerNetwork): string => {
    if (project === undefined) return `Start the container with \`--network ${network.name}\`.`;

    const key = isBeside ? network.key : "milvus";
    const step = listsNone
      ? `Add \`networks: [default, ${key}]\` to service "${service}".`
      : `Add \`${key}\` to the \`networks\` of service "${service}".`;
    const declaration = `\`${key}: { name: ${network.name}, external: true }\``;
    return isBeside
      ? step
      : `${step} Also add ${declaration} to the top-level \`networks\` in its Compose file.`;
  };
  const entrances = milvus.entrances.map(({ network, ...entrance }) => ({
    ...entrance,
    network: network && { ...network, joinStep: joinStepOf(network) },
  }));
  return { ...milvus, entrances };
}

export function isOutsider({ project, application, pod }: Container, { place }: System): boolean {
  return pod ? application?.namespace !== place : project !== place;
}

export function describeApplication(container: Container, system: System): Application {
  const { application: facts, networks, pod } = container;
  const variables = new Map(variablesOf(container));
  const login = facts?.contradictsRoot && loginIn(variables);
  if (login) {
    const isToken = /(?:TOKEN|KEY)$/i.test(login.variable);
    variables.set(login.variable, isToken ? `root:${standIns.other}` : standIns.other);
  }

  const fronts = listFronts(system).map(({ name }) => name);
  const others = [...(system.containers ?? []), ...(system.outsiders ?? [])].filter(
    ({ name }) => !fronts.includes(name),
  );
  const mode = networks[0]?.name.split(":")[0];
  return {
    name: nameApplication(container, system),
    variables,
    hasUnreadVariables: facts === undefined || facts.hasUnreadVariables,
    library: facts?.library,
    hasSidecar: facts?.hasSidecar,
    placement: pod ? "pod" : mode === "host" || mode === "container" ? mode : "networks",
    networks: networks.map(({ name }) => name),
    namespace: facts?.namespace,
    otherHosts: facts?.otherHosts ?? (pod ? [] : others.flatMap((one) => namesOf(one, container))),
    areHostsComplete: pod === undefined || facts?.otherHosts !== undefined,
    otherHostPorts: others.flatMap(({ ports }) =>
      ports.flatMap(({ published }) => published ?? []),
    ),
  };
}

function nameApplication(container: Container, system: System): string {
  const { service, name, pod, application } = container;
  if (!isOutsider(container, system)) return service;
  return pod ? `${application?.namespace}/${service}` : name;
}

/** Returns the service of the user's files from which the container comes. */
export function findWorkload(container: Container, system: System): Workload | undefined {
  if (container.pod !== undefined || isOutsider(container, system)) return undefined;

  return [readIncluder(system), system.file]
    .flatMap((view) => (view ? [...view.neighbours, ...view.workloads] : []))
    .find(({ name }) => name === container.service);
}

/** Returns the application as it would be in a new container. A value that the files hide stays as it is. */
export function asWritten(application: Application, workload: Workload): Application {
  const variables = new Map(application.variables);
  for (const [name, { value }] of workload.variables) {
    const text = resolvedOf(value);
    if (text !== undefined && !text.startsWith("HIDDEN")) variables.set(name, text);
  }

  const networks = workload.networks.map(({ name }) => currentText(name));
  return { ...application, variables, ...(networks.length > 0 && { networks }) };
}

/** The view of an included file lacks the services of the application that includes it. */
const readIncluder = once(({ files, place }: System): View | undefined => {
  const [first] = files?.includedBy ?? [];
  if (files?.includedBy === undefined || first === undefined) return undefined;

  const sources = files.includedBy.flatMap((path) => files.loaded[path] ?? []);
  const load: Given["load"] = (path) => {
    const fromMilvus = normalPath(`${first}/../${path}`);
    const own = files.main.find(({ name }) => normalPath(name) === normalPath(path));
    return (
      files.loaded[fromMilvus] ??
      own ?? { problem: "missing", text: "not included in the observations" }
    );
  };
  const parsed = sources.flatMap((source) => loadYaml(source).value ?? []);
  return parsed.length > 0
    ? reader.read(parsed, { load, place: { project: place } }).value
    : undefined;
});
