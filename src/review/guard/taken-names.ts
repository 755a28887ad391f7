/** Warns if a program gives a service, on a network that it shares, the name of another project's service. */

import { ambiguousHost, describeClash } from "../../advice/yaml-rules/addresses/ambiguous-host.ts";
import { createSpanReport } from "../../advice/yaml-rules/rule.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { joinsOf } from "../../compiler/passes/networks/joins.ts";
import { findNameClashes } from "../../view/shared-names.ts";
import { currentText } from "../../view/value.ts";
import { type Snapshot, sideOf } from "../changes/files/snapshot.ts";

/** Returns a warning for each such name, at the `join` or `network` that puts the service there. */
export async function checkTakenNames(output: Snapshot): Promise<readonly Diagnostic[]> {
  const { resolved, target } = output;
  const joins = resolved && target === "compose" ? joinsOf(resolved.deployment) : [];
  const view = joins.length > 0 ? (await sideOf(output)).value : undefined;
  if (resolved === undefined || view?.projects === undefined) return [];

  const findings: Diagnostic[] = [];
  const { yaml, ...rule } = ambiguousHost;
  const report = createSpanReport(rule, "development", (finding) => findings.push(finding));
  for (const clash of findNameClashes(view, view.projects())) {
    const { component } = clash.workload;
    const joined = joins.filter(({ members }) => members.some(({ name }) => name === component));
    const join = joined.find(({ network }) => network === currentText(clash.rival.network.name));
    const path = (join ?? joined[0])?.membersPath;
    const isAllowed = resolved.deployment.allowances.some(
      (allowance) =>
        allowance.code === rule.code && (allowance.component ?? component) === component,
    );
    if (path === undefined || isAllowed) continue;

    report("claimed", {
      ...describeClash(clash),
      at: resolved.origins.placeOf(path),
      help: `Remove "${component}" from these \`members\`, or rename the other service.`,
    });
  }
  return findings;
}
