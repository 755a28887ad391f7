/** What the chart does with `replicaResourceGroups` (templates/config.tpl @5.0.19). */
import { type Configured, valuesByKey } from "../data-names.ts";
import { keyValues } from "../keys/values.ts";
import { groupKeys } from "../milvus/groups.ts";

export const groupsKey = "replicaResourceGroups";

/** The keys of Milvus that the chart sets for these groups. */
export function groupSettings(groups: readonly string[]): Readonly<Record<string, string>> {
  const [first] = groups;
  if (first === undefined) return {};
  return {
    [groupKeys.replicas]: String(groups.length),
    [groupKeys.load]: groups.join(),
    [groupKeys.log]: first,
    [groupKeys.isolation]: "true",
  };
}

/** The first group gets the log. That is the one that the program names for the log, or else loads into. */
export function inChartOrder(groups: readonly string[], deployment: Configured): readonly string[] {
  if (groups.length === 0) return [];
  const { get } = keyValues(deployment.milvusVersion, valuesByKey(deployment));
  const wanted = [get(groupKeys.log), ...(get(groupKeys.load)?.split(",") ?? [])];
  const first = wanted.find((name) => groups.includes(name ?? ""));
  return [...new Set(first === undefined ? groups : [first, ...groups])];
}
