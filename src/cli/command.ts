/** Types and shared options of commands. Argument parsing, help and completion all read the same `Command` objects. */

import { environments } from "../../grammar/vocabulary.ts";
import type { Verdict } from "../base/diagnostics/verdict.ts";
import { type Host, UsageError } from "../base/host/host.ts";
import type { Workspace } from "../operate/cluster/deployment.ts";

export { UsageError };

/** What shell completion suggests for an option value or operand. An array also restricts the valid values. */
export type Choices = "files" | "folders" | "targets" | "topics" | readonly string[];

export interface Option {
  /** Without the dashes. */
  readonly name: string;
  /** The value's placeholder in help texts, such as `DIR`. Undefined for a flag. */
  readonly value?: string;
  /** May be repeated. */
  readonly many?: true;
  /** One value may list several choices, separated by commas. */
  readonly isList?: true;
  readonly choices?: Choices;
  /** Other words for some of the choices. */
  readonly aliases?: ReadonlyMap<string, string>;
  readonly summary: string;
}

/** The letter that stands for an option, in each command that has it. */
export const shortOptions: Readonly<Record<string, string>> = {
  follow: "f",
  out: "o",
  target: "t",
};

export interface Command {
  readonly name: string;
  readonly summary: string;
  /** The usage lines, without the leading `milvusc NAME`. */
  readonly usage: readonly string[];
  /** Paragraphs of the help text. */
  readonly about: readonly string[];
  readonly operands: {
    readonly least: number;
    readonly most: number;
    readonly choices: Choices;
    /** The name of the operand in the error "missing …". */
    readonly what: string;
  };
  readonly options: readonly Option[];
  /** Maps the description of each example to its command line. */
  readonly examples: Readonly<Record<string, string>>;
  /** Returns the exit code. */
  readonly run: (call: Call) => Promise<number> | number;
}

export interface Call {
  readonly host: Host;
  readonly operands: readonly string[];
  has(option: string): boolean;
  /** The last value, if the option is repeated. */
  value(option: string): string | undefined;
  values(option: string): readonly string[];
}

/** The call as if the user had typed these operands, or these options. */
export function retyped(
  call: Call,
  { operands = call.operands, options = {}, omitted = [] }: Retyped,
): Call {
  const values = (name: string) => {
    if (omitted.includes(name)) return [];

    const value = options[name];
    return value === undefined ? call.values(name) : [value];
  };
  return {
    host: call.host,
    operands,
    has: (name) => values(name).length > 0,
    value: (name) => values(name).at(-1),
    values,
  };
}

interface Retyped {
  readonly omitted?: readonly string[];
  readonly operands?: readonly string[];
  readonly options?: Readonly<Record<string, string>>;
}

/** Returns the host with the folder of `--root`. */
export function workspaceOf(call: Call): Workspace {
  return { host: call.host, root: call.value("root") };
}

/** Whether pre-commit runs this command. */
export function isInHook(host: Host): boolean {
  return host.variable("PRE_COMMIT") === "1";
}

export const rootOption: Option = {
  name: "root",
  value: "DIR",
  choices: "folders",
  summary:
    "only allow imports and `out` inside this folder (default: the current folder, or the file's folder if " +
    "the file is outside it)",
};
export const trackedOption: Option = {
  name: "tracked",
  summary: "ignore files that Git doesn't track, unless you pass them explicitly",
};
export const environmentOption: Option = {
  name: "as",
  value: "ENVIRONMENT",
  choices: environments,
  summary: "check as if `environment` were set to this: development, test or production",
};

export function scriptOption(summary: string): Option {
  return { name: "script", value: "FILE", choices: "files", summary };
}

export function targetOption(summary: string): Option {
  return { name: "target", value: "NAME", choices: "targets", summary };
}

export function targetsOption(summary: string): Option {
  return { ...targetOption(summary), many: true };
}

/** The first format is the default. */
export function formatOption(formats: readonly string[]): Option {
  const summary = `output format: ${formats.join(", ")} (default: ${formats[0]})`;
  return { name: "format", value: "FORMAT", choices: formats, summary };
}

export const exitCodes = { success: 0, errors: 1, usage: 2, bug: 70 } as const;

/** Returns the exit code for the verdict of any command. */
export function exitCodeOf({ outcome }: Pick<Verdict, "outcome">): number {
  return { passed: exitCodes.success, failed: exitCodes.errors, undecided: exitCodes.usage }[
    outcome
  ];
}
