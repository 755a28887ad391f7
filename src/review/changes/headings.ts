/** The headings of a plan, which `diff` and `apply` share, and the short labels of the ranks. */

import { type Difference, newClusterNote } from "./difference.ts";
import { type Change, hasUnknownEffect, isAtLeastRank, type Rank } from "./kind.ts";

/** The labels on the `result:` line. `--fail-on` accepts them too. */
export const titles: Readonly<Record<Rank, string>> = {
  nothing: "nothing changes",
  restart: "rolling restart",
  outage: "outage",
  refused: "refused",
  data: "data at risk",
};

/** The label of the rank `restart` if no container is replaced, as for a new Service or a further replica. */
export const titleWithoutRestart = "no interruption";

const accessTitle = "opens access";

const effects: Readonly<Record<Rank, string>> = {
  nothing: titles.nothing,
  restart: "this change will cause a rolling restart",
  outage: "this change will cause an outage",
  refused: "this change can't be applied as it is",
  data: "this change puts data at risk",
};

const uncertainEffects: typeof effects = {
  ...effects,
  restart: "this change may cause a rolling restart",
  outage: "this change may cause an outage",
};

const sectionTitles: Readonly<Record<Rank, string>> = {
  nothing: "Changes without an effect:",
  restart: "Changes applied with a rolling restart:",
  outage: "Changes that will cause an outage:",
  refused: "Changes that can't be applied as they are:",
  data: "Changes that put data at risk:",
};

const uncertainSectionTitles: typeof sectionTitles = {
  ...sectionTitles,
  outage: "Changes that may cause an outage:",
};

export const accessSectionTitle = "Changes that open access:";

const targetNames: Readonly<Record<string, string>> = {
  compose: "Compose",
  k8s: "Kubernetes",
  helm: "Helm",
  operator: "Milvus Operator",
  yaml: "YAML",
};

/** Returns `Cluster "shop" (Compose)`. A deployment in existing YAML is named by its path, without that first word. */
export function nameCluster({ cluster, target }: Pick<Difference, "cluster" | "target">): string {
  const name = /^[\w-]+$/.test(cluster) ? `Cluster "${cluster}"` : cluster;
  return `${name} (${targetNames[target] ?? target})`;
}

function interruptsNothing(rank: Rank, changes: readonly Change[]): boolean {
  return rank === "restart" && !changes.some((one) => one.rank === rank && one.replacesContainers);
}

/** Whether the rank only comes from changes with an unknown effect. */
function isUncertain(rank: Rank, changes: readonly Change[]): boolean {
  return changes.filter((one) => one.rank === rank).every(hasUnknownEffect);
}

/** Returns the short label for those of the changes that have this rank. */
export function nameRank(rank: Rank, changes: readonly Change[]): string {
  return interruptsNothing(rank, changes) ? titleWithoutRestart : titles[rank];
}

/** Returns the title above those of the changes that have this rank. */
export function nameSection(rank: Rank, changes: readonly Change[]): string {
  if (interruptsNothing(rank, changes)) return "Changes that won't interrupt Milvus:";
  return (isUncertain(rank, changes) ? uncertainSectionTitles : sectionTitles)[rank];
}

/** Adds to a short label that one of the changes opens access, if one does. */
export function withAccess(title: string, changes: readonly Change[]): string {
  if (!changes.some(({ opensAccess }) => opensAccess)) return title;
  return title === titleWithoutRestart ? accessTitle : `${title}; ${accessTitle}`;
}

/** Returns what follows the name of the cluster in its heading. */
export function headlineOf({ note, rank, changes }: Difference): string {
  const opensAccess = changes.some((change) => change.opensAccess);
  if (note === undefined && interruptsNothing(rank, changes))
    return `this change won't interrupt Milvus${opensAccess ? ", but it widens access to the cluster" : ""}`;

  const effect = (isUncertain(rank, changes) ? uncertainEffects : effects)[rank];
  const headline = note === newClusterNote ? "this is a new cluster" : (note ?? effect);
  return opensAccess ? `${headline}, and it widens access to the cluster` : headline;
}

/** What the heading says instead of the rank. `unchanged` is the result of `titleOfUnchanged`. */
export function noteOf({ rank, changes }: Difference, unchanged: string): string | undefined {
  if (rank === "nothing") return unchanged;
  const isAccepted =
    isAtLeastRank(rank, "refused") &&
    changes.every((one) => one.rank !== rank || one.allowed !== undefined);
  if (!isAccepted) return undefined;

  const effect = rank === "data" ? effects.data : "this change can't be applied as it is";
  return `${effect}, but you accepted that with \`allow\``;
}
