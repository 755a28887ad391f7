/** Parts of the shell commands that `diff`, `build` and `upgrade` print for people to paste. */
import { pathWord, shellWord } from "../../base/text/shell.ts";

/** Lines for a shell. */
export type Commands = readonly string[];

/**
 * Prepares commands for pasting. They get a `set -e` subshell, because a terminal goes on after a pasted line fails.
 * Empty lines and comments are dropped, because an interactive zsh takes `#` for a command.
 */
export function untilFailure(lines: Commands): Commands {
  const commands = lines.filter((line) => !/^ *(?:#|$)/.test(line));
  return commands.length < 2 ? commands : ["(set -e", ...commands, ")"];
}

/** Shell code that prints a message and exits with an error, for use as in `test -f FILE || …`. */
export function refuse(message: string): string {
  return `{ echo ${shellWord(message)} >&2; exit 1; }`;
}

export function indented(commands: Commands): Commands {
  return commands.map((line) => line && `  ${line}`);
}

export type BuildFlags = Readonly<Record<string, readonly string[]>>;

/** The arguments of the `milvusc build` that replaces the old files. */
export interface Rebuild {
  readonly files: readonly string[];
  readonly options: BuildFlags;
  readonly out: string;
}

/** The path of a subfolder of the output folder, such as `dev/compose/`, without the final slash. */
export function folderIn({ out }: Rebuild, folder: string): string {
  return (out.replace(/\/*$/, "/") + folder).replace(/^\.\/(?=.)|(?<=.)\/$/gs, "");
}

/** Formats a `milvusc build` command. An option with several values is repeated. */
export function buildCommand(files: readonly string[], options: BuildFlags): string {
  const words = Object.entries(options).flatMap(([name, values]) =>
    values.flatMap((value) => [`--${name}`, pathWord(value)]),
  );
  return `milvusc build ${[...files.map(pathWord), ...words].join(" ")}`;
}
