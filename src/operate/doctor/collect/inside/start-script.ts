/** Finds out whether the data check runs under Helm or the operator, where Milvus also starts without it. */

import { leadsToDataCheck, startFolders } from "../../../../ir/start-script.ts";
import { insideCommands } from "../../../cluster/commands.ts";
import type { Inside } from "../../../cluster/inside/fetch.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import { subject } from "../../../cluster/observations/skipped-checks.ts";
import { nameOf } from "../../../cluster/system.ts";

/**
 * Fills in `lacksDataCheck`. The check keeps a process next to Milvus. Neither the log nor the folder would tell: the
 * log is rotated, and a ConfigMap that is created later also appears in a running pod.
 */
export async function readStartScript({ exec, session }: Inside, milvus: Container): Promise<void> {
  if (![milvus.variables.PATH, ...milvus.command].some(leadsToDataCheck)) return;

  const processes = await exec(milvus, insideCommands.processes);
  if (processes.status === 0)
    milvus.lacksDataCheck = !processes.output.includes(`${startFolders.checked}/data-check.sh`);
  else session.note(subject("running-data-check", { member: nameOf(milvus) }), processes);
}
