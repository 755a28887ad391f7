/** Finds the deployments of Milvus of which nothing was checked. `--strict` does not pass over them. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { LintResult } from "../lint/lint.ts";
import type { CheckRun } from "./run.ts";
import { chartAbove } from "./unchecked.ts";

/** Returns the notes about such deployments among `findings`, which no longer have those that an `allow` accepts. */
export async function findMissed(
  results: readonly LintResult[],
  findings: readonly Diagnostic[],
  run: CheckRun,
): Promise<readonly Diagnostic[]> {
  const { host } = run;
  const unread: LintResult[] = [];
  for (const result of results.filter(
    ({ state, isExcused }) => state === "unchecked" && !isExcused,
  ))
    if (!isExcusedFragment(result, results, run) && !(await isRenderingOff(result, run)))
      unread.push(result);
  if (unread.length === 0) return [];

  // The templates in a copy of Milvus' chart are checked through its values.
  const chartOf = ({ sources }: LintResult) => chartAbove(sources[0].name, host);
  const checkedCharts = results
    .filter(({ state }) => state === "checked")
    .flatMap((result) => chartOf(result) ?? []);
  const notes = unread
    .filter((result) => !checkedCharts.some((chart) => chart === chartOf(result)))
    .flatMap(({ diagnostics }) => diagnostics);

  return findings.filter(
    ({ code, message, primary }) =>
      code === "partly-checked" &&
      notes.some(
        (note) => note.message === message && note.primary.source.name === primary.source.name,
      ),
  );
}

/** A patch or a fragment has a view. It is all that was seen of a deployment, unless one of its format was checked. */
function isExcusedFragment(
  { view }: LintResult,
  results: readonly LintResult[],
  { isInHook }: CheckRun,
): boolean {
  if (view === undefined) return false;

  const hasWhole = results.some(
    (other) => other.state === "checked" && other.view?.target === view.target,
  );
  // A hook sees only the changed files.
  return hasWhole || isInHook;
}

/** Users who turn rendering off have accepted that templates, and deployments that other tools make, stay unchecked. */
async function isRenderingOff(
  { sources: [{ name }] }: LintResult,
  { host, flags, projects }: CheckRun,
): Promise<boolean> {
  return flags.noRender || (await projects.load(host.paths.dirname(name)))?.render === false;
}
