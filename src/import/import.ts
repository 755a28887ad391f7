/** `import`: read the files, write the program, emit it, read that back, and compare the two views. */

import { compareViews } from "../changes/compare.ts";
import { type Diagnostic, hasErrors, invariant } from "../diagnostics/diagnostic.ts";
import { produce } from "../emit/produce.ts";
import { readView } from "../read/read.ts";
import { resolvedOf } from "../read/value.ts";
import type { Given, View } from "../read/view.ts";
import type { SourceFile } from "../text/source.ts";
import { accountsOf } from "./accounts.ts";
import { decompile } from "./decompile.ts";
import { objectsLeft, whatChanges, whatStays } from "./differences.ts";
import { doubts } from "./doubts.ts";
import type { Note } from "./draft.ts";
import { commonEntries } from "./entries.ts";
import type { Imported } from "./imported.ts";
import type { HandoverFiles, ImportEntry } from "./importer.ts";
import { differencesOf } from "./ledger.ts";
import { movedClients } from "./ports.ts";
import { renderRefusal, renderReport } from "./report.ts";
import { settle } from "./settle.ts";

export interface ImportPlan {
  readonly entries: readonly ImportEntry[];
  readonly toolVersion: string;
  readonly given: Given;

  /** Where the files are, for the commands. By default all are in the current folder. */
  readonly paths?: Pick<HandoverFiles, "folder" | "program" | "exists"> & {
    nameOf(source: SourceFile): string | undefined;
  };
}

const isYamlName = (name: string): boolean => /\.ya?ml$/.test(name);

const here: NonNullable<ImportPlan["paths"]> = {
  folder: ".",
  program: "cluster.mvs",
  exists: () => false,
  nameOf: ({ name }) => name,
};

export async function importFiles(
  sources: readonly SourceFile[],
  plan: ImportPlan,
): Promise<Imported> {
  const { entries, given, paths = here } = plan;
  const refused = (notes: readonly Note[], diagnostics: readonly Diagnostic[] = []): Imported => ({
    report: renderRefusal(sources, notes),
    diagnostics,
  });
  // A failed `helm get values` prints nothing, which must not pass for the chart's defaults.
  if (sources.every(({ text }) => text.trim() === ""))
    return refused([{ what: "it is empty. For a release without values, pass `{}`" }]);
  const { value: before, diagnostics } = await readView(sources, entries, given);
  if (hasErrors(diagnostics)) return refused([{ what: "the file has errors" }], diagnostics);
  if (before?.mode === undefined)
    return refused([
      { what: "it deploys no Milvus, or is in no format that milvusc reads" },
      ...(before?.unread ?? []).map(({ why, at }) => ({ what: why, span: at })),
    ]);
  const entry = entries.find(({ name }) => name === before.target) as ImportEntry;
  const importer = await entry.importer?.();
  if (importer === undefined)
    return refused([
      { what: "manifests can only be checked: ours have other names and selectors" },
    ]);
  const unclear = [...importer.missing(before, given), ...doubts(before)];
  if (unclear.length > 0) return refused(unclear);

  const name = resolvedOf(before.place.release ?? before.place.project) ?? "";
  const written = decompile(before, { name, purpose: "import", importer });
  if (written.obstacles.length > 0) return refused(written.obstacles);
  const target = await entry.load();
  const program = settle(written.cluster, paths.program, target);
  if (program.resolved === undefined) return refused(program.dropped);

  const files = produce(program.resolved, target, plan);
  const emitted = files.filter(({ path }) => isYamlName(path));
  const after = await readBack(
    emitted.map(({ path, text }) => ({ name: path, text })),
    entry,
    before,
    given,
  );
  const { changes } = compareViews(before, after, await entry.platform());
  // The switch deletes no object, and the report lists those that the user has to keep.
  const risks = changes.filter(
    ({ rank, code }) =>
      (rank === "data" && code !== "pruned-namespace") || code === "immutable-field",
  );
  if (risks.length > 0)
    return refused([
      ...risks.map(({ object, message }) => ({
        what: `the closest program differs: ${object}: ${message}`,
      })),
      ...program.dropped,
    ]);

  const differences = differencesOf(before, after, (view, workload) => [
    ...(workload ? commonEntries(view, workload) : []),
    ...importer.entriesOf(view, workload),
  ]);
  const unsure = differences.flatMap(({ before: one }) =>
    one?.mayMoveData && !program.covers(one.value.at) ? one : [],
  );
  const why =
    "cannot be carried over, and may decide where data is. If it does not, import a copy without it";
  if (unsure.length > 0)
    return refused(unsure.map(({ name, value }) => ({ what: `${name} ${why}`, span: value.at })));
  const accounts = accountsOf(differences);

  const old = before.files.flatMap(({ source }) => paths.nameOf(source) ?? []);
  const { mainFiles = [], companions = [] } = await entry.reader();
  const handover = importer.handover(before, after, {
    ...paths,
    old,
    mainFiles,
    overrides: companions.filter(isYamlName),
    isPlaceGiven: Object.values(given.place ?? {}).some(Boolean),
    emitted: files.map(({ path }) => path),
  });
  const report = renderReport({
    stays: whatStays(before, after),
    changes: [...whatChanges(before, after), ...accounts.changed],
    added: accounts.added,
    lost: [
      ...written.omitted,
      ...program.dropped,
      ...accounts.lost,
      ...before.unread.map(({ why, at }) => ({ what: `not read: ${why}`, span: at })),
    ],
    tasks: [
      ...written.tasks,
      ...movedClients(before),
      ...objectsLeft(before, after),
      ...(hasErrors(program.diagnostics) ? [{ what: "fix the errors of the program" }] : []),
    ],
    folder: paths.folder,
    ...handover,
    advice: [...program.advice, ...handover.advice],
  });
  return { program: program.source.text, report, diagnostics: program.diagnostics };
}

/** Reads our files as if they stood in place of the old ones: with their `.env`, but without overrides and flags. */
async function readBack(
  emitted: readonly SourceFile[],
  entry: ImportEntry,
  before: View,
  given: Given,
): Promise<View> {
  const main = before.files[0]?.source as SourceFile;
  const missing = { problem: "missing", text: "no such file" } as const;
  const load: Given["load"] = (file) =>
    isYamlName(file) ? missing : (given.load?.(file, main) ?? missing);
  const { value } = await readView(emitted, [entry], { load, milvus: resolvedOf(before.milvus) });
  invariant(value !== undefined, "emitted files cannot be read");
  return value;
}
