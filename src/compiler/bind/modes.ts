/** Adapts what a cluster inherits to its mode, so that one template serves standalone and distributed clusters. */

import { uniqueBy } from "../../base/text/lists.ts";
import { withoutGroup } from "../../catalog/milvus/groups.ts";
import { roleNames } from "../../catalog/products.ts";
import {
  type Body,
  type Bound,
  type BoundValue,
  bodyOf,
  entriesOf,
  kindOf,
  textArgument,
} from "./bound.ts";
import { keyOf, nodesOf, without } from "./inherit.ts";

/** Takes out the roles of the other mode, and the statements and settings that are only about them. */
export function forMode(body: Body, mode: string): Body {
  const isStandalone = mode === "standalone";
  const foreign = roleNames.filter(
    (name) => name !== "cdc" && (name === "standalone") !== isStandalone,
  );
  const groups = isStandalone ? entriesOf(body, "group") : [];
  foreign.push(...groups.flatMap(nodesOf));
  const kept = [...body].filter(
    ([, one]) => !groups.includes(one) && (one.keyword !== "role" || !foreign.includes(one.name)),
  );
  const rest = bodyOf(new Map(kept), body.invalid ?? new Map());
  return without(foreign, withRoles(rest, isStandalone ? forStandalone : forDistributed));
}

/** The role that a statement means in this mode, if it names a role of the other. */
type Successor = (statement: Bound, role: string) => string | undefined;

/** A standalone makes the connections of all roles. */
const forStandalone: Successor = (statement, role) =>
  statement.keyword === "members" ||
  statement.keyword === "egress" ||
  (role === "proxy" && isAboutClients(statement))
    ? "standalone"
    : undefined;

const forDistributed: Successor = (statement, role) =>
  role === "standalone" && (statement.keyword === "members" || isAboutClients(statement))
    ? "proxy"
    : undefined;

const workloadKinds =
  /^(?:pod|deployment|statefulset|horizontalpodautoscaler|poddisruptionbudget)$/;

/** These must not get lost: an annotation may be what keeps a load balancer private. */
function isAboutClients(statement: Bound): boolean {
  if (statement.keyword === "annotate" || statement.keyword === "label")
    return !workloadKinds.test(textArgument(statement, "kind") ?? "");
  return ["expose", "alias", "after"].includes(statement.keyword);
}

/** A statement that names the role of this mode itself wins over one that is renamed to it. */
function withRoles(body: Body, successor: Successor): Body {
  const result = new Map<string, Bound>();
  for (const [written, bound] of body) {
    const lists = bound.form.flatMap((part) => {
      if (typeof part === "string" || part.name === "except") return [];
      if (part.type !== "member" && part.type !== "endpoint-name") return [];
      const values = (bound.args.get(part.name) ?? []).map((one) => renamed(one, bound, successor));
      return [[part.name, uniqueBy(values, ({ text }) => text)] as const];
    });
    const settings = withRoles(bound.settings, successor);
    const changed = { ...bound, args: new Map([...bound.args, ...lists]), settings };
    // The key of a repeated `clients` depends on its neighbours, so only a new name may change a key.
    const isRenamed = lists.some(([name, values]) => values[0] !== bound.args.get(name)?.[0]);
    const key = isRenamed ? keyOf(changed) : written;
    if (key === written || !body.has(key)) result.set(key, { ...changed, key });
  }
  return bodyOf(result, body.invalid ?? new Map());
}

function renamed(value: BoundValue, statement: Bound, successor: Successor): BoundValue {
  const endpoint = kindOf("endpoint-name", value);
  const role = endpoint?.component ?? value.text;
  const component =
    roleNames.includes(withoutGroup(role)) && role !== "cdc"
      ? successor(statement, role)
      : undefined;
  if (component === undefined) return value;
  const text = value.text.replace(role, component);
  return { ...value, text, value: endpoint ? { ...endpoint, component } : component };
}
