/** Tells, before any rule has run, whether a changed file may concern a deployment. */
import type { Host } from "../../base/host/host.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { FoundDeployment } from "../../view/find/found.ts";
import { projectsAround } from "../../view/other-projects.ts";
import { resolvedOf } from "../../view/value.ts";
import { objectsBeside } from "../lint/beside.ts";
import type { LintPlan } from "../lint/lint.ts";
import { contentOf } from "../repository/files/sources.ts";
import { isPlainName } from "./reach.ts";
import type { Scope } from "./scope.ts";
import { chartAbove } from "./unchecked.ts";

/**
 * Returns whether the deployment's reader has used a changed file, or its rules might. A change of an application or of
 * an overlay is found later, by `Scope.select`.
 */
export function mayBeAffected(
  found: FoundDeployment,
  scope: Scope,
  { load, templatesOf }: LintPlan,
  allSources: readonly SourceFile[],
): boolean {
  const { sources, base, view, reading, whole } = found;
  const [main] = sources;
  // A release that installs generated values is checked against further files.
  if (view === undefined || reading === undefined || whole?.emitted) return true;

  // The scope records which files these calls look for.
  templatesOf?.(base ?? main);
  const isCompose = view.target === "compose";
  if (isCompose && load) projectsAround(view, { reader: reading.reader, load });

  const mounted = (isCompose ? view.workloads : [])
    .flatMap(({ mounts }) => mounts.filter(({ kind }) => kind === "folder"))
    .flatMap(({ source }) => resolvedOf(source) ?? []);
  const beside = isCompose ? [] : objectsBeside(main, allSources).map(({ at }) => at.source);
  const read = [...sources, ...view.files.map(({ source }) => source), ...beside];
  return (
    scope.includes(
      main.name,
      [...read, ...(view.included ?? [])].map(({ name }) => name),
    ) || mounted.some((path) => scope.overlaps(view.root.at.source.name, path))
  );
}

/**
 * Leaves out the groups of Kubernetes objects if only Compose files and source code have changed. Reading a group is
 * otherwise the only way to learn which files it uses.
 */
export function withoutUnreachable(
  groups: readonly (readonly SourceFile[])[],
  { paths }: Scope,
  host: Host,
): readonly (readonly SourceFile[])[] {
  const hasObjects = (text: string): boolean => /^kind:/m.test(text);
  const isCompose = (path: string): boolean =>
    /compose[^\\/]*\.ya?ml$/.test(path) && /^services:/m.test(contentOf(host, path) ?? "services:");
  const names = paths.map((path) => host.paths.basename(path));
  const isFarFromKubernetes = paths.every(
    (path) =>
      isCompose(path) || (isPlainName(host.paths.basename(path)) && !chartAbove(path, host)),
  );
  if (!isFarFromKubernetes) return groups;

  const mayUse = ({ text }: SourceFile): boolean =>
    !hasObjects(text) ||
    /^kind: *["']?Kustomization/m.test(text) ||
    names.some((name) => text.includes(name));
  return groups.filter((group) => group.some(mayUse));
}
