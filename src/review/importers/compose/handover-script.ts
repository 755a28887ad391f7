/** The switch after an import as a script: the commands of handover.ts with a lock, checks, steps and endings. */

import { shellWord } from "../../../base/text/shell.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import {
  assignments,
  pastedLock,
  projectVariables,
} from "../../changes/procedures/compose-variables.ts";
import type { Commands } from "../../changes/shell.ts";
import type { LockedSwitch } from "../../changes/step.ts";

interface SwitchCommands {
  readonly check: Commands;
  /** Writes the new files, while the old containers still run. */
  readonly build: Commands;
  readonly replace: Commands;
  readonly back: Commands;
  /** The `milvusc build` of the new files. */
  readonly buildLine: string;
  /** Where the commands run. */
  readonly folder: string;
}

/** For pasted commands. The lock is a container, so there is none if the files name no project or no image. */
export function lockCommands(view: View, job: string): Commands {
  const [project, image] = [currentText(view.place.project), projectVariables(view).helper_image];
  return project === "" || image === "" || image.includes("$")
    ? []
    : pastedLock(project, image, job);
}

export function handoverScript(before: View, after: View, commands: SwitchCommands): LockedSwitch {
  const [old, now] = [projectVariables(before), projectVariables(after)];
  const opening = [
    'begin_run "$OLDPWD"',
    ...(commands.folder === "." ? [] : [`cd -- ${shellWord(commands.folder)}`]),
    ...assignments({
      job: "switch",
      project: currentText(before.place.project),
      helper_image: now.helper_image,
      milvus: [...new Set([old.milvus, now.milvus])].join(" "),
    }),
    "lock_project",
  ];
  return {
    commands: [
      ...opening,
      'show_step "1 of 3: checks"',
      ...commands.check,
      `quietly ${commands.buildLine} --stage "$work/stage"`,
      "# Compose would look for the file's other parts in this folder, which does not have them yet.",
      'sed -e "s|file: data-check.yaml|file: $work/stage/data-check.yaml|" \\',
      '  -e "/^include: /s|monitor-|$work/stage/monitor-|" "$work/stage/compose.yaml" >"$work/new.yaml"',
      'images=$(docker compose -p "$project" --project-directory . -f "$work/new.yaml" config --images)',
      'pull_missing "$images"',
      'echo "The checks have passed. No data needs to be copied, so Milvus will be down for about a minute."',
      '[ "$verb" != check ] || exit 0',
      "",
      'enter_step "2 of 3: write the new files"',
      ...commands.build,
      "",
      'enter_step "3 of 3: replace the containers"',
      ...commands.replace,
      "finish_job",
    ],
    back: [
      ...opening,
      `! grep -qs milvusc:hash compose.yaml || grep -qF ${shellWord(`Milvus ${after.milvus.text}.`)} compose.yaml ||`,
      '  abort "Milvus has been upgraded since the switch, and the old version may not read the data."',
      'finish="$finish back"',
      'enter_step "1 of 1: start Milvus from the old file"',
      ...commands.back,
      "finish_job",
    ],
  };
}
