/** Reads output as plain YAML, and lists what breaks the promises of its program. */
import { parseAllDocuments } from "yaml";
import type { Tree } from "../k8s/manifests.ts";
import { openToEverybody, podsOf, selects, strangers, waysOut } from "../k8s/policies.ts";
import type { Output, Program } from "./programs.ts";

export function documentsOf({ files }: Output): Tree[] {
  return files.flatMap(({ text }) =>
    parseAllDocuments(text, { merge: true }).map((document) => document.toJS()),
  );
}

const listening: Readonly<Record<string, readonly number[]>> = {
  etcd: [2379, 2380],
  minio: [9000],
  pulsar: [6650, 8080],
  proxy: [19530, 9091],
  standalone: [19530, 9091],
};

const address = new RegExp(
  String.raw`(?<![\w./-]|[^/]/)((${Object.keys(listening).join("|")})(?:-[\w.-]+)?):(\d+)`,
  "g",
);

/** The addresses of the cluster's own components in the settings of a container. */
function dialledIn(settings: unknown) {
  const text = JSON.stringify(settings).replaceAll("://", " ");
  return [...text.matchAll(address)].map(([, host, component, port]) => ({
    host,
    component,
    port: Number(port),
  }));
}

/** The components that are only on internal networks. */
function enclosedIn({ networks }: Program): readonly string[] {
  const open = networks.flatMap(({ internal, members }) => (internal ? [] : members));
  return networks.flatMap(({ members }) => members).filter((name) => !open.includes(name));
}

export function composeProblems(file: Tree, program: Program): string[] {
  const problems: string[] = [];
  const services = Object.entries<Tree>(file.services).map(([name, service]) => ({
    ...service,
    name,
    component: name.replace(/-\d+$/, ""),
    on: Array.isArray(service.networks) ? service.networks : Object.keys(service.networks ?? {}),
  }));
  const isOpen = (service: Tree) => service.on.some((name) => !file.networks[name]?.internal);

  /** Where a connection ends, as `COMPONENT:PORT`. */
  const arrivals = (service: Tree, port: number): string[] => {
    if (service.name !== "balancer") return [`${service.component}:${port}`];
    const route = new RegExp(
      String.raw`bind :${port}\n.*?server-template \S+ \d+ (\S+):(\d+)`,
      "s",
    );
    const [, host, inner] = route.exec(service.environment.HAPROXY_CFG) ?? [];
    return dial(service, host, Number(inner));
  };
  const dial = (caller: Tree, host: string, port: number): string[] =>
    services
      .filter(({ name, on, networks }) =>
        on.some(
          (key) =>
            caller.on.includes(key) && (name === host || networks[key]?.aliases?.includes(host)),
        ),
      )
      .flatMap((service) => arrivals(service, port));

  for (const service of services.filter(({ name }) => name !== "balancer")) {
    const { name, environment, command, entrypoint } = service;
    for (const { host, component, port } of dialledIn([environment, command, entrypoint])) {
      const ends = [...new Set(dial(service, host, port))].join();
      if (ends !== `${component}:${port}` || !listening[component].includes(port))
        problems.push(`${name} dials ${host}:${port}, and gets "${ends}"`);
    }
    if (JSON.stringify([environment]).includes(".example.com") && !isOpen(service))
      problems.push(`${name} cannot reach its external store`);
    if (enclosedIn(program).includes(service.component) && isOpen(service))
      problems.push(`${name} can connect out`);
  }

  for (const { component, port, containerPort } of program.exposed) {
    const ends = services
      .filter(isOpen)
      .flatMap((service) =>
        (service.ports ?? [])
          .map((entry) =>
            (entry.target ? [entry.published, entry.target] : entry.split(":").slice(1)).map(
              Number,
            ),
          )
          .flatMap(([published, target]) => (published === port ? arrivals(service, target) : [])),
      );
    if ([...new Set(ends)].join() !== `${component}:${containerPort}`)
      problems.push(`host port ${port} leads to "${ends}"`);
  }

  for (const { name, internal } of program.networks)
    if (internal && file.networks[name] && !file.networks[name].internal)
      problems.push(`${name} is not internal`);
  return problems;
}

export function repeatedPorts(objects: readonly Tree[]): string[] {
  return objects
    .filter(({ kind }) => kind === "Service")
    .filter(
      ({ spec: { ports = [] } }) => new Set(ports.map(({ port }) => port)).size < ports.length,
    )
    .map(({ metadata }) => `the Service ${metadata.name} has a port twice`);
}

export function manifestProblems(objects: readonly Tree[], program: Program): string[] {
  const problems = repeatedPorts(objects);
  const pods = podsOf(objects);
  const dial = (host: string, port: number): string => {
    const name = host.split(".").at(-1);
    const { spec } =
      objects.find(({ kind, metadata }) => kind === "Service" && metadata.name === name) ?? {};
    const behind = pods.filter(
      ({ labels }) => spec && selects({ matchLabels: spec.selector }, labels),
    );
    return `${behind.map((pod) => pod.name)}:${spec?.ports.find((entry) => entry.port === port)?.targetPort}`;
  };

  for (const { metadata, spec } of objects)
    for (const { host, component, port } of dialledIn([spec?.template, spec?.jobTemplate]))
      if (dial(host, port) !== `${component}:${port}` || !listening[component].includes(port))
        problems.push(`${metadata.name} dials ${host}:${port}, and gets "${dial(host, port)}"`);

  for (const { component, port, containerPort } of program.exposed)
    if (dial(component, port) !== `${component}:${containerPort}`)
      problems.push(`${component}:${port} leads to "${dial(component, port)}"`);

  for (const pod of pods.filter(({ name }) => enclosedIn(program).includes(name))) {
    const leaks = [waysOut, openToEverybody, strangers].flatMap((list) => list(objects, pod));
    if (leaks.length > 0) problems.push(`${pod.name} is open: ${JSON.stringify(leaks)}`);
  }
  return problems;
}

/** For the objects beside a release or a resource. Their pods exist only once the installer has run. */
export function installerProblems(objects: readonly Tree[], program: Program): string[] {
  const isWayOut = ({ to, ports }: Tree) =>
    (to === undefined || to.some(({ ipBlock }) => ipBlock)) &&
    !ports?.some(({ port }) => port === 53);
  const open = objects
    .filter(({ kind, spec }) => kind === "NetworkPolicy" && spec.egress?.some(isWayOut))
    .filter(({ metadata }) =>
      enclosedIn(program).some((name) => metadata.name.endsWith(`-${name}`)),
    );
  return [
    ...repeatedPorts(objects),
    ...open.map(({ metadata }) => `${metadata.name} lets connections out`),
  ];
}
