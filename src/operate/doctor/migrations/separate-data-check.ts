/**
 * Reads observations of a cluster that runs the output of milvusc 0.3 or earlier. There, the data check has a container
 * of its own, and its log lines don't have the prefix by which evidence/data-check.ts finds them.
 */

import { isUnwell, type Member, type System } from "../../cluster/system.ts";

export function findFailedCheckContainer({ members }: System): Member | undefined {
  return members.find(
    (member) => isUnwell(member) && (member.pod?.container ?? member.service) === "data-check",
  );
}
