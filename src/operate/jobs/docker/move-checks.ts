/** Makes sure that a migration on Compose only writes to locations that contain nobody's data. */

import { isWithin } from "../../../base/text/posix-paths.ts";
import { shellWord } from "../../../base/text/shell.ts";
import { labelOf } from "../../cluster/docker/objects.ts";
import { Failure } from "../../cluster/tools.ts";
import {
  askHelper,
  eraseLocation,
  isFolder,
  listMounts,
  nameOf,
  type PlannedCopy,
  requireNoWriters,
} from "./locations.ts";
import { selectMoved } from "./move-note.ts";
import type { Site } from "./site.ts";

const findFile = `
[ ! /from -ef /to ] || fail "the old and new locations are the same folder."
files /to -name .speed -prune -o ! -type d ! -name .trial -print -quit`;

/** `earlier` are the copies that an earlier run of this job has begun. Only those may have files. */
export async function checkDestinations(
  site: Site,
  copies: readonly PlannedCopy[],
  earlier: readonly PlannedCopy[],
): Promise<void> {
  const filled: string[] = [];
  for (const { from, to } of selectMoved(copies)) {
    await requireNoWriters(site, from, site.services);
    await requireUnmounted(site, to);
    requireSeparate(from, to, copies);

    const hasFiles = (await askHelper(site, findFile, { from, to })) !== "";
    const isOwn = earlier.some((copy) => copy.from === from && copy.to === to);
    if (hasFiles && !isOwn) filled.push(to);
  }
  if (filled.length === 0) return;

  throw new Failure("nothing was changed, because a new location already contains files", [
    "If they are from an earlier migration, they are missing the newer rows.",
    "To DELETE them, run this and then try again:",
    ...filled.map((to) => `  ${isFolder(to) ? "sudo rm -r" : "docker volume rm"} ${shellWord(to)}`),
    "To start Milvus on those files instead, add `allow data-left-behind` to the cluster file and build again.",
  ]);
}

function requireSeparate(from: string, to: string, copies: readonly PlannedCopy[]): void {
  if (isWithin(to, from))
    throw new Failure(`the new location ${to} is inside the old location ${from}`);
  if (isWithin(from, to))
    throw new Failure(`the old location ${from} is inside the new location ${to}`);

  const inside = copies
    .flatMap((copy) => [copy.from, copy.to])
    .filter((other) => isWithin(other, to));
  if (inside.some((other) => other !== to))
    throw new Failure(`another data store's folder is inside ${to}`, [
      "Give each data store a separate folder.",
    ]);
  if (inside.length > 1) throw new Failure(`two data stores would use the same location, ${to}`);
}

async function requireUnmounted({ engine }: Site, to: string): Promise<void> {
  const users = (await engine.containers()).filter(
    (container) =>
      labelOf(container, "oneoff") === "False" &&
      listMounts(container).some(({ location }) => location === to),
  );
  if (users.length > 0)
    throw new Failure(
      `the new location ${to} may already contain the current data, because these containers use it: ` +
        users.map(nameOf).join(" "),
      ["If the data was already migrated, get the newer files from Git."],
    );
}

/** DELETES what an earlier run has copied. */
export async function eraseCopies(site: Site, copies: readonly PlannedCopy[]): Promise<void> {
  for (const { to } of selectMoved(copies)) {
    await requireUnmounted(site, to);
    await eraseLocation(site, to);
  }
}
