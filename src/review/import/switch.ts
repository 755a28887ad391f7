/** The import of Compose: write the program, emit it, read that back, and report each difference. */

import { hasErrors, invariant } from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { OutputFile } from "../../compiler/emit/artifact.ts";
import { produce } from "../../compiler/emit/produce.ts";
import { projectsAround } from "../../compiler/read/other-projects.ts";
import { readView } from "../../compiler/read/read.ts";
import { resolvedOf } from "../../compiler/read/value.ts";
import type { Given, View } from "../../compiler/read/view.ts";
import { accountsOf } from "./accounts.ts";
import { lostCapacity, unevenComponents } from "./capacity.ts";
import { decompile } from "./decompile.ts";
import { newSharedNames, whatChanges, whatStays } from "./differences.ts";
import type { Obstacle } from "./draft.ts";
import { commonEntries } from "./entries.ts";
import type { ImportEntry, Importer } from "./importer.ts";
import { compareEntries } from "./ledger.ts";
import { type Attempt, type ImportResult, isYamlName, missing } from "./plan.ts";
import { inexpressible, movedData, takenByOtherProjects, unsure } from "./refusals.ts";
import { renderReport, switchScript } from "./report.ts";
import { settle } from "./settle.ts";
import { quoted, type Statement, statement } from "./statement.ts";
import { withGroupsApart } from "./statements/groups.ts";
import { movedClients } from "./statements/ports.ts";
import { unreadObstacles } from "./unread.ts";

export async function planSwitch(
  before: View,
  importer: Importer,
  { plan, entry, files, paths }: Attempt,
): Promise<ImportResult | readonly Obstacle[]> {
  const { given } = plan;
  const unclear = [
    ...importer.obstacles(before, given),
    ...unreadObstacles(before),
    ...unevenComponents(before),
  ];
  // A copy of the data stops Milvus, so what would be refused after it is reported before.
  if (unclear.some(({ kind }) => kind !== "unsaved")) return unclear;

  const name = resolvedOf(before.place.project) ?? "";
  const written = decompile(before, { name, given, purpose: "import", importer });
  const obstacles = [...unclear, ...written.obstacles];
  if (obstacles.length > 0) return obstacles;
  const target = await entry.load();
  const out = paths.outFor(importer.outputFolder(before));
  const cluster = withOut(written.cluster, target.name, out);
  const program = settle(cluster, { name: files.program, target, view: before });
  if (program.resolved === undefined)
    return program.dropped.map((note) => inexpressible(note, before));

  const emitted = produce(program.resolved, target, plan);
  const after = await readBack(emitted, entry, before, given);
  const differences = compareEntries(before, after, (view, workload) => [
    ...(workload ? commonEntries(view, workload) : []),
    ...importer.entriesOf(view, workload),
  ]);
  const risks = [
    ...movedData(before, after, await plan.loadPlatform(entry)),
    ...unsure(differences, before, program.covers),
  ];
  if (risks.length > 0) return risks;
  const losses = lostCapacity(before, after);
  if (losses.length > 0) return losses;

  const { surroundings } = plan;
  const reader = await entry.reader();
  const projects = surroundings ? projectsAround(before, { ...surroundings, reader }) : [];
  const clashes = takenByOtherProjects(before, after, projects);
  if (clashes.length > 0) return clashes;

  const { place = {}, milvus, scripts, external } = given;
  const hasOptions = [
    ...Object.values(place),
    milvus,
    scripts?.size,
    external?.length,
    files.root,
  ].some(Boolean);
  const handoverFiles = { ...files, hasOptions, emitted: emitted.map(({ path }) => path) };
  const handover = importer.handover(before, after, handoverFiles, given);
  const accounts = accountsOf(differences);
  const report = renderReport(
    {
      stated: [...(given.scripts?.keys() ?? [])],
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
        ...newSharedNames(before, after),
        ...(hasErrors(program.diagnostics) ? [{ what: "fix the errors of the program" }] : []),
      ],
      folder: files.folder,
      advice: program.advice,
      handover,
    },
    plan.scriptAdvice,
  );
  return {
    program: program.source.text,
    report,
    diagnostics: program.diagnostics,
    ...(plan.scriptAdvice && { script: switchScript(handover, files.folder) }),
  };
}

/** Relative data folders and `.env` count from `out`, so no other folder would have the same data. */
function withOut(cluster: Statement, target: string, folder: string): Statement {
  const out = statement(`out ${quoted(folder)}`);
  const settings = cluster.settings.map((one) =>
    one.words === `target ${target}` ? { ...one, settings: [out, ...one.settings] } : one,
  );
  return { ...cluster, settings };
}

/** Returns the view of our files as if they stood in place of the old ones: with their `.env`, but no overrides. */
export async function readBack(
  emitted: readonly OutputFile[],
  entry: ImportEntry,
  before: View,
  given: Given,
): Promise<View> {
  const main = before.files[0]?.source as SourceFile;
  const load: Given["load"] = (file) =>
    isYamlName(file) ? missing : (given.load?.(file, main) ?? missing);
  const sources = emitted
    .filter(({ path }) => isYamlName(path))
    .map(({ path, text }) => ({ name: path, text }));
  const { value } = await readView(sources, [entry], { load, milvus: resolvedOf(before.milvus) });
  invariant(value !== undefined, "emitted files cannot be read");
  return withGroupsApart(value);
}
