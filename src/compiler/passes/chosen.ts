/** Runs the rules for the cluster of `--cluster`. The other clusters count only where they conflict with it. */
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import type { Resolved } from "../../ir/origins.ts";
import { isWithin } from "../syntax/find.ts";
import type { Finding, Rule } from "./rule.ts";
import { type RulePlan, ruleCodes, runRules } from "./run.ts";

interface ChosenFindings {
  readonly diagnostics: readonly Diagnostic[];
  /** The names of the other clusters that break a rule. */
  readonly faulty: readonly string[];
}

/** Returns what `runRules` finds, without the findings that the other clusters have by themselves. */
export function runRulesFor(
  chosen: readonly Resolved[],
  all: readonly Resolved[],
  earlier: readonly Diagnostic[],
  plan: RulePlan,
): ChosenFindings {
  const others = all.filter((cluster) => !chosen.includes(cluster));
  if (others.length === 0) return { diagnostics: runRules(all, earlier, plan), faulty: [] };

  const ofOthers = plan.rules.flatMap((rule) => rule.run(others, plan));
  const foreignKeys = new Set(ofOthers.map(keyOf));
  // Some rules run on a copy of the cluster, which has the same declaration.
  const places = chosen.map(({ origins }) => origins.placeOf([]));
  const isChosen = ({ origins }: Resolved): boolean => places.includes(origins.placeOf([]));

  // A conflict is reported at the later cluster, and its fix would edit that one.
  const ownOrConflict = (finding: Finding): readonly Finding[] => {
    if (isChosen(finding.about)) return [finding];
    if (foreignKeys.has(keyOf(finding))) return [];
    return [{ ...finding, diagnostic: { ...finding.diagnostic, fixes: [] } }];
  };
  const rules = plan.rules.map(
    (rule): Rule => ({
      ...rule,
      run: (clusters, options) =>
        rule
          .run(rule.compares ? clusters : clusters.filter(isChosen), options)
          .flatMap(ownOrConflict),
    }),
  );

  // Another cluster may need an `allow` that stands elsewhere.
  const isAboutForeignAllow = ({ code, primary }: Diagnostic): boolean =>
    Object.hasOwn(ruleCodes, code) && !places.some((name) => isWithin(primary, name));
  return {
    diagnostics: runRules(all, earlier, { ...plan, rules }).filter(
      (diagnostic) => !isAboutForeignAllow(diagnostic),
    ),
    faulty: ofOthers.flatMap(({ diagnostic, about }) =>
      isError(diagnostic) ? about.deployment.name : [],
    ),
  };
}

function keyOf({ about, diagnostic: { code, message, primary, labels } }: Finding): string {
  const spans = [primary, ...labels.map(({ span }) => span)];
  const places = spans.map(({ source, start }) => `${source.name}:${start}`);
  return [about.deployment.name, code, message, ...places].join("\n");
}
