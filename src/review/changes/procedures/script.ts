/** Writes the script of an import, which a person reads and then runs with `sh`, and stamps all scripts. */
import { wrap } from "../../../base/diagnostics/render/style.ts";
import { contentHash } from "../../../base/text/hash.ts";
import { pathWord, shellWord } from "../../../base/text/shell.ts";
import { type Commands, indented, refuse } from "../shell.ts";

/** One function of the script. It runs in a subshell, so its folder and its variables are its own. */
export interface ScriptPart {
  readonly name: string;
  /** What the function does, in sentences for the script's header. Indented lines are a list. */
  readonly summary: readonly string[];
  /** The body of the function, with its comments. */
  readonly commands: Commands;
}

export interface Script {
  /** The functions that the script runs, in this order. */
  readonly parts: readonly ScriptPart[];
  /** The function that runs instead of `parts` if the script gets the argument `back`. */
  readonly back?: ScriptPart;
  /** Set if the parts call the library that locks a Compose project. The script then also takes `check`. */
  readonly isLocked?: boolean;
}

export interface ScriptPlace {
  readonly fileName: string;
  /** The folder in which the commands run, relative to that of the script. Empty if it is the same. */
  readonly folder: string;
}

/**
 * The line with the script's hash. It differs from the header of emitted files, or else `build` would delete the script
 * as a file that it no longer emits.
 */
const stampLine = /^# milvusc:script (\S+)\n/m;

/** The first commands of a script. A directive before them holds for the whole file. */
const strictMode: Commands = [
  "# shellcheck disable=SC2030,SC2031 # A function in parentheses has its own variables.",
  "set -eu",
  "# shellcheck disable=SC3040 # Without this, bash ignores `set -e` inside $(...).",
  `[ -z "\${BASH_VERSION:-}" ] || set -o posix`,
];

/** The header, a function for each part, and `main`. */
export function renderJob(script: Script, { fileName, folder }: ScriptPlace): string {
  const { parts, back } = script;
  // A part with the lock gets braces, because the trap that releases the lock needs its variables.
  const [opening, closing] = script.isLocked ? ["{", "}"] : ["(", ")"];
  const functions = [...parts, ...(back ? [back] : [])].map(({ name, commands }) => [
    `${name}() ${opening}`,
    ...indented(commands),
    closing,
  ]);

  const paragraphs = [
    headerOf(script, fileName).flatMap(commentLines),
    strictMode,
    ...functions,
    ["main() {", ...indented(mainCommands(script, folder)), "}"],
  ];
  return paragraphs.map((lines) => lines.join("\n")).join("\n\n");
}

function headerOf(script: Script, fileName: string): readonly string[] {
  const { parts, back } = script;
  const run = `sh ${pathWord(fileName)}`;
  return [
    ...parts.flatMap(({ summary }) => [...summary, ""]),
    ...(script.isLocked ? [`To only run the checks and estimate the downtime: ${run} check`] : []),
    `Run it with: ${run}`,
    "The script stops at the first command that fails. Fix the problem, and run it again.",
    ...(back ? ["", `To roll back: ${run} back`, ...back.summary] : []),
  ];
}

function mainCommands(script: Script, folder: string): Commands {
  const { parts, back } = script;
  const names = parts.map(({ name }) => name);
  const enter = `CDPATH='' cd -P -- "$(dirname -- "$0")"${folder === "" ? "" : `/${shellWord(folder)}`}`;
  if (back && script.isLocked) return [enter, `run_job "$*" ${back.name} ${names.join(" ")}`];

  return [
    enter,
    `trap '[ $? = 0 ] || echo "The script has stopped before its end." >&2' EXIT`,
    'case "$*" in',
    '  "")',
    `    command -v milvusc >/dev/null || ${refuse("This script needs milvusc on the PATH.")}`,
    ...names.map((name) => `    ${name}`),
    "    ;;",
    ...(back ? [`  back) ${back.name} ;;`] : []),
    `  *) echo "Usage: sh $0${back ? " [back]" : ""}" >&2; exit 2 ;;`,
    "esac",
  ];
}

/** Adds the first lines of a script. They have a hash, by which `reasonToKeep` notices an edit. */
export function stampedScript(body: string): string {
  const start =
    "#!/bin/sh\n# Written by milvusc, which replaces this file only if nobody has edited it.\n";
  return `${start}# milvusc:script ${contentHash(`${start}#\n${body}`)}\n#\n${body}`;
}

/**
 * Wraps a sentence as a shell comment. Control characters are replaced, because a line break in a name would end the
 * comment, and the shell would run the rest.
 */
export function commentLines(sentence: string): readonly string[] {
  const text = sentence.replace(/\p{Cc}/gu, "\ufffd");
  const lines = text === "" || text.startsWith(" ") ? [text] : wrap(text, 110);
  return lines.map((line) => `# ${line}`.trimEnd());
}

/** Why a file with this text must not be replaced by a script. Undefined if it may be. */
export function reasonToKeep(text: string): string | undefined {
  const plain = text.replaceAll("\r\n", "\n");
  const hash = stampLine.exec(plain)?.[1];
  if (hash === undefined) return "it was not written by --script";
  const isEdited = contentHash(plain.replace(stampLine, "")) !== hash;
  return isEdited ? "it was edited after milvusc wrote it" : undefined;
}
