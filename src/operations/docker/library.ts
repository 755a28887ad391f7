/**
 * Assembles the `.sh` files of this folder for the scripts that move or upgrade a Compose project. A library is a set
 * of shell functions, written for POSIX `sh` under `set -e`. A script can also contain the libraries for Kubernetes, so
 * no function here may have the name of one there.
 */
import { strictMode } from "../../changes/procedures/script.ts";
import { withoutUncalled } from "../../changes/procedures/uncalled.ts";
import { type Commands, refuse } from "../../changes/shell.ts";
import { readStamp } from "../../emit/stamp.ts";
import { currentText } from "../../read/value.ts";
import type { View } from "../../read/view.ts";
import { shellWord } from "../../text/shell.ts";
import { fileTasksLibrary, linesOf, supervisionLibrary } from "../shell/library.ts";
import hotfixes from "./hotfixes.sh?raw";
import lock from "./lock.sh?raw";
import move from "./move.sh?raw";
import project from "./project.sh?raw";
import source from "./source.sh?raw";
import upgrade from "./upgrade.sh?raw";
import volumes from "./volumes.sh?raw";

/** Returns the functions that lock a project, clean up when a script ends, and copy the files of volumes. */
export function projectLibrary(): readonly Commands[] {
  return [
    ...[volumes, hotfixes, project, lock].map(linesOf),
    supervisionLibrary(),
    fileTasksLibrary(),
  ];
}

export function composeMoveLibrary(): readonly Commands[] {
  return [linesOf(move), ...projectLibrary()];
}

/**
 * Returns the functions for the Compose side of a move to another platform. They need `supervisionLibrary` and
 * `fileTasksLibrary`, which that platform adds to the script.
 */
export function sourceLibrary(): Commands {
  return [source, volumes, hotfixes, project, lock].flatMap((file) => [...linesOf(file), ""]);
}

/** Returns the script that an upgrade plan calls. It is the same for all clusters: the plan sets its variables. */
export function composeUpgradeScript(): string {
  const steps = linesOf(upgrade);
  const main = [
    'case "$*" in',
    `  check | copy | start | restore | delete | "verify "*" "* | "apply "*" "*) supervise upgrade "$@" ;;`,
    '  *) echo "Unknown command. The top of $0 lists the commands." >&2; exit 2 ;;',
    "esac",
  ];
  const library = projectLibrary().flatMap((lines) => [...lines, ""]);
  const parts = [steps, withoutUncalled(library, [...steps, ...main]), strictMode, main];
  return parts.map((lines) => `${lines.join("\n")}\n`).join("\n");
}

/** Returns the variables that the shell functions read: the image for helper containers, and Milvus' service. */
export function projectVariables({ workloads }: View): { helper_image: string; milvus: string } {
  const roles = workloads.filter(({ product }) => product === "milvus");
  const serving =
    roles.find(({ component }) => component === "standalone" || component === "proxy") ?? roles[0];
  return { helper_image: currentText(serving?.image), milvus: serving?.name ?? "" };
}

/** The hash in the header of compose.yaml, by which a script knows the file that it was written for. */
export function mainFileHash({ files }: View): string {
  return readStamp(files[0]?.source.text ?? "")?.hash ?? "";
}

export function assignments(variables: Readonly<Record<string, string>>): Commands {
  return Object.entries(variables).map(([name, value]) => `${name}=${shellWord(value)}`);
}

/**
 * Returns a short form of lock.sh, for commands that the user pastes and that delete no data. The lock is a container
 * with a fixed name, and is removed when the subshell of the commands ends.
 */
export function pastedLock(projectName: string, image: string, job: string): Commands {
  const [name, container] = [shellWord(projectName), shellWord(`${projectName}-milvusc-lock`)];
  const holder = '--label milvusc.holder="$(id -un)@$(uname -n)"';
  return [
    `lock=$(! docker ps -aq --filter label=milvusc.unfinished=${name} | grep -q . &&`,
    `  docker create --name ${container} \\`,
    `  --label milvusc.lock=${name} --label milvusc.job=${job} ${holder} \\`,
    `  --label milvusc.since="$(date -u +%FT%TZ)" --entrypoint true ${shellWord(image)} marker) ||`,
    `  ${refuse("The project could not be locked. milvusc doctor says which job has it.")}`,
    `trap 'docker rm -v "$lock" >/dev/null' EXIT; trap 'exit 1' HUP INT TERM`,
  ];
}
