/**
 * Pairs each new deployment of a folder with its old version, even if its files were moved or renamed. What is left
 * over was deleted, or is new. An item's `side` is its content: a compiled program, or YAML files (with `prefix`).
 */

import { isSame } from "../../../base/fields.ts";
import { resolvedOf } from "../../../view/value.ts";
import { unexplainedCode } from "../../changes/diagnostics.ts";
import { sideOf, type YamlFolder } from "../../changes/files/snapshot.ts";
import { type InventoryItem, inventoryOf } from "../deployments/inventory.ts";
import { readSide } from "../deployments/side.ts";
import { isInside } from "../files/sources.ts";
import type { Session, Versions } from "../session.ts";
import { compare } from "./compare.ts";
import { liveFile } from "./history.ts";
import { baseAmong, otherVersionOf } from "./variants.ts";

export interface MatchedVersions extends Versions {
  /** The clusters of the old program that another program has now. */
  readonly movedAway?: readonly string[];
}

export interface Matches {
  readonly pairs: readonly MatchedVersions[];
  /** Old deployments without a successor. */
  readonly gone: readonly InventoryItem[];
  /** New deployments without a predecessor. */
  readonly fresh: readonly InventoryItem[];
}

/** Pairs the YAML deployments that have not moved. */
export async function matchFiles(
  session: Session,
  old: readonly InventoryItem<YamlFolder>[],
  now: readonly InventoryItem<YamlFolder>[],
): Promise<Matches> {
  const pairs: MatchedVersions[] = [];
  const [gone, fresh] = [new Set(old), new Set(now)];
  const pair = (before: InventoryItem<YamlFolder>, after: InventoryItem<YamlFolder>) => {
    pairs.push(pairOf(before, after));
    gone.delete(before);
    fresh.delete(after);
  };
  // One file can have several Helm releases, so their names and namespaces must match too.
  for (const before of old) {
    const after = [...fresh].find(
      (item) =>
        item.inside === before.inside && isSame(releaseLocationOf(item), releaseLocationOf(before)),
    );
    if (after) pair(before, after);
  }
  // A new compose.yaml takes over from the docker-compose.yml beside it, even if that stays.
  for (const after of session.git ? [...fresh] : []) {
    if ((await liveFile(session.now.host, after.path)) !== after.path) continue;
    const hidden = await liveFile(session.old.host, after.path);
    const before = old.find(({ path }) => path === hidden);
    if (before) pair(before, after);
  }
  const { paths } = session.disk;
  for (const after of [...fresh]) {
    const before = await otherVersionOf(after, old, paths);
    if (before) pair(before, after);
  }
  for (const before of [...gone]) {
    const after = await otherVersionOf(before, now, paths);
    if (after) pair(before, after);
  }
  // A variant that has no data of its own can be deleted.
  for (const before of [...gone]) {
    const base = baseAmong(before, now, paths);
    const mayBeRenamed = [...fresh].some((item) => baseAmong(item, now, paths) === base);
    if (base && !mayBeRenamed && (await keepsData(session, pairOf(before, base))))
      pair(before, base);
  }
  // The search can miss very short Helm values. If it found one version of the file, the other is read as well.
  for (const item of session.git ? [...gone, ...fresh] : []) {
    const versions = await withShortValues(session, item, gone.has(item));
    if (versions === undefined) continue;
    pairs.push(versions);
    gone.delete(item);
    fresh.delete(item);
  }
  return { pairs, gone: [...gone], fresh: [...fresh] };
}

function releaseLocationOf({ side }: InventoryItem<YamlFolder>): unknown {
  return side.found?.release?.installation?.place;
}

async function withShortValues(
  session: Session,
  { path, side }: InventoryItem<YamlFolder>,
  isOld: boolean,
): Promise<MatchedVersions | undefined> {
  const other = isOld ? session.now : session.old;
  const isValues = side.found?.view?.chart !== undefined && side.found.release === undefined;
  if (!isValues || other.host.kindOf(path) !== "file") return undefined;
  const short = await readSide(session, other, [path]);
  if (!("prefix" in short)) return undefined;
  return isOld
    ? { before: side, after: short, name: path }
    : { before: short, after: side, name: path };
}

function folderOf({ inside, side }: InventoryItem): string {
  const isOutput = "prefix" in side && side.found === undefined;
  return isOutput ? inside : inside.replace(/[\\/]?[^\\/]*$/, "");
}

function pairOf(before: InventoryItem, after: InventoryItem): MatchedVersions {
  const isMoved = folderOf(before) !== folderOf(after);
  return { before: before.side, after: after.side, name: after.path, isMoved };
}

/**
 * Finds the successors of deployments whose files were moved, renamed, or imported into a program. `outside` lists
 * those that have disappeared or appeared in the rest of the repository.
 */
export async function matchMoved(
  session: Session,
  matches: Matches,
  outside: () => Promise<Omit<Matches, "pairs">>,
): Promise<Matches> {
  if (matches.gone.length + matches.fresh.length === 0) return matches;
  const others = await outside();
  const pairs = [...matches.pairs];
  const gone = new Set([...matches.gone, ...others.gone]);
  const fresh = new Set([...matches.fresh, ...others.fresh]);
  const match = async (
    fits: (before: InventoryItem, after: InventoryItem) => boolean | Promise<boolean>,
  ) => {
    for (const before of gone)
      for (const after of fresh) {
        if (others.gone.includes(before) && others.fresh.includes(after)) continue;
        if (!(await fits(before, after))) continue;
        pairs.push(pairOf(before, after));
        gone.delete(before);
        fresh.delete(after);
        break;
      }
  };
  await match(hasSameText);
  await match((before, after) => before.inside === after.inside);
  await match((before, after) => keepsData(session, pairOf(before, after)));
  // After an import, the program may be there for some time before the old file is deleted.
  for (const before of matches.gone.filter((item) => gone.has(item)))
    for (const { after, name } of matches.pairs) {
      const pair = pairOf(before, { path: name, inside: before.inside, side: after });
      const isBeside = !("prefix" in after) || after.prefix === prefixOf(before);
      if (!isBeside || !(await keepsData(session, pair, { needsPlace: true }))) continue;
      pairs.push(pair);
      gone.delete(before);
      break;
    }
  // The remaining deployments put data at risk, paired or not. If they are paired, the report can say how.
  await match((before, after) => folderOf(before) === folderOf(after));
  await match((before, after) => baseNameOf(before) === baseNameOf(after));
  const [lastGone, lastFresh] = [matches.gone, matches.fresh].map((all) =>
    all.filter((item) => gone.has(item) || fresh.has(item)),
  ) as [InventoryItem[], InventoryItem[]];
  if (lastGone.length !== 1 || lastFresh.length !== 1)
    return { pairs, gone: lastGone, fresh: lastFresh };
  return {
    pairs: [...pairs, pairOf(lastGone[0] as InventoryItem, lastFresh[0] as InventoryItem)],
    gone: [],
    fresh: [],
  };
}

function prefixOf({ side }: InventoryItem): string | undefined {
  return "prefix" in side ? side.prefix : undefined;
}

function baseNameOf({ path }: InventoryItem): string | undefined {
  return path.split(/[\\/]/).at(-1);
}

function hasSameText({ side: before }: InventoryItem, { side: after }: InventoryItem): boolean {
  if (!("prefix" in before && "prefix" in after)) return false;
  const contentOf = ({ files, found }: YamlFolder) => [
    files.map(({ text }) => text),
    found?.release?.installation?.place,
  ];
  return isSame(contentOf(before), contentOf(after));
}

/**
 * Tells whether the new side keeps all data of the old one. With `needsPlace`, the old files must also name their
 * Compose project or Helm release, because the values of two releases can look alike.
 */
async function keepsData(
  session: Session,
  pair: MatchedVersions,
  { needsPlace = false } = {},
): Promise<boolean> {
  const { value: differences } = await compare(session, pair);
  const continued = differences.filter(({ before }) => before !== undefined);
  for (const { before, after, rank, changes } of continued) {
    // In the same place, an edit with an unknown effect is reported as such, and not as a removal.
    const risks = changes.filter((change) => change.rank === "data");
    const isOnlyUnknown = risks.length > 0 && risks.every(({ code }) => code === unexplainedCode);
    const losesData = rank === "data" && !(needsPlace && isOnlyUnknown);
    if (before === undefined || after === undefined || losesData) return false;

    const place = Object.values((await sideOf(before)).value?.place ?? { unknown: undefined });
    if (needsPlace && place.some((name) => resolvedOf(name) === undefined)) return false;
  }
  return continued.length > 0;
}

/** Lists the deployments that have disappeared or appeared outside `folder`. They may have moved in or out. */
export async function unmatchedOutside(
  session: Session,
  top: string,
  folder: string,
): Promise<Omit<Matches, "pairs">> {
  const { disk, old, now } = session;
  const { paths, cwd } = disk;
  const isOutside = (path: string) =>
    !isInside(disk, paths.resolve(cwd, path), paths.resolve(cwd, folder));
  if (!isOutside(top)) return { gone: [], fresh: [] };
  const onlyIn = async (origin: typeof old, other: typeof old): Promise<InventoryItem[]> => {
    const { programs, files } = await inventoryOf(session, origin, top);
    return [...programs, ...files].flatMap(({ path, side }) => {
      if ("errors" in side || !isOutside(path) || other.host.kindOf(path) !== "nothing") return [];
      const inside = paths.relative(paths.resolve(cwd, folder), paths.resolve(cwd, path));
      return { path, inside, side };
    });
  };
  return { gone: await onlyIn(old, now), fresh: await onlyIn(now, old) };
}
