/** Decides from which folder each side of `diff` counts its relative data folders. */

import type { GitHost } from "../../base/host/git.ts";
import type { Files } from "../../base/host/host.ts";
import type { Resolved } from "../../ir/origins.ts";
import { outOf } from "../../ir/target-settings.ts";
import type { OutputPlacement } from "../../review/changes/files/versions.ts";
import { destinationsOf, fileOf, fromHere } from "../../review/guard/destinations.ts";
import { folderWith } from "../../review/repository/files/folders.ts";
import { anchorDataFolders } from "../../review/repository/pairs/compare.ts";
import type { OutputLocations } from "../../review/repository/session.ts";
import { type Call, retyped } from "../command.ts";
import { namedTargets } from "../compiler.ts";
import { homesOf } from "./homes.ts";

type Program = readonly Resolved[];

interface Home {
  readonly resolved: Resolved;
  readonly target: string;
  readonly folder: string | undefined;
}

/** Where `build` puts the files of two programs. */
export async function locatePrograms(
  call: Call,
  git: GitHost | undefined,
  before: Program,
  after: Program,
): Promise<OutputLocations> {
  if (destinationsOf(call.host, [...before, ...after]).length > 0)
    return { clusterOutputs: await placementsOf(call, git, before, after) };
  const [old, now] = (await homesOf(call, git, [...before, ...after])) ?? [];
  return {
    outputFolders:
      old && now && anchorDataFolders(old, now, { isMoved: old.prefix !== now.prefix, git }),
  };
}

/** The targets and folders of the clusters of two programs, of which at least one has `out`. */
async function placementsOf(
  call: Call,
  git: GitHost | undefined,
  before: Program,
  after: Program,
): Promise<readonly OutputPlacement[]> {
  const { host } = call;
  const homesIn = (program: Program, other: Program, isOld: boolean) =>
    program.flatMap((resolved) => {
      const counterpart = counterpartOf(resolved, program, other);
      return targetsOf(call, resolved, counterpart).map(async (target): Promise<Home> => {
        // Outside of Git, the old program is a copy of the new one, wherever the user keeps it.
        const anchor =
          isOld && git === undefined ? (counterpart ?? after[0] ?? resolved) : resolved;
        const folder =
          folderFor(call, resolved, target, anchor) ??
          (counterpart &&
            (await folderWithoutOut(call, git, { resolved, counterpart, target, isOld })));
        return { resolved, target, folder };
      });
    });
  const old = await Promise.all(homesIn(before, after, true));
  const now = await Promise.all(homesIn(after, before, false));
  const place = (own: readonly Home[], other: readonly Home[], side: 0 | 1) =>
    own.map((home): OutputPlacement => {
      const { resolved, target, folder } = home;
      if (folder === undefined) return { resolved, target, baseFolder: undefined };
      const at = (where: Files) => folderWith(where, folder, [], call.value("root"), {});
      const baseFolder = anchorDataFolders(at(git ?? host), at(host), {
        isMoved: hasMoved(home, own, other),
        git,
      })[side];
      return { resolved, target, baseFolder };
    });
  return [...place(old, now, 0), ...place(now, old, 1)];
}

function nameOf({ deployment }: Resolved): string {
  return deployment.name;
}

/** The same cluster on the other side: by its name, or else the only one that has no namesake either. */
function counterpartOf(cluster: Resolved, own: Program, other: Program): Resolved | undefined {
  const strangers = other.filter((one) => !own.map(nameOf).includes(nameOf(one)));
  return (
    other.find((one) => nameOf(one) === nameOf(cluster)) ??
    (strangers.length === 1 ? strangers[0] : undefined)
  );
}

/** Those that a plain `build` writes. To add `out`, or to remove it, does not change the target. */
function targetsOf(
  call: Call,
  cluster: Resolved,
  counterpart: Resolved | undefined,
): readonly string[] {
  const built = (one: Resolved | undefined) =>
    destinationsOf(call.host, one ? [one] : []).map(({ target }) => target.name);
  const blocks = Object.keys(cluster.deployment.targets);
  const candidates = [
    namedTargets(call).map(({ name }) => name),
    built(cluster),
    built(counterpart).filter((name) => blocks.length === 0 || blocks.includes(name)),
    blocks,
  ];
  return candidates.find((names) => names.length > 0) ?? ["compose"];
}

/** What `out` names, from the folder of the program that declares `anchor`. */
function folderFor(
  { host }: Call,
  cluster: Resolved,
  target: string,
  anchor: Resolved,
): string | undefined {
  const out = outOf(cluster.deployment, target);
  const home = host.paths.dirname(fileOf(anchor));
  return out === undefined ? undefined : fromHere(host, host.paths.resolve(host.cwd, home, out));
}

interface WithoutOut {
  readonly resolved: Resolved;
  readonly counterpart: Resolved;
  readonly target: string;
  readonly isOld: boolean;
}

/** For the side that has no `out`: where its Compose files are, or else the folder of the other side. */
async function folderWithoutOut(
  call: Call,
  git: GitHost | undefined,
  { resolved, counterpart, target, isOld }: WithoutOut,
): Promise<string | undefined> {
  const other = folderFor(call, counterpart, target, isOld ? counterpart : resolved);
  if (other === undefined || target !== "compose") return other;
  const selected = retyped(call, { options: { cluster: nameOf(resolved) } });
  const home = (await homesOf(selected, git, [resolved, counterpart]))?.[isOld ? 0 : 1];
  // Without any emitted file, `homesOf` assumes the folder of the program.
  return home?.has("compose.yaml") ? fromHere(call.host, home.prefix) : other;
}

/** Whether what runs on the other side, under this name or after a rename, is in another folder. */
function hasMoved(home: Home, own: readonly Home[], other: readonly Home[]): boolean {
  const names = own.map(({ resolved }) => nameOf(resolved));
  const sameTarget = other.filter(({ target }) => target === home.target);
  const namesakes = sameTarget.filter(({ resolved }) => nameOf(resolved) === nameOf(home.resolved));
  const strangers = sameTarget.filter(({ resolved }) => !names.includes(nameOf(resolved)));
  const candidates = namesakes.length > 0 ? namesakes : strangers;
  return candidates.length > 0 && candidates.every(({ folder }) => folder !== home.folder);
}
