/** Data volumes: named volumes by default, or the folders and volumes given in `data` settings. */
import { nonEmpty, noted, type Yaml } from "../../src/compiler/artifact.ts";
import { dataCheckModeOf, isChecked } from "../../src/ir/data-check.ts";
import { isLogFolder, isMilvus } from "../../src/ir/queries.ts";
import type { Component, Template } from "../../src/ir/schema.ts";
import {
  type DataPlace,
  type DataSource,
  dataPathOf,
  dataPlacesOf,
  dataSettingsOf,
  within,
} from "../../src/ir/target-settings.ts";
import { type VolumeOptions, volumeOptionsOf } from "../../src/ir/volume-options.ts";
import type { Layout } from "./layout.ts";
import { dataCheckName, ownName } from "./names.ts";
import { literal, renderPlace } from "./text.ts";

type Mounted = Pick<DataPlace, "key" | "source">;

export function placesOf({ name }: Component, { deployment }: Layout): readonly DataPlace[] {
  return dataPlacesOf(deployment).filter(({ component }) => component.name === name);
}

export function volumes(component: Component, member: number, layout: Layout): readonly Yaml[] {
  const own = placesOf(component, layout).filter((place) => place.member === member);
  const record = [...recordPlaces(component, layout), ...logPlaces(component, layout)].map(
    ([path, place]) => mount(place, path),
  );
  return [
    ...own.map((place) => {
      const target = literal(place.volume.path);
      return isAnonymous(component)
        ? noted(target, { after: "one for each replica, lost with its container" })
        : mount(place, target);
    }),
    ...record,
  ];
}

/**
 * The record of the data check, by the paths that data-check.sh reads. That the project has held data is kept outside
 * all data folders. The names of the stores travel with the data.
 */
export function recordPlaces(component: Component, layout: Layout): ReadonlyMap<string, Mounted> {
  const name = dataCheckName(layout.deployment);
  if (name === undefined || !isMilvus(component)) return new Map();
  const places = new Map<string, Mounted>([["/data-check", { key: name, source: undefined }]]);
  const names = helperPlace(name, layout);
  return names.source === undefined ? places : places.set("/data-check-names", names);
}

/** The volume or folder of `log-files`, by its path in the containers. */
function logPlaces(component: Component, layout: Layout): ReadonlyMap<string, Mounted> {
  const { logFiles } = layout.deployment;
  if (logFiles === undefined || !isMilvus(component)) return new Map();
  const { path, folder } = logFiles;
  const place = helperPlace(ownName("log-files", layout.deployment), layout);
  const source =
    folder === undefined ? place.source : ({ kind: "folder", base: folder, rest: "" } as const);
  return new Map([[path, { ...place, source }]]);
}

/** Mounts for the `chown` helper container, keyed by path: all data that the image's user may not own yet. */
export function mountsToChown(component: Component, layout: Layout): ReadonlyMap<string, Yaml> {
  const { user } = component;
  if (user === undefined) return new Map();
  const data = (isAnonymous(component) ? [] : placesOf(component, layout))
    // A new named volume inherits its owner from the image, whereas a new host folder belongs to root.
    .filter(({ source }) => source?.kind === "folder" || user.followsRoot)
    .map((place) => [`/${place.name}`, place] as const);
  const { deployment } = layout;
  const writesRecord =
    isChecked(component, deployment) && dataCheckModeOf(component, deployment) === "mark";
  const record = writesRecord ? recordPlaces(component, layout) : [];
  const logs = logPlaces(component, layout);
  return new Map([...data, ...record, ...logs].map(([path, place]) => [path, mount(place, path)]));
}

/** The top-level `volumes`. */
export function volumeDeclarations(layout: Layout): Yaml {
  const declared = new Map<string, Yaml>();
  for (const { component, key, source } of dataPlacesOf(layout.deployment)) {
    if (isAnonymous(component) || source?.kind === "folder") continue;
    const external = source?.kind === "external" ? true : undefined;
    declared.set(key, {
      ...(source && { external, name: sourceText(source) }),
      ...optionFields(key, layout),
    });
  }
  const check = dataCheckName(layout.deployment);
  if (check !== undefined) declared.set(check, {});
  for (const component of layout.deployment.components)
    for (const { key, source } of logPlaces(component, layout).values())
      if (source === undefined) declared.set(key, {});
  return nonEmpty(declared);
}

function optionFields(key: string, { deployment }: Layout): Readonly<Record<string, Yaml>> {
  const block = volumeOptionsOf(deployment).find((candidate) => candidate.key === key);
  if (block === undefined) return {};

  const mapOf = (pairs: VolumeOptions["options"]): Yaml =>
    nonEmpty(new Map(pairs.map(([name, value]) => [name, renderPlace(value)])));
  const { driver, options, labels } = block;
  return { driver: driver && literal(driver), driver_opts: mapOf(options), labels: mapOf(labels) };
}

/** Whether to use anonymous volumes. Replicas must not share a volume, and cannot each be given a named one. */
export function isAnonymous(component: Component): boolean {
  return component.identity === "replicas" && component.count > 1;
}

/**
 * The words before Milvus' command, not yet escaped. The replicas of a service have the same variables, so each adds
 * its host name to the folder for log files. additions.ts knows these words by the fourth.
 */
export function logFolderWords(component: Component, { deployment }: Layout): readonly string[] {
  const name = component.variables.find((one) => isLogFolder(one, deployment))?.name;
  if (name === undefined || component.count === 1) return [];
  return ["bash", "-c", `${name}=$${name}/$HOSTNAME exec "$@"`, "log-folder"];
}

/** Returns the command, with the path of `data-path` in place of the usual one. */
export function commandWithDataPath(
  component: Component,
  { deployment }: Layout,
): readonly Template[] {
  const { command = [] } = component;
  const [usual, path] = [component.volumes[0]?.path, dataPathOf(component, deployment)];
  if (path === undefined) return command;

  return command.map((word) => {
    if (word === usual) return path;
    return word === `--data-dir=${usual}` ? `--data-dir=${path}` : word;
  });
}

export function sourceText({ base, rest }: DataSource): string {
  return renderPlace(base) + literal(rest);
}

export function mount({ key, source }: Mounted, target: string, readOnly?: true): Yaml {
  const mode = readOnly ? ":ro" : "";
  if (source?.kind !== "folder") return `${key}:${target}${mode}`;
  const folder = sourceText(source);
  // The short syntax needs a path that starts with `.`, `/` or `~` and has no colon.
  return /^[./~]/.test(folder) && !folder.includes(":")
    ? `${folder}:${target}${mode}`
    : {
        type: "bind",
        source: folder,
        target,
        read_only: readOnly,
        bind: { create_host_path: true },
      };
}

/** The volume of a helper service. Like other volumes, it follows `data all "FOLDER"`. */
export function helperPlace(name: string, { deployment }: Layout): Mounted {
  const all = dataSettingsOf(deployment).findLast(
    ({ subject, isEach }) => subject === "all" && !isEach,
  );
  const folder = all?.sources[0];
  return { key: name, source: folder?.kind === "folder" ? within(folder, name) : undefined };
}
