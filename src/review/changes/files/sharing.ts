/**
 * Finds clusters of programs that, after a change, use the data of another cluster: the same Compose project, folder,
 * bucket or root path. It runs the rules of `check` on the old and the new clusters, and reports what is new.
 */

import { conflictingObjects } from "../../../advice/rules/storage/conflicting-objects.ts";
import { duplicateProject } from "../../../advice/rules/storage/duplicate-project.ts";
import { sharedBucket } from "../../../advice/rules/storage/shared-bucket.ts";
import { sharedChannels } from "../../../advice/rules/storage/shared-channels.ts";
import { sharedDataFolder } from "../../../advice/rules/storage/shared-data-folder.ts";
import { sharedRootPath } from "../../../advice/rules/storage/shared-root-path.ts";
import type { Finding, Rule } from "../../../compiler/passes/rule.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { isKubernetes } from "../../../ir/queries.ts";
import { namespaceOf, releaseOf, resourceNameOf } from "../../../ir/target-settings.ts";
import { acceptanceOf } from "../allow.ts";
import { changeOf } from "../compare.ts";
import type { Difference } from "../difference.ts";
import { sharedData } from "../kinds/places.ts";
import { allData } from "../subject.ts";
import { withoutFiles } from "./snapshot.ts";

type AppliesTo = (one: Difference, other: Difference) => boolean;

const anywhere: AppliesTo = () => true;
const onHosts: AppliesTo = (one, other) => !isKubernetes(one.target) && !isKubernetes(other.target);
/** Limits `conflicting-objects` to one installation, because other clashes, as of two Services, share no data. */
const inOneInstallation: AppliesTo = (one, other) =>
  isKubernetes(one.target) && installationOf(one) === installationOf(other);

function installationOf({ target, after }: Difference): string | undefined {
  const deployment = after?.resolved?.deployment;
  if (deployment === undefined) return undefined;
  const names: Record<string, string> = {
    helm: releaseOf(deployment),
    operator: resourceNameOf(deployment),
  };
  return `${target} ${namespaceOf(deployment, target)} ${names[target]}`;
}

/** The rules of `check` that compare two clusters, each with the targets that it is about. */
const rules = [
  { rule: duplicateProject, appliesTo: onHosts },
  { rule: sharedDataFolder, appliesTo: onHosts },
  { rule: conflictingObjects, appliesTo: inOneInstallation },
  { rule: sharedRootPath, appliesTo: anywhere },
  { rule: sharedBucket, appliesTo: anywhere },
  { rule: sharedChannels, appliesTo: anywhere },
];

/** Adds a `shared-data` change to each cluster that newly shares data. `check` reports what was shared before. */
export function withNewlySharedData(differences: readonly Difference[]): readonly Difference[] {
  const clusters = [...new Set(differences.flatMap(({ after }) => after?.resolved ?? []))];
  // Each rule first runs once on all clusters. It usually finds nothing, and then no pair needs to be compared.
  const violatedRules =
    clusters.length < 2 ? [] : rules.filter(({ rule }) => rule.run(clusters).length > 0);
  if (violatedRules.length === 0) return differences;
  const isNew = ({ before }: Difference) => Number(before === undefined);
  // New clusters come last, so that the change is reported for them and not for the cluster that owns the data.
  const ordered = differences.toSorted((one, other) => isNew(one) - isNew(other));
  return differences.map((difference) => {
    const { before, after, changes } = difference;
    if (after === undefined || changes.some(({ code }) => code === sharedData.code))
      return difference;
    const [finding] = ordered
      .slice(0, ordered.indexOf(difference))
      .flatMap((other) => newFindings(violatedRules, other, difference));
    if (finding === undefined) return difference;
    const { message, why = sharedData.why, help = "", primary } = finding.diagnostic;
    const found = { subjects: allData, message, why, help, at: primary, causes: [] };
    const change = changeOf(sharedData, found);
    const acceptance = acceptanceOf(change, before ?? withoutFiles(after), after);
    const allowed = acceptance?.isUsedUp ? undefined : acceptance?.reason;
    return {
      ...difference,
      rank: "data",
      note: undefined,
      changes: [{ ...change, allowed }, ...changes],
    };
  });
}

function newFindings(
  violatedRules: typeof rules,
  one: Difference,
  other: Difference,
): readonly Finding[] {
  const now = [one, other].flatMap(({ after }) => after?.resolved ?? []);
  const old = [one, other].flatMap(({ before }) => before?.resolved ?? []);
  const runsAlready = [one, other].every(({ before }) => before !== undefined);
  // If the old side of a running cluster is not a program, the rules cannot tell whether the sharing is new.
  if (now.length < 2 || now[0] === now[1] || (runsAlready && old.length < 2)) return [];
  return violatedRules
    .filter(({ appliesTo }) => appliesTo(one, other))
    .filter(({ rule }) => !now.some((cluster) => allows(cluster, rule.code)))
    .flatMap(({ rule }) => {
      const found = findingsBetween(rule, now);
      return found.length > 0 && runsAlready && findingsBetween(rule, old).length > 0 ? [] : found;
    });
}

/** The findings that need both clusters. Some rules also report a conflict inside a single one. */
function findingsBetween(rule: Rule, clusters: readonly Resolved[]): readonly Finding[] {
  const found = rule.run(clusters);
  if (found.length === 0) return [];
  const own = clusters
    .flatMap((one) => rule.run([one]))
    .map(({ diagnostic }) => diagnostic.message);
  return found.filter(({ diagnostic }) => !own.includes(diagnostic.message));
}

function allows({ deployment }: Resolved, code: string): boolean {
  return deployment.allowances.some((allowance) => allowance.code === code);
}
