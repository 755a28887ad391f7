/** Prepares a run of `apply` that upgrade.sh or move.sh has started. */

import { editedReason } from "../../../targets/shared/stamp.ts";
import {
  contextOf,
  hideRollbackMarker,
  optionOf,
  selectOutput,
} from "../../operate/apply/procedures/launch.ts";
import type { Launch } from "../../operate/scripts/launch.ts";
import { type PlannedBuild, planBuild } from "../../review/guard/plan.ts";
import { type Call, retyped } from "../command.ts";

/** Returns the call with the options that the script stands for. */
export function withLaunch(call: Call, launch: Launch): Call {
  const [name = "", method = ""] = optionOf(launch).slice(2).split(" ");
  const context = contextOf(call.host, launch);
  const options = {
    [name]: method,
    yes: "",
    ...(context !== undefined && { context }),
    ...(launch.change.target === "compose" && { engine: "docker" }),
  };
  const whole = retyped(call, { options });
  const values = (option: string): readonly string[] =>
    (option === "target" && launch.change.targets) || whole.values(option);
  return { ...whole, values, host: hideRollbackMarker(call.host) };
}

/** `apply --rollback` can finish the rollback of a script, which has made the main file invalid. */
export function withoutRollbackMarker(call: Call): Call {
  return call.has("rollback") ? { ...call, host: hideRollbackMarker(call.host) } : call;
}

/** Returns the build of the script's cluster. With OVERWRITE=1, it may replace generated files that were edited. */
export async function planLaunch(planned: PlannedBuild, launch: Launch): Promise<PlannedBuild> {
  const refused = planned.plan.folders
    .flatMap(({ states }) => states)
    .filter(({ state }) => state === "refused");
  const isForced =
    planned.request.host.variable("OVERWRITE") === "1" &&
    refused.length > 0 &&
    refused.every(({ reason }) => reason === editedReason);

  const request = isForced ? { ...planned.request, isForced } : planned.request;
  const plan = isForced ? await planBuild(request) : planned.plan;
  return { ...planned, request, plan: selectOutput(plan, launch) };
}
