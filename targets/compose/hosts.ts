/**
 * Host names for a cluster that shares a network with other containers. Docker looks a name up in all networks of a
 * container, the internal ones last, so `minio` would lead to an application's MinIO. A container on a foreign network
 * therefore connects to `minio-of-CLUSTER`, an alias that exists only on the cluster's own networks.
 */
import {
  accessRole,
  componentsByName,
  isMilvus,
  partsOf,
  templateParts,
} from "../../src/ir/queries.ts";
import type { Component, Data, Deployment, Template, TemplatePart } from "../../src/ir/schema.ts";
import { defaultNames, hostNameOf, serviceOf } from "../../src/ir/service-names.ts";
import { projectOf } from "../../src/ir/target-settings.ts";
import { type Attachments, isOnForeignNetwork } from "./attachment.ts";
import { ownHost } from "./names.ts";

export interface Hosts {
  /** The name under which `caller` connects to `host`, which is `callee` or one of its members. */
  dialled(caller: string, callee: string, host: string): string;
  /** The name that a member of `component` gives to clients, which then connect to it. */
  advertised(component: string, member: string): string;
  /** The alias of a component or member on the cluster's own networks, if anything connects to it. */
  aliasesOf(host: string): readonly string[];
}

export function nameHosts(deployment: Deployment, attachments: Attachments): Hosts {
  const byName = componentsByName(deployment);
  const exposed = deployment.components.filter(({ name }) => isOnForeignNetwork(name, attachments));

  const needsAlias = (caller: string, callee: string): boolean =>
    exposed.some(({ name }) => name === caller) &&
    // Members keep the names of their peers, which some stores have written into their data.
    caller !== callee &&
    !verifiesName(deployment, caller, callee);

  const advertisers = deployment.connections
    .filter(({ from }) => exposed.some((caller) => caller.name === from && isMilvus(caller)))
    .flatMap(({ to }) => byName.get(to) ?? [])
    .filter((callee) => !isMilvus(callee));

  const hostsIn = (caller: Component, part: TemplatePart): readonly string[] => {
    if (part.kind !== "host" && part.kind !== "each") return [];
    const callee = byName.get(part.component);
    if (callee === undefined || !needsAlias(caller.name, callee.name)) return [];
    return part.kind === "host" ? [callee.name] : defaultNames(callee);
  };
  const aliased = new Set([
    ...exposed.flatMap((caller) =>
      partsUsedBy(caller, deployment).flatMap((part) => hostsIn(caller, part)),
    ),
    ...advertisers.filter(advertisesItself).flatMap(defaultNames),
  ]);

  return {
    dialled: (caller, callee, host) =>
      needsAlias(caller, callee) && aliased.has(host)
        ? ownHost(host, deployment.name)
        : hostNameOf(host, deployment),
    advertised: (component, member) =>
      advertisers.some(({ name }) => name === component)
        ? ownHost(member, deployment.name)
        : hostNameOf(member, deployment),
    aliasesOf: (host) => (aliased.has(host) ? [ownHost(host, deployment.name)] : []),
  };
}

/** A client with TLS needs the name in the certificate, and accepts no other server. */
function verifiesName(deployment: Deployment, caller: string, callee: string): boolean {
  return (
    deployment.tls !== "off" &&
    callee === accessRole(deployment) &&
    deployment.connections.some(
      ({ from, to, endpoint }) => from === caller && to === callee && endpoint === "client",
    )
  );
}

function partsUsedBy(component: Component, { jobs }: Deployment): readonly TemplatePart[] {
  const ownJobs = jobs.filter((job) => job.component === component.name);
  return [...[component, ...ownJobs].flatMap(templateParts), ...partsInSettings(component.files)];
}

export function partsInSettings(data: unknown): readonly TemplatePart[] {
  if (typeof data !== "object" || data === null) return [];
  if ("template" in data) return partsOf(data.template as Template);
  return Object.values(data).flatMap(partsInSettings);
}

function advertisesItself(component: Component): boolean {
  return templateParts(component).some((part) => part.kind === "self" && part.what === "host");
}

/**
 * The alias of the role for clients on foreign networks, such as `shop-standalone`. Other clusters there have a
 * `standalone` too, but no two projects of a machine have the same name.
 */
export function projectAlias(deployment: Deployment): string {
  const project = projectOf(deployment);
  const prefix = typeof project === "string" ? project.replaceAll("_", "-") : deployment.name;
  return `${prefix.slice(0, 50)}-${accessRole(deployment)}`;
}

/** The host name that clients on a shared network should use. With TLS, it must be the one in the certificate. */
export function sharedName(
  component: Component,
  network: string,
  { deployment, attachments }: { deployment: Deployment; attachments: Attachments },
): string {
  const service = serviceOf(component.name, deployment);
  const hasProjectAlias =
    service === component.name && attachments.foreign.has(network) && deployment.tls === "off";
  return component.aliases[0] ?? (hasProjectAlias ? projectAlias(deployment) : service);
}

/** Prometheus takes the name of a component from its host name. This makes it drop the end of an alias. */
export function withPlainLabels(data: Data, cluster: string): Data {
  if (Array.isArray(data)) return data.map((item) => withPlainLabels(item, cluster));
  if (typeof data !== "object" || "template" in data) return data;

  if (copiesHostName(data)) return { ...data, regex: `(.+?)(?:${ownHost("", cluster)})?` };

  const fields = Object.entries(data).map(([key, value]) => [key, withPlainLabels(value, cluster)]);
  return Object.fromEntries(fields);
}

/** Returns settings with which Prometheus labels a renamed service by its component, as the alerts expect. */
export function withComponentLabels(data: Data, deployment: Deployment): Data {
  if (typeof data !== "object" || "template" in data) return data;
  if (!Array.isArray(data))
    return Object.fromEntries(
      Object.entries(data).map(([key, value]) => [key, withComponentLabels(value, deployment)]),
    );

  const renames = deployment.components
    .map(({ name }) => ({ regex: hostNameOf(name, deployment), replacement: name }))
    .filter(({ regex, replacement }) => regex !== replacement);
  return data.flatMap((item): Data[] =>
    typeof item === "object" && !Array.isArray(item) && copiesHostName(item)
      ? [item, ...renames.map((rename) => ({ ...item, ...rename }))]
      : [withComponentLabels(item, deployment)],
  );
}

function copiesHostName(rule: Readonly<Record<string, unknown>>): boolean {
  return String(rule.source_labels) === "__meta_dns_name" && !("regex" in rule);
}
