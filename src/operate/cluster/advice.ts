/** Writes the commands that milvusc advises, so that they reach the same cluster. */

import { inContext } from "../../base/text/shell.ts";
import { type Command, commandText } from "./tools.ts";

/** Returns a command for the user to paste. */
export function printCommand(command: Command, context?: string): string {
  return commandText(command[0] === "sudo" ? command : inContext(command, context));
}
