/** Compares the disks of MinIO's members. It reads only the names of folders, because a read heals its object. */

import { counted } from "../../../../base/text/lists.ts";
import { isLikeMinio } from "../../../../catalog/products.ts";
import { healFiles, isOneErasureSet } from "../../../../catalog/stores/healing.ts";
import { parityOf } from "../../../../catalog/stores/object-stores.ts";
import { expandRanges } from "../../../../view/cluster/commands.ts";
import { filled, insideCommands } from "../../../cluster/commands.ts";
import type { Inside } from "../../../cluster/inside/fetch.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import { skipped, subject } from "../../../cluster/observations/skipped-checks.ts";
import { limits } from "../../../cluster/session.ts";
import { identityOf, nameOf } from "../../../cluster/system.ts";
import { healsItself } from "../../evidence/healing.ts";

interface Listing {
  readonly member: Container;
  /** In descending order, so that the newest segments of a folder come first. */
  readonly objects: ReadonlySet<string>;
  readonly isWhole: boolean;
}

/** So many paths fit into one command line, also on Windows. */
const mostRechecked = 100;

/** Fills in `healStatus` of a member with `heal on`. */
export async function readHealStatus({ exec, session }: Inside, member: Container): Promise<void> {
  if (!healsItself(member)) return;

  const ended = await exec(member, filled(insideCommands.read, [healFiles.status]));
  session.note(subject("healing-progress", { member: nameOf(member) }), ended);
  if (ended.status === 0) member.healStatus = ended.output.trim();
}

/** Fills in `parts` of the members of each store that has several. */
export async function compareDisks(inside: Inside): Promise<void> {
  const members = inside.running.filter(
    (container) => isLikeMinio(identityOf(container).product) && drivesOf(container).length > 1,
  );
  for (const store of Map.groupBy(members, (member) => drivesOf(member).join()).values()) {
    const why = await compareStore(inside, store);
    if (why !== undefined) inside.session.gaps.push(skipped(subject("object-parts"), why));
  }
}

/** Returns the URLs of all drives of a member's store. */
function drivesOf({ command, variables }: Container): readonly string[] {
  const words = [...command, variables.MINIO_VOLUMES].join(" ");
  return (words.match(/https?:\/\/[^\s/]+\/[^\s"']+/g) ?? []).flatMap(expandRanges);
}

/** Returns why the comparison is incomplete, if it is. */
async function compareStore(
  inside: Inside,
  members: readonly Container[],
): Promise<string | undefined> {
  const layout = members[0] && layoutOf(members[0]);
  if (layout === undefined)
    return "milvusc can only compare a single erasure set with one drive per server";

  const { path, count } = layout;
  const seconds = Math.floor(inside.session.secondsLeft() / 2 / Math.ceil(count / limits.atOnce));
  if (seconds < 1) return "the checks ran out of time";

  const answers = await Promise.all(
    members.map((member) => listDisk(inside, member, path, seconds)),
  );
  const listings = answers.flatMap((listing) => listing ?? []);
  const unlisted = `milvusc could list only ${listings.length} of ${count} disks`;
  // With fewer parts than a read needs, an object was deleted while those members were away.
  const leastParts = count - parityOf(count);
  if (listings.length <= leastParts) return unlisted;

  const objects = selectComparable(listings).filter(
    (object) => countParts(object, listings) >= leastParts,
  );
  const suspects = objects.filter((object) => countParts(object, listings) < listings.length);
  const incomplete = await recheck(inside, listings, suspects, { path, leastParts });
  if (incomplete === undefined) {
    const share = `${suspects.length} of ${counted(objects.length, "compared object")}`;
    return `the disks differed in ${share}, but a second pass couldn't confirm that`;
  }

  for (const { member, objects: own } of listings)
    member.parts = {
      compared: objects.length,
      lacking: incomplete.filter((object) => !own.has(object)).length,
    };

  if (listings.length < count) return unlisted;
  return listings.every(({ isWhole }) => isWhole)
    ? undefined
    : `milvusc reached its limit after comparing ${counted(objects.length, "object")}`;
}

/** Returns the folder and the number of the drives, if each member must have a part of each object. */
function layoutOf(member: Container): { path: string; count: number } | undefined {
  const drives = drivesOf(member);
  const [path, ...otherPaths] = new Set(drives.map((drive) => drive.replace(/^\w+:\/\/[^/]+/, "")));
  const pools = [...member.command, member.variables.MINIO_VOLUMES].join(" ").match(/\{\d+\.\.\./g);

  const isOneSet =
    (pools ?? []).length <= 1 && isOneErasureSet(drives.length, Object.keys(member.variables));
  return path && otherPaths.length === 0 && isOneSet ? { path, count: drives.length } : undefined;
}

/** Each object is a folder with the file `xl.meta`. */
async function listDisk(
  { exec }: Inside,
  member: Container,
  path: string,
  seconds: number,
): Promise<Listing | undefined> {
  const command = filled(insideCommands.listObjects, [path, seconds]);
  const { status, output } = await exec(member, command, { seconds: 2 * seconds });
  if (status !== 0 || !output.startsWith(".:\n")) return undefined;

  const objects = output
    .split("\n\n")
    .filter((folder) => /^xl\.meta$/m.test(folder))
    .map((folder) => folder.slice("./".length, folder.indexOf(":\n")));
  // `ls` ends with 1 if a folder has vanished meanwhile.
  return { member, objects: new Set(objects), isWhole: /^status [01]\n$/m.test(output.slice(-10)) };
}

/** Returns the objects of all listings, up to where the shortest was cut off. */
function selectComparable(listings: readonly Listing[]): readonly string[] {
  const toSortKey = (object: string): string => object.replaceAll("/", "\0");
  const ends = listings.filter(({ isWhole }) => !isWhole).map(({ objects }) => [...objects].at(-1));

  return [...new Set(listings.flatMap(({ objects }) => [...objects]))].filter((object) =>
    ends.every((end) => end !== undefined && toSortKey(object) >= toSortKey(end)),
  );
}

function countParts(object: string, disks: readonly Pick<Listing, "objects">[]): number {
  return disks.filter(({ objects }) => objects.has(object)).length;
}

/**
 * Returns the suspects without those that were only being written or deleted while the disks were listed.
 * Undefined if that cannot be told.
 */
async function recheck(
  { exec }: Inside,
  listings: readonly Listing[],
  suspects: readonly string[],
  { path, leastParts }: { readonly path: string; readonly leastParts: number },
): Promise<readonly string[] | undefined> {
  if (suspects.length === 0) return [];

  const fileOf = (object: string): string => `${path}/${object}/xl.meta`;
  const [sample, rest] = [suspects.slice(0, mostRechecked), suspects.slice(mostRechecked)];
  const command = filled(insideCommands.list, [sample.map(fileOf)]);
  const answers = await Promise.all(listings.map(({ member }) => exec(member, command)));
  if (!answers.every(({ status, errors }) => status === 0 || errors.includes("No such file")))
    return undefined;

  const disks = answers.map(({ output }) => ({ objects: new Set(output.split("\n")) }));
  const confirmed = sample.filter((object) => {
    const parts = countParts(fileOf(object), disks);
    return parts >= leastParts && parts < disks.length;
  });
  return confirmed.length === 0 && rest.length > 0 ? undefined : [...confirmed, ...rest];
}
