/** Applies the fixes of programs. The patch for production also marks each changed cluster, and names its price. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import {
  changeSources,
  type Fixed,
  type FixPlan,
  fixAttempts,
} from "../../base/diagnostics/fix.ts";
import { type SourceFile, textOfSpan } from "../../base/text/source.ts";
import type { Checked } from "../../compiler/compile.ts";
import { withStatements } from "../../compiler/syntax/edit.ts";
import { clusterAt } from "../../compiler/syntax/find.ts";
import type { Resolved } from "../../ir/origins.ts";
import { sizeLine, sizeOf, spellOutSize } from "../../ir/size.ts";
import { findOwnTarget } from "../../ir/target-choice.ts";
import { compile, loadTargets } from "../programs.ts";
import { targetEntries } from "../targets.ts";

/** Returns the diagnostics, without the fixes that files around the programs speak against. */
export type FixGuard = (
  checked: Pick<Checked, "diagnostics" | "resolved">,
) => Promise<readonly Diagnostic[]>;

type Plan = Parameters<typeof compile>[1] &
  Omit<FixPlan, "check"> & { readonly guard?: FixGuard | undefined };

export async function fixPrograms(programs: readonly SourceFile[], plan: Plan): Promise<Fixed> {
  const clusters = new WeakMap<readonly SourceFile[], readonly Resolved[]>();
  const check = async (sources: readonly SourceFile[]): Promise<readonly Diagnostic[]> => {
    const checked = await compile(sources, plan);
    clusters.set(sources, checked.resolved);
    return plan.guard ? await plan.guard(checked) : checked.diagnostics;
  };

  const attempts = fixAttempts(programs, plan);
  let attempt = attempts.next();
  while (!attempt.done) attempt = attempts.next(await check(attempt.value));
  const fixed = attempt.value;
  if (plan.environment !== "production" || fixed.warnings.length === 0) return fixed;

  const patched = listChanged(clusters.get(programs) ?? [], clusters.get(fixed.sources) ?? []);
  const marks = patched
    .filter(({ after }) => after.origins.spanOf(["environment"]) === undefined)
    .filter(({ after }) => after.deployment.name === (plan.only ?? after.deployment.name))
    .flatMap(({ after }) => withStatements(after.origins.placeOf([]), "environment production"));
  const sources = changeSources(fixed.sources, marks);

  const prices = await Promise.all(patched.map((change) => describePrice(change, plan)));
  return {
    ...fixed,
    sources,
    diagnostics: marks.length > 0 ? await check(sources) : fixed.diagnostics,
    warnings: [...fixed.warnings, ...prices.flat()],
  };
}

interface ChangedCluster {
  /** Undefined if a mistake kept the cluster from being read. */
  readonly before: Resolved | undefined;
  readonly after: Resolved;
}

function listChanged(
  old: readonly Resolved[],
  now: readonly Resolved[],
): readonly ChangedCluster[] {
  const keyOf = ({ deployment, origins }: Resolved): string =>
    `${origins.placeOf([]).source.name} ${deployment.name}`;
  // A pinned default changes only the text, and an edit of a template only the deployment.
  const stateOf = ({ deployment, origins }: Resolved): string => {
    const name = origins.placeOf([]);
    return textOfSpan(clusterAt(name)?.span ?? name) + JSON.stringify(deployment);
  };

  const byKey = new Map(old.map((cluster) => [keyOf(cluster), cluster]));
  return now
    .map((after) => ({ before: byKey.get(keyOf(after)), after }))
    .filter(({ before, after }) => before === undefined || stateOf(before) !== stateOf(after));
}

/** Returns a warning with both sizes, if they differ. They include the pods that a chart adds. */
async function describePrice(
  { before, after }: ChangedCluster,
  { targets = [] }: Plan,
): Promise<readonly string[]> {
  const [name = findOwnTarget(after.deployment)] = targets;
  const hasChart = name === "helm" || name === "operator";
  const [target] = await loadTargets(
    targetEntries.filter((entry) => hasChart && entry.name === name),
  );
  const describeSize = (cluster: Resolved): string => {
    const size = sizeOf(cluster.deployment);
    const line = spellOutSize(target?.size?.(cluster) ?? sizeLine(size));
    return size.cpuMillicores.limit > 0 ? line : `${line}, no CPU limits set`;
  };

  const [old, now] = [before ? describeSize(before) : "unknown", describeSize(after)];
  if (old === now) return [];
  return [
    `These fixes change the size of cluster "${after.deployment.name}":\n  before: ${old}\n  after:  ${now}`,
  ];
}
