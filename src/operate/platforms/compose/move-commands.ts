/**
 * The script that moves the data of a Compose project. It calls the functions of src/operate/scripts/docker/move.sh.
 */

import { pathWord, shellWord } from "../../../base/text/shell.ts";
import type { Comparison } from "../../../review/changes/pair.ts";
import {
  assignments,
  mainFileHash,
  projectVariables,
} from "../../../review/changes/procedures/compose-variables.ts";
import {
  buildCommand,
  type Commands,
  folderIn,
  indented,
  type Rebuild,
} from "../../../review/changes/shell.ts";
import type { MoveScript } from "../../../review/changes/step.ts";
import { findEdit, knownEdit } from "../../scripts/docker/edits.ts";
import { defaultContext } from "../../scripts/upgrade/commands.ts";
import {
  dataCheckOf,
  goneServices,
  type Mounted,
  mountsOf,
  nameVariables,
  ownServices,
} from "./docker.ts";
import { clientImage, type MemberCopy, type Members, sizePercent } from "./members.ts";

export interface Moves {
  /** Volumes and folders that are copied as they are, if Docker says that their place differs. */
  readonly files: readonly { readonly from: Mounted; readonly to: Mounted }[];
  readonly members: readonly {
    readonly product: string;
    readonly copy: MemberCopy;
    readonly from: Members;
    readonly to: Members;
  }[];
}

export function moveScript(comparison: Comparison, moves: Moves, rebuild: Rebuild): MoveScript {
  const { files, options, out } = rebuild;
  const { before, after } = comparison;
  const oldMounts = mountsOf(before).map(({ workload, path }) =>
    shellWord(`${workload.name}:${path}`),
  );
  const build = buildCommand(files, { ...options, out: [out] });
  const begin = [
    ...defaultContext("DOCKER_CONTEXT", after.context),
    'begin_run "$OLDPWD" advise_on_compose_move',
  ];
  return {
    out,
    platforms: ["compose"],
    commands: (hash) => [
      ...begin,
      "",
      "# Build the new files into a temporary folder.",
      `quietly ${build} --stage "$work/stage"`,
      `staged="$work"/${shellWord(`stage/${after.folder}`.slice(0, -1))}`,
      ...assignments({ new_hash: hash, data_check: dataCheckOf(before) ?? "" }),
      // `--stage` has no guard, so an old script would apply whatever the program says by now.
      'has_hash "$staged/compose.yaml" "$new_hash" ||',
      `  abort "The cluster file or milvusc has changed since this script was generated. Generate it again."`,
      before.folder === after.folder
        ? `edited=$(${findEdit(`${build} --check`, before.folder)}) || true`
        : `edited=${shellWord(knownEdit(before))}`,
      "",
      ...enterProject(comparison, rebuild),
      'new() { compose_with compose.next.yaml "$@"; }',
      "",
      "open_compose_move",
      ...copyCommands(comparison, moves),
      "start_on_copy",
    ],
    back: [
      ...begin,
      ...enterProject(comparison, rebuild),
      `give_up_compose_move ${oldMounts.join(" ")}`,
    ],
  };
}

function enterProject({ before, after }: Comparison, rebuild: Rebuild): Commands {
  const folder = pathWord(folderIn(rebuild, after.folder));
  const isSameFolder = before.folder === after.folder;
  const pathToOld = `./${after.folder.replace(/[^/]+/g, "..")}${before.folder}`.slice(0, -1);
  return [
    ...(isSameFolder ? [] : [`mkdir -p ${folder}`]),
    ...(folder === "." ? [] : [`cd ${folder}`]),
    ...assignments({
      ...projectVariables(before),
      ...nameVariables(before, after),
      own_services: ownServices(before, after).join(" "),
      old_folder: isSameFolder ? "." : pathToOld,
      old_hash: mainFileHash(before),
    }),
    'old() (cd "$old_folder" && current "$@")',
  ];
}

function copyCommands(
  { before, after, isOtherInstallation }: Comparison,
  { files, members }: Moves,
): Commands {
  const copies = [
    ...files.map((pair) => ({ ...pair, percent: "" })),
    ...members.flatMap(({ product, from, to }) =>
      to.map((member) => ({
        from: from[0],
        to: member,
        percent: ` ${sizePercent(product, from, to)}`,
      })),
    ),
  ];
  const gone = goneServices([before], after);
  const newCheck = dataCheckOf(after);
  const words = ({ workload, path }: Mounted): string =>
    `${shellWord(workload.name)} ${shellWord(path)}`;

  return [
    "# The service and the path of each volume: in the old file, and in the new one.",
    ...copies.map(({ from, to, percent }) => `plan_copy ${words(from)} ${words(to)}${percent}`),
    "",
    'if [ -z "$is_copied" ]; then',
    ...indented([
      ...members
        .filter(({ product }) => product === "etcd")
        .map(({ to }) => `check_snapshot_room ${shellWord(to[0].workload.name)}`),
      ...members
        .filter(({ product }) => product !== "etcd")
        .map(
          ({ from, to }) =>
            `pull_missing ${shellWord(clientImage([to[0].workload, from[0].workload]))}`,
        ),
      "check_compose_move",
      "",
      "stop_for_copy",
      ...members.flatMap(({ copy, from, to }) => copy(from, to)),
      "each_copy copy_plain_files",
      ...(newCheck ? [`forget_locations ${shellWord(newCheck)}`] : []),
      "note_complete_copy",
      ...(isOtherInstallation || gone !== ""
        ? [
            "# Remove the old containers, but not their volumes.",
            isOtherInstallation ? "remove_project" : `remove_services ${gone}`,
          ]
        : []),
    ]),
    "fi",
  ];
}
