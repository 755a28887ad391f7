/** Describes the steps of an upgrade's script: what each one stops, copies and deletes. */

import { lineName, lineOf } from "../../../catalog/version.ts";
import type { UpgradeContext } from "../../../review/changes/platform.ts";
import type { View } from "../../../view/view.ts";
import { nameUpgradeStep } from "../launch.ts";
import type { ScriptedUpgrade } from "../launchers.ts";

export type UpgradeJob = Pick<ScriptedUpgrade, "summary" | "steps">;

/** Returns the steps of an upgrade that stops Milvus, and copies its data for a rollback. */
export function createCopyingJob(context: UpgradeContext): UpgradeJob {
  const { running, later, platform } = context;
  const { byCopy, byRollback } = platform.upgrade.affected(context);
  const [from, to] = [running, later.at(-1)].map((view) => view?.milvus.text);

  return {
    summary: [`This script upgrades Milvus from ${from} to ${to}. ${byCopy}`, byRollback],
    steps: [
      {
        name: "check",
        summary:
          "checks that the copy can be made and estimates the downtime, without stopping anything",
      },
      {
        name: "copy",
        summary:
          "stops Milvus and copies its data. It DELETES the copy from a cancelled or rolled-back upgrade",
      },
      {
        name: "cancel",
        summary: "starts the old Milvus version again, unless the upgrade has already begun",
      },
      ...later.map(({ milvus }) => ({
        name: nameUpgradeStep(milvus.text, later.length),
        summary: `builds the edited cluster file and starts Milvus ${milvus.text}`,
      })),
      {
        name: "rollback",
        summary: `DELETES the current data, restores the copy, and starts Milvus ${from} from the reverted file`,
      },
      { name: "delete-copy", summary: "DELETES the rollback copy, if Milvus is running" },
    ],
  };
}

/** Returns the roles that Milvus wants started before the others, in an upgrade to another release series. */
export function findFirstRoles(before: View, after: View): readonly string[] {
  const [from, to] = [before.milvus.text, after.milvus.text];
  if (lineName(from) === lineName(to)) return [];

  const roles = after.workloads.map(({ component }) => component);
  return (lineOf(to).upgrade?.first ?? []).filter((role) => roles.includes(role));
}
