/** Writes the program for Compose files, emits it, reads that back, and compares it with them. */

import { produce } from "../../../targets/shared/produce.ts";
import { invariant } from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { OutputFile } from "../../compiler/artifact.ts";
import { projectsAround } from "../../view/other-projects.ts";
import { readView } from "../../view/read.ts";
import { currentText, resolvedOf, variableNamesOf } from "../../view/value.ts";
import type { Disk, Given, View } from "../../view/view.ts";
import { lostCapacity, unevenComponents } from "./capacity.ts";
import { decompile } from "./decompile.ts";
import type { Note, Obstacle } from "./draft.ts";
import { commonEntries } from "./entries.ts";
import type { ImportEntry, Importer } from "./importer.ts";
import { compareEntries, type Difference } from "./ledger.ts";
import { type Attempt, type EditedProgram, isYamlName, missing, variantOf } from "./plan.ts";
import { inexpressible, movedData, takenByOtherProjects, unsure } from "./refusals.ts";
import { type Settled, settle } from "./settle.ts";
import { quoted, type Statement, statement } from "./statement.ts";
import { withGroupsApart } from "./statements/groups.ts";
import { createGitTest } from "./statements/passwords.ts";
import { unreadObstacles } from "./unread.ts";

/** A program that uses the same data as the old files. */
export interface Proven {
  readonly program: Settled;
  readonly emitted: readonly OutputFile[];
  /** Where they go: `.` for the folder of the old files, or a subfolder of it. */
  readonly folder: string;
  readonly before: View;
  readonly after: View;
  readonly differences: readonly Difference[];
  readonly omitted: readonly Note[];
  readonly tasks: readonly Note[];
  /** The variables that take the place of written passwords. */
  readonly passwords: readonly string[];
}

export async function proveProgram(
  before: View,
  importer: Importer,
  attempt: Attempt,
  folder: string,
): Promise<Proven | readonly Obstacle[]> {
  const { plan, entry, files, paths } = attempt;
  const { given } = plan;
  const unclear = [
    ...importer.obstacles(before, given),
    ...unreadObstacles(before),
    ...unevenComponents(before),
  ];
  // A copy of the data stops Milvus, so what would be refused after it is reported before.
  if (unclear.some(({ kind }) => kind !== "unsaved")) return unclear;

  const isBelow = folder !== ".";
  const view = isBelow ? importer.inPlace.seenFromBelow(before) : before;
  const variant = isBelow ? variantOf(files.old[0]) : undefined;
  const name = [resolvedOf(before.place.project), variant].filter(Boolean).join("-");
  const sharing = isBelow ? importer.inPlace.sharingOf(before, files, given) : undefined;
  const isInGit = createGitTest(before, files.checkout.readTracked);
  const written = decompile(view, { name, given, purpose: "import", importer, sharing, isInGit });
  const obstacles = [...unclear, ...written.obstacles];
  if (obstacles.length > 0) return obstacles;

  const target = await entry.load();
  const placed = withOut(written.cluster, target.name, paths.outFor(folder));
  const cluster = plan.hasAlternative ? withOwnHost(placed, variantOf(files.old[0])) : placed;
  const program = withEdits(settle(cluster, { name: files.program, target, view }), plan.edited);
  if (program.resolved === undefined)
    return program.dropped.map((note) => inexpressible(note, before));

  const sourceOf = (): string => (isBelow ? "../" : "") + files.program.replaceAll("\\", "/");
  const emitted = produce(program.resolved, target, { ...plan, sourceOf });
  const after = await readBack(emitted, entry, before, given, folder);
  const differences = compareEntries(before, after, (side, workload) => [
    ...(workload ? commonEntries(side, workload) : []),
    ...importer.entriesOf(side, workload),
  ]);

  const unread = before.unread.map(({ why, at }) => ({
    what: `couldn't be read: ${why}`,
    span: at,
  }));
  const proven = {
    program,
    emitted,
    folder,
    before,
    after,
    differences,
    omitted: [...written.omitted, ...program.dropped, ...unread],
    tasks: written.tasks,
    passwords: written.tasks.flatMap(({ assignment }) => assignment?.name ?? []),
  };
  const risks = await findRisks(proven, attempt);
  return risks.length > 0 ? risks : proven;
}

/** The Compose files of one folder share their project, and often ports and data. Their programs would conflict. */
function withOwnHost(cluster: Statement, variant = "default"): Statement {
  const comment = ["Assumes that a host runs only one of the folder's Compose files with Milvus."];
  const host = { ...statement(`host ${quoted(variant)}`), comment };
  return { ...cluster, settings: [...cluster.settings, host] };
}

function withEdits(program: Settled, edited: EditedProgram | undefined): Settled {
  if (edited === undefined) return program;

  const { resolved } = edited;
  return { ...program, resolved, source: resolved.origins.placeOf([]).source, diagnostics: [] };
}

async function findRisks(proven: Proven, { plan, entry }: Attempt): Promise<readonly Obstacle[]> {
  const { before, after, differences, program } = proven;
  const shifted = relativeVariables(proven);
  if (shifted.length > 0) return shifted;

  const risks = [
    ...movedData(before, after, await plan.loadPlatform(entry)),
    ...unsure(differences, before, program.covers),
    ...(plan.edited ? otherVersion(before, after) : []),
  ];
  if (risks.length > 0) return risks;

  const losses = lostCapacity(before, after);
  if (losses.length > 0) return losses;

  const { surroundings } = plan;
  const reader = await entry.reader();
  const projects = surroundings ? projectsAround(before, { ...surroundings, reader }) : [];
  return takenByOtherProjects(before, after, projects);
}

/** The old file would be no way back from a newer release. */
function otherVersion(before: View, after: View): Obstacle[] {
  const [old, now] = [before, after].map(({ milvus }) => currentText(milvus));
  const help = "Switch to the generated files first, and change the version afterwards.";
  const what = `the cluster file uses Milvus ${now} instead of ${old}`;
  return old === now ? [] : [{ what, span: before.milvus.at, help }];
}

function dataFoldersOf({ stores }: View): readonly Disk[] {
  return stores
    .filter(({ placement }) => placement !== "external")
    .flatMap(({ disks }) => disks.filter(({ kind }) => kind === "folder"));
}

/** Returns the variables in the paths of data folders. The shell's own are always absolute. */
export function folderVariablesOf(view: View): readonly string[] {
  const names = dataFoldersOf(view).flatMap(({ source }) => variableNamesOf(source));
  return [...new Set(names)].filter((name) => name !== "PWD" && name !== "HOME");
}

/** A relative path in a variable starts at the file that uses it, so in a subfolder it names another place. */
function relativeVariables({ before, after, folder }: Proven): Obstacle[] {
  const oldPaths = dataFoldersOf(before).map(({ source }) => currentText(source));
  const names = dataFoldersOf(after)
    .filter(({ source }) => !oldPaths.some((path) => currentText(source).startsWith(path)))
    .flatMap(({ source }) => variableNamesOf(source));

  return (folder === "." ? [] : [...new Set(names)]).map((name) => {
    const disk = dataFoldersOf(before).find(({ source }) => variableNamesOf(source).includes(name));
    return {
      what:
        resolvedOf(disk?.source) === undefined
          ? `the data folder ${currentText(disk?.source)} uses a variable that isn't set`
          : `${name} is a relative path, which Compose would resolve from ${folder}/ after the import`,
      span: disk?.source.at,
      help: "Put the absolute path in .env, and import again.",
    };
  });
}

/** Relative data folders and `.env` count from `out`, so no other folder would have the same data. */
function withOut(cluster: Statement, target: string, folder: string): Statement {
  const out = statement(`out ${quoted(folder)}`);
  const settings = cluster.settings.map((one) =>
    one.words === `target ${target}` ? { ...one, settings: [out, ...one.settings] } : one,
  );
  return { ...cluster, settings };
}

/** Returns the view of our files in `folder`, seen from the old ones: with their `.env`, but no overrides. */
export async function readBack(
  emitted: readonly OutputFile[],
  entry: ImportEntry,
  before: View,
  given: Given,
  folder: string,
): Promise<View> {
  const main = before.files[0]?.source as SourceFile;
  const load: Given["load"] = (file) =>
    isYamlName(file) ? missing : (given.load?.(file, main) ?? missing);
  const sources = emitted
    .filter(({ path }) => isYamlName(path))
    .map(({ path, text }) => ({ name: path, text }));
  const { value } = await readView(sources, [entry], {
    load,
    hasAllFiles: true,
    milvus: resolvedOf(before.milvus),
    folder: folder === "." ? "" : `${folder}/`,
  });
  invariant(value !== undefined, "emitted files cannot be read");
  return withGroupsApart(value);
}
