/** Generates the script that restores a backup from an object store, for all Kubernetes targets. */

import { shellWord } from "../../../../src/base/text/shell.ts";
import type { Artifact } from "../../../../src/compiler/artifact.ts";
import { restoreFileName } from "../../../../src/ir/schedule.ts";
import type { Layout } from "../../kubernetes/layout.ts";
import { anyKind } from "../../kubernetes/metadata.ts";
import lock from "../kubernetes/lock.sh?raw";
import unlock from "../kubernetes/unlock.sh?raw";
import { type Library, linesOf, printLabels, scriptText } from "../library.ts";
import deletions from "./restore-deletions.sh?raw";
import globals from "./restore-globals.sh?raw";
import source from "./restore-job.sh?raw";
import steps from "./restore-steps.sh?raw";

/**
 * Returns the script, or nothing if the cluster has no scheduled backup. `name` identifies the lock that the script
 * takes: it is the name of the Helm release, of the operator's resource, or else of the cluster.
 */
export function restoreScript({
  deployment,
  namespace,
  context,
  options,
  name = deployment.name,
}: Layout & { readonly name?: string }): readonly Artifact[] {
  const job = deployment.components.find(({ schedule }) => schedule !== undefined);
  if (job === undefined) return [];
  const header = [
    `Restore all collections:  sh ${restoreFileName} CLUSTER/BACKUP`,
    `Restore one of them:      sh ${restoreFileName} CLUSTER/BACKUP COLLECTION   as COLLECTION_restored`,
    "Manual:                   milvusc explain backups",
  ];
  const labels = options.metadata
    .filter(({ field, kind }) => field === "labels" && [anyKind, "configmap"].includes(kind))
    .filter(({ components }) => components.includes(job.name))
    .map(({ key, value }) => [key, value]);
  const start = withContext(source, context)
    .replace("@instance@", () => shellWord(name))
    .replace("@namespace@", () => shellWord(namespace))
    .replace("@labels@", () => shellWord(printLabels(Object.fromEntries(labels))))
    .replace("@cronjob@", () => shellWord(job.name));

  const text = scriptText(start, [restoreLibrary()]);
  return [{ kind: "text", path: restoreFileName, header, comment: "#", text }];
}

function withContext(job: string, context: string | undefined): string {
  if (context === undefined) return job;

  const lines = [
    "# The program names the context. CONTEXT=NAME overrides it.",
    `context=\${CONTEXT:-${shellWord(context)}}`,
    'kubectl() { command kubectl --context "$context" "$@"; }',
  ];
  return job
    .replace("context=''", () => lines.join("\n"))
    .replace("$(kubectl config current-context 2>/dev/null)", () => "$context");
}

function restoreLibrary(): Library {
  return {
    name: "restore",
    scope: `the ${restoreFileName} of each cluster`,
    globals: [linesOf(globals)],
    deletions: [deletions, unlock].map(linesOf),
    functions: [steps, lock].map(linesOf),
  };
}
