/**
 * Picks the YAML files of a repository that may deploy Milvus, and groups them with the manifests that they refer to.
 * For speed, this step only searches the texts for words, and parses nothing.
 */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { Files } from "../../../base/host/host.ts";
import { once } from "../../../base/text/once.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { mainNames } from "../../../catalog/compose-files.ts";
import {
  deploysMilvus,
  deploysStore,
  mayBeCompose,
  mayDeployMilvus,
  mentionsMilvus,
} from "../../../view/find/signs.ts";
import { usersOfOwnFiles } from "../files/own-files.ts";
import type { ProjectsView } from "../files/projects.ts";
import type { FileListing, ListedFolder } from "../files/walk.ts";

/** Larger files are not read. The YAML loader refuses 2,000,000 characters anyway. */
const mostBytes = 4 * 1024 * 1024;

export interface Discovery {
  /** The files of each group are checked together. */
  readonly groups: readonly (readonly string[])[];
  /** The files and folders that could not be read, each with the reason. */
  readonly closed: FileListing["closed"];
  /** The files that may run a client of Milvus: a main Compose file, or the manifests of one folder. */
  readonly applications: readonly (readonly string[])[];
}

/** A summary of a file with Kubernetes objects. The text is not kept, because there can be thousands of files. */
interface Manifest {
  readonly path: string;
  /** The names of its objects. */
  readonly names: readonly string[];
  /** The values of its `app` labels and selectors. */
  readonly apps: readonly string[];
  /** Whether the file matters to a Milvus in its folder even if nothing refers to it, as a NetworkPolicy does. */
  readonly isRelevant: boolean;
}

interface ScannedFolder extends ListedFolder {
  /** The files that may deploy Milvus. */
  readonly candidates: readonly string[];
  /** What may add to a candidate: the manifests of Attu, and for a Compose file the other ones. */
  readonly siblings: readonly string[];
  /** The files with Kubernetes objects. */
  readonly objects: readonly string[];
  /** The texts of the files in `objects` that deploy Milvus. */
  readonly milvus: readonly string[];
}

/** Groups the listed files. If there are programs, generated files are left out: `build --check` compares those. */
export function discover(
  host: Files,
  listing: FileListing,
  projects: ProjectsView,
  onRead?: (source: SourceFile) => void,
): Discovery {
  const closed = [...listing.closed];
  const applications: (readonly string[])[] = [];
  const usersOf = usersOfOwnFiles(host, listing.programs);
  const namesChartFolder = createChartFolderTest(host, listing);
  const folders = listing.folders.map((folder): ScannedFolder => {
    const { files, isLeftOut } = folder;
    const [candidates, objects, milvus]: [string[], string[], string[]] = [[], [], []];
    const [composeFiles, attuFiles]: [string[], string[]] = [[], []];
    let hasClientObject = false;
    const chart = files.find((name) => /(?:^|[\\/])Chart\.yaml$/.test(name));
    // Chart.yaml is searched too, because the values do not name Milvus if that dependency has an alias.
    const isParentChart = chart !== undefined && mentionsMilvus(contentOf(host, chart));
    for (const name of files) {
      const reading = host.read(name, mostBytes);
      if (!("text" in reading)) {
        const reason = reading.kind === "large" ? "it is larger than 4 MiB" : reading.reason;
        if (!isLeftOut(name))
          closed.push({ path: name, reason, isOversized: reading.kind === "large" });
        continue;
      }
      const source = { name, text: reading.text };
      onRead?.(source);
      if (listing.hasPrograms && readStamp(source.text)) continue;
      if (usersOf(name).length > 0) continue;
      const hasObjects = /^kind:/m.test(source.text) || kustomization.test(name);
      if (hasObjects) objects.push(name);
      if (hasObjects && /\battu\b/.test(source.text)) attuFiles.push(name);
      if (mayBeCompose(source)) composeFiles.push(name);
      if (mayRunClient(source) && !isLeftOut(name)) {
        if (hasObjects) hasClientObject = true;
        else if (mainNames.includes(host.paths.basename(name))) applications.push([name]);
      }
      const isValues =
        (isParentChart && /values[^\\/]*$/.test(name)) || projects.defaultsOf(name).isValues;
      if (!(isValues || mayDeployMilvus(source) || namesChartFolder(source)) || isLeftOut(name))
        continue;
      candidates.push(name);
      if (hasObjects && deploysMilvus(source)) milvus.push(source.text);
    }
    // An overlay may give the pods other variables.
    if (hasClientObject && !objects.some((name) => kustomization.test(name)))
      applications.push(objects.filter((name) => !isLeftOut(name)));

    const hasCompose = composeFiles.some((name) => candidates.includes(name));
    const siblings = [...(hasCompose ? composeFiles : []), ...attuFiles].filter(
      (name) => !isLeftOut(name),
    );
    return { ...folder, candidates, siblings, objects, milvus };
  });
  const manifestsOf = once(({ objects, isLeftOut }: ScannedFolder) =>
    objects
      .filter((name) => !isLeftOut(name))
      .map((name) => manifestOf(name, contentOf(host, name))),
  );
  const groups = joinRoles(host, folders).map((own) => [
    ...new Set([
      ...own.flatMap((one) => [...one.candidates, ...one.siblings]),
      ...relatedManifests(host, own, folders, manifestsOf),
    ]),
  ]);
  return { groups, closed, applications };
}

function mayRunClient({ text }: SourceFile): boolean {
  return /milvus\w*(?:ur[il]|host|addr|endpoint|server)|\b19530\b|env_file/i.test(text);
}

/** Returns a test for files that may install a local chart called `milvus`. They need not have that word. */
function createChartFolderTest(
  host: Files,
  { folders }: FileListing,
): (source: SourceFile) => boolean {
  const names = folders
    .flatMap(({ files }) => files.filter((file) => file.endsWith("Chart.yaml")))
    .filter((file) => /\bname["']?: *["']?milvus(?![\w-])/.test(contentOf(host, file)))
    .map((file) => host.paths.basename(host.paths.dirname(file)));

  return ({ text }) =>
    names.some((name) =>
      text.match(/\b(?:path|chart\w*)["']?: .*/g)?.some((line) => line.includes(name)),
    );
}

const kustomization = /(?:^|[\\/])kustomization\.ya?ml$/;

function contentOf(host: Files, path: string): string {
  const reading = host.read(path, mostBytes);
  return "text" in reading ? reading.text : "";
}

const objectName = /^(?: {1,4}|metadata: *\{.{0,200}?\b)name: *["']?([\w-]+)/gm;
const appLabel = /\b(?:app|app\.kubernetes\.io\/name|io\.kompose\.service): *["']?([\w-]+)/g;

function manifestOf(path: string, text: string): Manifest {
  // A substring would keep the whole text in memory, so the words are copied.
  const words = (pattern: RegExp): string[] =>
    JSON.parse(JSON.stringify(Array.from(text.matchAll(pattern), (match) => match[1])));
  const isRelevant =
    mentionsMilvus(text) ||
    deploysStore(text) ||
    kustomization.test(path) ||
    /^kind: *["']?NetworkPolicy/m.test(text);
  // An Application deploys the manifests. They don't refer to it, even if it has the name of their namespace.
  const isApplication = words(/^kind: *["']?(\w+)/gm).every((kind) =>
    kind.startsWith("Application"),
  );
  return { path, names: isApplication ? [] : words(objectName), apps: words(appLabel), isRelevant };
}

/** Groups the folders. Siblings such as proxy/ and querynode/ form one group if no role of Milvus occurs twice. */
function joinRoles(
  host: Files,
  folders: readonly ScannedFolder[],
): readonly (readonly ScannedFolder[])[] {
  const rolesOf = ({ milvus }: ScannedFolder): string[] =>
    milvus.flatMap(
      (text) => text.match(/(?<=\brun["',\s-]{1,40})(?:proxy|\w+(?:node|coord))\b/g) ?? [],
    );
  const found = folders.filter(({ candidates }) => candidates.length > 0);
  const byParent = Map.groupBy(found, (one) =>
    rolesOf(one).length > 0 ? host.paths.resolve(one.path, "..") : one,
  );
  return [...byParent.values()].flatMap((siblings) => {
    const roles = siblings.flatMap(rolesOf);
    return new Set(roles).size === roles.length ? [siblings] : siblings.map((one) => [one]);
  });
}

/** The longest chain of references: Milvus names a Service, which selects a store, which names its PVC. */
const mostSteps = 3;

/**
 * The manifests that Milvus' manifests refer to, by the name of an object or by a label. They can be in its own folder,
 * or in one nearby that has no Milvus and no kustomization of its own.
 */
function relatedManifests(
  host: Files,
  own: readonly ScannedFolder[],
  all: readonly ScannedFolder[],
  manifestsOf: (folder: ScannedFolder) => readonly Manifest[],
): readonly string[] {
  const [first] = own;
  let texts = own.flatMap(({ milvus }) => milvus);
  if (first === undefined || texts.length === 0) return [];
  const parent = host.paths.dirname(first.path);
  // All paths start with the named folder, and `.` is the only one that they do not spell out.
  const isBelow = (path: string) =>
    parent === "." || (path.startsWith(parent) && /^(?:$|[\\/])/.test(path.slice(parent.length)));
  const here = own.flatMap(manifestsOf);
  const nearby = all
    .filter(
      (one) => one.milvus.length === 0 && !one.objects.some((name) => kustomization.test(name)),
    )
    .filter(({ path }) => isBelow(path))
    .flatMap(manifestsOf);
  const found = new Set(here.filter(({ isRelevant }) => isRelevant));
  const followed = new Set<Manifest>();
  for (let step = 0; step < mostSteps; step += 1) {
    // YAML keys are removed, so that `data:` does not count as a reference to an object named `data`.
    const words = new Set(
      texts.flatMap((text) => text.replace(/(?<![\w./-])[\w./-]+:(?=\s)/g, "").split(/[^\w-]+/)),
    );
    const isNamed = ({ names }: Manifest) => names.some((one) => words.has(one));
    const isSelected = ({ apps }: Manifest) => apps.some((one) => words.has(one));
    const next = [
      ...here.filter((one) => isNamed(one) || isSelected(one)),
      ...nearby.filter((one) => isNamed(one) || (one.isRelevant && isSelected(one))),
    ].filter((one) => !followed.has(one));
    for (const one of next) followed.add(one);
    texts = next.map(({ path }) => contentOf(host, path));
  }
  return [...found, ...followed].map(({ path }) => path);
}
