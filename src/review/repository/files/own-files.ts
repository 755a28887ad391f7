/**
 * Finds the programs that use a YAML file as "own values": the user's additions to the output, which a program names
 * with `values`. Such a file is a part of the program, and must not be taken for a deployment by itself.
 */

import { listEntries } from "../../../base/host/entries.ts";
import type { Files } from "../../../base/host/host.ts";
import { namedFiles } from "../../../compiler/bind/named-files.ts";
import { parse } from "../../../compiler/syntax/parse.ts";
import { contentOf, isInside } from "./sources.ts";

/** Returns a function that lists the programs that use a file, directly or through an import. */
export function usersOfOwnFiles(
  host: Files,
  programs: readonly string[],
): (file: string) => readonly string[] {
  const { paths, cwd } = host;
  const sources = programs.map((name) => ({ name, text: contentOf(host, name) ?? "" }));
  if (!sources.some(({ text }) => /\bvalues\b/.test(text))) return () => [];
  const uses = sources.map((source) => {
    const { imports, values } = namedFiles(parse(source).value);
    const absolute = ({ text }: { text: string }) => paths.resolve(cwd, source.name, "..", text);
    return { name: source.name, files: [...imports, ...values].map(absolute) };
  });
  return (file) => {
    const users = new Set([file]);
    for (const used of users)
      for (const { name, files } of uses)
        if (files.includes(paths.resolve(cwd, used))) users.add(name);
    return [...users].slice(1);
  };
}

/** The programs in the folder of a file, and in those above it up to the current one. */
export function programsAbove(host: Files, file: string): readonly string[] {
  const { paths, cwd } = host;
  const folder = paths.dirname(file);
  const absolute = paths.resolve(cwd, folder);
  const above =
    absolute !== cwd && isInside(host, absolute, cwd) ? programsAbove(host, folder) : [];
  const programs = listEntries(host, folder).filter(([name]) => name.endsWith(".mvs"));
  return [...programs.map(([name]) => paths.join(folder, name)), ...above];
}
