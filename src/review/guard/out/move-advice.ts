/**
 * Writes the error for a cluster whose `out` setting names a new output folder, while its files are still in the old
 * one. The message offers three ways on: keep the old folder, move the files with their data, or build a new cluster.
 */

import { composeUp, printAction } from "../../../../targets/shared/steps.ts";
import type { Host } from "../../../base/host/host.ts";
import { listed } from "../../../base/text/lists.ts";
import { pathWord } from "../../../base/text/shell.ts";
import { overrideNames } from "../../../catalog/compose-files.ts";
import { currentText } from "../../../view/value.ts";
import { sideOf } from "../../changes/files/snapshot.ts";
import { compareVersions } from "../../changes/files/versions.ts";
import { isUnaccepted } from "../../changes/kind.ts";
import { buildCommand } from "../../changes/shell.ts";
import { folderText, readFolder, sourceFrom } from "../../repository/files/folders.ts";
import { contentOf } from "../../repository/files/sources.ts";
import { type Destination, outLine, placeText } from "../destinations.ts";
import { readEmitted } from "../earlier/comparison.ts";
import { type EmittedFiles, fileNamesOf } from "../earlier/on-disk.ts";
import type { BuildRequest } from "../request.ts";

interface FolderMove {
  readonly from: string;
  readonly to: string;
  readonly isCompose: boolean;
  /**
   * The paths that the old files use and that must move too, relative to their folder: `volumes/etcd`, `../backups`.
   */
  readonly used: readonly string[];
  /** The names of the files that milvusc wrote into the old folder. */
  readonly emitted: readonly string[];
  /** The Compose file of an application that includes the old files. */
  readonly includer: string | undefined;
  readonly context: string | undefined;
}

export async function moveAdvice(
  request: BuildRequest,
  former: EmittedFiles,
  to: Destination,
): Promise<string> {
  const { host } = request;
  const [name, formerName] = [to.resolved.deployment.name, former.stamp.cluster];
  const move = await moveOf(request, former, to);
  const root = request.root ? [request.root] : [];
  const build = buildCommand(request.operands, { root });
  const [oldFolder, newFolder] = [former.folder, to.folder].map(folderText);
  const stay = outLine(host, to.resolved, former.folder);
  const losses = await otherLosses(request, former, to);
  const ways =
    losses.length > 0
      ? [
          `Another change to the cluster file would also leave data behind: ${losses.join("; ")}.`,
          `Make one change at a time. First go back to \`${stay}\`, and build.`,
        ]
      : [
          `To leave the files where they are, use \`${stay}\`.`,
          ...instructions(host, move, build),
          ...leftBehind(host, move),
        ];
  const problem =
    formerName === name
      ? `\`out\` points to ${newFolder}, but the generated files of cluster "${name}" are in ${oldFolder}`
      : `${newFolder} has no generated files yet, and ${oldFolder} has those of cluster "${formerName}", which ` +
        `is no longer in any cluster file\nIf you renamed "${formerName}" to "${name}", ` +
        "the cluster needs what's in that folder.";
  return [
    `${placeText(to.at)}: ${problem}`,
    ...ways,
    `If "${name}" is a new cluster that doesn't need the old data, run:`,
    `  ${buildCommand(request.operands, { cluster: [name], root })} --new-cluster`,
  ].join("\n");
}

/** The risks to data for which the build would be refused even if `out` had not changed. */
async function otherLosses(
  { host, root, program, loadPlatform }: BuildRequest,
  former: EmittedFiles,
  { resolved, target }: Destination,
): Promise<readonly string[]> {
  const old = readFolder(host, former.folder, root);
  const { value: differences } = await compareVersions(old, program, {
    entries: old.entries,
    loadPlatform,
    targets: [target.name],
    cluster: resolved.deployment.name,
    sources: [sourceFrom(host, former.folder, resolved), former.stamp.source],
    isBuild: true,
    rebuild: { files: [], options: {}, out: former.folder },
  });
  return differences.flatMap(({ changes }) =>
    changes.filter(isUnaccepted).map(({ message }) => message),
  );
}

/** The files and folders beside compose.yaml that Compose uses although no mount names them. */
const companions = ["secrets", ...overrideNames];

async function moveOf(
  request: BuildRequest,
  former: EmittedFiles,
  destination: Destination,
): Promise<FolderMove> {
  const { host } = request;
  const to = destination.folder;
  const { folder, stamp } = former;
  const textAt = (name: string) => contentOf(host, host.paths.join(folder, name)) ?? "";
  // A .gitattributes in the new folder is not overwritten. The next build says which lines it lacks.
  const emitted = fileNamesOf(host, former).filter(
    (name) => name !== ".gitattributes" || !exists(host, to, name),
  );
  const own = await readEmitted(request, former);
  const { value: side, view } = own ? await sideOf(own) : {};
  const isCompose = stamp.target === "compose";
  const mounts = [...(view?.workloads ?? []), ...(view?.neighbours ?? [])].flatMap(
    (one) => one.mounts,
  );
  // The folder of the backups is added separately, because backup.sh mounts it and no service does.
  const backups = isCompose ? destination.resolved.deployment.folderBackup?.folder : undefined;
  const mounted = [...mounts.map(({ source }) => currentText(source)), backups ?? ""]
    .filter((path) => /^\.\.?\/./.test(path))
    .map((path) => path.replace(/^\.\/|\/$/g, ""));
  const hasSecrets = emitted.some((name) => textAt(name).includes("./secrets/"));
  const beside = isCompose ? companions.filter((name) => name !== "secrets" || hasSecrets) : [];
  const paths = [...new Set([...mounted, ...beside])];
  const used = paths
    .filter((path) => !emitted.includes(path) && exists(host, folder, path))
    // A path inside another one moves with the outer folder.
    .filter((path) => !paths.some((outer) => path.startsWith(`${outer}/`)))
    // A path such as `../data` need not move if it leads to the same place from both folders.
    .filter((path) => host.paths.join(folder, path) !== host.paths.join(to, path));
  return {
    from: folder,
    to,
    isCompose,
    used,
    emitted,
    includer: side?.includer,
    context: side?.context,
  };
}

function exists(host: Host, folder: string, path: string): boolean {
  return host.kindOf(host.paths.join(folder, path)) !== "nothing";
}

function instructions(host: Host, move: FolderMove, build: string): readonly string[] {
  const { from, to, isCompose, used, emitted, includer } = move;
  const { join } = host.paths;
  const hasEnv = isCompose && exists(host, from, ".env");
  const copied = hasEnv ? [".env"] : [];
  const taken = [...used, ...copied, ...emitted].filter((path) => exists(host, to, path));
  const users = isCompose
    ? (includer ?? "cron jobs and scripts")
    : "Flux, Argo CD and your scripts";
  const newPath = `Then update the path in ${users}.`;
  // The user gets no commands if they would overwrite a file, or would have to stop the including application.
  if (taken.length > 0 || includer !== undefined) {
    const all = listed([...used, ...copied, ...emitted]);
    return [
      `To move them, ${isCompose ? "stop the cluster, and " : ""}` +
        `move these from ${folderText(from)} to ${folderText(to)}: ${all}.`,
      ...taken.map((path) => `${join(to, path)} already exists, so merge the two yourself.`),
      newPath,
    ];
  }
  const inFolder = (folder: string, command: string) =>
    folder === "." ? command : `(cd ${pathWord(folder)} && ${command})`;
  // The emitted files go last: if the data cannot be moved, the next build is still refused.
  const commands = [
    ...(isCompose
      ? [inFolder(from, printAction(["docker", "compose", "down"], move.context))]
      : []),
    ...moveCommands(host, move, used),
    `mkdir -p ${pathWord(to)}`,
    // `.env` is copied and not moved, because an application in the old folder may read it too.
    ...copied.map((name) => `cp -p ${pathWord(join(from, name))} ${pathWord(join(to, name))}`),
    `mv ${emitted.map((name) => pathWord(join(from, name))).join(" ")} ${pathWord(to)}`,
    // Milvus starts from the moved files, so that no refusal of the build can leave it stopped.
    ...(isCompose ? [inFolder(to, printAction(composeUp, move.context))] : []),
    build,
  ];
  return [
    used.length > 0 ? `To move them together with ${listed(used)}, run:` : "To move them, run:",
    "",
    commands.map((line) => `  ${line}`).join(" &&\n"),
    "",
    ...(used.length > 0
      ? ["You may need `sudo mv` for folders that a container has written to."]
      : []),
    newPath,
  ];
}

/** Lists what stays in the old folder, because a shell variable can name a data folder that no file shows. */
function leftBehind(host: Host, { from, used, emitted }: FolderMove): readonly string[] {
  const moved = [".env", ...emitted, ...used.map((path) => path.split("/")[0])];
  // Programs and the files of Git and milvusc belong to the project, and stay.
  const staying = /\.mvs$|^\.git|^\.milvusc\./;
  const names = host.list(from).filter((name) => !moved.includes(name) && !staying.test(name));
  if (names.length === 0) return [];
  // A long list, as in the top folder of a project, would not help the user.
  const some = names.length <= mostNames ? listed(names) : "everything else";
  return [
    `This doesn't move ${some} in ${folderText(from)}. If the cluster needs any of that, move it too.`,
  ];
}

const mostNames = 6;

function moveCommands(
  { paths }: Host,
  { from, to }: FolderMove,
  used: readonly string[],
): string[] {
  return [...Map.groupBy(used, (path) => paths.dirname(paths.join(to, path)))].map(
    ([parent, some]) => {
      const sources = some.map((path) => pathWord(paths.join(from, path))).join(" ");
      return `mkdir -p ${pathWord(parent)} && mv ${sources} ${pathWord(parent)}`;
    },
  );
}
