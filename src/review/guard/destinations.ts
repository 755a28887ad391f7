/**
 * Converts between `out` settings and paths. In a program, `target compose { out "deploy" }` names the output folder of
 * a cluster, relative to the program's file. That folder is the cluster's "destination".
 */

import type { Host } from "../../base/host/host.ts";
import { positionAt } from "../../base/text/lines.ts";
import type { Span } from "../../base/text/source.ts";
import type { Resolved } from "../../ir/origins.ts";
import { outOf } from "../../ir/target-settings.ts";
import type { TargetEntry } from "../changes/platform.ts";
import { targetEntries } from "../targets.ts";

/** Where the files of one cluster go, for one target. */
export interface Destination {
  readonly resolved: Resolved;
  readonly target: TargetEntry;
  /** The path from the current folder, as the user would give it to `--out`. */
  readonly folder: string;
  /** The position of the `out` setting. */
  readonly at: Span;
}

export function destinationsOf(host: Host, clusters: readonly Resolved[]): readonly Destination[] {
  return clusters.flatMap((resolved) =>
    targetEntries.flatMap((target) => {
      const out = outOf(resolved.deployment, target.name);
      if (out === undefined) return [];
      const at = resolved.origins.placeOf(["targets", target.name, "out"]);
      const folder = fromHere(host, folderNamed(host, at.source.name, out));
      return { resolved, target, folder, at };
    }),
  );
}

/**
 * The absolute path that `out` names. If the program is reached through a symbolic link, `..` goes up from its real
 * folder, so that every path to the program gives the same result.
 */
function folderNamed(host: Host, program: string, out: string): string {
  const { paths, cwd } = host;
  const named = paths.resolve(cwd, paths.dirname(program), out);
  if (!out.includes("..")) return named;
  const real = paths.resolve(realFolder(host, paths.dirname(program)), out);
  return isSameFolder(host, named, real) ? named : real;
}

/** The value of `out` that names `folder` in a program. */
export function outValue(host: Host, program: string, folder: string): string {
  const { paths, cwd } = host;
  const path = paths.resolve(cwd, folder);
  const plain = paths.relative(paths.resolve(cwd, paths.dirname(program)), path);
  const way = isSameFolder(host, folderNamed(host, program, plain), path)
    ? plain
    : paths.relative(realFolder(host, paths.dirname(program)), path);
  return way.replaceAll("\\", "/").replace(/^~/, "./~") || ".";
}

/** The setting that names `folder` in the program of this cluster: `out "deploy"`. */
export function outLine(host: Host, cluster: Resolved, folder: string): string {
  return `out ${JSON.stringify(outValue(host, fileOf(cluster), folder))}`;
}

/** The name of the program that declares the cluster. */
export function fileOf({ origins }: Resolved): string {
  return origins.placeOf([]).source.name;
}

/** A path as seen from the current folder. */
export function fromHere({ paths, cwd }: Host, path: string): string {
  return paths.relative(cwd, paths.resolve(cwd, path)) || ".";
}

/** The path without links, also if its last parts do not exist yet. */
export function realFolder(host: Host, folder: string): string {
  const { paths, cwd } = host;
  const path = paths.resolve(cwd, folder);
  const parent = paths.dirname(path);
  if (parent === path) return path;
  return host.realPath(path) ?? paths.join(realFolder(host, parent), paths.basename(path));
}

export function isSameFolder(host: Host, one: string, other: string): boolean {
  return realFolder(host, one) === realFolder(host, other);
}

/** Formats a position, such as `cluster.mvs:12:5`. */
export function placeText({ source, start }: Span): string {
  const { line, column } = positionAt(source, start);
  return `${source.name}:${line}:${column}`;
}
