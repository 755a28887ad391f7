/** What `check` says of programs beyond the compiler's diagnostics. */

import { diagnosticOf } from "../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { bindCodes } from "../../compiler/bind/diagnostics.ts";
import { accessRole, isForCompose, isOpen } from "../../compiler/passes/queries.ts";
import type { Resolved } from "../../ir/origins.ts";
import { chooseTargets } from "../../ir/target-choice.ts";
import type { CheckRun } from "./run.ts";

/** Returns the warnings about each `out` that a build without options would refuse. `--out` ignores it. */
export async function checkOutFolders(
  { host, sources, flags }: CheckRun,
  clusters: readonly Resolved[],
): Promise<readonly Diagnostic[]> {
  const program = clusters
    .filter(({ deployment }) => chooseTargets(deployment, { withOuts: true }).forLimits.length > 0)
    .filter(({ origins }) => origins.placeOf([]).source.name.endsWith(".mvs"));
  if (program.length === 0 || flags.targets.length > 0) return [];

  const { findFolderProblems } = await import("../guard/out/folders.ts");
  // Two programs may be variants, of which only one is built.
  return [...Map.groupBy(program, ({ origins }) => origins.placeOf([]).source.name).values()]
    .flatMap((ofFile) => findFolderProblems({ host, sources, program: ofFile }))
    .map(({ at, text }) => {
      const [problem = "", help] = text.split("\n");
      const place = { at, params: { problem }, help, severity: "warning" } as const;
      return diagnosticOf("invalid-value", bindCodes["invalid-value"], "out", place);
    });
}

/** Counts the clusters that Compose opens to other hosts without a login. */
export function countOpenClusters({ flags }: CheckRun, clusters: readonly Resolved[]): number {
  return clusters.filter(({ deployment }) => {
    const { authorization, tls, publications } = deployment;
    if (authorization || tls === "mutual") return false;

    const isPublished = publications.some(
      (port) =>
        port.component === accessRole(deployment) && port.endpoint === "client" && isOpen(port),
    );
    return isPublished && isForCompose(chooseTargets(deployment, flags).forRules);
  }).length;
}
