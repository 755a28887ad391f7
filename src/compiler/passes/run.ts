/** Runs the rules, adds diagnostics about unsupported settings, and removes all diagnostics that `allow` accepts. */

import { createReport, defineCodes, message, writeFix } from "../../base/diagnostics/define.ts";
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import {
  coversCode,
  isFormerCode,
  removedCodes,
  renamedCodes,
} from "../../base/diagnostics/migrations/former-codes.ts";
import { overlapsAny } from "../../base/text/lines.ts";
import { createCache } from "../../base/text/once.ts";
import type { Span } from "../../base/text/source.ts";
import {
  allowancePath,
  allowedCodePath,
  allowedFindingPath,
  type Resolved,
} from "../../ir/origins.ts";
import { kubernetesTargets } from "../../ir/queries.ts";
import type { Allowance, Deployment } from "../../ir/schema.ts";
import { remove } from "./fixes.ts";
import type { Finding, Rule, TableOf, TargetsOf } from "./rule.ts";
import { checkWithDefaults } from "./variable-defaults.ts";

/** `unused-allow` is not a rule, because it can only be checked after all rules have run. */
export const ruleCodes = defineCodes({
  "unused-allow": {
    severity: "warning",
    summary: "an `allow` statement doesn't suppress any finding",
    why: "The warning that it was written for is gone. If it has become an error, `allow` can't suppress it.",
    help: "Remove the `allow` statement.",
    messages: { unused: message`\`allow ${"code"}\` doesn't suppress any finding` },
    examples: {
      wrong: 'cluster a standalone < milvus 2.6.27; allow unpinned-version "a trial" >',
      right: "cluster a standalone < milvus 2.6.27 >",
    },
  },
  "former-code": {
    severity: "note",
    summary: "an `allow` statement uses a code from an earlier milvusc release",
    background: "The statement still works, but messages and the manual use the current codes.",
    messages: {
      renamed: message`the code "${"code"}" has been renamed to "${"current"}"`,
      removed: message`milvusc no longer reports "${"code"}": ${"reason"}`,
    },
    examples: {
      wrong: 'cluster a standalone < allow pinned-milvus-version "a trial" >',
      right: 'cluster a standalone < allow unpinned-version "a trial" >',
    },
  },
});

/** What the merged output of a program with own values says, beside the rules. */
export interface MergedFindings {
  /** The findings that the rules, which reported `ruled`, have not made. */
  added(ruled: readonly Diagnostic[]): readonly Diagnostic[];
  /** Whether a rule's warning is untrue, because the own values have what it misses. */
  disproves(finding: Diagnostic): boolean;
}

/** Returns the diagnostic of a finding, after deciding which of its fixes `--unsafe-fixes` may apply. */
export type ReviseFixes = (finding: Finding, checkAs: RulePlan["checkAs"]) => Diagnostic;

export interface RulePlan {
  readonly rules: readonly Rule[];
  /** Check as if `environment` were set to this. */
  readonly checkAs?: Deployment["environment"] | undefined;
  /** Diagnostics about settings that the output formats do not support. */
  readonly limits: readonly Finding[];
  readonly merged?: ReadonlyMap<Resolved, MergedFindings>;
  readonly targetsOf: TargetsOf;
  readonly tableOf: TableOf;
  /**
   * Codes that src/review/changes reports, such as `data-left-behind`. An `allow` for them is not flagged as unused
   * here.
   */
  readonly otherCodes?: readonly string[];
  readonly reviseFixes?: ReviseFixes | undefined;
}

/** The findings of one deployment, by environment and targets. An editor checks all clusters after each keystroke. */
const findingsOf = createCache<Map<string, readonly Finding[]>>();

/**
 * Runs the rules and appends their diagnostics to `earlier`. Drops findings at spans that already have an error, so
 * that one mistake yields one diagnostic.
 */
export function runRules(
  resolved: readonly Resolved[],
  earlier: readonly Diagnostic[],
  { rules, checkAs, limits, merged, otherCodes = [], targetsOf, tableOf, reviseFixes }: RulePlan,
): Diagnostic[] {
  const single = rules.filter(({ compares }) => !compares);
  const comparing = rules.filter(({ compares }) => compares);
  const options = { checkAs, targetsOf, tableOf };
  const checkCluster = (cluster: Resolved) =>
    single.flatMap((rule) => rule.run([cluster], options));
  // Run all rules on one deployment before moving to the next, so that its data stays in the CPU cache.
  const byRules = [
    ...resolved.flatMap((cluster) => {
      const known = findingsOf([rules, cluster], () => new Map());
      const key = [checkAs, ...targetsOf(cluster.deployment)].join();
      const findings = known.get(key) ?? checkWithDefaults(cluster, checkCluster);
      known.set(key, findings);
      return findings;
    }),
    ...comparing.flatMap((rule) => rule.run(resolved, options)),
  ];

  const hasError = errorPlaces(earlier);
  const ruled = byRules.filter(({ diagnostic }) => !hasError(diagnostic.primary));
  const hasFinding = errorPlaces(ruled.map(({ diagnostic }) => diagnostic));
  const ofMerged = [...(merged ?? [])].flatMap(([about, { added }]) => {
    const own = ruled.filter((finding) => finding.about === about);
    // The keys of `config` are checked before the rules, and reach the merged output too.
    return added([...earlier, ...own.map(({ diagnostic }) => diagnostic)]).map((diagnostic) => ({
      diagnostic,
      about,
    }));
  });
  const limited = [...limits, ...ofMerged].filter(
    ({ diagnostic: { primary } }) => !hasError(primary) && !hasFinding(primary),
  );
  const found = [...ruled, ...limited, ...resolved.flatMap(formerCodes)];

  const used = new Set(
    resolved.flatMap(({ deployment, origins }) =>
      deployment.allowances.filter((allowance) => origins.get(allowedFindingPath(allowance))),
    ),
  );
  const kept = found.filter((finding) => {
    const allowance = allowanceFor(finding);
    if (allowance !== undefined) used.add(allowance);
    return allowance === undefined;
  });

  for (const allowance of neededByOtherTargets(resolved, used, { rules, checkAs, tableOf }))
    used.add(allowance);
  const unused = unusedAllowances(
    resolved,
    used,
    (code, isImported) =>
      // An imported template may have other children, in files that this run does not check.
      !isImported && !otherCodes.includes(code) && !isFormerCode(code) && !isTargetLimit(code),
  ).filter(({ primary }) => !hasError(primary));
  const isDisproved = (finding: Finding) =>
    merged?.has(finding.about) &&
    ruled.includes(finding) &&
    merged.get(finding.about)?.disproves(finding.diagnostic);
  const shown = kept.filter((finding) => !isDisproved(finding));
  return [
    ...earlier,
    ...shown.map((finding) => reviseFixes?.(finding, checkAs) ?? finding.diagnostic),
    ...unused,
  ];
}

function allowanceFor({ diagnostic, about, stopsBuild }: Finding): Allowance | undefined {
  if (diagnostic.severity === "error" || stopsBuild) return undefined;
  const matching = about.deployment.allowances.filter((one) => suppresses(one, diagnostic));
  return matching.find(({ code }) => code === diagnostic.code) ?? matching[0];
}

/** An `allow` that only a build for another target needs must not make `--strict` fail in this run. */
function neededByOtherTargets(
  resolved: readonly Resolved[],
  used: ReadonlySet<Allowance>,
  { rules, checkAs, tableOf }: Pick<RulePlan, "rules" | "checkAs" | "tableOf">,
): Allowance[] {
  const unused = resolved
    .flatMap(({ deployment }) => deployment.allowances)
    .filter((allowance) => !used.has(allowance));
  const everyTarget = () => ["compose", ...kubernetesTargets];

  return rules
    .filter((rule) => unused.some(({ code }) => coversCode(code, rule.code)))
    .flatMap((rule) => rule.run(resolved, { checkAs, tableOf, targetsOf: everyTarget }))
    .flatMap((finding) => allowanceFor(finding) ?? []);
}

/** A run may not check that target, and a release may lift the limit. Neither must make `--strict` fail. */
function isTargetLimit(code: string): boolean {
  return (
    code.startsWith("unsupported-by-") ||
    ["partial-effect", "blocked-traffic", "widened-access"].includes(code)
  );
}

function suppresses({ code, component }: Allowance, diagnostic: Diagnostic): boolean {
  return (
    coversCode(code, diagnostic.code) &&
    (component === undefined || component === diagnostic.component)
  );
}

/**
 * Reports each `allow` that suppressed nothing, for the codes that `isChecked` accepts. `allow … for pulsar` expands to
 * one allowance per Pulsar component, and an inherited one to one per child. It counts as used if any of them is.
 */
export function unusedAllowances(
  resolved: readonly Resolved[],
  used: ReadonlySet<Allowance>,
  isChecked: (code: string, isImported: boolean) => boolean,
): Diagnostic[] {
  const diagnostics: Diagnostic[] = [];
  const report = createReport(ruleCodes, (diagnostic) => diagnostics.push(diagnostic));
  const all = resolved.flatMap(({ deployment, origins }) =>
    deployment.allowances.map((allowance) => {
      const at = origins.placeOf(allowancePath(allowance));
      return { allowance, at, isImported: at.source.name !== origins.placeOf([]).source.name };
    }),
  );
  const places = new Set(all.filter(({ allowance }) => used.has(allowance)).map(({ at }) => at));
  for (const { allowance, at, isImported } of all) {
    if (places.has(at) || !isChecked(allowance.code, isImported)) continue;
    places.add(at);
    report("unused-allow", "unused", {
      at,
      params: { code: allowance.code },
      // Not a safe fix: with another environment or other targets, the `allow` may be needed.
      fixes: remove("the statement")(at),
    });
  }
  return diagnostics;
}

/** Notes for each `allow` with a code of an earlier release. A warning would make `--strict` fail after an update. */
function formerCodes(about: Resolved): Finding[] {
  const { deployment, origins } = about;
  const findings: Finding[] = [];
  const report = createReport(ruleCodes, (diagnostic) => findings.push({ diagnostic, about }));
  for (const allowance of deployment.allowances.filter(({ code }) => isFormerCode(code))) {
    const { code, component } = allowance;
    const at = origins.placeOf(allowedCodePath(allowance));
    const removal = remove("the statement")(origins.placeOf(allowancePath(allowance)));
    const current = renamedCodes.get(code);
    if (current === undefined) {
      const params = { code, reason: removedCodes.get(code) as string };
      report("former-code", "removed", {
        at,
        params,
        fixes: removal.map((fix) => ({ ...fix, safe: true })),
      });
      continue;
    }
    // Renaming would write the same statement twice.
    const isThere = deployment.allowances.some(
      (one) => one.code === current && one.component === component,
    );
    report("former-code", "renamed", {
      at,
      params: { code, current },
      fixes: isThere ? removal : [writeFix(at, current)],
    });
  }
  return findings;
}

/** Returns a predicate that tests whether a span overlaps an error in `diagnostics`. */
function errorPlaces(diagnostics: readonly Diagnostic[]): (span: Span) => boolean {
  const errors = diagnostics.filter(isError);
  return overlapsAny(errors.map(({ primary }) => primary));
}
