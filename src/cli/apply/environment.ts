/** Reads from the command line how Docker, kubectl and Helm are to be run. */
import type { Environment } from "../../operate/cluster/tools.ts";
import type { Call } from "../command.ts";
import { checkOptions } from "./options.ts";
import type { Output } from "./output.ts";

export type Computer = Pick<Environment, "machine" | "user">;

/** The exit code with which a shell reports a program that Ctrl-C has ended. */
export const interruptedCode = 130;

/** Throws a `UsageError` for an invalid option. The context is that of `--context`, and not yet the cluster file's. */
export function readEnvironment(call: Call, computer: Computer, output: Output): Environment {
  return {
    ...computer,
    seconds: checkOptions(call),
    context: call.value("context"),
    prunes: !call.has("no-prune"),
    takeOver: call.host.variable("TAKE_OVER"),
    onOutput: (line) => output.activity(line),
    onWarning: (text) => output.error(`warning: ${text}\n`),
  };
}
