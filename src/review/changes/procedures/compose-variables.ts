/** What a job on Compose tells the shell functions of this folder, and the lock for commands without them. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { shellWord } from "../../../base/text/shell.ts";
import { chooseProfiles } from "../../../view/project/profiles.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { type Commands, refuse } from "../../changes/shell.ts";

/** Returns the variables that the shell functions read: the image for helpers, Milvus' service, and its profiles. */
export function projectVariables({ workloads }: View): {
  helper_image: string;
  milvus: string;
  profiles?: string;
} {
  const roles = workloads.filter(({ product }) => product === "milvus");
  const serving =
    roles.find(({ component }) => component === "standalone" || component === "proxy") ?? roles[0];
  const profiles = chooseProfiles(workloads).join(",");
  return {
    helper_image: currentText(serving?.image),
    milvus: serving?.name ?? "",
    ...(profiles && { profiles }),
  };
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
    `  ${refuse("Could not lock the project. Run milvusc doctor to see which job holds the lock.")}`,
    `trap 'docker rm -v "$lock" >/dev/null' EXIT; trap 'exit 1' HUP INT TERM`,
  ];
}
