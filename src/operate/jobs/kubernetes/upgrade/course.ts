/** What the stages of an upgrade share: the lock, and the progress that it stores. */

import type { UpgradeContext } from "../../../../review/changes/platform.ts";
import type { View } from "../../../../view/view.ts";
import { lockRefusal, throwIfRefused } from "../../../apply/locks.ts";
import { readOnKubernetes } from "../../../apply/procedures/kubernetes.ts";
import { procedureInNamespace } from "../../../cluster/procedures.ts";
import { Failure } from "../../../cluster/tools.ts";
import { isStoreClaim } from "../../../scripts/kubernetes/claims.ts";
import type { JobRun } from "../../job.ts";
import { openSite, type Site } from "../site.ts";
import { toSuffix, toVersion } from "./record.ts";

/** Returns the site of an upgrade from the version `from`. Its workloads are those of all versions. */
export async function openUpgradeSite(
  run: JobRun,
  { running, later }: UpgradeContext,
  from: string,
): Promise<Site> {
  const options = { suffix: toSuffix(from), otherViews: later };
  const { namespace } = openSite(run, running, options);
  // The cluster file has one version, and the other one may have other roles.
  const { roles } = await readOnKubernetes(run.session.built.view, namespace).readState();
  const references = roles.map(({ name }) => name.toLowerCase().replace(" ", "/"));
  return openSite(run, running, { ...options, roles: references });
}

/** Takes the lock. Throws if a job is unfinished, unless that is an upgrade from one of these versions. */
export async function lockUpgrade(
  site: Site,
  job: "upgrade" | "rolling upgrade",
  suffixes: readonly string[] = [site.suffix],
): Promise<void> {
  const { lock, namespace, run } = site;
  await lock.take({ name: job, finish: run.command, step: "checks" });
  const { unfinished, finish } = lock.data;
  if (unfinished && !suffixes.includes(unfinished))
    throw new Failure("another upgrade is unfinished", [`To finish it, run \`${finish}\`.`]);
  if (unfinished) return;

  // Somebody may have deleted the lock of a migration.
  const [workloads, claims] = await Promise.all([
    namespace.list("deployments,statefulsets"),
    namespace.list("persistentvolumeclaims"),
  ]);
  const traced = procedureInNamespace({ locks: [], workloads, claims }, namespace.instance);
  if (traced?.job === "move") throwIfRefused(lockRefusal(namespace.instance, traced, undefined));
}

export function isUnfinished({ lock }: Site): boolean {
  return Boolean(lock.data.unfinished);
}

export interface Progress {
  readonly step: string;
  /** What the user of a script does next. */
  readonly next: string;
  /** The script's verb that goes on, if that isn't the present command. */
  readonly verb?: string;
}

/** From here on, the lock stays until `finishUpgrade`, and keeps other jobs out. */
export function noteUnfinished(
  { lock, suffix, run }: Site,
  { step, next, verb }: Progress,
): Promise<void> {
  const finish = run.script && verb ? `${run.script} ${verb}` : run.command;
  return lock.update({ unfinished: suffix, step, next, finish });
}

export function finishUpgrade({ lock }: Site): Promise<void> {
  return lock.update({ unfinished: "" });
}

/** Tells the user of a script how to go on after a step that has ended well. */
export function adviseNext({ lock, run, suffix }: Site): void {
  const { unfinished, next } = lock.data;
  if (run.script !== undefined && unfinished === suffix && next) run.print(next);
}

/** Returns the path of a file in the folder `.milvus-VERSION`, which is next to the generated files. */
export function locateOldFile({ run, suffix }: Site, name: string): string {
  const { host, built } = run.session;
  return host.paths.resolve(host.cwd, built.folder, `.milvus-${toVersion(suffix)}`, name);
}

export function readOldFile(site: Site, name: string): string | undefined {
  const reading = site.run.session.host.read(locateOldFile(site, name));
  return reading.kind === "text" ? reading.text.replace(/\n+$/, "") : undefined;
}

/** Returns a test for the names of the stores' PVCs. */
export function matchClaims(view: View): (name: string) => boolean {
  return (name) => isStoreClaim(view, name);
}
