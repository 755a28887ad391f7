/** Keeps the report of YAML files short: which findings get one line in a folder, and which share one block. */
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

/** A key that has no effect, and was meant to close the cluster. */
function isIgnoredProtection({ code, message }: Diagnostic): boolean {
  return (
    /^(?:unknown|ignored)-/.test(code) && /"[^" ]*(?:auth|security\b|tls|password)/i.test(message)
  );
}

/** False for what loses data, stops the start or opens the cluster. */
export function isMinor(finding: Diagnostic): boolean {
  const opens = opening.has(finding.code) || isIgnoredProtection(finding);
  return !isError(finding) && finding.harm === undefined && !opens;
}

const portRules = [
  exposedMetrics,
  exposedStore,
  security.exposedConsole,
  security.missingAuthorization,
];

export function isAboutOpenPort({ code }: Diagnostic): boolean {
  return portRules.some((rule) => rule.code === code);
}

/** Puts the open ports among one deployment's findings into a group. */
export function withPortsTogether(
  findings: readonly Diagnostic[],
  group: string,
): readonly Diagnostic[] {
  return findings.map((finding) => (isAboutOpenPort(finding) ? { ...finding, group } : finding));
}
