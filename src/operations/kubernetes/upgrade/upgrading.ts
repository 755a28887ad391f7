/**
 * Writes the blocks of shell commands that a user pastes to upgrade Milvus on Kubernetes: copy the data, upgrade,
 * cancel or roll back, and delete the copy.
 *
 * The blocks call subcommands of upgrade.sh, which the top of job.sh lists. `keep` checks that the copy is complete
 * and current, and protects it from being replaced. `finish` records that Milvus runs again, so that other jobs may
 * take the cluster's lock. `mark` writes `copied`, `changed`, `restoring` or `restored` to the file `state`. The blocks
 * test that file, so a block that runs twice or out of order cannot prevent a rollback.
 *
 * In the context, `running` describes the deployment files before the upgrade, and `later` those of each newer version.
 * `copy.folder` holds the script, its state and the old files.
 */
import type { AffectedObjects, UpgradeContext, Upgrading } from "../../../changes/platform.ts";
import { type Commands, indented, refuse, type ScriptCall } from "../../../changes/shell.ts";
import { restoreFileName } from "../../../model/schedule.ts";
import type { View } from "../../../read/view.ts";
import { listed } from "../../../text/lists.ts";
import { shellWord } from "../../../text/shell.ts";
import {
  buildInFolder,
  inFolder,
  quotedFileNames,
  removeAdded,
  saveFiles,
  waitForUser,
} from "../../upgrade/commands.ts";
import { externalStores } from "../../upgrade/notes.ts";
import { claimsOf } from "../claims.ts";
import type { Installer, RemoveWorkloads } from "../installer.ts";
import { ownNames, shownWorkloads } from "../own-workloads.ts";
import { needPasswords } from "../passwords.ts";
import { isMilvus } from "../workloads.ts";
import { upgradeScriptCall, whileLocked } from "./locked.ts";

const unfinishedRollback = "The rollback is unfinished. Run it again.";

/** Returns the upgrade procedure for the manifests, Helm or the operator, which differ in these two arguments. */
export function upgradeWith(
  installer: Installer,
  removeWorkloads: RemoveWorkloads,
): Omit<Upgrading, "isDocumented"> {
  return {
    needs:
      "volume snapshots, or else room for a second PVC beside each PVC of the stores. The script tries that and the " +
      "new images before it stops Milvus. To run only these checks, and estimate the downtime, set `REHEARSE=1` " +
      "before you paste the commands, and unset it afterwards",
    starting: "some minutes",
    copying:
      "Snapshots take seconds to minutes. Without them, the copy takes as long as the disks need for all data.",
    changesOwner: "Kubernetes",
    affected,
    commands: {
      copy: (context) => copyBlock(context, installer),
      cancel: (context) => lockedBlock(context, [scriptCall(context, "start")]),
      upgrade: (context, ...versions) => upgradeBlock(context, installer, ...versions),
      rollBack: (context) => rollbackBlock(context, installer, removeWorkloads),
      clean: cleanBlock,
    },
  };
}

function affected({ running, later }: UpgradeContext): AffectedObjects {
  const deleted = listed(ownNames(running, ...later));
  const claims = claimsOf(running);
  const pvcs = claims.length === 0 ? "" : ` They replace the PVCs ${listed(claims)}.`;
  return {
    byCopy: `It stops no workloads but ${shownWorkloads(ownNames(running))}.`,
    byRollback: `The commands DELETE ${deleted}, and create the old workloads again.${pvcs}`,
  };
}

/** Stops Milvus, and copies its data and its deployment files. With `REHEARSE=1`, the block only runs the checks. */
function copyBlock(context: UpgradeContext, installer: Installer): Commands {
  const { running, copy } = context;
  return lockedBlock(context, [
    `! grep -qs -e changed -e restoring ${copy.folder}/state ||`,
    `  ${refuse("The upgrade has begun. Go on, or roll it back.")}`,
    ...needPasswords(running),
    ...prepared(context, installer, running),
    ...dryRunObjects(context, installer.render(running, ".", callIn(context)), []),
    `[ -z "\${REHEARSE:-}" ] || { ${scriptCall(context, "check")}; exit; }`,
    scriptCall(context, "copy"),
    ...saveFiles(running, copy.folder),
    copyRestoreScript(".", copy.folder),
    ...externalStores(running).map((store) => waitForUser(`Copy what Milvus has in ${store}`)),
    scriptCall(context, "mark copied"),
  ]);
}

/**
 * Builds and applies the files of the next version. `first` names the roles that must start before the others. The
 * block always stops Milvus, because somebody may have started it since the previous step.
 */
function upgradeBlock(
  context: UpgradeContext,
  installer: Installer,
  before: View,
  after: View,
  first: readonly string[],
): Commands {
  return lockedBlock(context, [
    `grep -qs -e copied -e changed ${context.copy.folder}/state || ${refuse("Copy the data first.")}`,
    ...needPasswords(after),
    scriptCall(context, "keep"),
    ...prepared(context, installer, after),
    scriptCall(context, "mark changed"),
    buildInFolder(context),
    scriptCall(context, "stop"),
    ...installer.start(before, after, first, callIn(context)),
    scriptCall(context, "finish"),
  ]);
}

/** Restores the data and the old files. The files come from the saved copy, because `build` refuses a downgrade. */
function rollbackBlock(
  context: UpgradeContext,
  installer: Installer,
  removeWorkloads: RemoveWorkloads,
): Commands {
  const { running, later, copy } = context;
  const replaced = ["statefulset", "deployment", "persistentvolumeclaim", "milvus"];
  return lockedBlock(context, [
    `[ -e ${copy.folder}/state ] || ${refuse("There is no complete copy. Nothing was changed.")}`,
    ...needPasswords(running),
    ...rebuildOldFiles(context),
    scriptCall(context, "verify"),
    ...prepared(context, installer, running),
    ...dryRunObjects(context, installer.render(running, copy.folder, callIn(context)), replaced),
    `if ! grep -q restored ${copy.folder}/state; then`,
    ...indented([
      scriptCall(context, "mark restoring"),
      // The appended sentence makes the main file invalid, so that nobody applies it to half-restored data.
      `echo '${unfinishedRollback}' >>${quotedFileNames(running)[0]}`,
      ...removeWorkloads([running, ...later], scriptCall(context, "remove")),
      scriptCall(context, "restore"),
      ...externalStores(running).map((store) => waitForUser(`Bring back your copy of ${store}`)),
      scriptCall(context, "mark restored"),
    ]),
    "fi",
    ...removeAdded(running, later),
    copyRestoreScript(copy.folder, "."),
    `cp ${copy.folder}/*.yaml .`,
    ...installer.start(running, running, [], callIn(context)),
    scriptCall(context, "finish"),
  ]);
}

/**
 * Builds the old files again if they are not in `copy.folder`, as when a colleague rolls back from another checkout.
 * They are not saved in the cluster, because they may contain passwords.
 */
function rebuildOldFiles(context: UpgradeContext): Commands {
  const { running, copy, folder } = context;
  const [main] = quotedFileNames(running);
  const staged = `"$stage"/${folder === "" ? "" : shellWord(folder)}`;
  return [
    `if [ ! -e ${copy.folder}/${main} ]; then`,
    ...indented([
      `stage=$(mktemp -d); ${buildInFolder(context).replace(/\)?$/, ' --stage "$stage"$&')}`,
      `grep -qF ${shellWord(`Milvus ${running.milvus.text}.`)} ${staged}${main} || ` +
        refuse("Undo the changes in the program first."),
      `cp ${staged}* ${copy.folder}; rm -r "$stage"`,
    ]),
    "fi",
  ];
}

/** Deletes the copy of the data and the saved files, unless a rollback is unfinished. */
function cleanBlock(context: UpgradeContext): Commands {
  return lockedBlock(context, [
    // The pattern matches `unfinishedRollback`, and also the wording that earlier releases of milvusc appended.
    `! grep -q '^The .* is unfinished' ${quotedFileNames(context.running)[0]} || ${refuse(unfinishedRollback)}`,
    scriptCall(context, "delete"),
    `trap - EXIT; ${scriptCall(context, "unlock")}`,
    `rm -rf ${context.copy.folder}`,
  ]);
}

function scriptCall({ copy }: UpgradeContext, words: string): string {
  return upgradeScriptCall(copy.folder, words);
}

function callIn(context: UpgradeContext): ScriptCall {
  return (words) => scriptCall(context, words);
}

function prepared(context: UpgradeContext, installer: Installer, view: View): Commands {
  return installer.prepare?.(view, callIn(context)) ?? [];
}

/**
 * Returns commands that ask Kubernetes whether it would accept the objects that `rendering` puts into `$objects`.
 * `replacedKinds` are the kinds of objects that will be deleted and created again, instead of updated.
 */
function dryRunObjects(
  context: UpgradeContext,
  rendering: Commands,
  replacedKinds: readonly string[],
): Commands {
  if (rendering.length === 0) return [];
  const words = ["try", ...replacedKinds.map((kind) => `'${kind}/*'`)].join(" ");
  return [...rendering, `printf '%s\\n' "$objects" | ${scriptCall(context, words)}`];
}

/** Copies the restore script only if milvusc wrote it, because a file of the same name may be the user's own. */
function copyRestoreScript(from: string, to: string): string {
  return `! grep -qs milvusc:hash ${from}/${restoreFileName} || cp ${from}/${restoreFileName} ${to}`;
}

/** Runs the commands in the folder of the deployment files, while holding the cluster's lock. */
function lockedBlock(context: UpgradeContext, commands: Commands): Commands {
  const { running, later, copy } = context;
  const versions = [running, ...later] as const;
  const variables = {
    claims: claimsOf(running),
    images: later.flatMap(milvusImageOf),
    // If Milvus' chart is a dependency of the user's own chart, the user upgrades it, so no chart is checked.
    charts: running.hasParent ? [] : versions.flatMap(({ chart }) => chart?.text ?? []),
    kinds: versions.flatMap(appliedKindsOf),
  };
  return inFolder(context, whileLocked(versions, copy.folder, variables, commands));
}

/**
 * Returns the image that the script tries before it stops Milvus. Only the first role's image is tried, because a role
 * with GPUs may have an image that needs other nodes.
 */
function milvusImageOf({ workloads }: View): readonly string[] {
  const image = workloads.find(isMilvus)?.image;
  return image === undefined ? [] : [image.text];
}

/**
 * Returns the kinds of the objects beside the workloads, such as `service`. The script checks that the user may get and
 * patch them in the namespace. A Namespace is left out, because it is a cluster-wide object.
 */
function appliedKindsOf({ others }: View): readonly string[] {
  return Object.keys(others)
    .flatMap((name) => /^([A-Z]\w+) \S+$/.exec(name)?.[1]?.toLowerCase() ?? [])
    .filter((kind) => kind !== "namespace");
}
