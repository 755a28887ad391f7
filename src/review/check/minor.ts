/** Which findings a folder and a hook show in one line. People turn off a hook that prints pages at each commit. */
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { exposedMetrics, exposedStore } from "../../compiler/rules/ports/index.ts";
import * as security from "../../compiler/rules/security/index.ts";

/**
 * The rules about security whose findings open nothing. Any other of them counts as opening the cluster. A
 * vulnerability needs an open port, which has its own finding, and its one line names the release that fixes it.
 */
const closed = [
  "known-vulnerability",
  "unpinned-image",
  "unknown-image",
  "unused-registry",
  "unused-secret",
];

const opening = new Set<string>(
  [...Object.values(security), exposedMetrics, exposedStore]
    .map(({ code }) => code)
    .filter((code) => !closed.includes(code)),
);

/** False for what loses data, stops the start or opens the cluster. */
export function isMinor(finding: Diagnostic): boolean {
  return !isError(finding) && finding.harm === undefined && !opening.has(finding.code);
}
