/** Refuses to change another cluster's project or data, and says when a project comes from another checkout. */

import { checkFileName } from "../../../../targets/compose/names.ts";
import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import { isCheckFile } from "../../../view/cluster/data-check.ts";
import { hostPath, isMilvus } from "../../cluster/docker/containers.ts";
import { isFromHere, locateProject } from "../../cluster/docker/locate.ts";
import { type Inspected, isOneOff } from "../../cluster/docker/objects.ts";
import {
  describeFiles,
  type EngineContainer,
  type Inventory,
  isActive,
  nameServices,
  type Project,
} from "../../cluster/docker/project.ts";
import { adviseWayBack } from "../../cluster/unfinished.ts";
import type { Refusal } from "../installer.ts";
import { listOwnSources, resolveFolder } from "../record/docker.ts";
import { refuseForeignProject, refuseOtherRun } from "../record/renames.ts";
import { isStore } from "./leftovers.ts";
import { boundFolderOf } from "./volumes.ts";

const notice = defineNotices({
  "other-checkout": {
    effect: "none",
    text: message`This Compose project was started from ${"folder"}. From now on, it will be managed from this
      checkout.`,
  },
  "mounts-of-other-checkout": {
    effect: "none",
    text: message`The containers of ${"services"} mount ${"sources"} from another checkout.\nThey couldn't start if
      that checkout were deleted, so they will be recreated.${"advice"}`,
  },
});

/** Returns a refusal if the project is somebody else's, or if these files run under another project name. */
export function refuseOtherProject(
  project: Project,
  { containers, outsiders, volumes }: Inventory,
): readonly Refusal[] {
  const all = [...containers, ...outsiders]
    .map(({ raw }) => raw)
    .filter((container) => !isOneOff(container));
  const location = locateProject(all, ...describeFiles(project));
  if (location.kind === "other-name")
    return [
      refuseOtherRun(
        project,
        location.name,
        volumes.map(({ Name }) => Name),
      ),
    ];
  return location.kind === "foreign" ? [refuseForeignProject(project.name, location.origin)] : [];
}

function isStartedFrom(project: Project, { raw }: EngineContainer): boolean {
  return isFromHere(raw, ...describeFiles(project));
}

/** Returns the unfinished migration from another project that is filling our volumes. It has that project's lock. */
export function findUnfinishedRename(
  project: Project,
  containers: readonly Inspected[],
): { readonly project: string; readonly finish: string | undefined } | undefined {
  const own = listOwnSources(project);
  const labels = containers
    .map(({ Config }) => Config?.Labels ?? {})
    .filter((labels) => labels["milvusc.unfinished"] !== project.name)
    .find((labels) =>
      labels["milvusc.note"]?.split("\t").some((location) => own.includes(location)),
    );
  return (
    labels && { project: String(labels["milvusc.unfinished"]), finish: labels["milvusc.finish"] }
  );
}

export function refuseUnfinishedRename(
  project: Project,
  { outsiders }: Inventory,
): readonly Refusal[] {
  const job = findUnfinishedRename(
    project,
    outsiders.map(({ raw }) => raw),
  );
  if (job === undefined) return [];

  return [
    {
      code: "other-project",
      reason:
        `the migration from project "${job.project}" hasn't finished, so the copied ` +
        "data may be missing rows",
      remedy: [
        `To finish it, run this in the checkout where it was started: ${job.finish}`,
        ...adviseWayBack({ job: "move", finish: job.finish, isUnfinished: true }),
      ],
    },
  ];
}

/** Returns a refusal if a Milvus or a store outside the project writes where our stores would. */
export function refuseDataInUse(
  project: Project,
  { containers, outsiders, volumes }: Inventory,
): readonly Refusal[] {
  const listBound = (name: string): readonly string[] =>
    volumes
      .flatMap((volume) => (volume.Name === name && boundFolderOf(volume)) || [])
      .map((folder) => resolveFolder(project, folder));
  const listWritten = ({ mounts }: EngineContainer): readonly string[] =>
    mounts
      .filter(({ kind, isReadOnly }) => kind !== "none" && !isReadOnly)
      .flatMap(({ kind, source }) =>
        kind === "folder" ? resolveFolder(project, source) : [source, ...listBound(source)],
      );
  const taken = containers.flatMap(listWritten);
  // A cluster that has the data already is not blocked by its stopped predecessor, or by a folder further up.
  const isRival = (other: EngineContainer, source: string): boolean =>
    taken.includes(source)
      ? isActive(other) && listWritten(other).includes(source)
      : listWritten(other).some((path) => isWithin(source, path) || isWithin(path, source));
  const others = outsiders
    .filter((other) => other.project !== project.name && !isStartedFrom(project, other))
    .filter((other) => (isStore(other) || isMilvus(other.raw)) && other.startedAt !== undefined)
    .filter((other) => !isRetired(other));

  const refusals = listOwnSources(project).flatMap((source) =>
    others
      .filter((other) => isRival(other, source))
      .map(
        ({ name }): Refusal => ({
          code: "data-in-use",
          reason: `${source} is already used by container "${name}", which isn't part of project "${project.name}"`,
          remedy: [
            "Two clusters that write to the same files will corrupt the data.",
            "Set a different folder or volume with `data` in the cluster file's `target compose` block.",
          ],
        }),
      ),
  );
  return refusals.slice(0, 1);
}

/** Whoever adopts the data of a `docker run` keeps that container as the way back. No `up` or reboot starts it. */
function isRetired(container: EngineContainer): boolean {
  const { project, restartPolicy } = container;
  return project === undefined && !isActive(container) && restartPolicy !== "always";
}

/** Returns the notes of a plan about containers that another checkout has started, and about what they mount there. */
export function describeTakeOver(
  project: Project,
  containers: readonly EngineContainer[],
  replaced: readonly string[],
): readonly Notice[] {
  const elsewhere = containers.filter((container) => !isStartedFrom(project, container));
  const folder = elsewhere[0]?.folder;
  const isFirstChange = folder !== undefined && elsewhere.length === containers.length;
  // Unchanged containers keep the name of a folder that has been renamed.
  const notes =
    isFirstChange && project.engine.tools.environment.machine.statusOf(folder) !== null
      ? [notice("other-checkout", { folder })]
      : [];

  const mounts = elsewhere
    .filter(({ service }) => replaced.includes(service))
    .flatMap((container) =>
      (container.raw.Mounts ?? []).flatMap(({ Type, Source, Destination }) =>
        Type === "bind" &&
        Source &&
        container.folder &&
        isWithin(hostPath(Source), container.folder)
          ? { container, source: hostPath(Source), isScript: isCheckFile(Destination) }
          : [],
      ),
    );
  if (mounts.length === 0) return notes;

  const services = listed(nameServices(mounts.map(({ container }) => container)));
  const sources = listed([...new Set(mounts.map(({ source }) => source))].sort());
  const advice: string[] = [];
  if (project.built.files.some(({ path }) => path === checkFileName))
    advice.push(
      "\nTo avoid restarts when you switch checkouts, change `data-check-script file` to `extends`.",
    );
  if (mounts.some(({ isScript }) => !isScript))
    advice.push(
      "\nTo avoid this, keep mounted files outside the checkout and use absolute paths, or always " +
        "apply from the same folder.",
    );
  return [
    ...notes,
    notice("mounts-of-other-checkout", { services, sources, advice: advice.join("") }),
  ];
}
