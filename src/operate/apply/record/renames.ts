/** Keeps a program from starting an empty Compose project, while its data is under another project name. */

import { envFileOf, nameCaveat } from "../../../catalog/compose-files.ts";
import { overriddenProjectName } from "../../../review/changes/pair.ts";
import { entriesAt, get } from "../../../view/node.ts";
import { projectOfFolder } from "../../../view/paths.ts";
import { isSetIn } from "../../../view/project/env-files.ts";
import { printCommand } from "../../cluster/advice.ts";
import type { Checkouts } from "../../cluster/docker/namesakes.ts";
import { isEmittedName } from "../../cluster/docker/ownership.ts";
import type { Project } from "../../cluster/docker/project.ts";
import type { Refusal } from "../installer.ts";
import { findUse } from "./allows.ts";
import type { DataRecord } from "./format.ts";

/** What the engine has of other projects. */
export interface OtherProjects {
  readonly volumes: readonly string[];
  /** The records whose data exists, with the newest last. */
  readonly records: readonly DataRecord[];
  /** The folders from which Milvus' containers in the project that `findIgnoredProject` returns were started. */
  readonly ignoredOrigins: readonly (string | undefined)[];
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
  others: OtherProjects,
): readonly Refusal[] {
  const { volumes, records } = others;
  const ignored = findIgnoredProject(project, checkouts);
  const isNew = !hasVolumes(project, volumes, project.name) && !isConfirmed(project);
  if (ignored !== undefined && isNew && mayOwnData(project, ignored, checkouts, others))
    return [refuseOtherName(project, ignored, true)];

  const former = records.findLast((record) => isFormerProject(record, project, checkouts));
  const name = former?.cluster.place.project;
  if (former === undefined || name === undefined) return [];

  const isAllowed = project.built.resolved.deployment.allowances
    .filter(({ code, component }) => code === "data-left-behind" && component === undefined)
    .some((allowance) => findUse(allowance, former.allows) === undefined);
  return isAllowed
    ? []
    : [refuseOtherName(project, name, former.checkout?.file !== checkouts.file)];
}

/** Returns whether the project `name` has a volume of ours. An import keeps the owner's keys. */
function hasVolumes({ built }: Project, volumes: readonly string[], name: string): boolean {
  const keys = entriesAt(built.view.root, "volumes").map(([key]) => key);
  return (
    selectVolumes(volumes, name).length > 0 ||
    keys.some((key) => volumes.includes(`${name}_${key}`))
  );
}

/** Returns whether the project `ignored` has data, unless that is known to belong to another checkout. */
function mayOwnData(
  project: Project,
  ignored: string,
  checkouts: Checkouts,
  { volumes, records, ignoredOrigins }: OtherProjects,
): boolean {
  const { paths, folder, main } = project;
  const record = records.findLast(({ cluster }) => cluster.place.project === ignored);
  if (record === undefined && ignoredOrigins.length === 0 && !hasVolumes(project, volumes, ignored))
    return false;
  if (!isNamedByFolder(project)) return true;

  // After `down`, plain Compose leaves no trace of its folder, but that has the project's name.
  const neighbour = paths.resolve(
    folder,
    "..",
    ignored,
    paths.relative(folder, paths.dirname(main.path)),
  );
  return !checkouts.isOtherFolder(record?.checkout?.folder ?? ignoredOrigins[0] ?? neighbour);
}

/** Without `name:` in the including file, each checkout has a project of its own. */
function isNamedByFolder({ built, whole, paths, folder, name }: Project): boolean {
  const hasName = whole.files.some(({ documents }) => get(documents[0], "name") !== undefined);
  return (
    built.view.includer !== undefined &&
    !hasName &&
    projectOfFolder(paths.basename(paths.resolve(folder))) === name
  );
}

/** `files` has the variables of the shell in `.env` too. */
function isNamedByVariable({ files }: Project): boolean {
  return isSetIn(files.loaded[".env"]?.text, "COMPOSE_PROJECT_NAME");
}

/** Whoever repeats the folder's name in the variable says that this is no renamed folder. */
function isConfirmed(project: Project): boolean {
  return isNamedByFolder(project) && isNamedByVariable(project);
}

/** A clone may have another `project`, and an including file without `name:` gets one from each name of its folder. */
function isFormerProject(
  { checkout, cluster }: DataRecord,
  project: Project,
  checkouts: Checkouts,
): boolean {
  if (checkout?.file === checkouts.file) return true;

  const { includer, cluster: name } = project.built.view;
  if (checkout?.file === undefined || cluster.name !== name) return false;
  if (includer === undefined) return checkouts.isCloneOf({ ...checkout, cluster: name });

  const wasNamedByFolder = checkout.file
    .split(/[\\/]/)
    .map(projectOfFolder)
    .includes(cluster.place.project);
  // A second checkout may have a project of its own, unless a written name overrides the program's.
  const isOverridden =
    !isNamedByFolder(project) && findIgnoredProject(project, checkouts) !== undefined;
  const isSuccessor = (checkouts.isGone(checkout.folder) && !isConfirmed(project)) || isOverridden;
  return wasNamedByFolder && isSuccessor && checkouts.nameIfOther(checkout) === undefined;
}

/** Returns the refusal for a cluster whose data is in the project `former`, or that may be a further checkout. */
export function refuseOtherName(project: Project, former: string, mayBeNew = false): Refusal {
  const { name, built } = project;
  const starter = built.view.includer ?? "the cluster file";
  const confirmation = isNamedByFolder(project)
    ? `set COMPOSE_PROJECT_NAME to ${name}`
    : 'add `allow data-left-behind "REASON"` to the cluster file';
  const ofNewCheckout = `If this is a new checkout that should start with no data, ${confirmation}.`;
  return {
    code: "other-project",
    reason: `the data is in Compose project "${former}", but ${starter} would start project "${name}" without it`,
    remedy: [
      ...adviseOnName(project, former),
      ...(mayBeNew && (isNamedByFolder(project) || !built.view.includer) ? [ofNewCheckout] : []),
    ],
  };
}

/** Returns the refusal for files that run as the project `other`. `volumes` are the engine's. */
export function refuseOtherRun(
  project: Project,
  other: string,
  volumes: readonly string[],
): Refusal {
  const { name, built, engine } = project;
  if (!hasVolumes(project, volumes, name)) return refuseOtherName(project, other);

  const starter = built.view.includer ?? "the cluster file";
  const down = [engine.program, "compose", "-p", other, "down"];
  return {
    code: "other-project",
    reason:
      `these files were started as Compose project "${other}", but ${starter} would start project "${name}", ` +
      "which has volumes of its own",
    remedy: [
      "milvusc can't tell which of the two has the data that you need.",
      `To use the data of "${name}", first remove the containers of "${other}", which keeps their volumes:`,
      `  ${printCommand(down, engine.tools.environment.context)}`,
      `If you need the data of "${other}" instead:`,
      ...adviseOnName(project, other),
    ],
  };
}

/** Returns the refusal for a project that unrelated files have started under our name. */
export function refuseForeignProject(name: string, origin: string): Refusal {
  return {
    code: "foreign-project",
    reason: `a Compose project named "${name}" already exists, and was started from ${origin}`,
    remedy: [
      "If that's a different cluster, rename this one: set `project NEW-NAME` in the " +
        "cluster file's `target compose` block.",
      "If it's the same cluster, run `milvusc apply` in that checkout. If you used `milvusc import`, " +
        "follow the steps that it printed.",
    ],
  };
}

/** Returns the refusal for a project that belongs to another cluster file, which `namesake` names. */
export function refuseTakeOver(name: string, namesake: string): Refusal {
  return {
    code: "foreign-project",
    reason: `the Compose project "${name}" belongs to ${namesake}`,
    remedy: [
      "To run both clusters, set `project NEW-NAME` in this cluster file's `target compose` block.",
      'If both files describe the same cluster, add `allow foreign-project "REASON"` to this file instead, ' +
        "with a reason you haven't used before.",
    ],
  };
}

function adviseOnName(project: Project, former: string): readonly string[] {
  const { view } = project.built;
  if (isNamedByVariable(project))
    return [`Set COMPOSE_PROJECT_NAME to ${former}, both in your shell and in .env.`];

  const inProgram = `\`project "${former}"\` to \`target compose\``;
  if (view.includer === undefined)
    return [`To keep using that data, add ${inProgram} in the cluster file.`];

  const rest = overriddenProjectName(view) === former ? "" : `, and ${inProgram}`;
  return [
    `To use that data in this checkout, add COMPOSE_PROJECT_NAME=${former} to ${envFileOf(view.includer)}.`,
    `Only if every checkout uses that name, you can instead add \`name: ${former}\` at the top of ` +
      `${view.includer}${rest}.`,
    nameCaveat,
  ];
}
