/** Top-level networks, per-service networks and published ports. */
import { nonEmpty, noted, type Yaml } from "../../src/compiler/artifact.ts";
import { accessRole, isBalanced, isMilvus, publishedEndpoint } from "../../src/ir/queries.ts";
import type { Component, Deployment, Publication } from "../../src/ir/schema.ts";
import { hostNameOf, isSplit, serviceOf } from "../../src/ir/service-names.ts";
import { type Attachments, dialsDockerHost } from "./attachment.ts";
import { projectAlias } from "./hosts.ts";
import type { Layout } from "./layout.ts";
import { dockerHost } from "./names.ts";
import { hostPortOf, literal, renderPlace } from "./text.ts";

/** The top-level `networks`, without unused ones. */
export function networkDeclarations({ deployment, attachments }: Layout): Yaml {
  const used = new Set([
    ...[...attachments.networksOf.values()].flat(),
    ...attachments.balancerNetworks.keys(),
  ]);
  const declared = new Map<string, Yaml>();
  for (const { name, internal, mtuBytes } of deployment.networks) {
    if (!used.has(name)) continue;
    const opened = attachments.opened.get(name);
    const given = attachments.joined.find((one) => one.name === name)?.setting;
    const network: Yaml = {
      name: given?.name && renderPlace(given.name),
      driver: given?.driver,
      internal: internal && opened === undefined ? true : undefined,
      driver_opts:
        mtuBytes === undefined
          ? undefined
          : { "com.docker.network.driver.mtu": noted(String(mtuBytes), { quote: true }) },
    };
    declared.set(
      name,
      internal && opened !== undefined
        ? noted(network, {
            before: `This network isn't internal, because ${opened.component} connects to ${opened.external}.`,
          })
        : network,
    );
  }
  for (const { name: key, setting } of attachments.joined) {
    if (!used.has(key) || declared.has(key)) continue;
    const name = setting.name && renderPlace(setting.name);
    declared.set(
      key,
      setting.key === undefined
        ? { external: true, name: name === key ? undefined : name }
        : { name, driver: setting.driver },
    );
  }
  return nonEmpty(declared);
}

/** A service's `networks`. `etcd-0`, `etcd-1`, … share the alias `etcd`, which resolves to the running members. */
export function serviceNetworks(component: Component, service: string, layout: Layout): Yaml {
  const { attachments } = layout;
  const names = attachments.networksOf.get(component.name) ?? [];
  const replicas = replicasHost(component, layout);
  const host = hostNameOf(component.name, layout.deployment);

  const networks = networkList(names, (network) => [
    ...(replicas !== host && network === names[0] ? [replicas] : []),
    ...(isSplit(component) ? [component.name] : []),
    ...aliasesOn(network, component, layout, service),
  ]);
  return attachments.pinned.has(component.name) && names.length === 1
    ? noted(networks, {
        after: "only one network, because this role registers a single address for its peers",
      })
    : networks;
}

/** The aliases of a component on a network, or of the balancer that stands in for it there. */
export function aliasesOn(
  network: string,
  component: Component,
  { deployment, attachments, hosts }: Layout,
  service = component.name,
): readonly string[] {
  const isOwn = carriesOwnAliases(network, component, deployment, attachments);
  const servesClients = component.name === accessRole(deployment);
  const host = hostNameOf(component.name, deployment);

  const aliases = [
    ...(host === serviceOf(component.name, deployment) ? [] : [host]),
    ...component.aliases,
    ...(isOwn ? [component.name, service].flatMap(hosts.aliasesOf) : []),
    ...(servesClients && attachments.foreign.has(network) ? [projectAlias(deployment)] : []),
  ];
  return [...new Set(aliases)];
}

/** A network of the program that is also shared gets them only if a member can reach the component on no other. */
function carriesOwnAliases(
  network: string,
  component: Component,
  { networks }: Deployment,
  { foreign }: Attachments,
): boolean {
  const declared = networks.find(({ name }) => name === network);
  if (declared === undefined || !foreign.has(network)) return declared !== undefined;

  const closed = networks.filter(
    ({ name, members }) => !foreign.has(name) && members.includes(component.name),
  );
  return declared.members.some((member) => !closed.some(({ members }) => members.includes(member)));
}

/** Docker Desktop knows this name by itself, but Docker Engine on Linux does not. */
export function extraHosts(component: Component, { deployment }: Layout): Yaml {
  return dialsDockerHost(component, deployment)
    ? noted([`${dockerHost}:host-gateway`], { flow: true })
    : undefined;
}

/**
 * The host name under which the balancer finds a component. It is `NAME-replicas` if NAME may lead elsewhere: to the
 * balancer itself, or to an application's service on a shared network, where `proxy` is a common name.
 */
export function replicasHost(component: Component, { attachments, deployment }: Layout): string {
  const { balancerNetworks, served, joined, foreign } = attachments;
  const isRepresented = [...balancerNetworks.values()].some((all) => all.includes(component));
  const isJoinedRole =
    isMilvus(component) && joined.some(({ setting }) => setting.members.includes(component.name));
  const isBalancerExposed = [...balancerNetworks.keys()].some((network) => foreign.has(network));
  const isShared =
    served.some((one) => one.component === component) && (isJoinedRole || isBalancerExposed);
  return isRepresented || isShared
    ? `${component.name}-replicas`
    : hostNameOf(component.name, deployment);
}

export function networkList(
  names: readonly string[],
  aliasesOf: (network: string) => readonly string[],
): Yaml {
  if (names.every((name) => aliasesOf(name).length === 0)) return noted(names, { flow: true });
  return new Map(
    names.map((name) => {
      const aliases = aliasesOf(name).map(literal);
      return [name, aliases.length === 0 ? {} : { aliases: noted(aliases, { flow: true }) }];
    }),
  );
}

/** Ports published by the component itself, not by the balancer. */
export function directPorts(component: Component, layout: Layout): Yaml {
  const ports = layout.deployment.publications
    .filter((one) => one.component === component.name)
    .filter((one) => !isBalanced(layout.deployment, one))
    .map((one) => {
      const { port, protocol } = publishedEndpoint(layout.deployment, one);
      return publishedPort(one, port, protocol);
    });
  return nonEmpty(ports);
}

/** An entry of `ports`. Always quoted, because YAML 1.1 reads `22:22` as a number. */
export function publishedPort(
  publication: Publication,
  inside: number,
  protocol: "tcp" | "udp",
): Yaml {
  const { address } = publication;
  const port = renderPlace(hostPortOf(publication));
  const host = address?.includes(":") && !address.startsWith("[") ? `[${address}]` : address;
  const outside = host === undefined ? port : `${literal(host)}:${port}`;
  const text = outside === "" ? String(inside) : `${outside}:${inside}`;
  return noted(protocol === "udp" ? `${text}/udp` : text, { quote: true });
}
