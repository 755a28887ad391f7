/** Runs the rules for YAML files on the merged output of a program, and sets them against the rules for programs. */

import { quoteHelp } from "../../advice/yaml-rules/view-queries.ts";
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import type { Environment } from "../../compiler/passes/rule.ts";
import type { MergedFindings } from "../../compiler/passes/run.ts";
import { givenSettings } from "../../ir/own-values.ts";
import type { View } from "../../view/view.ts";
import { checkClusters, mergeRepeats } from "../lint/clusters.ts";
import { isGiven, type ReadBack } from "./read-back.ts";

export interface OwnLintPlan {
  readonly environment?: Environment | undefined;
  /** Set for `check`. A build only warns, because a release that runs with a mistake must still be built as it is. */
  readonly withBlocks?: boolean;
}

/** Rules for YAML files that have another name in programs. */
const programCodes: Readonly<Record<string, string>> = { "unmounted-data": "ephemeral-data" };

const quoteHelpForSet =
  "`set` parses its value as YAML. To get a string, put single quotes inside the double quotes, as in `\"'true'\"`.";

export function lintOwnValues(output: ReadBack, stated: View, plan: OwnLintPlan): MergedFindings {
  const { resolved, target, reader, view, isOwn } = output;
  const { deployment, origins } = resolved;
  const environment = plan.environment ?? deployment.environment;
  const given = { milvus: deployment.milvusVersion, environment, knownCodes: [] };
  const findings = view ? checkClusters(view, reader, given) : [];
  let cached: readonly Diagnostic[] | undefined;
  const ofStatements = (): readonly Diagnostic[] => {
    cached ??= checkClusters(stated, reader, given);
    return cached;
  };
  // A variable that milvusc generates itself is no mistake of the overrides. A risk stays one wherever it comes from.
  const isOfOverrides = ({ primary, message, harm }: Diagnostic): boolean =>
    isOwn(primary) || harm === "data" || ofStatements().every((other) => other.message !== message);

  const isRepeated = (finding: Diagnostic, ruled: Diagnostic): boolean => {
    if (ruled.code !== finding.code && ruled.code !== programCodes[finding.code]) return false;
    const isOfStatement = !isOwn(finding.primary) || ruled.code !== finding.code;
    // The cluster's `healthcheck` is reported for one role, and stands for all.
    const health = finding.component && origins.spanOf(["components", finding.component, "health"]);
    const isSame = isSameSubject(ruled, finding) || ruled.primary === health;
    return ruled.message === finding.message || (isOfStatement && isSame);
  };

  /** What the user did not write in the own values is reported at its statement. */
  const placed = (finding: Diagnostic): Diagnostic => {
    const statement = origins.spanOf(["components", finding.component ?? ""]);
    const { source } = finding.primary;
    const isInSet = source.name.endsWith(".mvs") || source === origins.placeOf([]).source;
    return {
      ...finding,
      ...(isInSet && finding.help === quoteHelp && { help: quoteHelpForSet }),
      primary: isOwn(finding.primary)
        ? finding.primary
        : (statement ?? origins.placeOf(["targets", target.name])),
      labels: finding.labels.filter(({ span }) => isOwn(span)),
      // A fix for YAML would destroy a `set`.
      fixes: finding.fixes.filter(({ edits }) =>
        edits.every(({ span }) => isOwn(span) && /\.ya?ml$/.test(span.source.name)),
      ),
    };
  };

  return {
    added(ruled) {
      const fresh = findings
        .filter(
          (finding) =>
            !isGiven(finding.primary) && !ruled.some((other) => isRepeated(finding, other)),
        )
        .filter(isOfOverrides);
      const tolerated = mergeRepeats(fresh, view).map(
        (finding): Diagnostic =>
          isError(finding) && !plan.withBlocks ? { ...finding, severity: "warning" } : finding,
      );
      return [...output.diagnostics, ...tolerated].map(placed);
    },

    disproves(finding) {
      const isAlike = (other: Diagnostic) =>
        other.code === finding.code && isSameSubject(other, finding);
      if (view === undefined || view.unread.length > 0 || isError(finding)) return false;
      // A file of passwords that replaces user.yaml is where the password of root is.
      if (givenSettings(deployment, target.name).length > 0)
        return finding.code === "default-root-password";
      if (findings.some(isAlike)) return false;

      // Silence only counts from a rule that does find the mistake in the output of the statements.
      return ofStatements().some(isAlike);
    },
  };
}

/** A program has a component for each process of Pulsar, and a finding about the whole cluster has none. */
function isSameSubject({ component: first }: Diagnostic, { component: second }: Diagnostic) {
  return !first || !second || first.startsWith(second) || second.startsWith(first);
}
