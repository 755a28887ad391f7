/** The driver, its options and the labels of a Compose volume, and the place of data that they lead to. */

import type { IrPath } from "./origins.ts";
import type { Deployment } from "./schema.ts";
import {
  type DataPlace,
  dataPlacesOf,
  type Place,
  settingsNamed,
  textOrVariableOf,
  wordsOf,
} from "./target-settings.ts";

type Pairs = readonly (readonly [name: string, value: Place])[];

/** A `volume-options` setting of `target compose`. */
export interface VolumeOptions {
  readonly path: IrPath;
  readonly key: string;
  readonly driver: string | undefined;
  readonly options: Pairs;
  readonly labels: Pairs;
}

export function volumeOptionsOf(deployment: Deployment): readonly VolumeOptions[] {
  const blocks = settingsNamed(deployment, "compose", "volume-options");
  return blocks
    .filter((block) => block.arguments.choice !== "off")
    .map((block) => {
      const inner = (wanted: string) => block.settings.filter(({ name }) => name === wanted);
      const pairsOf = (wanted: string): Pairs =>
        inner(wanted).map((setting) => [
          String(setting.arguments.key),
          textOrVariableOf(setting, "value") ?? "",
        ]);

      const key = String(block.arguments.key);
      const [driver] = wordsOf(inner("driver")[0], "name");
      const path = ["targets", "compose", `volume-options:${key}`] as const;
      return { path, key, driver, options: pairsOf("option"), labels: pairsOf("label") };
    });
}

/** Whether Docker refuses the volume, because it has a `type` of file system, but nothing to mount. */
export function lacksDevice({ driver = "local", options }: VolumeOptions): boolean {
  const names = options.map(([name]) => name);
  return driver === "local" && names.includes("type") && !names.includes("device");
}

/** What holds the files of a volume. */
export interface Backing {
  /** `own` goes with the volume. A `folder` of the host and a `device`, such as an NFS export, outlive it. */
  readonly kind: "own" | "memory" | "folder" | "device";
  /** Driver, server and device. Records have a hash of this text, so it must not change. */
  readonly text: string;
}

/** Returns what a driver and its options mean. Programs, Compose files and the engine's volumes all ask here. */
export function backingOf(
  driver: string | undefined,
  { type, o = "", device }: Readonly<Record<string, string | undefined>>,
): Backing {
  const text = [driver ?? "local", /addr=[^,]*/.exec(o)?.[0], device].filter(Boolean).join(" ");
  if (type === "tmpfs" || type === "ramfs") return { kind: "memory", text };
  // The options of another driver may mean anything.
  if (!device || (driver ?? "local") !== "local") return { kind: "own", text };

  return { kind: /(?:^|,) *r?bind *(?:,|$)/.test(o) ? "folder" : "device", text };
}

export interface BackedPlace extends DataPlace {
  /** Set if `volume-options` puts the data outside the volume. `path` leads to that setting. */
  readonly backing?: Backing & { readonly path: IrPath };
}

/** Returns where the data of a program really is. The `source` of a volume that is bound to a folder is that folder. */
export function backedPlacesOf(deployment: Deployment): readonly BackedPlace[] {
  const blocks = volumeOptionsOf(deployment);
  const textOf = (value: Place): string =>
    typeof value === "string"
      ? value
      : (value.default ?? `$${value.variable}`) + (value.suffix ?? "");

  return dataPlacesOf(deployment).map((place): BackedPlace => {
    const block = blocks.find(({ key }) => key === place.key);
    if (block === undefined || (place.source?.kind ?? "volume") !== "volume") return place;

    const options = Object.fromEntries(block.options.map(([name, value]) => [name, textOf(value)]));
    const backing = { ...backingOf(block.driver, options), path: block.path };
    const device = new Map(block.options).get("device");
    if (backing.kind === "folder" && device !== undefined)
      return { ...place, backing, source: { kind: "folder", base: device, rest: "" } };
    return backing.kind === "own" ? place : { ...place, backing };
  });
}
