/**
 * Writes the job of a rolling upgrade, which replaces Milvus' roles one by one while it runs. It has two ways back. If
 * no new pod has started, `cancel` applies the old files again. Otherwise `restore` restores the backup into a new
 * cluster, which is called the copy here.
 */

import { hasErrors } from "../../../base/diagnostics/diagnostic.ts";
import { listed } from "../../../base/text/lists.ts";
import { pathWord, shellWord } from "../../../base/text/shell.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { copyName, copyProgram } from "../../../compiler/emit/drill.ts";
import type { Resolved } from "../../../compiler/model/origins.ts";
import type { View } from "../../../compiler/read/view.ts";
import type { Rolling, UpgradeContext } from "../../../review/changes/platform.ts";
import { buildCommand, type Commands } from "../../../review/changes/shell.ts";
import { checkPasswords, setUpJob } from "../kubernetes/upgrade/setup.ts";
import { waitForUser } from "./commands.ts";
import type { UpgradeJob } from "./job.ts";
import type { Compile } from "./rewrite.ts";
import { rolesOf } from "./rolling.ts";
import { versionOf } from "./steps.ts";
import type { ClusterVersion } from "./versions.ts";

export interface RollingContext extends UpgradeContext {
  readonly rolling: Rolling;
  readonly compile: Compile;
  readonly viewOf: (cluster: Resolved) => View;
  readonly before: ClusterVersion;
  readonly after: ClusterVersion;
}

/** Returns the job of a rolling upgrade. */
export function createRollingJob(context: RollingContext): UpgradeJob {
  const { before, after, rolling } = context;
  const [from, to] = [versionOf(before), versionOf(after)];
  const backup = findBackup(before);
  const backupJob = `${backup}-of-${from.replaceAll(".", "-")}`;

  const steps = [
    {
      name: "backup",
      summary: "makes a backup and saves the old files",
      commands: [
        ...checkPasswords(before.view),
        "begin_backup",
        ...(backup === undefined
          ? [waitForUser("Back up all collections")]
          : rolling.backup(before.view, backup, backupJob)),
        "note_backup",
      ],
    },
    {
      name: "upgrade",
      summary: `builds the edited cluster file and upgrades the roles to Milvus ${to} one at a time`,
      commands: [
        ...checkPasswords(after.view),
        `begin_rolling ${to}`,
        ...rolling.replace(before.view, after.view, rolesOf(after)),
        "finish_version",
      ],
    },
    {
      name: "cancel",
      summary: "restores the old files, unless a pod has already started with the new version",
      commands: [
        ...checkPasswords(before.view),
        ...rolling.refuseStarted(after.view),
        "begin_rolling_back",
        ...rolling.replace(after.view, before.view, rolesOf(before)),
        "finish_version",
        "note_backup",
      ],
    },
    {
      name: "restore",
      summary: `restores the backup into a new cluster with Milvus ${from}`,
      commands: restoreCommands(context),
    },
    {
      name: "clean",
      summary: "DELETES the old files once the upgrade is finished. The backup is kept",
      commands: [
        "check_over",
        ...(backup === undefined ? [] : [rolling.forgetBackup(before.view, backupJob)]),
        "step_finish",
        "delete_old_files",
      ],
    },
  ];

  return {
    ...setUpJob(context, "rolling upgrade"),
    location: context,
    summary: [`This script upgrades Milvus from ${from} to ${to} while it keeps running.`],
    steps: steps.filter(({ commands }) => commands.length > 0),
  };
}

/** Returns the name of the component that makes backups, if the program has one. */
export function findBackup({ resolved }: Pick<ClusterVersion, "resolved">): string | undefined {
  return resolved.deployment.components.find(({ schedule }) => schedule)?.name;
}

function restoreCommands(context: RollingContext): Commands {
  const { before, platform, rolling, rebuild } = context;
  const { deployment } = before.resolved;
  const name = copyName(deployment);
  const { target } = before.view;
  const [program, ...imports] = before.sources as [SourceFile, ...SourceFile[]];
  const file = program.name.replace(/[^/]*$/, `${name}.mvs`);
  // The copy names the old version itself, in case the edit of the program is not undone.
  const lines = copyProgram(deployment, target, [`milvus ${versionOf(before)}`]);
  // The copy's file does not exist yet, so its cluster is compiled as an addition to the program.
  const both = { ...program, text: `${program.text}\n${lines[1]}\n` };
  const { resolved, diagnostics } = context.compile([both, ...imports]);
  const copy = resolved.find((one) => one.deployment.name === name);
  // If the copy does not compile, the user must adapt it as the manual explains, so the job has no such step.
  if (copy === undefined || hasErrors(diagnostics)) return [];
  const view = context.viewOf(copy);
  const options = {
    root: rebuild.options.root ?? [],
    cluster: [name],
    target: [target],
    out: [name],
  };
  return [
    'cd "$home"',
    'export CONTEXT="$context"',
    `[ -e ${pathWord(file)} ] || printf '%s\\n' ${shellWord(lines[0])} \\`,
    `  ${shellWord(lines[1])} >${pathWord(file)}`,
    buildCommand([...rebuild.files, file], options),
    `cd ${name}`,
    rolling.createPlace(view),
    ...(view.required.length === 0
      ? []
      : [
          waitForUser(
            `Create ${listed(view.required)} as described at the top of ${name}/${view.files[0]?.source.name}`,
          ),
        ]),
    ...platform.start(view, view, []),
    ...(findBackup(before) === undefined
      ? [waitForUser(`Restore your backup into ${name}`)]
      : [
          "echo 'Type the name of the backup, as the script printed it.'; read -r backup",
          ...rolling.restore(`${deployment.name}/"$backup"`),
        ]),
  ];
}
