/**
 * The fixes that make up the patch of `check --as production --fix --unsafe-fixes`. Without `--as production`, they are
 * only offered, because most of them decide something about a cluster that may already run.
 */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Resolved } from "../model/origins.ts";
import { closedPorts } from "./unsafe-fixes.ts";

const newStores =
  "The patch changes the stores. If the cluster has data, see `milvusc explain moving-data` before you apply it.";
const newLogins =
  "The patch names passwords that you must provide, also to clients: see `milvusc explain passwords`.";
const newSizes = "The patch needs more CPU or memory.";
const newDisks = "The patch enlarges disks. For existing ones, see `milvusc explain disks`.";
const newReplicas = "The patch adds replicas, which need CPU and memory.";
const closedManagement =
  "The patch protects port 9091, which affects the web UI and backups: see `milvusc explain security`.";
const longStops =
  "The patch lets a stopping node wait 30 minutes for a successor: see `milvusc explain stopping`.";
const pins =
  "The patch pins today's defaults. A running cluster must keep the version and queue that it has.";

/**
 * What the first fix of each code does to a cluster that runs. The fixes are applied in this order: first what
 * chooses the stores and the replicas, then their settings. No sentence predicts a restart, which only `diff` knows.
 *
 * `ineffective-redundancy` is left out: a second loaded copy halves the room for data, so the user decides on it.
 */
const consequences: ReadonlyMap<string, string> = new Map([
  ["unpinned-version", pins],
  ["missing-queue", pins],
  ["dropped-members", newStores],
  ["even-quorum", newStores],
  ["single-member", newStores],
  ["unmet-survival", newStores],
  ["missing-store-choice", newStores],
  ["unsafe-woodpecker-store", newStores],
  ["ephemeral-data", newStores],
  ["known-data-loss", "The patch upgrades a store. If the cluster has data, make a backup first."],
  ["single-replica", newReplicas],
  ["missing-authorization", newLogins],
  ["default-root-password", newLogins],
  ["plaintext-credentials", newLogins],
  ["open-management-port", closedManagement],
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
  ["short-stop-timeout", longStops],
  ["unsynced-store", "The patch makes stores sync, which slows writes."],
  ["few-channels", "The patch adds channels, which cannot be removed later."],
  ["enabled-introspection", "The patch turns off the debug endpoint. Check who uses it."],
  ["disabled-data-check", "The patch turns on the data check: see `milvusc explain data-check`."],
]);

export function isInProductionPatch({ code, fixes }: Diagnostic): boolean {
  return fixes.some(({ obstacle }) => obstacle === undefined) && consequences.has(code);
}

/** Returns whether the patch leaves a cluster alone, because its program says that it is not for production. */
export function namesOtherEnvironment({ deployment, origins }: Resolved): boolean {
  return deployment.environment !== "production" && origins.spanOf(["environment"]) !== undefined;
}

/** Returns the diagnostic with a `warning` on its first fix, so that `--unsafe-fixes` applies that fix. */
export function withProductionFix(diagnostic: Diagnostic, cluster: Resolved): Diagnostic {
  if (namesOtherEnvironment(cluster)) {
    const { name, environment } = cluster.deployment;
    const obstacle = `${name} has \`environment ${environment}\``;
    const fixes = diagnostic.fixes.map(({ warning: _, ...fix }) =>
      fix.safe ? fix : { ...fix, obstacle },
    );
    return { ...diagnostic, fixes };
  }

  const [fix, ...others] = diagnostic.fixes;
  const warning = consequences.get(diagnostic.code);
  if (fix === undefined || fix.safe || fix.warning || warning === undefined) return diagnostic;

  const step = [...consequences.keys()].indexOf(diagnostic.code) + 1;
  return { ...diagnostic, fixes: [{ ...fix, warning, step, obstacle: undefined }, ...others] };
}
