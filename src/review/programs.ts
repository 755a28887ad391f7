/**
 * Runs the compiler as the commands and the API do: with its targets, with the codes of the reviewer for `allow`, and
 * with the check that reads the output of own values back.
 */

import { loadComposeLimits } from "../../targets/index.ts";
import { rules } from "../advice/rules/index.ts";
import { reviseFixes } from "../advice/rules/production-patch.ts";
import type { Load, SourceFile } from "../base/text/source.ts";
import type { ReadText } from "../compiler/bind/loader.ts";
import { loaderOf } from "../compiler/bind/loader.ts";
import type { Adviser } from "../compiler/bind/scope.ts";
import {
  bind,
  type Checked,
  check as checkAll,
  deployAll,
  type Resolution,
  resolve,
} from "../compiler/compile.ts";
import type { Target } from "../compiler/target.ts";
import type { Resolved } from "../ir/origins.ts";
import type { Deployment } from "../ir/schema.ts";
import { chooseTargets, type TargetChoice, type TargetRequest } from "../ir/target-choice.ts";
import { comparisonCodes } from "./changes/diagnostics.ts";
import type { TargetEntry } from "./changes/platform.ts";
import { allParts, loadAdviser, loadMergedCheck, partsFor } from "./on-demand.ts";
import { targetEntries } from "./targets.ts";

/** `CheckOptions` in src/index.ts describes the fields that the public API has. */
interface Plan extends TargetRequest {
  readonly files?: Readonly<Record<string, string>> | ReadText | Load;
  readonly environment?: Deployment["environment"] | undefined;
  readonly onProgress?: ((done: number) => void) | undefined;
  readonly onResolved?: ((resolved: readonly Resolved[]) => void) | undefined;
  readonly only?: string | undefined;
  readonly irs?: readonly Resolution[];
  readonly withoutRegistry?: boolean | undefined;
}

/** Resolves and checks programs. Targets and the YAML reader are loaded on demand to keep startup fast. */
export async function compile(sources: readonly SourceFile[], plan: Plan): Promise<Checked> {
  requireTargets(plan.targets ?? []);
  const load = loaderOf(sources, plan.files);
  const plainly = bind(sources, { ...plan, load });
  const hasMistakes = plainly.some(({ diagnostics }) => diagnostics.length > 0);
  const adviser = hasMistakes ? await loadAdviser() : undefined;
  const programs = adviser ? bind(sources, { load, adviser }) : plainly;

  const parts = await partsFor(programs);
  const resolution = withIrs(deployAll(programs, { ...plan, ...parts, load }), plan);

  const { resolved } = resolution;
  plan.onResolved?.(resolved);
  const checkFor = await loadCheck(plan, adviser, resolved);
  return checkFor(resolution);
}

/** Preloads all targets and the YAML reader, and returns a synchronous compile function for repeated use. */
export async function createCompiler(options: Plan) {
  requireTargets(options.targets ?? []);
  const parts = await allParts();
  const plan = { ...options, withBlocks: true };
  const checkFor = await loadCheck(plan, parts.adviser);

  // `sources` and `imports` take precedence over `files`, because a fix may have changed them.
  return (sources: readonly SourceFile[], imports: readonly SourceFile[] = []): Checked => {
    const load = loaderOf([...sources, ...imports], plan.files);
    return checkFor(withIrs(resolve(sources, { ...plan, ...parts, load }), plan));
  };
}

/** Loads what the check of these clusters needs. Without them, it serves any. */
async function loadCheck(plan: Plan, adviser: Adviser | undefined, clusters?: readonly Resolved[]) {
  const choices = clusters?.map(({ deployment }) => chooseTargets(deployment, plan));
  const isNeeded = (test: (choice: TargetChoice) => boolean): boolean =>
    choices?.some(test) ?? true;

  // An `allow` counts as used if the rules need it for any target that has a block.
  const forAllowances = (clusters ?? []).flatMap(({ deployment }) =>
    deployment.allowances.length === 0 ? [] : Object.keys(deployment.targets),
  );
  const isChecked = (name: string): boolean =>
    isNeeded(({ forLimits, forRules }) => [...forLimits, ...forRules].includes(name));
  const targets = await loadTargets(
    targetEntries.filter(({ name }) => isChecked(name) || forAllowances.includes(name)),
  );
  const composeLimits = isNeeded(({ assumesCompose }) => assumesCompose)
    ? await loadComposeLimits()
    : undefined;
  const checkMerged = isNeeded(
    ({ forLimits, assumesCompose }) => forLimits.length > 0 || assumesCompose,
  )
    ? await loadMergedCheck(plan, clusters)
    : undefined;

  return (resolution: Resolution): Checked =>
    checkAll(resolution, {
      rules,
      reviseFixes,
      adviser,
      targets,
      request: plan,
      composeLimits,
      checkAs: plan.environment,
      checkMerged,
      comparisonCodes,
    });
}

/** Returns the deployment with `internal` only where it holds on each target that `check` assumes. */
export async function withDeployedNetworks(cluster: Resolved): Promise<Deployment> {
  const { deployment } = cluster;
  const { forLimits, assumesCompose } = chooseTargets(deployment, { withBlocks: true });
  const names = assumesCompose ? ["compose"] : forLimits;
  const targets = await loadTargets(targetEntries.filter(({ name }) => names.includes(name)));

  const open = targets
    .flatMap((target) => target.reach(cluster).networks)
    .filter(({ internal }) => !internal);
  const openNames = new Set(open.map(({ name }) => name));
  const networks = deployment.networks.map((network) => ({
    ...network,
    internal: !openNames.has(network.name),
  }));
  return { ...deployment, networks };
}

export function loadTargets(entries: readonly TargetEntry[]): Promise<Target[]> {
  return Promise.all(entries.map((entry) => entry.load()));
}

function withIrs(resolution: Resolution, { irs = [] }: Plan): Resolution {
  const all = [resolution, ...irs];
  return {
    ...resolution,
    resolved: all.flatMap((one) => one.resolved),
    diagnostics: all.flatMap((one) => one.diagnostics),
  };
}

export function requireTargets(names: readonly string[]): void {
  const unknown = names.find((name) => !targetEntries.some((entry) => entry.name === name));
  if (unknown !== undefined) throw new RangeError(`unknown target "${unknown}"`);
}
