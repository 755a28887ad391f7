/** Keeps a program from starting an empty Compose project, while its data is under another project name. */

import { isSetIn } from "../../../compiler/project/env-files.ts";
import { projectOfFolder } from "../../../compiler/read/paths.ts";
import { overriddenProjectName } from "../../../review/changes/pair.ts";
import { isEmittedName } from "../compose/leftovers.ts";
import type { Project } from "../compose/project.ts";
import type { Refusal } from "../installer.ts";
import { findUse } from "./allows.ts";
import type { DataRecord } from "./format.ts";
import type { Checkouts } from "./namesakes.ts";

/** What the engine has of other projects. */
export interface Surroundings {
  readonly volumes: readonly string[];
  /** The records whose data exists, with the newest last. */
  readonly records: readonly DataRecord[];
  /** Whether a Milvus has a container in the project that `findIgnoredProject` returns. */
  readonly hasIgnoredMilvus: boolean;
}

/** Returns the project of the emitted file, if the file that includes it runs under another name. */
export function findIgnoredProject({ built }: Project, checkouts: Checkouts): string | undefined {
  return checkouts.hasWrittenProject ? overriddenProjectName(built.view) : undefined;
}

/** Returns the volumes that Compose has named after this project and one of our components. */
export function selectVolumes(volumes: readonly string[], project: string): readonly string[] {
  return volumes.filter(
    (name) => name.startsWith(`${project}_`) && isEmittedName(name.slice(project.length + 1)),
  );
}

/** Returns a refusal for a project that has neither containers nor a record, if the data is in another one. */
export function refuseRename(
  project: Project,
  checkouts: Checkouts,
  { volumes, records, hasIgnoredMilvus }: Surroundings,
): readonly Refusal[] {
  const ignored = findIgnoredProject(project, checkouts);
  if (ignored !== undefined && selectVolumes(volumes, project.name).length === 0) {
    const isRecorded = records.some(({ cluster }) => cluster.place.project === ignored);
    if (isRecorded || hasIgnoredMilvus || selectVolumes(volumes, ignored).length > 0)
      return [refuseOtherName(project, ignored)];
  }

  const former = records.findLast((record) => isFormerProject(record, project, checkouts));
  const name = former?.cluster.place.project;
  if (former === undefined || name === undefined) return [];

  const isAllowed = project.built.resolved.deployment.allowances
    .filter(({ code, component }) => code === "data-left-behind" && component === undefined)
    .some((allowance) => findUse(allowance, former.allows) === undefined);
  return isAllowed ? [] : [refuseOtherName(project, name)];
}

/** An including file without `name:` gets another project with each name of its folder. */
function isFormerProject(
  { checkout, cluster }: DataRecord,
  project: Project,
  checkouts: Checkouts,
): boolean {
  if (checkout?.file === checkouts.file) return true;

  const { includer, cluster: name } = project.built.view;
  if (checkout?.file === undefined || includer === undefined || cluster.name !== name) return false;

  const wasNamedByFolder = checkout.file
    .split(/[\\/]/)
    .map(projectOfFolder)
    .includes(cluster.place.project);
  // A second checkout may have a project of its own, unless that overrides the program's.
  const isSuccessor =
    checkouts.isGone(checkout.folder) || findIgnoredProject(project, checkouts) !== undefined;
  return wasNamedByFolder && isSuccessor && checkouts.nameIfOther(checkout) === undefined;
}

/** Returns the refusal for a cluster whose data is in the project `former`. */
export function refuseOtherName(
  { name, files, built: { view } }: Project,
  former: string,
): Refusal {
  const inIncluder = `\`name: ${former}\` at the top of ${view.includer}`;
  const inProgram = `\`project "${former}"\` in \`target compose\``;
  const edits = [
    ...(view.includer === undefined ? [] : [inIncluder]),
    ...(overriddenProjectName(view) === former ? [] : [inProgram]),
  ];
  // The variable overrules both files. `files` has those of the shell in `.env` too.
  const isOverruled = isSetIn(files.loaded[".env"]?.text, "COMPOSE_PROJECT_NAME");
  const starter = view.includer ?? "the program";
  return {
    code: "other-project",
    reason: `the data is in the project ${former}, and ${starter} would start the project ${name} without it`,
    remedy: [
      isOverruled
        ? `Set COMPOSE_PROJECT_NAME to ${former}, in your shell and in .env.`
        : `Write ${edits.join(", and ")}.`,
    ],
  };
}
