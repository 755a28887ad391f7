/** Writes `group` statements for nodes that name their resource group. */

import { compareText } from "../../../base/text/lists.ts";
import { normalizeKey } from "../../../catalog/configuration.ts";
import { valuesByKey } from "../../../catalog/data-names.ts";
import {
  groupKeys,
  groupRoles,
  isGroupRole,
  nameInGroup,
  withoutGroup,
} from "../../../catalog/milvus/groups.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { hasGroups } from "../../../ir/groups.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import {
  byResourceGroup,
  labelOf,
  loadDefault,
  nameInProgram,
  resourceGroupOf,
} from "../../../view/groups.ts";
import { known, resolvedOf } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import type { Draft } from "../draft.ts";
import { type Maybe, type Statement, statement, word } from "../statement.ts";
import { argumentFor } from "./passwords.ts";

/**
 * The view in which the nodes of each group are a component of their own, such as `querynode-hot`. It stays as it is if
 * `group` would put a node into another group than today.
 */
export function withGroupsApart(view: View): View {
  // On Helm, `group` becomes `replicaResourceGroups`, so a role's own `groups` stay among the overrides.
  const hasOwnGroups = view.workloads.some(({ groups }) => groups?.some(({ node }) => node));
  if (view.chart && hasOwnGroups) return view;

  const all = view.workloads.flatMap(byResourceGroup);
  const grouped = all.filter((one) => resourceGroupOf(one) !== undefined);
  // Milvus chooses the group of a query node without a label. A program would keep it in the default group.
  const isMixed =
    grouped.some(({ component }) => component === "querynode") &&
    all.some((one) => one.component === "querynode" && one.count > 0 && !labelOf(one));
  if (grouped.length === 0 || isMixed || !grouped.every((one) => canJoin(one, view))) return view;
  const workloads = all.map((one) => {
    const [only, second] = one.groups ?? [];
    const isWhole = only !== undefined && !second && view.workloads.every((other) => other !== one);
    const { groups: _, ...rest } = one;
    return {
      ...(isWhole ? { ...rest, groupNode: only.node } : one),
      component: nameInProgram(one),
    };
  });
  return { ...view, workloads };
}

function canJoin(workload: Workload, { milvus }: View): boolean {
  const { component } = workload;
  return (
    /^(?!default$)[a-z](?:[a-z0-9-]{0,38}[a-z0-9])?$/.test(resourceGroupOf(workload) ?? "") &&
    isGroupRole(component) &&
    hasFeature(catalogVersion(milvus), groupRoles[component])
  );
}

/** Moves statements such as `querynode-hot x2` into `group hot`. */
export function nestedInGroups(view: View, roles: readonly Statement[]): Statement[] {
  const groupOf = ({ keyword }: Statement): string =>
    keyword.slice(withoutGroup(keyword).length + 1);
  const loaded = resolvedOf(loadDefault(view, "load"))?.split(",") ?? [];
  const groups = [...Map.groupBy(roles.filter(groupOf), groupOf)].sort(([a], [b]) =>
    compareText(a, b),
  );
  return [
    ...roles.filter((one) => !groupOf(one)),
    ...groups.map(([name, members]) => {
      const hasSearchers = members.some(
        ({ keyword }) => keyword === nameInGroup("querynode", name),
      );
      return statement(`group ${word(name)}`, members[0]?.at, [
        hasSearchers && loaded.includes(name) && statement("default"),
        ...members.map(({ keyword, words, at, settings }) =>
          statement(words.replace(keyword, withoutGroup(keyword)), at, settings),
        ),
      ]);
    }),
  ];
}

/** Keys for `config` that keep the defaults for loading as they are. With others, Milvus would move collections. */
export function loadSettings(draft: Draft, plain: Deployment): Maybe[] {
  if (!hasGroups(plain.components)) return [];
  const given = valuesByKey(plain);
  const keys = (["load", "replicas"] as const).map((name) => {
    const unset = name === "load" ? "" : "0";
    const key = groupKeys[name];
    const value = loadDefault(draft.view, name) ?? known(unset);
    const sorted = (text: unknown): string => String(text).split(",").sort().join();
    return {
      key,
      value,
      isSame: sorted(given.get(normalizeKey(key)) ?? unset) === sorted(value.text),
    };
  });
  const [groups] = keys;
  // The program derives the number from the groups, so other groups need both keys.
  return keys.map(({ key, value, isSame }) => {
    if (groups?.isSame && isSame) return undefined;
    const argument = value.text === "" ? '""' : argumentFor(draft, key, value, false);
    return argument !== undefined && statement(`${key} ${argument}`, value.at);
  });
}

/** Whether `loadSettings` decides about this key. */
export function isLoadKey(key: string, plain: Deployment): boolean {
  return hasGroups(plain.components) && (key === groupKeys.load || key === groupKeys.replicas);
}
