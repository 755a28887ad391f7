/**
 * The fixes that make up the patch of `check --as production --fix --unsafe-fixes`. Without `--as production`, they are
 * only offered, because most of them decide something about a cluster that may already run.
 */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Finding } from "../../compiler/passes/rule.ts";
import type { RulePlan } from "../../compiler/passes/run.ts";
import type { Resolved } from "../../ir/origins.ts";
import { closedPorts, withUnsafeFix } from "./unsafe-fixes.ts";

const newStores =
  "These fixes change the data stores. If the cluster already has data, read " +
  "`milvusc explain moving-data` before you apply them.";
const newLogins =
  "These fixes refer to passwords that you must provide, and that your " +
  "clients will need too. See `milvusc explain passwords`.";
const newSizes = "With these fixes, the cluster needs more CPU or memory.";
const newDisks =
  "These fixes enlarge disks. If the disks already exist, see `milvusc explain disks`.";
const newReplicas = "These fixes add replicas, which need more CPU and memory.";
const closedManagement =
  "These fixes protect port 9091, which affects the web UI and backups. See `milvusc explain security`.";
const longStops =
  "With these fixes, a Milvus node that is shutting down can wait up to 30 minutes for " +
  "another node to take over. See `milvusc explain scaling`.";
const pins =
  "These fixes pin the current defaults. If the cluster is already running, make " +
  "sure that they match its Milvus version and message queue.";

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
  [
    "known-data-loss",
    "These fixes upgrade a data store. If the cluster already has data, make a backup first.",
  ],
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
  [
    "unsynced-store",
    "These fixes make the data stores sync each write to disk, which slows writes down.",
  ],
  ["few-channels", "These fixes add channels, which can't be removed later."],
  [
    "enabled-introspection",
    "These fixes turn off the debug endpoint. Check that nobody still uses it.",
  ],
  [
    "disabled-data-check",
    "These fixes turn on milvusc's startup data check. See `milvusc explain data-check`.",
  ],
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
    const obstacle = `cluster "${name}" has \`environment ${environment}\``;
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

/** Returns the diagnostic with its cluster, and with a `warning` on the fix that `--unsafe-fixes` applies. */
export function reviseFixes(
  { diagnostic, about }: Finding,
  checkAs: RulePlan["checkAs"],
): Diagnostic {
  if (diagnostic.fixes.length === 0) return diagnostic;

  const finding = withUnsafeFix(
    { ...diagnostic, cluster: about.origins.placeOf([]) },
    about.deployment,
  );
  return checkAs === "production" ? withProductionFix(finding, about) : finding;
}
