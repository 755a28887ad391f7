/** Finds the files and folders of the host that are closed to Milvus' user. A bind mount keeps their owner and mode. */

import {
  defineNotices,
  message,
  type Notice,
  uniqueNotices,
} from "../../../base/diagnostics/notice.ts";
import type { Host } from "../../../base/host/host.ts";
import type { Machine } from "../../../base/host/machine.ts";
import { followLinks } from "../../../base/host/paths.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { pathWord } from "../../../base/text/shell.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { itemsAt, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Mount, View, Workload } from "../../../view/view.ts";
import { isRootless, runsOn } from "../../cluster/docker/info.ts";
import type { Project } from "../../cluster/docker/project.ts";
import { writeGrantCommand } from "../../doctor/rules/resources/unreadable-file.ts";
import { userOf } from "../../doctor/rules/resources/unwritable-folder.ts";
import type { Findings } from "../installer.ts";
import type { ProjectComparison } from "./comparison.ts";

const notice = defineNotices({
  "remote-file-access": {
    effect: "none",
    text: message`whether user ${"user"} can open the mounted files`,
    why: message`the containers don't share this host's users`,
  },
  "file-acl": {
    effect: "none",
    text: message`whether the ACL on ${"path"} gives user ${"user"} access`,
  },
  "denied-file": {
    effect: "none",
    text: message`${"denial"}. If Milvus needs that access, run: ${"command"}`,
  },
});

/** A path of the host that a service mounts, and who opens it there. */
interface Access {
  readonly service: Workload;
  readonly mount: Mount;
  readonly path: string;
  readonly user: number;
  readonly group: number;
}

interface Denial extends Access {
  /** The mounted path, or one below it. */
  readonly closedPath: string;
  readonly verb: "read" | "write to";
}

const rights = { read: 4, write: 2, enter: 1 } as const;

/** A mounted folder may hold a whole data set, or a link to itself. */
const mostEntries = 1000;

/** Returns what Milvus could not open. All its services count, because a renewed certificate only restarts them. */
export async function checkFileAccess(
  project: Project,
  comparison: ProjectComparison,
  host: Host,
): Promise<Findings> {
  const { info, engine } = project;
  const accesses = listAccesses(project, comparison);
  if (!runsOn(info, engine.tools.environment.machine.name) || isRootless(info)) {
    const unchecked = accesses.map(({ user }) => notice("remote-file-access", { user }));
    return { refusals: [], warnings: [], unchecked: uniqueNotices(unchecked) };
  }

  const denials = accesses.flatMap(
    (access) => findDenial(access, host, engine.tools.environment.machine) ?? [],
  );
  const certain: Denial[] = [];
  const unchecked: Notice[] = [];
  for (const denial of denials) {
    const { user, closedPath } = denial;
    if (await hasAccessList(project, closedPath))
      unchecked.push(notice("file-acl", { path: closedPath, user }));
    else certain.push(denial);
  }

  const fatal = certain.filter((denial) => breaksMilvus(denial, project, comparison));
  return {
    refusals: fatal.map((denial) => ({
      code: "inaccessible-mount",
      reason: describeDenial(denial),
      remedy: [
        "Give that user's group access, then run this command again:",
        `  ${writeRemedy(denial, host)}`,
      ],
    })),
    warnings: certain
      .filter((denial) => !fatal.includes(denial))
      .map((denial) =>
        notice("denied-file", {
          denial: describeDenial(denial),
          command: writeRemedy(denial, host),
        }),
      ),
    unchecked,
  };
}

function listAccesses(
  { paths, built }: Project,
  { wanted: { view } }: ProjectComparison,
): readonly Access[] {
  // A task gives these to Milvus' user before each start.
  const prepared = view.workloads
    .filter(({ command }) => currentText(command[0]) === "chown")
    .flatMap(({ mounts }) => mounts.map((mount) => hostPathOf(mount, view)));

  const accesses = view.workloads.flatMap((service) => {
    const [user, group] = userOf(service, view) ?? [];
    if (service.product !== "milvus" || user === undefined || group === undefined) return [];

    return service.mounts.flatMap((mount) => {
      const source = hostPathOf(mount, view);
      if (source === undefined || prepared.includes(source)) return [];
      return { service, mount, user, group, path: paths.resolve(built.folder, source) };
    });
  });
  return uniqueBy(accesses, ({ path, user }) => `${user} ${path}`);
}

function hostPathOf({ kind, source }: Mount, { root }: View): string | undefined {
  if (kind === "folder") return currentText(source);
  if (kind !== "file") return undefined;
  return (
    textAt(root, "secrets", source.text, "file") ?? textAt(root, "configs", source.text, "file")
  );
}

function findDenial(access: Access, host: Host, machine: Machine): Denial | undefined {
  const isFolder = (path: string): boolean => host.kindFollowingLinks(path) === "directory";
  const lacks = (path: string, needed: number): boolean => {
    const status = machine.statusOf(path);
    return status ? (rightsOf(access, status) & needed) !== needed : false;
  };

  // The engine creates a missing folder for root.
  const { path, mount } = access;
  const isUnwritable =
    machine.statusOf(path) === null || (isFolder(path) && lacks(path, rights.write | rights.enter));
  if (!mount.isReadOnly && isUnwritable) return { ...access, closedPath: path, verb: "write to" };

  const entries = [path];
  for (const entry of entries) {
    if (lacks(entry, isFolder(entry) ? rights.enter : rights.read))
      return { ...access, closedPath: entry, verb: "read" };

    const names = isFolder(entry)
      ? listIfAllowed(host, entry).slice(0, mostEntries - entries.length)
      : [];
    entries.push(...names.map((name) => host.paths.join(entry, name)));
  }
  return undefined;
}

/** A folder may be open to Milvus, and closed to the user of milvusc. */
function listIfAllowed(host: Host, folder: string): readonly string[] {
  try {
    // Docker mounts the target of a link, which may be on another disk.
    return host.list(followLinks(host, folder).real ?? folder);
  } catch {
    return [];
  }
}

/** Returns the digit of the mode that applies: that of the owner, of the group, or of all others. */
function rightsOf(
  { service, user, group }: Access,
  file: { user: number; group: number; mode: number },
): number {
  const addedGroups = itemsAt(service.node, "group_add").map((item) => Number(textAt(item)));
  if (file.user === user) return (file.mode >> 6) & 7;
  return ([group, ...addedGroups].includes(file.group) ? file.mode >> 3 : file.mode) & 7;
}

/** Node cannot read an ACL. `ls` marks one with a plus, and it grants nothing beyond the group's part of the mode. */
async function hasAccessList({ engine }: Project, path: string): Promise<boolean> {
  const { output } = await engine.tools.attempt(["ls", "-dlL", "--", path]);
  return /^.{4}r.{5}\+/.test(output);
}

/** Milvus may open only its certificates, so another file stops only the run that changes the user. */
function breaksMilvus(
  { service, mount }: Denial,
  { built }: Project,
  { running }: ProjectComparison,
): boolean {
  // An image of the user's own may run as root.
  if (originOf(currentText(service.image)) !== "milvus") return false;

  const isCertificate = built.resolved.deployment.components
    .flatMap(({ secretFiles }) => secretFiles)
    .some(({ path }) => path === mount.path);
  const earlier = running?.view;
  const ranAsRoot = earlier?.workloads.some(
    (workload) => workload.name === service.name && userOf(workload, earlier) === undefined,
  );
  return isCertificate || ranAsRoot === true;
}

function describeDenial({ user, verb, closedPath }: Denial): string {
  return `Milvus will run as user ${user}, which doesn't have permission to ${verb} ${closedPath}`;
}

function writeRemedy({ path, group, verb }: Denial, host: Host): string {
  const grant = writeGrantCommand(path, group, verb === "read" ? "rX" : "rwX");
  return host.kindOf(path) === "nothing" ? `mkdir -p ${pathWord(path)} && ${grant}` : grant;
}
