/** Runs `milvusc status`. */
import type { Machine } from "../../base/host/machine.ts";
import type { User } from "../../base/host/user.ts";
import { renderJsonStatus, renderStatus } from "../../operate/apply/status/render.ts";
import { readStatus } from "../../operate/apply/status/status.ts";
import { type Call, exitCodes } from "../command.ts";
import { inspectCluster } from "./inspect.ts";

/** Returns the exit code of `milvusc status`. */
export function showStatus(call: Call, machine: Machine, user: User): Promise<number> {
  const isJson = call.value("format") === "json";
  return inspectCluster(
    call,
    { machine, user },
    async (cluster, output) => {
      const status = await readStatus(cluster);
      output.print(
        isJson ? renderJsonStatus(status) : renderStatus(status, output.selection, output.style),
      );
      return exitCodes.success;
    },
    async (selected, output) => (await import("./overview.ts")).showOverview(selected, output),
  );
}
