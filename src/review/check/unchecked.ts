/** To be a template, or to use another chart, is no mistake. Unless the user named such files, they share notes. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import { type SourceFile, spanOf } from "../../base/text/source.ts";
import { folderOf } from "../../view/find/units.ts";
import type { LintResult } from "../lint/lint.ts";
import { uncheckedNote } from "../lint/unread.ts";
import type { FileListing } from "../repository/files/walk.ts";

/** Leaves one note for each chart, and one for the templates of each other folder. */
export function withSharedNotes(results: readonly LintResult[], host: Host): readonly LintResult[] {
  const chartOf = (result: LintResult): string | undefined =>
    isTemplate(result) || result.isOtherChart
      ? chartAbove(result.sources[0].name, host)
      : undefined;
  const groups = Map.groupBy(
    results.map(withSizeWarning),
    (result) => chartOf(result) ?? (isTemplate(result) ? folderOf(result.sources[0]) : result),
  );
  return [...groups.values()].flatMap((group) => {
    const [first] = group as [LintResult];
    const [cause] = first.diagnostics;
    const chart = group.length > 1 ? chartOf(first) : undefined;
    if (cause === undefined || !(chart || isTemplate(first))) return group;
    const note = chart ? chartNote(chart, group, cause) : folderNote(group, cause);
    return group.map((result): LintResult => {
      const rest = result.diagnostics.slice(1);
      return {
        ...result,
        state: "unchecked",
        diagnostics: result === first ? [note, ...rest] : rest,
      };
    });
  });
}

function isTemplate({ state, diagnostics: [first] }: LintResult): boolean {
  return state === "invalid" && first?.code === "unfilled-template";
}

/** Returns the result for a file or folder that was not read. Only a file that is too large gets a warning. */
export function unreadResult({
  path,
  reason,
  isOversized,
}: FileListing["closed"][number]): LintResult {
  const source = { name: path, text: "" };
  const exclusion = "If it has nothing to do with Milvus, add it to `exclude` in .milvusc.yaml.";
  const help = isOversized
    ? `Move the documents that deploy Milvus into a smaller file. ${exclusion}`
    : exclusion;
  const note = uncheckedNote({ why: reason, at: spanOf(source, 0, 0), help }, `${path} was`);

  const diagnostic: Diagnostic = isOversized ? { ...note, severity: "warning" } : note;
  return {
    state: "unchecked",
    sources: [source],
    diagnostics: [diagnostic],
    isOversized,
    isExcused: true,
  };
}

/** In a folder, one file that exceeds a limit of the parser does not fail the check of the others. */
function withSizeWarning(result: LintResult): LintResult {
  const [first] = result.diagnostics;
  if (first?.code !== "oversized-yaml") return result;

  const reason = first.message;
  return {
    ...unreadResult({ path: first.primary.source.name, reason, isOversized: true }),
    sources: result.sources,
  };
}

/** The outermost folder with a Chart.yaml, so that subcharts count as parts of their parent. */
export function chartAbove(path: string, host: Host): string | undefined {
  const folder = host.paths.dirname(path);
  if (folder === path) return undefined;
  const isChart = host.kindOf(host.paths.join(folder, "Chart.yaml")) === "file";
  return chartAbove(folder, host) ?? (isChart ? folder : undefined);
}

function chartNote(chart: string, group: readonly LintResult[], cause: Diagnostic): Diagnostic {
  const why = group.every(isTemplate)
    ? "they are templates"
    : "it isn't the official Milvus Helm chart";
  const help = `To check the rendered chart, run \`helm template ${chart} | milvusc check -\`.`;
  const what = `this file and ${group.length - 1} more in the same chart were`;
  return uncheckedNote({ why, at: cause.primary, help }, what);
}

function folderNote(group: readonly LintResult[], cause: Diagnostic): Diagnostic {
  const more = group.length - 1;
  const what = more > 0 ? `this file and ${more} more in the same folder were` : undefined;
  const why =
    more > 0
      ? "they are templates"
      : `it is a template, and \`${cause.params?.mark}\` hasn't been filled in`;
  return uncheckedNote({ why, at: cause.primary, help: cause.help }, what);
}

/** For a file that no tool is started for. */
export function templateNote(source: SourceFile): Diagnostic {
  const start = Math.max(0, source.text.search(/^(?![ \t]*(?:#|\/\/)).*milvus/im));
  const at = spanOf(source, start, start);

  if (source.name.endsWith(".tf"))
    return uncheckedNote({
      why: "milvusc doesn't evaluate Terraform",
      at,
      help: "To check the installed values, run `helm get values RELEASE | milvusc check - --chart VERSION`.",
    });
  return uncheckedNote({
    why: "milvusc can't evaluate this type of file",
    at,
    help: "If the file generates YAML, pipe that YAML into `milvusc check -`.",
  });
}
