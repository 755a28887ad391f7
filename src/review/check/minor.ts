/** Keeps the report of YAML files short: what a finding keeps in a folder, and which findings share one block. */
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { exposedMetrics, exposedStore } from "../../compiler/rules/ports/index.ts";
import * as security from "../../compiler/rules/security/index.ts";

/** What can wait: it costs no data, opens nothing, and hides no setting that the user believes to be in effect. */
export const harmlessCodes: readonly string[] = [
  "missing-health-check",
  "missing-restart-policy",
  "unordered-start",
  "short-start-period",
  "early-client",
  "advertised-loopback",
  "old-dependency",
  "deprecated-config-key",
  "config-in-variable",
  "separate-coordinators",
  "idle-role",
  "extra-standby",
  "unused-store",
  "unused-network",
  "unused-registry",
  "unused-secret",
  "unknown-image",
  "former-code",
  "no-milvus",
  // The last line names this gap.
  "partly-checked",
];

/** Whether a finding without an excerpt also does without its consequence and its help. */
export function isMinor({ code }: Diagnostic): boolean {
  return harmlessCodes.includes(code);
}

/** The rules about security that open no port themselves. Any other of them counts as opening the cluster. */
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

/** Returns whether the finding is about a key that was meant to secure the cluster, but has no effect. */
function isIgnoredProtection({ code, params }: Diagnostic): boolean {
  const key = String(params?.key ?? "");
  return /^(?:unknown|ignored)-/.test(code) && /auth|security\b|tls|password/i.test(key);
}

/** True for what loses data, stops the start or opens the cluster. */
export function needsExcerpt(finding: Diagnostic): boolean {
  const opens = opening.has(finding.code) || isIgnoredProtection(finding);
  return isError(finding) || finding.harm !== undefined || opens;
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
