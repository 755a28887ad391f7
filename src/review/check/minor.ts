/** Keeps the report of YAML files short: which findings are minor, and which need a block of their own. */

import * as security from "../../advice/rules/security/index.ts";
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { exposedMetrics, exposedStore } from "../../compiler/passes/ports/index.ts";
import type { Environment } from "../../compiler/passes/rule.ts";
import { flagAt } from "../../view/node.ts";
import type { View } from "../../view/view.ts";

/** Advice that working deployments do without. Milvus and its clients retry for a while when they start. */
export const alwaysMinor: readonly string[] = [
  "unordered-start",
  "early-client",
  "advertised-loopback",
  "old-dependency",
];

/** Advice that only matters to a stack that runs for long. */
export const minorIfShortLived: readonly string[] = [
  "missing-health-check",
  "missing-restart-policy",
  "short-start-period",
  "unbounded-etcd",
  "unlimited-log",
  "unpinned-image",
  "unknown-image",
  "deprecated-config-key",
  "config-in-variable",
  "separate-coordinators",
];

/** Words in a path that mark a stack which isn't meant to last, or to come back after a reboot. */
const shortLived = new RegExp(
  "(?<![a-z])(?:(?:test|example|sample|demo|tutorial|fixture|benchmark)s?|testing|testdata|" +
    "e2e|integration|smoke|bench|quickstart|ci|cicd|github|gitlab|circleci|buildkite|jenkins)(?![a-z])",
  "i",
);

/** A developer's stack may well come back after a reboot, but nobody depends on it. */
const forDevelopers = /(?<![a-z])(?:dev|devcontainer|develop(?:ment)?|debug|local)(?![a-z])/i;

export function isShortLived(pathInRepository: string): boolean {
  return shortLived.test(pathInRepository);
}

interface Setting {
  readonly view: View | undefined;
  readonly environment: Environment | undefined;
  /** The deployment's main file, from the top of its repository. */
  readonly path: string;
  /** Whether the notes about what couldn't be checked are minor too. */
  readonly foldsGaps: boolean;
}

/** Returns whether a finding is advice that these files can do without. */
export function isMinor(
  finding: Diagnostic,
  { view, environment, path, foldsGaps }: Setting,
): boolean {
  const { code, severity } = finding;
  if (environment === "production" || needsOwnBlock(finding)) return false;
  if (alwaysMinor.includes(code)) return true;
  if (code === "partly-checked") return foldsGaps && severity === "note";
  if (view === undefined) return false;

  const isThrowaway =
    view.target === "compose" &&
    (environment === "test" || isShortLived(path) || forDevelopers.test(path));
  if (isThrowaway && minorIfShortLived.includes(code)) return true;
  if (code === "short-start-period") return !isAwaited(finding, view);
  return code === "unknown-chart-key" && asksForWhatHolds(finding, view);
}

/** A health check that fails early only stops the services that wait for it. On Kubernetes, it restarts the pod. */
function isAwaited({ component }: Diagnostic, { target, workloads, neighbours }: View): boolean {
  const names = workloads.filter((one) => one.component === component).map(({ name }) => name);
  const waits = [...workloads, ...neighbours].flatMap(({ waitsFor = [] }) => waitsFor);
  return (
    target !== "compose" ||
    waits.some(({ workload, until }) => until === "healthy" && names.includes(workload))
  );
}

/** Such as `standalone.enabled: true` beside `cluster.enabled: false`. */
function asksForWhatHolds({ params }: Diagnostic, { root, mode }: View): boolean {
  return (
    params?.key === "standalone.enabled" &&
    flagAt(root, "standalone", "enabled") === (mode === "standalone")
  );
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
export function needsOwnBlock(finding: Diagnostic): boolean {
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
