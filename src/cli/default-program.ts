/** The program that a command takes if the user names none. */
import type { Host } from "../base/host/host.ts";
import { pathWord } from "../base/text/shell.ts";
import { type Call, retyped, UsageError } from "./command.ts";

export const defaultName = "cluster.mvs";

/** cluster.mvs if the folder has it, or else all its programs. */
export function defaultPrograms(host: Host, folder = "."): readonly string[] {
  const isFile = (name: string) =>
    host.kindFollowingLinks(host.paths.join(folder, name)) === "file";
  const names = isFile(defaultName)
    ? [defaultName]
    : host.list(folder).filter((name) => name.endsWith(".mvs") && isFile(name));
  return names.map((name) => host.paths.join(folder, name));
}

export function withDefaultProgram(call: Call): Call {
  if (call.operands.length > 0) return call;
  const programs = defaultPrograms(call.host);
  if (programs.length === 1) return retyped(call, { operands: programs });
  if (programs.length === 0)
    throw new UsageError(
      "missing FILE: this folder has no .mvs file",
      `Name a program, or create ${defaultName} with \`milvusc init\`.`,
    );
  throw new UsageError(
    `missing FILE: this folder has several programs, and no ${defaultName}`,
    `Name one of them: ${programs.map(pathWord).join(", ")}.`,
  );
}
