/** Builds a cluster's networks from its `network` statements, or from defaults. */

import { nearestFix } from "../../base/diagnostics/define.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import { compareText } from "../../base/text/lists.ts";
import { withoutGroup } from "../../catalog/milvus/groups.ts";
import { isMilvus } from "../../ir/queries.ts";
import { isReplicator } from "../../ir/replication.ts";
import type { Component, Connection, Network, Publication } from "../../ir/schema.ts";
import {
  type Bound,
  type BoundValue,
  entriesOf,
  hasWord,
  lacks,
  numberOf,
  textArgument,
  valuesOf,
} from "../bind/bound.ts";
import { addedBy } from "../bind/inherit.ts";
import { type DeployContext, requireSetting } from "./context.ts";

/**
 * Returns the declared networks, or two defaults. `backend` is internal and contains all components. `frontend`
 * contains those that publish a port or connect to an external service.
 * Exception: an external connection does not put a Milvus role in `frontend`, because most roles can join only one
 * network in Compose. The Compose target makes `backend` non-internal instead.
 */
export function planNetworks(
  context: DeployContext,
  components: readonly Component[],
  publications: readonly Publication[],
  connections: readonly Connection[],
): Network[] {
  const { body } = context.cluster;
  const written = entriesOf(body, "network");
  const networks = written.map((bound) => readNetwork(context, components, bound));
  // If any `network` is invalid, its members are unknown. Use the default networks to avoid follow-up errors.
  const isWhole =
    lacks(body, "network") && written.every(({ settings }) => settings.invalid === undefined);
  if (networks.length > 0 && isWhole)
    return withReplicator(networks, components).sort((a, b) => compareText(a.name, b.name));
  const source =
    "without a `network` statement, all components join `backend`, and those with published ports also join `frontend`";
  for (const name of ["frontend", "backend"])
    context.record.writtenOr(["networks", name], undefined, source);
  const names = components.map(({ name }) => name);
  const beside = components.filter((one) => !isMilvus(one)).map(({ name }) => name);
  const outgoing = connections.filter(({ to }) => !names.includes(to)).map(({ from }) => from);
  const exposed = new Set([
    ...publications.map(({ component }) => component),
    ...beside.filter((name) => outgoing.includes(name)),
    // No role connects to cdc, so it can leave through `frontend`, and `backend` stays closed.
    ...components.filter(isReplicator).map(({ name }) => name),
  ]);
  const backend: Network = { name: "backend", internal: true, members: names };
  const members = names.filter((name) => exposed.has(name));
  return members.length === 0
    ? [backend]
    : [backend, { name: "frontend", internal: false, members }];
}

/** A cdc that no network names joins those of the other roles. */
function withReplicator(networks: Network[], components: readonly Component[]): Network[] {
  const cdc = components.find(isReplicator)?.name;
  if (cdc === undefined || networks.some(({ members }) => members.includes(cdc))) return networks;
  const roles = components.filter(isMilvus).map(({ name }) => name);
  return networks.map((one) =>
    one.members.some((name) => roles.includes(name))
      ? { ...one, members: [...one.members, cdc] }
      : one,
  );
}

function readNetwork(
  context: DeployContext,
  components: readonly Component[],
  bound: Bound,
): Network {
  const name = textArgument(bound, "name") ?? "";
  const members = bound.settings.get("members");
  context.record.written(["networks", name], bound.words);
  if (members === undefined)
    requireSetting(context, bound, "members", "network", adviseMembers(context, bound));
  else context.record.written(["networks", name, "members"], members.words);
  return {
    name,
    internal: hasWord(bound, "internal"),
    mtuBytes: numberOf(bound.settings.get("mtu"), "bytes"),
    members: memberNames(
      context,
      components,
      valuesOf(members, "members"),
      valuesOf(members, "except"),
    ),
  };
}

/** Expands `included` minus `excluded` to component names, in deployment order. A product means all its components. */
export function memberNames(
  context: DeployContext,
  components: readonly Component[],
  included: readonly BoundValue[],
  excluded: readonly BoundValue[] = [],
): string[] {
  const [taken, left] = [included, excluded].map(
    (values) => new Set(values.flatMap((value) => groupOf(context, components, value))),
  );
  return components.map(({ name }) => name).filter((name) => taken?.has(name) && !left?.has(name));
}

/** Returns the components that a word names: one component, a product, a role with its groups, `roles` or `all`. */
export function findComponents(components: readonly Component[], word: string): Component[] {
  return components.filter((one) =>
    word === "roles"
      ? one.product === "milvus"
      : [one.group, one.name, withoutGroup(one.name), "all"].includes(word),
  );
}

function groupOf(
  context: DeployContext,
  components: readonly Component[],
  value: BoundValue,
): string[] {
  const group = findComponents(components, value.text);
  if (group.length === 0) reportUnknownComponent(context, components, value, "all");
  return group.map(({ name }) => name);
}

/** Reports an unknown component. `other` is an extra keyword that may be suggested, such as `all`. */
export function reportUnknownComponent(
  { report }: DeployContext,
  components: readonly Component[],
  { text: name, span: at, quoted }: BoundValue,
  other: string,
  span = at,
): void {
  const groups = [...new Set(components.map(({ group }) => group))];
  const near = suggest(name, [other, ...groups]);
  const missing = near === undefined ? addedBy.get(name) : undefined;
  report("unknown-component", "unknown", {
    at,
    params: { name },
    fixes: nearestFix(span, near && { ...near, only: near.only && !quoted }),
    help:
      missing === undefined
        ? `Use one of: ${groups.join(", ")}.`
        : `Add the statement \`${missing}\` to the cluster, or use one of: ${groups.join(", ")}.`,
  });
}

function adviseMembers({ mode }: DeployContext, network: Bound): string {
  const client = mode === "standalone" ? mode : "proxy";
  const join = `target compose { join ${textArgument(network, "name")} { members ${client} } }`;
  return (
    "For a new network, add the block `{ members all }`. For an existing Docker network, replace this statement " +
    `with \`${join}\`. The data stores are private even without a \`network\` statement.`
  );
}
