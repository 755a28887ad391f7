/** Picks the YAML files that may deploy Milvus, by their words, and groups them with the manifests that they need. */
import { readStamp } from "../../emit/stamp.ts";
import type { Host } from "../../host/host.ts";
import { deploysMilvus, deploysStore, mayDeployMilvus, mentionsMilvus } from "../../lint/signs.ts";
import { groupBy } from "../../text/lists.ts";
import { isInside } from "../sources.ts";
import type { Projects } from "./projects.ts";
import type { Listing } from "./walk.ts";

/** The YAML loader refuses 2,000,000 characters anyway. */
const mostBytes = 4 * 1024 * 1024;

export interface Discovery {
  /** The files of each group are checked together. */
  readonly groups: readonly (readonly string[])[];
  /** The files whose content is unknown, each with the reason. */
  readonly closed: Listing["closed"];
}

/** What is kept of a file with Kubernetes objects. Its text is not, because a repository can have thousands. */
interface Manifest {
  readonly path: string;
  /** The names of its objects. */
  readonly names: readonly string[];
  /** The values of its `app` labels and selectors. */
  readonly apps: readonly string[];
  /** It matters to a Milvus in its folder, whatever its names are. */
  readonly isRelevant: boolean;
}

interface Folder {
  readonly path: string;
  readonly candidates: string[];
  readonly manifests: Manifest[];
  /** The texts of the manifests that deploy Milvus. */
  readonly milvus: string[];
  readonly hasKustomization: boolean;
}

/** Beside programs, the files that they emit are left out: `build --check` compares those. */
export function discover(host: Host, listing: Listing, projects: Projects): Discovery {
  const closed = [...listing.closed];
  const folders = listing.folders.map(({ path, files }) => {
    const hasKustomization = files.some((name) => kustomization.test(name));
    const folder: Folder = { path, candidates: [], manifests: [], milvus: [], hasKustomization };
    const chart = files.find((name) => /(?:^|[\\/])Chart\.yaml$/.test(name));
    // A dependency can have an alias, so that the values do not name Milvus.
    const isParent = chart !== undefined && mentionsMilvus(textOf(host, chart));
    for (const name of files) {
      const reading = host.read(name, mostBytes);
      if (reading.kind === "large") closed.push({ path: name, reason: "it is larger than 4 MiB" });
      if (reading.kind === "failed") closed.push({ path: name, reason: reading.reason });
      if (!("text" in reading) || (listing.hasPrograms && readStamp(reading.text))) continue;
      const source = { name, text: reading.text };
      const isValues =
        (isParent && /values[^\\/]*$/.test(name)) || projects.defaultsOf(name).isValues;
      const isCandidate = isValues || mayDeployMilvus(source);
      if (isCandidate) folder.candidates.push(name);
      if (!/^\ufeff?kind:/m.test(source.text) && !kustomization.test(name)) continue;
      folder.manifests.push(manifestOf(name, source.text));
      if (isCandidate && deploysMilvus(source)) folder.milvus.push(source.text);
    }
    return folder;
  });
  const groups = joinRoles(host, folders).map((own) => [
    ...new Set([...own.flatMap((one) => one.candidates), ...related(host, own, folders)]),
  ]);
  return { groups, closed };
}

const kustomization = /(?:^|[\\/])kustomization\.ya?ml$/;

function textOf(host: Host, path: string): string {
  const reading = host.read(path, mostBytes);
  return "text" in reading ? reading.text : "";
}

const objectName = /^(?: {1,4}|metadata: *\{.{0,200}?\b)name: *["']?([\w-]+)/gm;
const appLabel = /\b(?:app|app\.kubernetes\.io\/name|io\.kompose\.service): *["']?([\w-]+)/g;

function manifestOf(path: string, text: string): Manifest {
  // A part of a text would keep the whole text in memory, so the words are copied.
  const words = (pattern: RegExp): string[] =>
    JSON.parse(JSON.stringify(Array.from(text.matchAll(pattern), (match) => match[1])));
  const isRelevant =
    mentionsMilvus(text) ||
    deploysStore(text) ||
    kustomization.test(path) ||
    /^kind: *["']?NetworkPolicy/m.test(text);
  return { path, names: words(objectName), apps: words(appLabel), isRelevant };
}

/** The folders of each group. Folders side by side are one group if each has other roles of a cluster. */
function joinRoles(host: Host, folders: readonly Folder[]): readonly (readonly Folder[])[] {
  const rolesOf = ({ milvus }: Folder): string[] =>
    milvus.flatMap(
      (text) => text.match(/(?<=\brun["',\s-]{1,40})(?:proxy|\w+(?:node|coord))\b/g) ?? [],
    );
  const found = folders.filter(({ candidates }) => candidates.length > 0);
  const byParent = groupBy(found, (one) =>
    rolesOf(one).length > 0 ? host.paths.resolve(one.path, "..") : one,
  );
  return [...byParent.values()].flatMap((siblings) => {
    const roles = siblings.flatMap(rolesOf);
    return new Set(roles).size === roles.length ? [siblings] : siblings.map((one) => [one]);
  });
}

/** Milvus names a Service, the Service selects a store, and the store names its claim. */
const mostSteps = 3;

/**
 * The manifests that Milvus' manifests refer to, by the name of an object or by a label. They can be in its own folder,
 * or in one nearby that has no Milvus and no kustomization of its own.
 */
function related(host: Host, own: readonly Folder[], all: readonly Folder[]): readonly string[] {
  const [first] = own;
  let texts = own.flatMap(({ milvus }) => milvus);
  if (first === undefined || texts.length === 0) return [];
  const parent = host.paths.join(first.path, "..");
  const here = own.flatMap(({ manifests }) => manifests);
  const nearby = all
    .filter((one) => one.milvus.length === 0 && !one.hasKustomization)
    .filter(({ path }) => isInside(host, path, parent))
    .flatMap(({ manifests }) => manifests);
  const found = new Set(here.filter(({ isRelevant }) => isRelevant));
  const followed = new Set<Manifest>();
  for (let step = 0; step < mostSteps; step += 1) {
    // Keys are left out, so that an object called `data` or `app` is not taken for named.
    const words = new Set(
      texts.flatMap((text) => text.replace(/[\w./-]+:(?=\s)/g, "").split(/[^\w-]+/)),
    );
    const isNamed = ({ names }: Manifest) => names.some((one) => words.has(one));
    const isSelected = ({ apps }: Manifest) => apps.some((one) => words.has(one));
    const next = [
      ...here.filter((one) => isNamed(one) || isSelected(one)),
      ...nearby.filter((one) => isNamed(one) || (one.isRelevant && isSelected(one))),
    ].filter((one) => !followed.has(one));
    for (const one of next) followed.add(one);
    texts = next.map(({ path }) => textOf(host, path));
  }
  return [...found, ...followed].map(({ path }) => path);
}
