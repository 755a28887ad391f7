/** Reads what a tool has printed. */

import type * as z from "zod/mini";
import type { Ended } from "../../base/host/machine.ts";

export type Schema<T> = z.ZodMiniType<T>;

/** The lowest limit that a caller sets for the output of a command. */
export const usualBytes: number = 64 * 2 ** 20;

/** Returns the JSON object or array in the text, or undefined if it has none. */
export function parsed<T>(text: string): T | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? (value as T) : undefined;
  } catch {
    return undefined;
  }
}

/** Returns why a command has failed, as a clause. */
export function whyOf(program: string, { status, errors, output }: Ended): string {
  if (status === "missing") return `${program} isn't installed`;
  if (status === "late") return `${program} timed out`;
  if (status === "long") return `${program} printed more than ${usualBytes / 2 ** 20} MiB`;
  const [, verb, resource] = /cannot (\w+) resource "([^"]+)"/.exec(errors) ?? [];
  if (verb !== undefined) return `no permission to ${verb} ${resource}`;
  const line = (errors.trim() || output.trim()).split("\n").at(-1) ?? "";
  return line.slice(0, 300) || `${program} exited with code ${status}`;
}
