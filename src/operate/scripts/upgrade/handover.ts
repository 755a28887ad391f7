/**
 * A role that takes over the work of an obsolete one needs its size and its place. This gives it the statements and
 * the own values of that role, and names those that it cannot take.
 */

import { isError } from "../../../base/diagnostics/diagnostic.ts";
import { changeSources } from "../../../base/diagnostics/fix.ts";
import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { type SourceFile, textOfSpan } from "../../../base/text/source.ts";
import type { RoleName } from "../../../catalog/lines.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import type * as ast from "../../../compiler/syntax/ast.ts";
import { type Level, setStatement } from "../../../compiler/syntax/edit.ts";
import { quoted } from "../../../compiler/syntax/tokens.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { passwordsOf } from "../../../ir/own-values.ts";
import type { Component } from "../../../ir/schema.ts";
import {
  flowText,
  itemName,
  type KeyPath,
  keyText,
  valueAt,
  valueEntries,
} from "../../../ir/value-keys.ts";
import type { View } from "../../../view/view.ts";
import { type Compile, clusterAndParents, type Successors, sameClusterIn } from "./rewrite.ts";
import type { ClusterVersion } from "./versions.ts";

export interface HandoverPlan {
  readonly successors: Successors;
  readonly compile: Compile;
  readonly viewOf: (cluster: Resolved) => View;
}

/** One statement or own value of the obsolete role. */
interface Inheritance {
  /** For the plan: `memory`, or `indexNode.tolerations`. */
  readonly name: string;
  /** The statement that gives it to the successor. Undefined if it cannot be given. */
  readonly statement: readonly Level[] | undefined;
}

/** `after` is the program at the new version, in which the obsolete roles are gone. */
export function handOver(
  before: ClusterVersion,
  after: ClusterVersion,
  plan: HandoverPlan,
): ClusterVersion {
  let current = after;
  for (const obsolete of milvusComponents(before.resolved.deployment)) {
    const heir = plan.successors[obsolete.role as RoleName];
    if (heir === undefined || !roleOf(current, heir) || roleOf(current, obsolete.role)) continue;

    const taken: string[] = [];
    const left: string[] = [];
    for (const inheritancesOf of [statements, ownValues])
      for (const { name, statement } of inheritancesOf(obsolete, heir, before, current)) {
        const next = statement && withStatement(current, statement, plan);
        (next ? taken : left).push(name);
        current = next ?? current;
      }

    const reasons = [
      ...(taken.length > 0
        ? [`${heir} takes over these settings from ${obsolete.role}: ${listed(taken)}.`]
        : []),
      ...(left.length > 0
        ? [
            `These ${obsolete.role} settings weren't carried over to ${heir}: ${listed(left)}. Add any ` +
              "that it needs.",
          ]
        : []),
    ];
    current = { ...current, reasons: [...current.reasons, ...reasons] };
  }
  return current;
}

function roleOf({ resolved }: ClusterVersion, role: string): Component | undefined {
  return milvusComponents(resolved.deployment).find((component) => component.role === role);
}

/** Undefined if the program would have an error. */
function withStatement(
  version: ClusterVersion,
  statement: readonly Level[],
  { compile, viewOf }: HandoverPlan,
): ClusterVersion | undefined {
  const { deployment, origins } = version.resolved;
  const file = version.sources.find(({ name }) => name === origins.placeOf([]).source.name);
  const sources = changeSources(
    version.sources,
    setStatement(file as SourceFile, deployment.name, statement),
  );

  const compiled = compile(sources);
  const resolved = sameClusterIn(compiled.resolved, version.resolved);
  if (resolved === undefined || compiled.diagnostics.some(isError)) return undefined;
  return { ...version, sources, resolved, view: viewOf(resolved) };
}

function settingsOf({ sources, resolved }: ClusterVersion, role: string): readonly ast.Entry[] {
  const settings = clusterAndParents(sources, resolved.deployment.name)
    .flatMap(({ entries }) => entries)
    .filter(({ name }) => name.text === role)
    .flatMap(({ items }) => items.flatMap(({ block }) => block?.entries ?? []));
  return uniqueBy(settings, ({ name }) => name.text);
}

/** Of two counts or sizes, the successor gets the larger one. */
function statements(
  obsolete: Component,
  role: string,
  before: ClusterVersion,
  after: ClusterVersion,
): readonly Inheritance[] {
  const heir = roleOf(after, role) as Component;
  const present = settingsOf(after, role);
  const sizeOf = ({ requirements }: Component, resource: "cpu" | "memory") =>
    requirements[resource].limit ?? requirements[resource].request ?? 0;

  const settings = settingsOf(before, obsolete.role).flatMap(({ name, span }): Inheritance[] => {
    const keyword = name.text;
    const rest = textOfSpan({ ...span, start: name.span.end }).trim();
    const own = present.find((setting) => setting.name.text === keyword);
    const statement: readonly Level[] = [[role], [keyword, rest]];

    if (keyword === "cpu" || keyword === "memory")
      return sizeOf(obsolete, keyword) > sizeOf(heir, keyword)
        ? [{ name: keyword, statement }]
        : [];
    if (own === undefined) return [{ name: keyword, statement }];
    return textOfSpan(own.span) === textOfSpan(span)
      ? []
      : [{ name: keyword, statement: undefined }];
  });

  const most = ({ count, maxCount = count }: Component) => maxCount;
  if (most(obsolete) <= most(heir)) return settings;
  // An autoscaler needs requests, and its range is a decision.
  const isFixed = obsolete.maxCount === undefined && heir.maxCount === undefined;
  const count: readonly Level[] = [[role, `x${obsolete.count}`]];
  return [{ name: "the replica count", statement: isFixed ? count : undefined }, ...settings];
}

/** What says where the pods run and what they have. Other keys may name the role, or exist only for it. */
const portableKeys = ["nodeSelector", "tolerations", "resources", "extraEnv", "env"];

function ownValues(
  obsolete: Component,
  role: string,
  before: ClusterVersion,
  after: ClusterVersion,
): readonly Inheritance[] {
  const { target } = before.view;
  const [from, to] = [sectionOf(before, obsolete.role), sectionOf(after, role)];
  if (from === undefined || to === undefined) return [];
  const own = after.resolved.deployment.ownValues?.[target]?.values;

  const keys = valueEntries(valueAt(own, from)).map(([[key = ""]]) => key);
  const values = [...new Set(keys)].flatMap((key): Inheritance[] => {
    const [name, value] = [keyText([...from, key]), valueAt(own, [...from, key])];
    const deployed = valueAt(after.view.root.value, [...to, key]);
    if (key === "enabled" || isEmpty(value) || flowText(value) === flowText(deployed)) return [];
    if (!portableKeys.includes(key) || !(Array.isArray(value) || isEmpty(deployed)))
      return [{ name, statement: undefined }];

    // A role's own tolerations replace those for all roles, which its pods may still need.
    const shared = key === "tolerations" && isEmpty(deployed) ? to.slice(0, -1) : to;
    const whole = Array.isArray(value) ? joined(valueAt(own, [...shared, key]), value) : value;
    const set: Level = [`set ${keyText([...to, key])}`, quoted(flowText(whole))];
    return [{ name, statement: [[`target ${target}`], set] }];
  });

  const given = (passwordsOf(after.resolved.deployment, target)?.paths ?? [])
    .filter((path) => keyText(path.slice(0, from.length)) === keyText(from))
    .map((path) => ({ name: `${keyText(path)} in the passwords file`, statement: undefined }));
  return [...values, ...given];
}

/** The key of a role in the values of the chart, or in the operator's resource. */
function sectionOf({ view }: ClusterVersion, role: string): KeyPath | undefined {
  const name = view.workloads.find(({ component }) => component === role)?.name;
  if (name === undefined || view.values === undefined) return undefined;
  return view.chart ? [name] : ["spec", "components", name];
}

function isEmpty(value: unknown): boolean {
  return value instanceof Object ? Object.keys(value).length === 0 : (value ?? "") === "";
}

/** The successor's items win over others of the same name. One key can be tolerated with several values. */
function joined(present: unknown, added: readonly unknown[]): readonly unknown[] {
  const items = [...(Array.isArray(present) ? present : []), ...added];
  return uniqueBy(items, (item) => (valueAt(item, ["name"]) ? itemName(item) : flowText(item)));
}
