/** `check` of YAML files: runs the rules, and decides what to say about files that have no Milvus or cannot be read. */

import {
  type Diagnostic,
  sortDiagnostics,
  withoutRepeats,
} from "../../base/diagnostics/diagnostic.ts";
import { listEntries } from "../../base/host/entries.ts";
import type { Host } from "../../base/host/host.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { type SourceFile, spanOf } from "../../base/text/source.ts";
import { loaderOf } from "../../compiler/bind/loader.ts";
import { isFor } from "../../view/allow.ts";
import { deploysMilvus, mentionsMilvus } from "../../view/find/signs.ts";
import { knownCodes } from "../codes.ts";
import { mergeRepeats } from "../lint/clusters.ts";
import {
  type LintPlan,
  type LintResult,
  lintGroups,
  noMilvus,
  withFindings,
} from "../lint/lint.ts";
import type { SearchedFolder } from "../repository/deployments/indirect.ts";
import { fileOptionsOf } from "../repository/deployments/options.ts";
import { pathFrom, projectAround } from "../repository/files/sources.ts";
import type { FileListing } from "../repository/files/walk.ts";
import { targetEntries } from "../targets.ts";
import { mayBeAffected, withoutUnreachable } from "./affected.ts";
import { asCheckedDeployment, type CheckedDeployment } from "./checked.ts";
import { findUnusableEncodings } from "./encoding.ts";
import { isMinor, needsOwnBlock } from "./minor.ts";
import { findMissed } from "./missed.ts";
import { withOtherApplications } from "./other-applications.ts";
import type { Tally, YamlRun } from "./run.ts";
import { templateNote, unreadResult, withSharedNotes } from "./unchecked.ts";

export interface YamlInput {
  readonly groups: readonly (readonly SourceFile[])[];
  /** The errors of files that are not text. */
  readonly unreadable: readonly Diagnostic[];
  /** Named files that are no YAML, such as those of Terraform. */
  readonly unevaluated?: readonly SourceFile[];
  readonly closed?: FileListing["closed"];
  /** The files that may run a client of one of the deployments. See `Discovery`. */
  readonly applications?: readonly (readonly SourceFile[])[];
  /** Set if the searched folder may have templates, charts or overlays. */
  readonly folder?: (SearchedFolder & { isLeftOut(name: string): boolean }) | undefined;
}

export interface YamlOutcome
  extends Pick<Tally, "deployments" | "files" | "unchecked" | "foreign"> {
  readonly diagnostics: readonly Diagnostic[];
  /** Those of the diagnostics that need no excerpt. */
  readonly short: readonly Diagnostic[];
  /** The files of each deployment, with the main one first. */
  readonly units: readonly (readonly string[])[];
  readonly checked: readonly CheckedDeployment[];
  /** The main file of each deployment that `deployments` counts. */
  readonly mainFiles: readonly string[];
  /** Those of the diagnostics that are about a file that is too large. */
  readonly oversized: readonly Diagnostic[];
  /** Whether any file may deploy Milvus, be it readable or not. */
  readonly hasMilvus: boolean;
  /** Those of the diagnostics that are about a deployment of which nothing was checked. */
  readonly missed: readonly Diagnostic[];
  /** The number of deployments with a part that could not be read. */
  readonly partly: number;
  /** The files in which findings may have been withheld. */
  readonly partial: readonly string[];
}

export async function checkYaml(input: YamlInput, run: YamlRun): Promise<YamlOutcome> {
  const { projects, chosenBy, scope } = run;
  const load = loaderOf(input.groups.flat(), run.sources.load);
  const inScope = (results: readonly LintResult[]) =>
    scope?.select(results).map(withFindings) ?? results;
  // In a hook, `--chart` says that the changed files are values of that chart.
  const choiceOf = ({ name }: SourceFile): YamlRun =>
    run.isInHook && scope?.covers(name) ? { ...run, chosenBy: "hook" } : run;

  const plan: LintPlan = {
    entries: targetEntries,
    knownCodes: knownCodes(),
    wantedCodes: run.wantedCodes,
    merge: run.flags.merge && chosenBy !== "search",
    load: scope?.recording(load) ?? load,
    optionsOf: (source) => fileOptionsOf(source, choiceOf(source)),
    templatesOf: (source) => templatesOf(source, run),
  };
  const groups = scope ? withoutUnreachable(input.groups, scope, run.host) : input.groups;
  const sources = [...new Set(groups.flat())];
  const linted = await lintGroups(groups, {
    ...plan,
    isDeferred: scope && ((found) => !mayBeAffected(found, scope, plan, sources)),
  });
  const evaluated = input.folder
    ? await (await import("./indirect.ts")).withIndirect(linted, input.folder, run)
    : linted;
  const found = inScope([
    ...(await withOtherApplications(evaluated, input.applications ?? [], run)),
    ...(input.unevaluated ?? []).map(notYaml),
    ...input.unreadable.map(notText),
  ]);
  const isNamed = chosenBy === "only" || chosenBy === "user";
  const results = [
    ...(isNamed ? found : withSharedNotes(found, run.host)),
    ...inScope((input.closed ?? []).map(unreadResult)),
  ];
  // The last line counts the gaps. Without anything that was checked, their reasons are the whole answer.
  const foldsGaps = !isNamed && results.some(({ state, view }) => state === "checked" && view);
  const diagnostics = results.flatMap((result) => {
    const { state, sources, view } = result;
    const shown =
      state !== "foreign"
        ? [...findUnusableEncodings(result, run), ...result.diagnostics]
        : chosenBy === "only"
          ? asNote(result)
          : [];
    const isNamedBy = (...about: [Parameters<typeof isFor>[0], string | undefined]) =>
      isFor(...about, view);
    const kept = mergeRepeats(projects.applyAllows(shown, sources[0], isNamedBy), view);
    return withMinorMarked(kept, result, run, foldsGaps).map(
      (finding) => run.annotate?.(finding, view) ?? finding,
    );
  });
  const namesOf = (some: readonly LintResult[]) => [
    ...new Set(
      some
        .flatMap(({ sources, view }) => [
          ...sources,
          ...(view?.files ?? []).map(({ source }) => source),
        ])
        .map(({ name }) => name),
    ),
  ];
  const inState = (...states: readonly LintResult["state"][]) =>
    results.filter(({ state }) => states.includes(state));
  const checked = inState("checked").filter(({ view }) => view);
  // The values.yaml of a parent chart is a part of each deployment whose values are laid over it.
  const bases = checked.map(({ base }) => base?.name);
  const deployed = uniqueBy(checked, (result) => result.release ?? result).filter(
    ({ sources }) => !bases.includes(sources[0].name),
  );
  const unchecked = inState("unchecked", "invalid");
  const partial = checked.filter((one) =>
    one.diagnostics.some(({ code }) => code === "partly-checked"),
  );
  const oversized = results
    .filter(({ isOversized }) => isOversized)
    .flatMap(({ diagnostics }) => diagnostics)
    .map(({ primary }) => primary.source.name);
  const distinct = withoutRepeats(sortDiagnostics(diagnostics));
  return {
    diagnostics: distinct,
    short: isNamed
      ? []
      : distinct.filter(
          (finding) => !needsOwnBlock(finding) && !oversized.includes(finding.primary.source.name),
        ),
    deployments: deployed.reduce((sum, { view }) => sum + (view?.clusters ?? 1), 0),
    mainFiles: deployed.map(({ sources }) => sources[0].name),
    files: namesOf(checked).length,
    unchecked: namesOf(unchecked).length,
    foreign: chosenBy === "search" ? 0 : namesOf(inState("foreign")).length,
    units: inState("checked", "unchecked", "invalid").map((result) => namesOf([result])),
    checked: checked.flatMap((result) => asCheckedDeployment(result, run) ?? []),
    hasMilvus: found.some(({ state }) => state !== "foreign") || oversized.length > 0,
    oversized: distinct.filter(
      ({ code, primary }) => code === "partly-checked" && oversized.includes(primary.source.name),
    ),
    missed: await findMissed(results, distinct, run),
    partly: deployed.filter((result) => partial.includes(result)).length,
    partial: namesOf([...partial, ...unchecked]),
  };
}

function withMinorMarked(
  findings: readonly Diagnostic[],
  { sources: [main], view }: LintResult,
  run: YamlRun,
  foldsGaps: boolean,
): readonly Diagnostic[] {
  if (findings.length === 0) return findings;

  const { environment } = fileOptionsOf(main, run);
  const path = pathFrom(run.host, projectAround(run.host, main, run.flags.root), main);
  return findings.map((finding) =>
    isMinor(finding, { view, environment, path, foldsGaps })
      ? { ...finding, isMinor: true }
      : finding,
  );
}

function templatesOf(values: SourceFile, { host, scope }: YamlRun): readonly string[] {
  const templates = textsBelow(host, host.paths.join(values.name, "../templates"));
  for (const { name } of templates) scope?.addReference(values.name, name);
  return templates.map(({ text }) => text);
}

function textsBelow(host: Host, path: string): readonly SourceFile[] {
  const kind = host.kindOf(path);
  const reading = kind === "file" ? host.read(path) : undefined;
  if (kind !== "directory")
    return reading?.kind === "text" ? [{ name: path, text: reading.text }] : [];
  return listEntries(host, path).flatMap(([name]) => textsBelow(host, host.paths.join(path, name)));
}

function notYaml(source: SourceFile): LintResult {
  return mentionsMilvus(source.text)
    ? { state: "unchecked", sources: [source], diagnostics: [templateNote(source)] }
    : { state: "foreign", sources: [source], diagnostics: [noMilvus(spanOf(source, 0, 0))] };
}

function notText(error: Diagnostic): LintResult {
  const { source } = error.primary;
  const state = deploysMilvus(source) ? "invalid" : "foreign";
  return state === "foreign" && error.code === "file-too-large"
    ? unreadResult({ path: source.name, reason: "it is larger than 4 MiB", isOversized: true })
    : { state, sources: [source], diagnostics: [error] };
}

/** A file without Milvus never fails, whatever else is wrong with it. */
function asNote({ diagnostics }: LintResult): readonly Diagnostic[] {
  return diagnostics
    .slice(0, 1)
    .map((one) => (one.code === "no-milvus" ? one : noMilvus(one.primary, one.message)));
}
