/** Which logs an `apply` without changes reads. Logs take most of the doctor's time, and only explain faults. */

import { collectors } from "../../../compiler/model/data-check.ts";
import { hasRestarted } from "../evidence/evidence.ts";
import { checksOf } from "../evidence/health.ts";
import { runsDataCheck } from "../logs.ts";
import type { Container } from "../observations.ts";
import { identityOf, type System } from "../system.ts";

/** `needed` leaves most logs unread while all else is well. */
export type LogChoice = "all" | "needed";

/**
 * Returns the containers whose logs are read in any case, and the others. Milvus serves on while its stores disagree,
 * and only the data check says so, in the log of the role that collects garbage.
 */
export function splitLogs(
  containers: readonly Container[],
  choice: LogChoice,
): { readonly always: readonly Container[]; readonly onDoubt: readonly Container[] } {
  const isNeeded = (container: Container): boolean =>
    runsDataCheck(container) && collectors.includes(identityOf(container).component);
  const always = choice === "all" ? containers : containers.filter(isNeeded);
  return { always, onDoubt: containers.filter((container) => !always.includes(container)) };
}

/** Returns whether a check has not passed, or a container is not ready or has restarted lately. */
export function givesDoubt(system: System): boolean {
  return (
    checksOf(system).some(({ outcome }) => outcome !== "passed") ||
    system.members.some((member) => member.condition !== "ready" || hasRestarted(member, system))
  );
}
