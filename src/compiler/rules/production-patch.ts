/**
 * The fixes that make up the patch of `check --as production --fix --unsafe-fixes`. Without `--as production`, they are
 * only offered, because most of them decide something about a cluster that may already run.
 */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";

const newStores =
  "The patch changes the stores. If the cluster has data, see `milvusc explain moving-data` before you apply it.";
const newLogins =
  "The patch names passwords that you must provide, also to clients: see `milvusc explain passwords`.";
const newSizes = "The patch needs more CPU or memory, and restarts what it resizes.";
const newDisks = "The patch enlarges disks. For existing ones, see `milvusc explain disks`.";
const newReplicas = "The patch adds replicas, which need CPU and memory.";
const newSettings = "The patch changes settings, so a running cluster restarts.";
const closedPorts = "The patch closes ports. Check who uses them.";
const pins =
  "The patch pins today's defaults. A running cluster must keep the version and queue that it has.";

/**
 * What the first fix of each code does to a cluster that runs. The fixes are applied in this order: first what
 * chooses the stores and the replicas, then their settings.
 */
const consequences: ReadonlyMap<string, string> = new Map([
  ["unpinned-version", pins],
  ["missing-queue", pins],
  ["dropped-members", newStores],
  ["even-quorum", newStores],
  ["single-member", newStores],
  ["unmet-survival", newStores],
  ["unsafe-woodpecker-store", newStores],
  ["ephemeral-data", newStores],
  ["known-data-loss", "The patch upgrades a store. If the cluster has data, make a backup first."],
  ["single-replica", newReplicas],
  ["ineffective-redundancy", newReplicas],
  ["missing-authorization", newLogins],
  ["default-root-password", newLogins],
  ["plaintext-credentials", newLogins],
  ["open-management-port", closedPorts],
  ["exposed-console", closedPorts],
  ["exposed-metrics", closedPorts],
  ["exposed-store", closedPorts],
  ["unprotected-port", closedPorts],
  ["missing-memory-limit", newSizes],
  ["missing-cpu-request", newSizes],
  ["low-memory", newSizes],
  ["low-cpu", newSizes],
  ["workload-exceeds-memory", newSizes],
  ["workload-exceeds-disk", newDisks],
  ["small-etcd-disk", newDisks],
  ["expiring-queue", newDisks],
  ["unsynced-store", "The patch makes stores sync, which restarts them and slows writes."],
  ["few-channels", "The patch adds channels, which cannot be removed later."],
  ["enabled-introspection", newSettings],
  ["disabled-data-check", newSettings],
]);

export function isInProductionPatch({ code, fixes }: Diagnostic): boolean {
  return fixes.length > 0 && consequences.has(code);
}

/** Returns the diagnostic with a `warning` on its first fix, so that `--unsafe-fixes` applies that fix. */
export function withProductionFix(diagnostic: Diagnostic): Diagnostic {
  const [fix, ...others] = diagnostic.fixes;
  const warning = consequences.get(diagnostic.code);
  if (fix === undefined || fix.safe || fix.warning || warning === undefined) return diagnostic;

  const step = [...consequences.keys()].indexOf(diagnostic.code) + 1;
  return { ...diagnostic, fixes: [{ ...fix, warning, step }, ...others] };
}
