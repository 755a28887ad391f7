/**
 * The `.env` of a project. With `include`, it is the one beside the including file, because only that one reaches the
 * application too. One beside the emitted file gives defaults to Milvus alone.
 */

import { appendLines } from "../../base/text/lines.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { envFileOf } from "../../catalog/compose-files.ts";
import { resolvedOf } from "../value.ts";
import { readVariables } from "./variables.ts";

/** Returns each `.env` that exists and gives variables to the emitted file. The last one wins. */
export function readEnvFiles(
  main: string,
  includer: string | undefined,
  read: (path: string) => string | undefined,
): readonly SourceFile[] {
  return [...new Set([envFileOf(main), envFileOf(main, includer)])].flatMap((name) => {
    const text = read(name);
    return text === undefined ? [] : { name, text };
  });
}

/** Returns the files as one, under the name of the file that wins. */
export function joinEnvFiles(files: readonly SourceFile[]): SourceFile | undefined {
  const last = files.at(-1);
  return last && { name: last.name, text: files.map(({ text }) => text).join("\n") };
}

/** Returns the value of a variable. Undefined if it is missing, or refers to a variable that the text lacks. */
export function valueIn(text: string | undefined, name: string): string | undefined {
  return resolvedOf(readVariables({ name: ".env", text: text ?? "" }).get(name)?.value);
}

/** Returns whether the text gives the variable a value. An empty one does not count, but a reference does. */
export function isSetIn(text: string | undefined, name: string): boolean {
  const variable = readVariables({ name: ".env", text: text ?? "" }).get(name);
  return variable !== undefined && resolvedOf(variable.value) !== "";
}

/** Returns the line for a variable in double quotes, which can hold any value. */
export function assignment(name: string, value: string): string {
  return `${name}="${value.replace(/["\\$]/g, "\\$&").replaceAll("\n", "\\n")}"`;
}

/** Returns the text with this value. It fills a line `NAME=` that a template has left, or else adds a line. */
export function withValue(text: string | undefined, name: string, value: string): string {
  const line = plainestAssignment(name, value);
  const filled = text?.replace(new RegExp(`^${name}=(?:""|'')?$`, "m"), () => line);
  return filled !== undefined && valueIn(filled, name) === value
    ? filled
    : appendLines(text ?? "", [line]);
}

function plainestAssignment(name: string, value: string): string {
  if (/^[\w.-]+$/.test(value)) return `${name}=${value}`;
  return /['\\\n]/.test(value) ? assignment(name, value) : `${name}='${value}'`;
}
