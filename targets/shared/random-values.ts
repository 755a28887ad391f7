/** The shell commands with which a user generates secrets by hand. No emitted file has such a value. */

import { shellWord } from "../../src/base/text/shell.ts";

/**
 * Returns a command that prints a line `NAME=VALUE` for each name, unless the command `isSet` succeeds for `$name`.
 * Each value starts with a letter, so that YAML never takes it for a number.
 */
export function printRandomValues(names: readonly string[], isSet?: string): string {
  const line = 'openssl rand -hex 16 | sed "s/^/$name=m/"';
  return `for name in ${names.map(shellWord).join(" ")}; do ${isSet ? `${isSet} || ` : ""}${line}; done`;
}
