/** Which logs are read, and which first. Logs take most of the doctor's time, and only explain faults. */

import { collectors } from "../../../ir/data-check.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { limits } from "../../cluster/session.ts";
import { identityOf, type System } from "../../cluster/system.ts";
import type { LogChoice } from "../diagnosis.ts";
import { hasRestarted } from "../evidence/evidence.ts";
import { checksOf } from "../evidence/health.ts";
import { runsDataCheck } from "../logs.ts";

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

/** Returns the containers whose logs come before all questions: stores first, in half of the session's slots. */
export function selectFailing(containers: readonly Container[]): readonly Container[] {
  const isMilvus = (container: Container): boolean => identityOf(container).role === "milvus";
  return containers
    .filter(
      ({ state, health, restarts }) =>
        state !== "running" || (restarts > 0 && health !== "healthy"),
    )
    .sort((first, second) => Number(isMilvus(first)) - Number(isMilvus(second)))
    .slice(0, limits.atOnce / 2);
}
