/** Works out who reaches whom in a merged Compose project as Docker does, and holds milvusc's claims against that. */

import { parse } from "yaml";
import { withExtended } from "../../../support/compose-project.ts";
import type { Tree } from "../../../targets/k8s/manifests.ts";
import { type Blocked, blockedProblems, type Claims, loginProblems } from "./claims.ts";
import { type Address, dialledBy, isStore, needsLogin, roleIn, settingsOf } from "./settings.ts";

interface Container {
  readonly name: string;
  readonly image: string;
  readonly service: Tree;
  /** The names that lead to it, by network. */
  readonly names: ReadonlyMap<string, readonly string[]>;
  readonly isOwn: boolean;
}

interface Project {
  readonly containers: readonly Container[];
  readonly networks: Tree;
  readonly configs: Tree;
}

function containerOf(name: string, service: Tree, isOwn: boolean): Container {
  const { networks = ["default"], image } = service;
  const entries: [string, Tree][] = Array.isArray(networks)
    ? networks.map((key) => [key, {}])
    : Object.entries(networks);
  const names = new Map(
    entries.map(([key, options]) => [key, [name, ...(options?.aliases ?? [])]]),
  );
  return { name, image, service, names, isOwn };
}

/** On a network that exists already, an application has containers with the usual names. */
export function projectOf({ files }: Claims): Project {
  const [main, override] = ["compose.yaml", "compose.override.yaml"].map((file) =>
    parse(files[file] ?? "services: {}", { merge: true, maxAliasCount: -1 }),
  );
  const existing = Object.keys(main.networks).filter((key) => main.networks[key]?.external);
  const foreign = existing.length === 0 ? [] : ["minio", "etcd", "kafka", "pulsar", "proxy"];
  const generated = Object.entries(files).map(([path, text]) => ({ path, text }));
  const containers = [
    ...Object.entries(withExtended(main.services, generated)).map(([name, service]) =>
      containerOf(name, service, true),
    ),
    ...Object.entries(override.services).map(([name, service]) =>
      containerOf(name, service, false),
    ),
    ...foreign.map((name) => containerOf(name, { image: "foreign", networks: existing }, false)),
  ];
  return { containers, networks: main.networks, configs: main.configs ?? {} };
}

function roleOf({ service }: Container): string | undefined {
  return roleIn([service.entrypoint, service.command].flat().join(" "));
}

function settingsIn({ service }: Container, { configs }: Project) {
  const files = (service.configs ?? [])
    .filter(({ target }: Tree) => target?.endsWith("user.yaml"))
    .map(({ source }: Tree) => parse(configs[source].content));
  return settingsOf(...files, service.environment);
}

function dialsOf(container: Container, project: Project): readonly Address[] {
  const role = roleOf(container);
  if (role !== undefined) return dialledBy(role, settingsIn(container, project));

  const [, host, port] =
    /([\w-]+):(\d+)$/.exec(container.service.environment?.MILVUS_URL ?? "") ?? [];
  return host ? [{ host, port: Number(port), product: "milvus|haproxy" }] : [];
}

function answersTo(
  host: string,
  asking: Pick<Container, "names">,
  { containers }: Project,
): readonly Container[] {
  return containers.filter(({ names }) =>
    [...asking.names.keys()].some((key) => names.get(key)?.includes(host)),
  );
}

function hasWayOut({ names }: Container, { networks }: Project): boolean {
  return [...names.keys()].some((key) => !networks[key]?.internal);
}

function addressProblems(project: Project, claims: Claims): readonly string[] {
  const blocked: Blocked[] = [];
  const astray: string[] = [];
  for (const container of project.containers.filter(({ isOwn }) => isOwn))
    for (const { host, port, product, topic } of dialsOf(container, project)) {
      const what = `${container.name} -> ${host}:${port}`;
      const answers = answersTo(host, container, project);
      if (answers.length === 0 && host.includes(".")) {
        if (!hasWayOut(container, project)) blocked.push({ what, topic });
      } else if (
        answers.length === 0 ||
        answers.some(({ image }) => !new RegExp(product ?? "").test(image))
      )
        astray.push(`leads astray: ${what}`);
    }
  return [...astray, ...blockedProblems(blocked, claims)];
}

export function shareNetwork(one: Container, other: Container): boolean {
  return [...one.names.keys()].some((key) => other.names.has(key));
}

function storeProblems({ containers }: Project, { warnings }: Claims): readonly string[] {
  const isOpen = containers.some(
    (store) =>
      store.isOwn &&
      isStore(store.image) &&
      containers.some((other) => !other.isOwn && shareNetwork(store, other)),
  );
  const isWarned = warnings.some((warning) => warning.includes("[joined-store]"));
  return isOpen && !isWarned ? ["a stranger silently reaches a store"] : [];
}

function connectProblems(project: Project, claims: Claims): readonly string[] {
  const { containers } = project;
  const entry = containers.find((container) =>
    /standalone|proxy/.test(roleOf(container) ?? ""),
  ) as Container;
  const entries = containers.filter(
    (container) => container === entry || container.image.includes("haproxy"),
  );
  const published: string[] = entries
    .flatMap(({ service }) => service.ports ?? [])
    .filter((port) => port.endsWith(":19530"));
  const isOpen = published.some((port) => !port.startsWith("127."));
  const shared = new Set(
    containers
      .filter(({ isOwn }) => !isOwn)
      .flatMap(({ names }) => [...names.keys()])
      .filter((key) => entries.some(({ names }) => names.has(key))),
  );

  const connect = claims.connect.join("\n");
  const facts: readonly (readonly [string, boolean, boolean])[] = [
    ["Connect: and this machine", published.length > 0, connect.includes("from this machine")],
    ["Connect: and other hosts", isOpen, connect.includes("other hosts")],
    ["Access: and other hosts", isOpen, claims.access.includes("any host")],
    ...Object.keys(project.networks).map(
      (key) =>
        [`Connect: and ${key}`, shared.has(key), connect.includes(`on network "${key}"`)] as const,
    ),
  ];
  const addresses = [
    ...connect.matchAll(/\/\/([\w-]+):\d+ from containers on network "([\w-]+)"/g),
  ].filter(([, host = "", key = ""]) => {
    const answers = answersTo(host, { names: new Map([[key, []]]) }, project);
    return answers.length === 0 || answers.some((answer) => !entries.includes(answer));
  });

  return [
    ...facts.filter(([, fact, claim]) => fact !== claim).map(([what]) => `untrue: ${what}`),
    ...addresses.map(([line]) => `leads astray: ${line}`),
    ...[...claims.connect, claims.access].flatMap((line) =>
      loginProblems(line, needsLogin(settingsIn(entry, project))),
    ),
  ];
}

function graphProblems(project: Project, { graph, isOutboundClosed }: Claims): readonly string[] {
  const components: string[] = graph.vertices
    .filter(({ kind }: Tree) => kind === "component")
    .map(({ name }: Tree) => name);
  const problems = Object.keys(project.networks).flatMap((key) => {
    const on = project.containers.filter(({ names }) => names.has(key));
    const members = components.filter((name) =>
      on.some((container) => container.isOwn && container.name.replace(/-\d+$/, "") === name),
    );
    const fact = [
      project.networks[key]?.internal === true,
      members.sort(),
      on.some(({ isOwn }) => !isOwn),
    ];

    const shown = graph.networks.find(({ name }: Tree) => name === key);
    const claim = [shown?.internal, shown?.members.toSorted(), shown?.isShared === true];
    return JSON.stringify(fact) === JSON.stringify(claim)
      ? []
      : [`graph is untrue of ${key}: ${claim}`];
  });

  const isClosed = project.containers
    .filter(roleOf)
    .every((container) => !hasWayOut(container, project));
  return [
    ...problems,
    ...(isClosed === isOutboundClosed ? [] : ["the line on outbound traffic is untrue"]),
  ];
}

export function composeProblems(claims: Claims): readonly string[] {
  const project = projectOf(claims);
  return [addressProblems, storeProblems, connectProblems, graphProblems].flatMap((check) =>
    check(project, claims),
  );
}
