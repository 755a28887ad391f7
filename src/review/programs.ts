/**
 * Runs the compiler as the commands and the API do: with its targets, with the codes of the reviewer for `allow`, and
 * with the check that reads the output of own values back.
 */

import type { Load, SourceFile } from "../base/text/source.ts";
import { loaderOf } from "../compiler/bind/loader.ts";
import {
  bind,
  type Checked,
  check as checkAll,
  deployAll,
  type Resolution,
  resolve,
} from "../compiler/compile.ts";
import type { Target, TargetSummary } from "../compiler/emit/target.ts";
import type { Resolved } from "../compiler/model/origins.ts";
import type { Deployment } from "../compiler/model/schema.ts";
import { outOf } from "../compiler/model/target-settings.ts";
import { rules } from "../compiler/rules/index.ts";
import { comparisonCodes } from "./changes/diagnostics.ts";
import type { TargetEntry } from "./changes/platform.ts";
import { allParts, loadMergedCheck, partsFor } from "./on-demand.ts";
import { targetEntries } from "./targets.ts";

/** `CheckOptions` in src/index.ts describes the fields that the public API has. */
interface Plan {
  readonly files?: Readonly<Record<string, string>> | Load;
  readonly environment?: Deployment["environment"] | undefined;
  readonly targets?: readonly string[];
  readonly cluster?: string | undefined;
  readonly onProgress?: ((done: number) => void) | undefined;
  readonly onResolved?: ((resolved: readonly Resolved[]) => void) | undefined;
  /** In addition to `targets`, checks every target for which the program has a `target` block. */
  readonly withBlocks?: boolean;
  /** The same for the blocks that have `out`. */
  readonly withOuts?: boolean;
  readonly irs?: readonly Resolution[];
  readonly withoutRegistry?: boolean | undefined;
}

/** Resolves and checks programs. Targets and the YAML reader are loaded on demand to keep startup fast. */
export async function compile(sources: readonly SourceFile[], plan: Plan): Promise<Checked> {
  requireTargets(plan.targets ?? []);
  const load = loaderOf(sources, plan.files);
  const programs = bind(sources, { ...plan, load });
  const parts = await partsFor(programs);
  const resolution = withIrs(deployAll(programs, { ...plan, ...parts, load }), plan);

  const { resolved } = resolution;
  plan.onResolved?.(resolved);
  const needed = targetEntries.filter((entry) =>
    resolved.some(({ deployment }) => isFor(entry, deployment, plan)),
  );
  const checkFor = await loadCheck(await loadTargets(needed), plan, resolved);
  return checkFor(resolution);
}

/** Preloads all targets and the YAML reader, and returns a synchronous compile function for repeated use. */
export async function createCompiler(options: Plan) {
  requireTargets(options.targets ?? []);
  const parts = await allParts();
  const plan = { ...options, withBlocks: true };
  const checkFor = await loadCheck(await loadTargets(targetEntries), plan);

  // `sources` and `imports` take precedence over `files`, because a fix may have changed them.
  return (sources: readonly SourceFile[], imports: readonly SourceFile[] = []): Checked => {
    const load = loaderOf([...sources, ...imports], plan.files);
    return checkFor(withIrs(resolve(sources, { ...plan, ...parts, load }), plan));
  };
}

async function loadCheck(all: readonly Target[], plan: Plan, clusters?: readonly Resolved[]) {
  const checkMerged = all.length > 0 ? await loadMergedCheck(plan, clusters) : undefined;
  const targets = (one: Deployment) => all.filter((target) => isFor(target, one, plan));
  const namedTargets = (deployment: Deployment): readonly string[] =>
    all
      .filter((target) => isFor(target, deployment, { ...plan, withBlocks: false }))
      .map(({ name }) => name);

  return (resolution: Resolution): Checked =>
    checkAll(resolution, {
      rules,
      targets,
      namedTargets,
      checkAs: plan.environment,
      checkMerged,
      comparisonCodes,
    });
}

/** Whether the deployment should be checked against this target. */
function isFor({ name }: TargetSummary, deployment: Deployment, plan: Plan): boolean {
  const { targets = [], cluster = deployment.name, withBlocks, withOuts } = plan;
  if (cluster !== deployment.name) return false;
  if (targets.includes(name)) return true;
  if (withOuts) return outOf(deployment, name) !== undefined;
  return withBlocks === true && Object.hasOwn(deployment.targets, name);
}

export function loadTargets(entries: readonly TargetEntry[]): Promise<Target[]> {
  return Promise.all(entries.map((entry) => entry.load()));
}

function withIrs(resolution: Resolution, { irs = [] }: Plan): Resolution {
  const all = [resolution, ...irs];
  return {
    resolved: all.flatMap((one) => one.resolved),
    diagnostics: all.flatMap((one) => one.diagnostics),
  };
}

export function requireTargets(names: readonly string[]): void {
  const unknown = names.find((name) => !targetEntries.some((entry) => entry.name === name));
  if (unknown !== undefined) throw new RangeError(`unknown target "${unknown}"`);
}
