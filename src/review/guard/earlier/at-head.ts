/** Generates the files of a cluster as the last commit has it, for a checkout that has no earlier build. */

import { produce } from "../../../../targets/shared/produce.ts";
import { hasErrors } from "../../../base/diagnostics/diagnostic.ts";
import type { History } from "../../../base/host/git-history.ts";
import { type Load, normalizeSource, type SourceFile } from "../../../base/text/source.ts";
import { toolVersion } from "../../../base/version.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { compile, loadTargets } from "../../programs.ts";
import { sourceFrom } from "../../repository/files/folders.ts";
import { isInside, Sources } from "../../repository/files/sources.ts";
import { targetEntries } from "../../targets.ts";
import { realFolder } from "../destinations.ts";
import type { NewFiles } from "../file-states.ts";
import type { BuildRequest } from "../request.ts";
import type { TextsByName } from "./in-git.ts";

/** Returns the main file first. Undefined if the commit has the same files, or lacks the cluster for this target. */
export async function generateFromHead(
  request: BuildRequest,
  history: History,
  { resolved, target: name, main }: NewFiles,
): Promise<TextsByName | undefined> {
  const { host, program } = request;
  // A build into a folder outside the repository is a preview.
  if (!isInside(host, realFolder(host, main), history.top)) return undefined;

  const clusters = await compileHead(request, history, resolved.origins.placeOf([]).source);
  const declared = program.map(({ deployment }) => deployment.name);
  const gone = clusters.filter(({ deployment }) => !declared.includes(deployment.name));
  const isOnlyChange = gone.length === 1 && clusters.length === program.length;
  const old =
    clusters.find(({ deployment }) => deployment.name === resolved.deployment.name) ??
    (isOnlyChange ? gone[0] : undefined);
  const blocks = Object.keys(old?.deployment.targets ?? {});
  if (old === undefined || (blocks.length > 0 && !blocks.includes(name))) return undefined;

  const [target] = await loadTargets(targetEntries.filter((entry) => entry.name === name));
  if (target === undefined || hasErrors(target.supports(old))) return undefined;

  const sourceOf = (): string => sourceFrom(host, host.paths.dirname(main), resolved);
  const generated = produce(old, target, { toolVersion, sourceOf });
  return new Map(generated.map(({ path, text }) => [path, text]));
}

/** Returns no cluster if nothing was edited since the commit, or if its files have errors. */
async function compileHead(
  { host, root, sources: opened }: BuildRequest,
  history: History,
  file: SourceFile,
): Promise<readonly Resolved[]> {
  const path = opened.pathOf(file);
  if (path === undefined || !isInside(host, path, history.top) || history.read("HEAD", path) === "")
    return [];

  const sources = new Sources(host, root);
  let isEdited = false;
  // A file that Git doesn't have, such as one with passwords, serves both versions.
  const committed = (now: SourceFile): SourceFile => {
    const real = sources.pathOf(now) ?? "";
    const text = isInside(host, real, history.top) ? history.read("HEAD", real) : "";
    isEdited ||= text !== "" && text !== now.text;
    return text === "" ? now : normalizeSource({ name: now.name, text });
  };
  const files: Load = (name, from) => {
    const now = sources.load(name, from);
    return "name" in now ? committed(now) : now;
  };

  const { resolved, diagnostics } = await compile(sources.open([file.name]).map(committed), {
    files,
  });
  return isEdited && !hasErrors(diagnostics) ? resolved : [];
}
