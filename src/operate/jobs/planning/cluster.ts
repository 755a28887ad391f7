/** What all procedures know of their cluster: its state, its copies, and the program's plan against it. */

import type { UpgradeContext } from "../../../review/changes/platform.ts";
import { readWholePlan } from "../../apply/flow/changed-meaning.ts";
import type { Session } from "../../apply/flow/session.ts";
import type { Refusal } from "../../apply/installer.ts";
import type { Plan } from "../../apply/plan.ts";
import type { Copy, ProcedureReader, ProcedureState } from "../../apply/procedures/state.ts";
import { adviseCommand } from "../../cluster/advice.ts";
import { ago } from "../../doctor/evidence/evidence.ts";
import type { Task } from "../job.ts";
import { settlePlan } from "./decisions.ts";

export interface ProcedureSession extends Session {
  readonly reader: ProcedureReader;
  readonly state: ProcedureState;
  readonly copies: readonly Copy[];
  /** The context of a job, with the program on both sides. */
  readonly emitted: UpgradeContext;
}

/** What `apply` will do for an option. */
export interface Procedure {
  readonly name: "upgrade" | "rollback" | "move" | "deletion";
  /** The copy that takes the place of the data. */
  readonly restores?: Copy;
  /** Follows the name of the cluster at the top of the plan. */
  readonly heading: string;
  readonly question: string;
  readonly notes: readonly string[];
  readonly steps: readonly string[];
  /** What the steps delete. */
  readonly deleted?: readonly string[];
  /** What only the user can do while the job waits. */
  readonly manualTask?: string | undefined;
  /** The codes of the changes that it takes care of. Undefined if it does not apply the program. */
  readonly settles?: readonly string[];
  /** The files that the cluster must match, unless the plan shows the user what will be undone. */
  readonly hotfixesAgainst?: "cluster file" | "earlier files";
  /** Set if it takes as long as the roles need to hand over their work. */
  readonly isRolling?: boolean;
  readonly task: Task;
  /** What the user can do after it has ended well, and after it has stopped halfway. */
  readonly afterwards: readonly string[];
  readonly wayBack: readonly string[];
  /** The way back if it has ended, and rows are missing. */
  readonly afterLoss?: readonly string[];
}

/** What an option leads to. `why` says why the cluster needs no procedure. */
export type Decision =
  | { readonly kind: "run"; readonly procedure: Procedure }
  | { readonly kind: "refuse"; readonly refusal: Refusal }
  | { readonly kind: "skip"; readonly why: string };

export function toRun(procedure: Procedure): Decision {
  return { kind: "run", procedure };
}

export function toRefuse(refusal: Refusal): Decision {
  return { kind: "refuse", refusal };
}

const changedStores: Refusal = {
  code: "data-left-behind",
  reason:
    "the cluster file also changes a data store, which can't be combined with this option, even with `allow`",
  remedy: ["Make that change separately, with a plain `milvusc apply`."],
};

/** Returns the plan of a plain `apply`, without the changes and refusals that have these codes. */
export async function readSettledPlan(session: Session, codes: readonly string[]): Promise<Plan> {
  const { installed, plan: plain } = await readWholePlan(session);
  const plan = settlePlan(plain, installed.refusals, codes);

  // The job takes the stores from the program, so it would copy or restore the wrong ones.
  const leavesData = plan.difference.changes.some(
    ({ rank, allowed }) => rank === "data" && allowed !== undefined,
  );
  const isUnsafe = leavesData && codes.length > 0;
  return isUnsafe ? { ...plan, refusals: [changedStores] } : plan;
}

/** Returns when a copy was made, as in `2026-12-24T09:30:00Z (15 minutes ago)`. */
export function describeCopyTime({ environment }: Session, { time }: Copy): string {
  if (time === undefined) return "the upgrade";
  return `${time} (${ago(Date.parse(time) / 1000, { at: environment.machine.now() })})`;
}

/** Returns the command that runs `apply` on the same cluster with this option. */
export function applyCommand({ request }: Session, option: string): string {
  return adviseCommand(request.selection, "apply", option);
}
