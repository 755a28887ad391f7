/** What the plans of a plain `apply` and of `destroy` say about upgrades and their copies. */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { compareVersions } from "../../../catalog/version.ts";
import type { Session } from "../../apply/flow/session.ts";
import type { Destruction } from "../../apply/installer.ts";
import { type Plan, withFindings } from "../../apply/plan.ts";
import { openReader } from "../../apply/procedures/reader.ts";
import {
  type Copy,
  describeCopy,
  describeStorage,
  mentionCopies,
} from "../../apply/procedures/state.ts";
import { Failure } from "../../cluster/tools.ts";
import { applyCommand, describeCopyTime } from "./cluster.ts";
import { refuseHalfRestored } from "./decisions.ts";

const notice = defineNotices({
  "unread-copies": {
    effect: "none",
    text: message`whether upgrades or migrations have left copies of the data`,
    why: message`${"error"}`,
  },
  "kept-copies": {
    effect: "none",
    text: message`the copies of the data from upgrades and migrations will be kept, and the commands below don't
      delete them. To delete them, run \`${"command"}\` while Milvus is running.`,
  },
});

/** Returns the plan with a line on the copies that exist, and one on an upgrade that makes none. */
export async function withUpgradeNotes(session: Session, plan: Plan): Promise<Plan> {
  if (plan.refusals.some(({ code }) => code === "foreign-project")) return plan;

  const notes = [...plan.notes, ...(await warnOfUpgrade(session, plan))];
  try {
    const copies = await (await openReader(session)).readCopies();
    const halfRestored = refuseHalfRestored(copies);
    if (halfRestored) return { ...plan, refusals: [halfRestored] };
    return {
      ...plan,
      notes: [
        ...notes,
        ...warnOfBypass(session, plan, copies),
        ...mentionCopies(copies, applyCommand(session, "--delete-copy")),
      ],
    };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    const unchecked = [notice("unread-copies", { error: error.message })];
    return withFindings({ ...plan, notes }, { unchecked });
  }
}

/** Returns the plan of `destroy` with the copies, which it keeps. */
export async function withKeptCopies(session: Session, plan: Destruction): Promise<Destruction> {
  const copies = await (await openReader(session)).readCopies();
  if (copies.length === 0 || plan.refusals.length > 0) return plan;

  const kept = copies.map(
    (copy) => `${copy.objects.map(describeStorage).join(", ")}: ${describeCopy(copy)}`,
  );
  const warning = notice("kept-copies", { command: applyCommand(session, "--delete-copy") });
  return { ...plan, kept: [...plan.kept, ...kept], warnings: [...plan.warnings, warning] };
}

/** A plain command such as `helm rollback` starts the old Milvus, but does not bring its data back. */
function warnOfBypass(
  session: Session,
  { installedView }: Plan,
  copies: readonly Copy[],
): readonly string[] {
  const version = session.built.resolved.deployment.milvusVersion;
  const copy = copies.find(
    (candidate) => candidate.version === version && candidate.state === "ready",
  );
  if (copy === undefined || installedView?.milvus.text !== version) return [];

  return [
    `Milvus ${version} is installed again, but the upgrade was never rolled back, so it may be running on ` +
      `data from a newer version. To restore the rollback copy, run \`${applyCommand(session, "--rollback")}\`. ` +
      `That discards everything written since ${describeCopyTime(session, copy)}.`,
  ];
}

/** Returns the version that has run last, if the plan replaces it with a newer one. */
export function findUpgradedVersion(
  { built }: Session,
  { installedView, history }: Plan,
): string | undefined {
  const isRemembered = history?.source === "record" || history?.refusal !== undefined;
  const last = isRemembered ? history.last.milvus : installedView?.milvus.text;
  const from = last?.match(/^\d+\.\d+\.\d+/)?.[0];
  const to = built.resolved.deployment.milvusVersion;
  return from !== undefined && compareVersions(from, to) < 0 ? from : undefined;
}

async function warnOfUpgrade(session: Session, plan: Plan): Promise<readonly string[]> {
  const from = findUpgradedVersion(session, plan);
  if (from === undefined || plan.refusals.length > 0) return [];

  const { decideOption, readCluster } = await import("./procedure.ts");
  const { kind } = await decideOption(await readCluster(session), "--upgrade copy");
  const offer =
    kind === "run"
      ? ` To keep a rollback copy, use \`${applyCommand(session, "--upgrade copy")}\` instead.`
      : "";
  const to = session.built.resolved.deployment.milvusVersion;
  return [`Once Milvus ${to} has started, you won't be able to go back to ${from}.${offer}`];
}

/** Returns how to go on after a failed plan with a newer Milvus. An undo of that edit would be refused. */
export function adviseOnUpgrade(session: Session, plan: Plan): readonly string[] | undefined {
  if (findUpgradedVersion(session, plan) === undefined) return undefined;
  return [
    `Fix the cause, then run \`${applyCommand(session, session.request.procedure ?? "")}\` again.`,
  ];
}
