/**
 * What a migration stores about itself. The lock has these keys in addition to those of every job:
 *
 * - `target`: the ID of the new files.
 * - `final`: set once workloads have been replaced, so that Milvus can't start as it was.
 * - `statefulset`: the manifest of a StatefulSet that is being created again.
 * - `copied`: set once the PVCs have all data of a Compose project.
 *
 * The ConfigMap milvusc-moves-CLUSTER lists the IDs of finished migrations, and the file .move/context in the output
 * folder names the context of an unfinished one.
 */

import { readStamp } from "../../../../../targets/shared/stamp.ts";
import { Failure } from "../../../cluster/tools.ts";
import { cksum } from "../../cksum.ts";
import { Unsuited } from "../../runner.ts";
import { writeRecord } from "../changes.ts";
import { findObject, type Site } from "../site.ts";
import { listSpares, readSpareState } from "../spares.ts";
import { stoppedKey } from "../stopping.ts";
import { listWorkloads } from "../workloads.ts";

function locateNote({ run }: Site, name: string): string {
  const { host, built } = run.session;
  return host.paths.join(built.folder, ".move", name);
}

/** Throws if this checkout began a migration in another context, unless the user has chosen this one by name. */
export function requireSameContext(site: Site): void {
  const { host, environment } = site.run.session;
  const note = host.read(locateNote(site, "context"));
  if (note.kind !== "text" || environment.context !== undefined) return;

  const context = note.text.trim();
  if (context === (site.namespace.context ?? "")) return;
  const choice = site.run.script === undefined ? "--context NAME" : "CONTEXT=NAME";
  throw new Failure(`a migration was started in context "${context}"`, [
    `Choose the cluster with ${choice}.`,
  ]);
}

/** Throws if a migration is unfinished, but has no lock that says how far it got. */
export async function refuseUnlockedMove(site: Site): Promise<void> {
  const isStopped = (await listWorkloads(site)).some(
    ({ object: { metadata, spec } }) =>
      spec?.replicas === 0 && metadata.annotations?.[stoppedKey] === site.namespace.instance,
  );
  if (isStopped && (await listSpares(site)).length > 0)
    throw new Failure("an earlier migration is unfinished, and has no lock", [
      "Either milvusc 0.7 started it, or the lock was deleted. Nothing was changed.",
      "Finish that migration with a script from milvusc 0.18.",
    ]);
}

/** From here on, the lock stays until the migration is finished or abandoned. */
export async function beginDowntime(site: Site, step: string): Promise<void> {
  await site.lock.update({ step, unfinished: "yes", target: identifyNewFiles(site) });

  const { host } = site.run.session;
  const notes = { ".gitignore": "*", context: site.namespace.context ?? "" };
  for (const [name, text] of Object.entries(notes)) {
    const path = locateNote(site, name);
    host.rename(host.writeTemporary(path, `${text}\n`), path);
  }
}

/** Lets the lock go with this run. */
export async function closeMove(site: Site): Promise<void> {
  await site.lock.update({ unfinished: "", final: "", copied: "" });

  const { host } = site.run.session;
  const path = locateNote(site, "context");
  if (host.kindOf(path) === "file") host.removeFile(path);
}

/** Returns why Milvus can't start as it was before the migration. Undefined if it can. */
export async function findObstacleToBack(site: Site): Promise<string | undefined> {
  if (site.lock.data.final) return "the migration has already replaced workloads";

  for (const name of await listSpares(site, true))
    if ((await readSpareState(site, name)) === "only") return `PVC ${name} was already replaced`;
  return undefined;
}

export async function requireWayBack(site: Site): Promise<void> {
  const obstacle = await findObstacleToBack(site);
  if (obstacle !== undefined)
    throw new Unsuited(`can't go back, because ${obstacle}`, [
      "Finish the migration, then revert your change and migrate again.",
    ]);
}

function identifyFiles(texts: readonly string[]): string {
  const hashes = texts.flatMap((text) => readStamp(text)?.hash ?? []).sort();
  return String(cksum(hashes.map((hash) => `${hash}\n`).join("")));
}

function identifyNewFiles({ run }: Site): string {
  const files = run.session.built.files.filter(({ path }) => path.endsWith(".yaml"));
  return identifyFiles(files.map(({ text }) => text));
}

/** Returns the ID of the generated files that are in the output folder now. */
function identifyPresentFiles({ run }: Site): string {
  const { host, built } = run.session;
  const names =
    host.kindFollowingLinks(built.folder) === "directory" ? host.list(built.folder) : [];
  return identifyFiles(
    names.filter((name) => name.endsWith(".yaml")).flatMap((name) => built.read(name)?.text ?? []),
  );
}

export function hasNewFiles(site: Site): boolean {
  return identifyPresentFiles(site) === identifyNewFiles(site);
}

function nameHistory({ namespace }: Site): string {
  return `milvusc-moves-${namespace.instance}`;
}

async function readHistory(site: Site): Promise<readonly string[]> {
  const history = await findObject(site, `configmap/${nameHistory(site)}`);
  return history?.data?.finished?.match(/\S+/g) ?? [];
}

/** Throws if this migration is from an old checkout, and would undo a later one. */
export async function checkHistory(site: Site): Promise<void> {
  const target = identifyNewFiles(site);
  const finished = await readHistory(site);
  const latest = site.lock.data.target || finished.at(-1);
  const isOutdated =
    finished.includes(target) && latest !== target && latest !== identifyPresentFiles(site);

  if (isOutdated && site.run.session.host.variable("AGAIN") !== "1")
    throw new Unsuited("this migration was already done, and a later one followed it", [
      "Update this checkout. If you do want to undo the later migration, run the command with AGAIN=1 set.",
    ]);
}

export async function addToHistory(site: Site): Promise<void> {
  const finished = [...(await readHistory(site)), identifyNewFiles(site)];
  await writeRecord(site, nameHistory(site), { finished: ` ${finished.join(" ")}` });
}
