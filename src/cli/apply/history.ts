/** Runs `milvusc history`. */
import type { Machine } from "../../base/host/machine.ts";
import type { User } from "../../base/host/user.ts";
import { renderHistory, renderJsonHistory } from "../../operate/apply/status/history.ts";
import { type Call, exitCodes } from "../command.ts";
import { inspectCluster } from "./inspect.ts";

/** Returns the exit code of `milvusc history`. */
export function showHistory(call: Call, machine: Machine, user: User): Promise<number> {
  return inspectCluster(call, { machine, user }, async ({ view, subject, records }, output) => {
    const { revisions } = await records.survey();
    const history = { cluster: view.cluster, target: view.target, subject, revisions };
    const isJson = call.value("format") === "json";
    call.host.writeOutput(
      isJson ? renderJsonHistory(history) : renderHistory(history, output.selection),
    );
    return exitCodes.success;
  });
}
