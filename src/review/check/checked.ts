/** What `check` hands on about each deployment that it has read whole, so that its findings can be fixed. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Environment } from "../../compiler/passes/rule.ts";
import { isFor } from "../../view/allow.ts";
import type { Reading } from "../../view/find/found.ts";
import type { View } from "../../view/view.ts";
import { mergeRepeats } from "../lint/clusters.ts";
import type { LintResult } from "../lint/lint.ts";
import { fileOptionsOf } from "../repository/deployments/options.ts";
import type { CheckRun, YamlRun } from "./run.ts";

export interface CheckedDeployment {
  readonly run: CheckRun;
  readonly reading: Reading;
  readonly view: View;
  readonly environment: Environment | undefined;
  readonly findings: readonly Diagnostic[];
  /** Whether the project file accepts a finding. */
  isAllowed(finding: Diagnostic): boolean;
}

/** Returns undefined for rendered output, a patch, and a part of the values. */
export function asCheckedDeployment(
  { state, found, view, sources: [main], diagnostics }: LintResult,
  run: YamlRun,
): CheckedDeployment | undefined {
  if (state !== "checked" || found?.state !== "read" || !found.reading || !view) return undefined;

  const isAllowed = (finding: Diagnostic): boolean =>
    run.projects.applyAllows([finding], main, (allow, component) => isFor(allow, component, view))
      .length === 0;
  const findings = mergeRepeats(
    diagnostics.filter((finding) => !isAllowed(finding)),
    view,
  );
  const { environment } = fileOptionsOf(main, run);
  return { run, reading: found.reading, view, environment, findings, isAllowed };
}
