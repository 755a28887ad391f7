/**
 * The step that checks the compiler's own result. Own values are merged into the output last, so the rules never see
 * them. This step reads the merged output back, and compares it with the IR. variables.ts does so for `variables`.
 */

import { type Diagnostic, hasErrors } from "../../base/diagnostics/diagnostic.ts";
import { createCache, once } from "../../base/text/once.ts";
import type { CheckMerged } from "../../compiler/compile.ts";
import type { MergedFindings } from "../../compiler/passes/run.ts";
import type { Target } from "../../compiler/target.ts";
import { type Resolved, writtenVariables } from "../../ir/origins.ts";
import { hasOwnSettings } from "../../ir/own-values.ts";
import type { Reader } from "../../view/view.ts";
import { checkBackup } from "./backup.ts";
import { lintOwnValues, type OwnLintPlan } from "./findings.ts";
import { checkOtherTarget } from "./other-targets.ts";
import { readBack, statedView } from "./read-back.ts";
import { checkStatements } from "./statements.ts";
import { checkVariables } from "./variables.ts";

/** A target with the reader of its output. */
export interface Installer {
  readonly target: Target;
  readonly reader: Reader;
}

export function createMergedCheck(
  installers: readonly Installer[],
  plan: OwnLintPlan,
): CheckMerged {
  const results = createCache<MergedFindings>();
  const ofVariables = once((resolved: Resolved): readonly Diagnostic[] => {
    if (writtenVariables(resolved).length === 0) return [];
    const plain = installers.find(({ target }) => !target.ownSettings && canEmit(resolved, target));
    return plain ? checkVariables(resolved, plain.target, plain.reader) : [];
  });

  return (resolved, targets) => {
    const owners = installers.filter(
      ({ target }) => target.ownSettings && hasOwnSettings(resolved.deployment, target.name),
    );
    const byTarget = (resolved.deployment.ownValues ? targets : []).map((target) =>
      results([target, resolved], () => checkTarget(resolved, target, owners, plan)),
    );
    return {
      added: (ruled) => [
        ...byTarget.flatMap(({ added }) => added(ruled)),
        // A target can only generate a cluster that has passed the rules.
        ...(hasErrors(ruled) ? [] : ofVariables(resolved)).filter(({ code, primary }) =>
          ruled.every((other) => other.code !== code || other.primary !== primary),
        ),
      ],
      disproves: (finding) =>
        byTarget.length > 0 && byTarget.every(({ disproves }) => disproves(finding)),
    };
  };
}

function checkTarget(
  resolved: Resolved,
  target: Target,
  owners: readonly Installer[],
  plan: OwnLintPlan,
): MergedFindings {
  const leftBehind = owners
    .filter((owner) => owner.target.name !== target.name)
    .flatMap((owner) => checkOtherTarget(resolved, owner.target, target));
  const only = (diagnostics: readonly Diagnostic[]): MergedFindings => ({
    added: () => diagnostics,
    disproves: () => false,
  });

  const reader = owners.find((owner) => owner.target.name === target.name)?.reader;
  if (reader === undefined || !canEmit(resolved, target)) return only(leftBehind);
  const output = readBack(resolved, target, reader);
  const stated = statedView(output);
  if (stated === undefined) return only(leftBehind);

  const compared = [...checkStatements(output, stated), ...checkBackup(output), ...leftBehind];
  const lint = lintOwnValues(output, stated, plan);
  // One value gets one error.
  const isReported = ({ primary }: Diagnostic) =>
    compared.some((other) => other.severity === "error" && other.primary === primary);
  return {
    added: (ruled) => [...compared, ...lint.added(ruled).filter((finding) => !isReported(finding))],
    disproves: lint.disproves,
  };
}

/** Returns whether the own values are readable, and the target supports the program. */
export function canEmit(resolved: Resolved, target: Target): boolean {
  const { targets, ownValues } = resolved.deployment;
  const hasValues = targets[target.name]?.some(({ name }) => name === "values" || name === "set");
  const isUnreadable = hasValues === true && ownValues?.[target.name] === undefined;
  return !isUnreadable && !hasErrors(target.supports(resolved));
}
