/**
 * The rules for cluster files know only some variables, but any variable can move a store's folder or port. So this
 * reads the generated containers back, and reports the YAML findings that go away without one of the user's variables.
 */

import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import type { Target } from "../../compiler/target.ts";
import { type Resolved, type WrittenVariable, writtenVariables } from "../../ir/origins.ts";
import type { Reader } from "../../view/view.ts";
import { filesFor } from "../changes/files/snapshot.ts";
import { checkClusters } from "../lint/clusters.ts";

/** `target` must write every container itself. The charts would hide their stores from the reader. */
export function checkVariables(
  resolved: Resolved,
  target: Target,
  reader: Reader,
): readonly Diagnostic[] {
  const variables = writtenVariables(resolved);
  const findWithout = (dropped: readonly WrittenVariable[]): readonly Diagnostic[] =>
    findHarm(withoutVariables(resolved, dropped), target, reader);
  const isGoneFrom = (others: readonly Diagnostic[]) => (finding: Diagnostic) =>
    others.every(({ message }) => message !== finding.message);

  const all = findWithout([]);
  const caused = all.length === 0 ? [] : all.filter(isGoneFrom(findWithout(variables)));
  if (caused.length === 0) return [];

  // `roles { variables … }` gives one variable to several components.
  return [...Map.groupBy(variables, ({ span }) => span).values()].flatMap((same) => {
    const [variable] = same;
    const findings = caused.filter(isGoneFrom(findWithout(same)));
    const placed = variable
      ? findings.map((finding) => atVariable(finding, variable, resolved))
      : [];
    // One mistake gets one error.
    return placed.filter((one) => !isError(one) || one === placed.find(isError));
  });
}

function withoutVariables(resolved: Resolved, dropped: readonly WrittenVariable[]): Resolved {
  if (dropped.length === 0) return resolved;

  const components = resolved.deployment.components.map((component) => ({
    ...component,
    variables: component.variables.filter(({ name }) =>
      dropped.every((one) => one.component !== component.name || one.name !== name),
    ),
  }));
  return { ...resolved, deployment: { ...resolved.deployment, components } };
}

function findHarm(resolved: Resolved, target: Target, reader: Reader): readonly Diagnostic[] {
  const given = { milvus: resolved.deployment.milvusVersion, knownCodes: [] };
  const view = reader.read(filesFor(resolved, target), given).value;
  const findings = view ? checkClusters(view, reader, given) : [];
  return findings.filter((one) => isError(one) || one.harm === "data" || one.harm === "start");
}

/** Only a warning can be suppressed, and a rule for YAML may be wrong about an image that it doesn't know. */
function atVariable(
  finding: Diagnostic,
  variable: WrittenVariable,
  { deployment }: Resolved,
): Diagnostic {
  const { code } = finding;
  const isAllowed = deployment.allowances.some((allowance) => allowance.code === code);
  return {
    ...finding,
    severity: isAllowed ? "warning" : "error",
    primary: variable.span,
    primaryLabel: undefined,
    component: variable.component,
    labels: [],
    fixes: [],
    help: `Remove ${variable.name}. If this is what you want, add \`allow ${code} "REASON"\` instead.`,
  };
}
