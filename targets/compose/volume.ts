/** Data volumes: named volumes by default, or the folders and volumes given in `data` settings. */
import { nonEmpty, noted, type Yaml } from "../../src/emit/artifact.ts";
import type { Component, Deployment, Volume } from "../../src/model/schema.ts";
import type { Layout } from "./layout.ts";
import { dataCheckName, isSplit, serviceNames, volumeName } from "./names.ts";
import { type Options, type Place, placeOf } from "./options.ts";
import { literal, renderPlace } from "./text.ts";

interface Mount {
  readonly name: string;
  readonly path: string;
  /** Folder on the host; undefined for a named volume. */
  readonly folder?: string;
  /** Name of an existing Docker volume. */
  readonly existing?: string;
}

export function volumes(component: Component, member: number, all: Layout): Yaml {
  const mounts = component.volumes
    .filter(({ persistent }) => persistent)
    .map((volume) => ownMount(component, mountOf(component, volume, member, all)));
  return nonEmpty(mounts);
}

/** Mounts for the `chown` helper container, keyed by path: all data that the image's user may not own yet. */
export function mountsToChown(component: Component, context: Layout): ReadonlyMap<string, Yaml> {
  const mounts = new Map<string, Yaml>();
  if (component.user === undefined || isAnonymous(component)) return mounts;
  for (const member of serviceNames(component).keys())
    for (const volume of component.volumes.filter(({ persistent }) => persistent)) {
      const mount = mountOf(component, volume, member, context);
      // A new named volume inherits its owner from the image, whereas a new host folder belongs to root.
      if (mount.folder === undefined && !component.user.followsRoot) continue;
      mounts.set(`/${mount.name}`, mountYaml(mount, `/${mount.name}`));
    }
  return mounts;
}

/** The top-level `volumes`. */
export function volumeDeclarations(context: Layout): Yaml {
  const declared = new Map<string, Yaml>();
  for (const component of context.deployment.components) {
    if (isAnonymous(component)) continue;
    for (let member = 0; member < (isSplit(component) ? component.count : 1); member += 1)
      for (const volume of component.volumes) {
        if (!volume.persistent) continue;
        const { name, folder, existing } = mountOf(component, volume, member, context);
        if (folder === undefined)
          declared.set(name, existing === undefined ? {} : { name: existing });
      }
  }
  const check = dataCheckName(context.deployment);
  if (check !== undefined && context.options.folder === undefined) declared.set(check, {});
  return nonEmpty(declared);
}

/** Whether to use anonymous volumes. Replicas must not share a volume, and cannot each be given a named one. */
function isAnonymous(component: Component): boolean {
  return component.identity === "replicas" && component.count > 1;
}

function ownMount(component: Component, mount: Mount): Yaml {
  const target = literal(mount.path);
  if (isAnonymous(component))
    return noted(target, { after: "one for each replica, lost with its container" });
  return mountYaml(mount, target);
}

function mountYaml({ name, folder }: Pick<Mount, "name" | "folder">, target: string): Yaml {
  if (folder === undefined) return `${name}:${target}`;
  // The short syntax needs a path that starts with `.`, `/` or `~` and has no colon.
  return /^[./~]/.test(folder) && !folder.includes(":")
    ? `${folder}:${target}`
    : { type: "bind", source: folder, target, bind: { create_host_path: true } };
}

function mountOf(
  component: Component,
  volume: Volume,
  member: number,
  { deployment, options }: Layout,
): Mount {
  const name = volumeName(component, volume, member);
  const path = volume.path;
  const own = placeOf(component, options);
  if (own !== undefined) {
    const isOnly = countVolumes(deployment, own.members) === 1;
    const place = renderPlace(own.place);
    return isFolder(own.place)
      ? { name, path, folder: isOnly ? place : `${trimSlash(place)}/${name}` }
      : { name, path, existing: isOnly ? place : `${place}-${name}` };
  }
  return { name, path, ...sharedFolder(name, options) };
}

/** With `data all "FOLDER"`, each volume is stored in FOLDER/NAME. */
function sharedFolder(name: string, { folder }: Options): Pick<Mount, "folder"> {
  return folder === undefined ? {} : { folder: `${trimSlash(asFolder(folder))}/${name}` };
}

/** Mounts a helper service's volume. Like other volumes, it follows `data all`. */
export function helperMount(name: string, path: string, { options }: Layout): Yaml {
  return mountYaml({ name, ...sharedFolder(name, options) }, path);
}

function countVolumes(deployment: Deployment, names: readonly string[]): number {
  return deployment.components
    .filter(({ name }) => names.includes(name))
    .reduce((count, { volumes: all, count: members, identity }) => {
      const kept = all.filter((volume) => volume.persistent).length;
      return count + kept * (identity === "members" ? members : 1);
    }, 0);
}

/** Tells folders from volume names as Compose does. A variable without a default counts as a folder. */
function isFolder(place: Place): boolean {
  const text = typeof place === "string" ? place : (place.default ?? ".");
  return /^[./~]/.test(text);
}

/** Writes `./volumes` for `data all "volumes"`: Compose would read `volumes` as the name of a volume. */
function asFolder(place: Place): string {
  const text = renderPlace(place);
  return typeof place === "string" && !isFolder(place) ? `./${text}` : text;
}

function trimSlash(text: string): string {
  return text.length > 1 && text.endsWith("/") ? text.slice(0, -1) : text;
}
