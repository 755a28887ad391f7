import type { IrPath, Resolved } from "../../../ir/origins.ts";
import {
  compareDockerHosts,
  dockerHostKeys,
  isDockerConflictCertain,
} from "../../../ir/placement.ts";
import { accessRole } from "../../../ir/queries.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { hostNameOf, serviceOf } from "../../../ir/service-names.ts";
import { dockerAliasesOf } from "../../../ir/target-settings.ts";
import { remove } from "../fixes.ts";
import { bothNames, isForCompose, isKubernetes } from "../queries.ts";
import { defineWorkspaceRule, message, type RuleReport } from "../rule.ts";
import { type Join, joinsOf } from "./joins.ts";

const messages = {
  component: message`${"component"} and ${"other"} both have the host name "${"name"}"`,
  external: message`${"component"} has the alias "${"name"}", which is also the host name in \`external ${"other"}\``,
  joined: message`clusters ${"names"} both have the host name "${"name"}" on network "${"network"}"`,
  shared: message`cluster "${"own"}" may connect to the wrong ${"name"} on network "${"network"}": the one in cluster
    "${"other"}"`,
};

type Report = RuleReport<typeof messages>;

export const duplicateHostName = defineWorkspaceRule({
  code: "duplicate-host-name",
  severity: "error",
  summary: "two components have the same host name",
  why: "The name can resolve to either one, so clients may connect to the wrong service.",
  help: "Choose a different alias.",
  source: "compose-spec/compose-spec 05-services.md, networks and aliases",
  messages: {
    ...messages,
    inFile: message`${"one"} and ${"other"} both have the host name "${"host"}"`,
  },
  examples: {
    wrong: 'distributed < proxy { alias "minio" } >',
    right: 'standalone { alias "milvus" }; storage minio { alias "objects" }',
  },
  check({ resolved, targetsOf, report }) {
    for (const one of resolved) checkAliases(one, targetsOf(one.deployment), report);
    const onDocker = resolved.filter(({ deployment }) => isForCompose(targetsOf(deployment)));
    for (const pair of joinedPairs(onDocker)) checkJoined(pair, report);
  },
  yaml: { via: "yaml-rules" },
});

/** Host names without aliases: the component's name, and one for each member. */
function ownNames({ name, identity, count }: Component): readonly string[] {
  if (identity === "replicas" || count === 1) return [name];
  return [name, ...Array.from({ length: count }, (_, member) => `${name}-${member}`)];
}

interface Holder {
  readonly component: Component;
  readonly path: IrPath;
}

/** The label for the component that already has the host name. For an implicit component, it refers to the cluster. */
function heldBy({ origins }: Resolved, { component: { name }, path }: Holder): string {
  return origins.spanOf(path) ? `already used by ${name}` : `${name} is part of this cluster`;
}

function checkAliases(one: Resolved, targets: readonly string[], report: Report): void {
  const { components, externals } = one.deployment;
  // Exit early for speed: editors check all clusters after each keystroke, and few clusters have aliases.
  if (components.every(({ aliases }) => aliases.length === 0)) return;
  const holders = new Map<string, Holder>();
  for (const component of components)
    for (const name of ownNames(component))
      holders.set(name.toLowerCase(), { component, path: ["components", component.name] });
  const hosts = new Map(
    externals.flatMap(({ name, addresses }) =>
      addresses.map(({ host }) => [host.toLowerCase(), name] as const),
    ),
  );
  for (const component of components)
    for (const alias of component.aliases) {
      const at = ["components", component.name, "aliases", alias] as const;
      const name = alias.toLowerCase();
      const place = {
        at,
        in: one,
        component: component.name,
        fixes: [remove(`\`alias "${alias}"\``)],
      };
      const holder = holders.get(name);
      const external = hosts.get(name);
      if (holder === undefined) holders.set(name, { component, path: at });
      else if (
        holder.component !== component &&
        (targets.some(isKubernetes) || haveCommonPeer(one.deployment, component, holder.component))
      )
        report("component", {
          ...place,
          params: { component: component.name, other: holder.component.name, name: alias },
          see: [{ at: holder.path, in: one, message: heldBy(one, holder) }],
        });
      if (external !== undefined)
        report("external", {
          ...place,
          params: { component: component.name, name: alias, other: external },
          see: [{ at: ["externals", external], in: one, message: "used as an address here" }],
        });
    }
}

/** Whether any component can resolve both names on Docker, where each network has its own names. */
function haveCommonPeer({ networks }: Deployment, one: Component, other: Component): boolean {
  const seen = (name: string) =>
    new Set(networks.filter(({ members }) => members.includes(name)).flatMap((net) => net.members));
  const theirs = seen(other.name);
  return [...seen(one.name)].some((name) => theirs.has(name));
}

/** A `join` setting, with the cluster that contains it. */
interface Joined extends Join {
  readonly one: Resolved;
}

interface Pair {
  readonly network: string;
  readonly earlier: Joined;
  readonly later: Joined;
}

/** Pairs each cluster with the first one that joins the same network, on the same host or else in the same file. */
function joinedPairs(resolved: readonly Resolved[]): readonly Pair[] {
  const byNetwork = new Map<string, Joined[]>();
  return resolved.flatMap((one) =>
    joinsOf(one.deployment).flatMap((join): Pair[] => {
      const { network } = join;
      // Skip networks that an environment variable names (`network` is empty), because the value is unknown here.
      if (network === "") return [];

      const machines = dockerHostKeys(one.deployment, one.origins.placeOf([]).source.name);
      const keys = machines.map((machine) => `${machine}\n${network}`);
      const later = { ...join, one };
      const others = keys.flatMap((key) => byNetwork.get(key) ?? []);
      const earlier =
        others.find((other) => isCertain(other, later)) ??
        others.find(
          (other) => compareDockerHosts(other.one.deployment, one.deployment) !== "apart",
        );
      for (const key of keys) byNetwork.set(key, [...(byNetwork.get(key) ?? []), later]);
      return earlier === undefined || earlier.one === one ? [] : [{ network, earlier, later }];
    }),
  );
}

function isCertain(earlier: Joined, later: Joined): boolean {
  return isDockerConflictCertain(
    "duplicate-host-name",
    earlier.one.deployment,
    later.one.deployment,
  );
}

interface Alias {
  readonly name: string;
  readonly path: IrPath;
}

/** The aliases of a component on Compose: its own, and those of `target compose`. */
function aliasesOf({ name, aliases }: Component, { one }: Joined): readonly Alias[] {
  return [
    ...aliases.map((alias) => ({
      name: alias,
      path: ["components", name, "aliases", alias] as const,
    })),
    ...dockerAliasesOf(one.deployment).filter(({ components }) => components.includes(name)),
  ];
}

function namesOn(join: Joined): ReadonlyMap<string, Component> {
  return new Map(
    join.members.flatMap((member) =>
      [
        ...ownNames(member).map((name) => serviceOf(name, join.one.deployment)),
        ...aliasesOf(member, join).map(({ name }) => name),
      ].map((name) => [name.toLowerCase(), member]),
    ),
  );
}

function checkJoined(pair: Pair, report: Report): void {
  const { earlier, later } = pair;
  const place = {
    in: later.one,
    see: [{ at: earlier.path, in: earlier.one, message: "also joined here" }],
    ...(!isCertain(earlier, later) && { severity: "warning" as const }),
  };

  const mixUp = mixUpIn(pair);
  if (mixUp !== undefined) {
    report("shared", { ...place, ...mixUp });
    return;
  }

  const ambiguity = ambiguityIn(pair);
  if (ambiguity !== undefined) report("joined", { ...place, ...ambiguity });
}

/** Finds a component that connects to a name which the other cluster has on this network. */
function mixUpIn({ network, earlier, later }: Pair) {
  for (const [join, foreign] of [
    [later, earlier],
    [earlier, later],
  ] as const)
    for (const [name, component] of namesOn(foreign)) {
      const caller = callerOf(name, join);
      if (caller === undefined) continue;

      const [own, other] = [join.one.deployment.name, foreign.one.deployment.name];
      return {
        at: later.path,
        component: component.name,
        params: { own, name, other, network },
        why:
          `In cluster "${own}", ${caller} connects to "${name}", and that name ` +
          "can also resolve to the other cluster's container.",
        help:
          `In cluster "${other}", remove ${component.name} from this ` +
          "network, or give the clusters different networks.",
      };
    }
  return undefined;
}

/**
 * Finds a member of the network that connects to `name`. On a foreign network, only the members of a store do that,
 * to reach each other, and clients that verify a certificate.
 */
function callerOf(
  name: string,
  { one: { deployment }, members, isForeign }: Joined,
): string | undefined {
  const peer = members.find((member) => ownNames(member).slice(1).includes(name));
  const connection = deployment.connections.find(
    ({ from, to, endpoint }) =>
      hostNameOf(to, deployment) === name &&
      from !== to &&
      members.some((member) => member.name === from) &&
      (!isForeign ||
        (deployment.tls !== "off" && to === accessRole(deployment) && endpoint === "client")),
  );
  return connection?.from ?? peer?.name;
}

/** Finds a name that clients on the network must use, and that both clusters have. */
function ambiguityIn({ network, earlier, later }: Pair) {
  const [before, after] = [namesOn(earlier), namesOn(later)];
  const lacksName = (
    component: Component,
    join: Joined,
    others: ReadonlyMap<string, Component>,
  ) => {
    const aliases = aliasesOf(component, join);
    if (aliases.length === 0) return !hasProjectAlias(component, join);
    return aliases.every(({ name }) => others.has(name.toLowerCase()));
  };

  for (const [name, component] of after) {
    const other = before.get(name);
    if (other === undefined) continue;
    if (!lacksName(component, later, before) && !lacksName(other, earlier, after)) continue;

    const alias = aliasesOf(component, later).find((own) => before.has(own.name.toLowerCase()));
    return {
      at: alias?.path ?? later.path,
      component: component.name,
      params: { names: bothNames(later.one, earlier.one), name: alias?.name ?? name, network },
      help: "Give each one a unique `alias`, or have them join different networks.",
    };
  }
  return undefined;
}

/** Whether clients get a name with the project in it, such as `shop-standalone`. A certificate would lack that name. */
function hasProjectAlias({ name }: Component, { one: { deployment }, isForeign }: Joined): boolean {
  return (
    isForeign && serviceOf(name, deployment) === accessRole(deployment) && deployment.tls === "off"
  );
}
