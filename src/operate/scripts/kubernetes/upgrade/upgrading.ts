/**
 * Writes the steps of an upgrade on Kubernetes that stops Milvus. They call the functions of course.sh. In the context,
 * `running` describes the deployment files before the upgrade, and `later` those of each newer version.
 */

import { listed } from "../../../../base/text/lists.ts";
import type { View } from "../../../../compiler/read/view.ts";
import type {
  AffectedObjects,
  UpgradeContext,
  UpgradeSetup,
  Upgrading,
} from "../../../../review/changes/platform.ts";
import type { Commands } from "../../../../review/changes/shell.ts";
import { claimsOf } from "../claims.ts";
import type { Installer, RemoveWorkloads } from "../installer.ts";
import { ownNames, shownWorkloads } from "../own-workloads.ts";
import { checkPasswords, setUpJob } from "./setup.ts";

/** Returns the upgrade procedure for the manifests, Helm or the operator, which differ in these two arguments. */
export function upgradeWith(
  installer: Installer,
  removeWorkloads: RemoveWorkloads,
): Omit<Upgrading, "isDocumented"> {
  return {
    needs: "volume snapshots, or enough storage for a second copy of each PVC",
    starting: "a few minutes",
    changesOwner: "Kubernetes",
    affected,
    commands: {
      setUp: (context) => setUp(context, installer, removeWorkloads),
      copy: ({ running }, step) => [...checkPasswords(running), `copy_pvcs ${step}`],
      cancel: ["cancel_copy"],
      upgrade: (before, after, first) => [
        ...checkPasswords(after),
        "need_current_copy",
        ...(installer.prepare?.(after) ?? []),
        `begin_version ${after.milvus.text}`,
        ...installer.start(before, after, first),
        "finish_version",
      ],
      rollBack: ({ running }) => [
        ...checkPasswords(running),
        "bring_back_copy",
        ...(installer.prepare?.(running) ?? []),
        ...installer.start(running, running, []),
        "finish_version",
      ],
      clean: ["step_delete", "delete_old_files"],
    },
  };
}

function affected({ running, later }: UpgradeContext): AffectedObjects {
  const deleted = listed(ownNames(running, ...later));
  const claims = claimsOf(running);
  const pvcs = claims.length === 0 ? "" : ` It replaces the PVCs ${listed(claims)}.`;
  return {
    byCopy: `It only stops these workloads: ${shownWorkloads(ownNames(running, ...later))}.`,
    byRollback: `A rollback DELETES ${deleted}, and recreates the old workloads.${pvcs}`,
  };
}

function setUp(
  context: UpgradeContext,
  installer: Installer,
  removeWorkloads: RemoveWorkloads,
): UpgradeSetup {
  const { running, later } = context;
  const setup = setUpJob(context, "upgrade");
  const helpers = [
    ...setup.helpers,
    { name: "try_old_files", commands: tryFiles(running, installer) },
    { name: "delete_own_workloads", commands: removeWorkloads([running, ...later], "step_remove") },
  ];
  return { ...setup, helpers };
}

/** Asks Kubernetes whether it would accept the files. Only the user can render those of a parent chart. */
function tryFiles(view: View, installer: Installer): Commands {
  const rendering = installer.render(view, '"$1"');
  if (rendering.length === 0) return ["true"];

  return [
    "# The arguments are their folder, and the objects that will be deleted first.",
    ...(installer.prepare?.(view) ?? []),
    ...rendering,
    'shift; try_objects "$objects" "$@"',
  ];
}
