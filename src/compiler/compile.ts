/**
 * The compiler pipeline. Each step is a pure function.
 *
 *   bind        files → clusters      parse, give each word its meaning, merge imports and parents
 *   deployAll   clusters → the IR     add defaults, sizes and connections
 *   check       the IR → diagnostics  run the passes, and ask each target what it can't express
 *
 * A pass is a folder of rules that answers one question about the whole cluster.
 *
 *   1. passes/ports/     Does each port have one owner, and is none open by mistake?
 *   2. passes/order/     Can each component start after those that it needs?
 *   3. passes/networks/  Does each component reach what it needs, and are the stores closed?
 *
 * The caller passes in the targets, and any further rules and advice. targets/shared/produce.ts then turns the IR into
 * files.
 */

import {
  createCollector,
  type Diagnostic,
  hasErrors,
  inFiles,
  isError,
  type Result,
  sortDiagnostics,
  withoutRepeats,
} from "../base/diagnostics/diagnostic.ts";
import { withoutCovered, withoutGuesses } from "../base/diagnostics/guesses.ts";
import { mergeSimilar } from "../base/diagnostics/merge.ts";
import { once } from "../base/text/once.ts";
import type { FileKeysReader, Load, SourceFile } from "../base/text/source.ts";
import { adaptedToIr } from "../ir/ir-files.ts";
import type { Resolved } from "../ir/origins.ts";
import type { OwnValuesReader } from "../ir/own-values.ts";
import type { Deployment, Workspace } from "../ir/schema.ts";
import { chooseTargets, type TargetRequest } from "../ir/target-choice.ts";
import { chooseCluster } from "./bind/chosen.ts";
import { withOwnFixes } from "./bind/inherited-fixes.ts";
import { type FileCache, type LoadedFile, load } from "./bind/load.ts";
import { type BodyCache, type BoundCluster, bindProgram } from "./bind/program.ts";
import { withRepeatsFixed } from "./bind/repeated-fixes.ts";
import { withReplacements } from "./bind/replacements.ts";
import type { Adviser } from "./bind/scope.ts";
import { asAssumedLimit, limitsOf, reachOn } from "./limits.ts";
import { runRulesFor } from "./passes/chosen.ts";
import { passRules } from "./passes/index.ts";
import type { Finding, Rule } from "./passes/rule.ts";
import type { MergedFindings, ReviseFixes } from "./passes/run.ts";
import { deployOnce } from "./resolve/cached.ts";
import { readConfigFiles } from "./resolve/config/config-files.ts";
import { passwordFileCodes } from "./resolve/own-value-codes.ts";
import { withOwnValues } from "./resolve/own-values.ts";
import { findPairs, joinPairs, type Pair } from "./resolve/pairs.ts";
import { syntaxCodes } from "./syntax/diagnostics.ts";
import { clusterAt, locate } from "./syntax/find.ts";
import type { Target } from "./target.ts";

/** Inputs of `resolve`. The compiler does not access files itself. */
export interface ResolvePlan {
  readonly load: Load;
  /** All diagnostic codes, for validating `allow CODE` statements. */
  readonly knownCodes: readonly string[];
  /** Explains invalid statements. Only needed for programs with errors. */
  readonly adviser?: Adviser | undefined;
  /** Reads the keys of a Milvus configuration file. Only needed for programs with `config file`. */
  readonly readKeys?: FileKeysReader | undefined;
  /** Only needed for programs with `values` or `set`. */
  readonly readValues?: OwnValuesReader | undefined;
  /** Ignores `registry` statements, so that images keep their original registry. */
  readonly withoutRegistry?: boolean | undefined;
  /** Reports only what concerns the cluster of this name. */
  readonly only?: string | undefined;
  /** Called with the number of finished files. */
  readonly onProgress?: ((done: number) => void) | undefined;
}

export interface Resolution {
  /** Successfully resolved deployments, in the order of files and clusters. */
  readonly resolved: readonly Resolved[];
  readonly diagnostics: readonly Diagnostic[];
  /** All clusters and templates of the programs, as written. */
  readonly bound?: readonly BoundCluster[];
  /** With `only`: the clusters to check, and the names of the others whose errors are not reported. */
  readonly chosen?: readonly Resolved[];
  readonly faulty?: readonly string[];
}

/** The clusters of one program, with its imports and parents merged. */
export type BoundProgram = Result<readonly BoundCluster[]> & { readonly file: LoadedFile };

export function resolve(sources: readonly SourceFile[], plan: ResolvePlan): Resolution {
  return deployAll(bind(sources, plan), plan);
}

/** Parses the files, and gives each word its meaning. Shared imports are parsed only once. */
export function bind(
  sources: readonly SourceFile[],
  plan: Pick<ResolvePlan, "load" | "adviser" | "onProgress">,
): readonly BoundProgram[] {
  const files: FileCache = new Map();
  const bodies: BodyCache = new Map();
  const programs = Map.groupBy(sources, (source) => source.within?.file ?? source).values();

  return [...programs].map((parts, index) => {
    plan.onProgress?.(index);
    const log = createCollector();
    const file = log.take(load(parts, plan.load, files));
    const clusters = log.take(bindProgram(file, bodies, plan.adviser));
    return { file, value: clusters, diagnostics: withoutCovered(log.diagnostics) };
  });
}

export function deployAll(programs: readonly BoundProgram[], plan: ResolvePlan): Resolution {
  const choice = plan.only === undefined ? undefined : chooseCluster(programs, plan.only);
  const log = createCollector();
  const faulty: string[] = [];

  const resolved = programs.flatMap(({ value: clusters, diagnostics }) => {
    const pairs = findPairs(clusters);
    for (const diagnostic of [...diagnostics, ...pairs.diagnostics]) {
      const { primary } = diagnostic;
      if (choice?.concerns(diagnostic) ?? true) log.add(diagnostic);
      else if (isError(diagnostic))
        faulty.push(clusterAt(primary)?.name?.text ?? primary.source.name);
    }

    const deployed = new Map<BoundCluster, Resolved>();
    for (const cluster of clusters) {
      const result = deployOne(cluster, pairs.value.get(cluster), plan);
      if (choice?.clusters.has(cluster) ?? true) log.take(result);
      else if (hasErrors(result.diagnostics)) faulty.push(cluster.name);
      if (result.value !== undefined) deployed.set(cluster, result.value);
    }
    return joinPairs(deployed, pairs.value);
  });
  const bound = programs.flatMap(({ value }) => value);
  if (choice === undefined) return { resolved, bound, diagnostics: log.diagnostics };

  const names = [...choice.clusters].map(({ name }) => name);
  const chosen = resolved.filter(({ deployment }) => names.includes(deployment.name));
  return { resolved, diagnostics: log.diagnostics, bound, chosen, faulty };
}

/** Returns no value for a template. */
function deployOne(
  cluster: BoundCluster,
  paired: Pair | undefined,
  plan: ResolvePlan,
): Result<Resolved | undefined> {
  const { knownCodes, withoutRegistry } = plan;
  const log = createCollector();

  const fileKeys = log.take(readConfigFiles(cluster, plan.load, plan.readKeys));
  const pair = paired && { statement: paired.statement, isStandby: paired.standby === cluster };
  const stated = log.take(
    deployOnce({ ...cluster, pair }, { knownCodes, fileKeys, withoutRegistry }),
  );
  const value = stated && log.take(withOwnValues(stated, cluster.body, plan.load, plan.readValues));
  return {
    value,
    diagnostics: log.diagnostics.map((finding) => ({ ...finding, cluster: cluster.nameSpan })),
  };
}

/** Reads the merged output of a program with own values back, and compares it with the IR: src/review/merged/. */
export type CheckMerged = (resolved: Resolved, targets: readonly Target[]) => MergedFindings;

export interface CheckPlan {
  /** By default, the rules of the three passes. */
  readonly rules?: readonly Rule[];
  readonly reviseFixes?: ReviseFixes | undefined;
  /** The one that the clusters were bound with. */
  readonly adviser?: Adviser | undefined;
  /** The targets that are loaded. */
  readonly targets: readonly Target[];
  /** Chooses among them for each cluster. By default, all are named. */
  readonly request?: TargetRequest;
  /** Only needed if Compose is assumed. It loads faster than the whole target. */
  readonly composeLimits?: Pick<Target, "supports"> | undefined;
  /** Checks every cluster as if it had this `environment`. */
  readonly checkAs?: Deployment["environment"] | undefined;
  /** Only needed for programs with own values or `variables`. */
  readonly checkMerged?: CheckMerged | undefined;
  /** The codes that only a comparison with earlier files reports. An `allow` for them does not count as unused. */
  readonly comparisonCodes?: readonly string[];
}

export interface Checked {
  readonly resolved: readonly Resolved[];
  readonly workspace: Workspace;
  /** With `only`: the names of the other clusters that have errors. */
  readonly faulty: readonly string[];
  /** Sorted, without diagnostics that `allow` suppresses. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Checks all deployments together, because some rules compare clusters. */
export function check(resolution: Resolution, plan: CheckPlan): Checked {
  const { resolved, diagnostics, bound = [], chosen = resolved, faulty = [] } = resolution;
  const { request = { targets: plan.targets.map(({ name }) => name) } } = plan;
  const choiceOf = once((deployment: Deployment) => chooseTargets(deployment, request));

  const limits: Finding[] = [];
  const merged = new Map<Resolved, MergedFindings>();
  for (const about of chosen) {
    const { forLimits, assumesCompose } = choiceOf(about.deployment);
    const targets = plan.targets.filter(({ name }) => forLimits.includes(name));
    for (const diagnostic of targets.flatMap((target) => limitsOf(target, about)))
      limits.push({ diagnostic, about });
    if (assumesCompose && plan.composeLimits)
      for (const limit of limitsOf(plan.composeLimits, about))
        limits.push({ diagnostic: asAssumedLimit(limit), about, stopsBuild: isError(limit) });
    if (plan.checkMerged) merged.set(about, plan.checkMerged(about, targets));
  }

  const otherCodes = [
    ...Object.keys(passwordFileCodes),
    ...(plan.comparisonCodes ?? []),
    "ambiguous-host",
  ];
  const { diagnostics: checked, faulty: breakingRules } = runRulesFor(
    chosen,
    resolved,
    diagnostics,
    {
      ...plan,
      rules: plan.rules ?? passRules,
      targetsOf: (deployment) => choiceOf(deployment).forRules,
      tableOf: (cluster, name) => {
        const target = plan.targets.find((loaded) => loaded.name === name);
        return target && reachOn(target, cluster);
      },
      limits,
      merged,
      otherCodes,
    },
  );

  const repaired = withReplacements(withoutFollowers(checked, diagnostics), plan.adviser).map(
    withRepeatsFixed,
  );
  const advised = withOwnFixes(repaired, bound, faulty.length > 0);
  const sorted = withoutRepeats(sortDiagnostics(inFiles(advised).flatMap(adaptedToIr)));
  return {
    resolved,
    faulty: [...new Set([...faulty, ...breakingRules])],
    workspace: { irVersion: 1, deployments: resolved.map(({ deployment }) => deployment) },
    diagnostics: mergeSimilar(withoutGuesses(sorted, (code) => Object.hasOwn(syntaxCodes, code))),
  };
}

/**
 * The rules see a statement without its invalid settings. So their warnings about it would be false, as in "`monitor`
 * has no `alert`" for an `alert` with a wrong URL. `earlier` are the diagnostics from before the rules.
 */
function withoutFollowers(
  all: readonly Diagnostic[],
  earlier: readonly Diagnostic[],
): readonly Diagnostic[] {
  const invalid = earlier.filter((one) => isError(one) && invalidCodes.includes(one.code));
  const owners = new Set(invalid.flatMap(({ primary }) => locate(primary)?.parent?.item ?? []));
  if (owners.size === 0) return all;

  return all.filter((finding) => {
    const item = isError(finding) ? undefined : locate(finding.primary)?.item;
    return item === undefined || !owners.has(item);
  });
}

const invalidCodes = ["unknown-statement", "invalid-arguments", "invalid-value"];
