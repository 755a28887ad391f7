/** What each finding of the doctor means for its verdict. A test fails for a rule that is not listed. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";

/**
 * Each error fails the doctor, and each warning `--strict`. Beyond that:
 *
 * - `requests`: Milvus may fail requests now. The last line says so, also of a warning.
 * - `cluster`: the cluster may not be whole. A warning holds a drain.
 * - `upkeep`: as a warning, it leaves the cluster whole, and no short wait ends it. So it holds no drain.
 * - `application`: the fault is in a client. Even as an error, it fails no `apply` and holds no drain.
 */
export type Impact = "requests" | "cluster" | "upkeep" | "application";

export const codesByImpact: Readonly<Record<Impact, readonly string[]>> = {
  requests: [
    "denied-writes",
    "exhausted-memory",
    "failed-write",
    "incomplete-copy",
    "misrouted-address",
    "stranded-replica",
    "unloaded-collection",
    "unserved-request",
    "unwritable-log",
  ],
  cluster: [
    "absent-secret",
    "blocked-drain",
    "broken-health-check",
    "clashing-service",
    "crowded-pods",
    "damaged-store",
    "deleted-namespace",
    "disagreeing-stores",
    "divergent-role",
    "docker-snap",
    "drifted-data",
    "early-etcd-request",
    "etcd-quota-exceeded",
    "evicted-pod",
    "failed-release",
    "foreign-project",
    "full-disk",
    "full-queue",
    "healing-member",
    "hidden-configuration",
    "incomplete-objects",
    "inherited-proxy",
    "lagging-flush",
    "leaderless-etcd",
    "locked-data",
    "lost-bookie",
    "lost-etcd-member",
    "missing-data",
    "missing-objects",
    "moved-project",
    "occupied-host-port",
    "old-engine",
    "out-of-memory",
    "pending-claim",
    "refused-conditional-writes",
    "refused-container",
    "refused-pod",
    "refused-start",
    "refused-store-login",
    "refused-version",
    "rejected-login",
    "rejected-setting",
    "repeated-error",
    "shadowed-store",
    "shared-metadata",
    "skewed-clock",
    "small-machine",
    "stopped-bookie",
    "stopped-container",
    "stranded-volume",
    "stuck-rollout",
    "too-many-open-files",
    "unapplied-change",
    "unchecked-data",
    "unfinished-procedure",
    "unkept-data",
    "unknown-failure",
    "unpullable-image",
    "unreachable-store",
    "unreadable-file",
    "unready-member",
    "unready-node",
    "unresponsive-container",
    "unsafe-woodpecker-store",
    "unschedulable-pod",
    "unset-deploy-mode",
    "unset-variable",
    "unsuitable-processor",
    "unsupported-page-size",
    "unusable-root-password",
    "unwritable-folder",
    "wrong-store-address",
  ],
  upkeep: [
    "drifted-pod",
    "drifted-policy",
    "drifted-release",
    "expired-certificate",
    "foreign-policy",
    "growing-log",
    "missing-autostart",
    "missing-linger",
    "public-root-password",
    "undeclared-grant",
    "unenforced-policies",
    "unsynced-folder",
    // Unless the other nodes could not take the data of one.
    "low-room",
    "swapped-memory",
    // A drain can itself cause these. The last two are past crashes, which are reported for a day.
    "slow-etcd-disk",
    "stalled-etcd",
    "unexplained-restart",
  ],
  application: ["failing-client", "misdirected-client"],
};

/** Returns `cluster` for a finding of `check`, which the doctor adds if it keeps the cluster from starting. */
export function impactOf({ code }: Pick<Diagnostic, "code">): Impact {
  const impacts = Object.keys(codesByImpact) as readonly Impact[];
  return impacts.find((impact) => codesByImpact[impact].includes(code)) ?? "cluster";
}

export function isAboutCluster(finding: Diagnostic): boolean {
  return impactOf(finding) !== "application";
}
