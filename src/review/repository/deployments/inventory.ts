/**
 * Lists the deployments below a folder, in the old or the new files of `diff`. `check --all` uses the same search. The
 * inventory also has the landmarks: files such as kustomizations, which may take part in deploying Milvus.
 */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { loaderOf } from "../../../compiler/bind/loader.ts";
import type { Resolved } from "../../../ir/origins.ts";
import type { FoundDeployment } from "../../../view/find/found.ts";
import type { YamlFolder } from "../../changes/files/snapshot.ts";
import { targetEntries } from "../../targets.ts";
import { folderWith, readFolder } from "../files/folders.ts";
import { isInside, Sources } from "../files/sources.ts";
import { type FileListing, programsIn, walk } from "../files/walk.ts";
import type { DiffPlan, SideReader } from "../session.ts";
import { type Discovery, discover } from "./discover.ts";
import { addLandmark, addLandmarksIn, type Landmarks, noLandmarks } from "./landmarks.ts";
import { fileOptionsOf } from "./options.ts";
import { type Broken, compiled } from "./side.ts";

/** A program, a hand-written deployment, or the output of one build. */
export interface InventoryItem<Content = YamlFolder | readonly Resolved[]> {
  /** The deployment's main file, or the folder of a build's output. */
  readonly path: string;
  /** `path` relative to the searched folder, so that the items of two folders can be matched. */
  readonly inside: string;
  /** One side (old or new) of the comparison: YAML files, or the compiled clusters of a program. */
  readonly side: Content;
  /** For a program: its text, and those of its imports. */
  readonly texts?: readonly string[];
}

export interface Inventory {
  /** The folder that was searched. */
  readonly folder: string;
  readonly programs: readonly InventoryItem<readonly Resolved[] | Broken>[];
  readonly files: readonly InventoryItem<YamlFolder>[];
  /** The hand-written Compose projects that include the output of a program. They are not among `files`. */
  readonly includers: readonly InventoryItem<YamlFolder>[];
  readonly landmarks: Landmarks;
}

export async function inventoryOf(
  plan: DiffPlan,
  origin: SideReader,
  folder: string,
): Promise<Inventory> {
  const { host, projects, isOld } = origin;
  const landmarks = noLandmarks();
  if (host.kindFollowingLinks(folder) !== "directory")
    return { folder, programs: [], files: [], includers: [], landmarks };
  const { paths, cwd } = host;
  // The flags supply facts that YAML files may lack, such as the version of Milvus.
  const { root, given: factsFromFlags } = plan;
  const itemOf = <Content>(path: string, side: Content): InventoryItem<Content> => ({
    path,
    inside: paths.relative(paths.resolve(cwd, folder), paths.resolve(cwd, path)),
    side,
  });
  const listing = await listingOf(plan, origin, folder);
  // Each group has the paths of YAML files that may deploy Milvus, and of the manifests that they refer to.
  const { groups } = discover(host, listing, projects, (source) => addLandmark(landmarks, source));
  addLandmarksIn(landmarks, host, listing.templates);
  const programs: Inventory["programs"][number][] = [];
  for (const path of programsIn(folder, new Sources(host, root), projects)) {
    const sources = new Sources(host, root);
    const { side, texts } = await compiled(sources.open([path]), sources, isOld, plan.cluster);
    programs.push({ ...itemOf(path, side), texts });
  }
  const includers: InventoryItem<YamlFolder>[] = [];
  const files = (await deploymentsIn(plan, origin, folder, groups)).flatMap((found) => {
    const [{ name, text }] = found.sources;
    // Generated files are compared through their program, and so are Compose files that override or include them.
    const hasProgram = listing.hasPrograms && isEmitted(found);
    const stamp = readStamp(text);
    if (stamp === undefined) {
      const texts = [{ path: paths.basename(name), text }];
      const own = folderWith(host, paths.dirname(name), texts, root, factsFromFlags);
      const item = itemOf(name, { ...own, isExplicitFileList: true, found });
      if (!hasProgram) return item;
      includers.push(item);
    }
    if (stamp === undefined || hasProgram) return [];

    // The stamp (the header of a generated file) has the file's path from the folder of `build --out`.
    const out = paths.join(name, (stamp.path ?? "file").replace(/[^/]+/g, ".."));
    const isBelow = isInside(host, paths.resolve(cwd, out), paths.resolve(cwd, folder));
    const output = isBelow && name.endsWith(stamp.path ?? "") ? out : paths.dirname(name);
    return itemOf(output, readFolder(host, output, root, factsFromFlags));
  });
  return {
    folder,
    landmarks,
    programs,
    includers,
    files: uniqueBy(files, ({ path, side }) => side.found ?? path),
  };
}

function listingOf(
  plan: DiffPlan,
  { host, projects }: SideReader,
  folder: string,
): Promise<FileListing> {
  // All files of a commit are tracked.
  return walk(host, folder, projects, host === plan.disk ? plan.tracking : () => () => true);
}

/** Finds only the landmarks, for the parts of the repository outside of the searched folder. */
export async function landmarksIn(
  plan: DiffPlan,
  origin: SideReader,
  folder: string,
): Promise<Landmarks> {
  const { folders, templates } = await listingOf(plan, origin, folder);
  const landmarks = noLandmarks();
  addLandmarksIn(landmarks, origin.host, [...folders, ...templates]);
  return landmarks;
}

function isEmitted({ sources, view }: FoundDeployment): boolean {
  const milvus = view?.workloads.find(({ product }) => product === "milvus");
  return [sources[0], milvus?.at.source].some((source) => source && readStamp(source.text));
}

async function deploymentsIn(
  plan: DiffPlan,
  { host, projects }: SideReader,
  folder: string,
  groups: Discovery["groups"],
): Promise<readonly FoundDeployment[]> {
  if (groups.length === 0) return [];
  const { findDeployments } = await import("../../../view/find/deployments.ts");
  const { deploymentsAmong } = await import("../../changes/files/found.ts");
  const sources = new Sources(host, plan.root);
  const opened = sources.open(groups.flat(), folder);
  const byName = new Map(opened.map((source) => [source.name, source]));
  const choice = { projects, flags: plan.given, chosenBy: "search" } as const;
  const found = await findDeployments(
    groups.map((group) => group.flatMap((name) => byName.get(name) ?? [])),
    {
      entries: targetEntries,
      load: loaderOf(opened, sources.load),
      optionsOf: (source) => fileOptionsOf(source, choice),
    },
  );
  // A file that is not UTF-8 cannot be parsed. It is still listed, because `discover` found signs of Milvus in it.
  const notText = sources.diagnostics.map(
    (error): FoundDeployment => ({
      state: "invalid",
      sources: [error.primary.source],
      diagnostics: [error],
    }),
  );
  return deploymentsAmong([...found, ...notText]);
}
