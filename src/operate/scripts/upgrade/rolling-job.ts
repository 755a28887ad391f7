/**
 * Describes the steps of a rolling upgrade, which replaces Milvus' roles one by one while it runs. It has two ways
 * back. If no new pod has started, `cancel` applies the old files again. Otherwise `restore` restores the backup into a
 * new cluster, which is called the copy here.
 */

import { copyName, copyProgram } from "../../../../targets/shared/drill.ts";
import { hasErrors } from "../../../base/diagnostics/diagnostic.ts";
import { pathWord, shellWord } from "../../../base/text/shell.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { restoreFileName } from "../../../ir/schedule.ts";
import type { Rolling, UpgradeContext } from "../../../review/changes/platform.ts";
import type { Commands } from "../../../review/changes/shell.ts";
import type { View } from "../../../view/view.ts";
import { applyCall } from "../launchers.ts";
import { defaultContext } from "./commands.ts";
import type { UpgradeJob } from "./job.ts";
import type { Compile } from "./rewrite.ts";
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
  const [from, to] = [versionOf(context.before), versionOf(context.after)];
  const commands = restoreCommands(context);
  const restore = {
    name: "restore",
    summary: `restores the backup into a new cluster with Milvus ${from}`,
    commands,
  };

  return {
    summary: [`This script upgrades Milvus from ${from} to ${to} while it keeps running.`],
    steps: [
      { name: "backup", summary: "makes a backup" },
      {
        name: "upgrade",
        summary: `builds the edited cluster file and upgrades the roles to Milvus ${to} one at a time`,
      },
      {
        name: "cancel",
        summary:
          "applies the reverted cluster file, unless a pod has already started with the new version",
      },
      ...(commands.length > 0 ? [restore] : []),
      {
        name: "clean",
        summary: "DELETES the backup's Job once the upgrade is finished. The backup is kept",
      },
    ],
  };
}

/** Returns the name of the component that makes backups, if the program has one. */
export function findBackup({ resolved }: Pick<ClusterVersion, "resolved">): string | undefined {
  return resolved.deployment.components.find(({ schedule }) => schedule)?.name;
}

function restoreCommands(context: RollingContext): Commands {
  const { before, rebuild } = context;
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
  const options = {
    root: rebuild.options.root ?? [],
    cluster: [name],
    target: [target],
  };
  const apply = applyCall({ files: [...rebuild.files, file], options, out: name }, target);
  return [
    ...defaultContext("CONTEXT", context.context),
    `[ -e ${pathWord(file)} ] || printf '%s\\n' ${shellWord(lines[0])} \\`,
    `  ${shellWord(lines[1])} >${pathWord(file)}`,
    `${apply} --yes \${CONTEXT:+--context "$CONTEXT"}`,
    ...(findBackup(before) === undefined
      ? [`echo ${shellWord(`Now restore your backup into ${name}.`)}`]
      : [
          `cd ${name}`,
          "echo 'Type the name of the backup, as the script printed it.'; read -r backup",
          `sh ${restoreFileName} ${deployment.name}/"$backup"`,
        ]),
  ];
}
