/**
 * Finds the user's own Compose application in a parent folder of the output. Its Compose file may `include` the emitted
 * one, and then decides in which Compose project Milvus runs.
 */

import { once } from "../../../base/text/once.ts";
import type { Load } from "../../../base/text/source.ts";
import { readStamp } from "../../../compiler/emit/stamp.ts";
import { normalPath } from "../../../compiler/read/paths.ts";
import type { View } from "../../../compiler/read/view.ts";
import type { TargetEntry } from "../platform.ts";

export interface OuterApplication {
  /** The path of the application's main Compose file, as the user would type it. */
  readonly name: string;
  /** The application's services, without the emitted ones. */
  readonly view: View;
  /** Whether the application includes the emitted main file. Milvus then runs in the application's project. */
  readonly includes: boolean;
  /** Reads the whole project, with this text in place of the emitted file, which may not be on the disk yet. */
  readonly readWith: (emitted: string) => View | undefined;
}

/** The fields of a `Snapshot`, the files of one cluster, that this search needs. */
interface EmittedSnapshot {
  readonly entry: TargetEntry;
  readonly folder: string;
  readonly baseFolder:
    | {
        readonly prefix: string;
        readonly path?: string | undefined;
        readonly loadAbove?: Load | undefined;
      }
    | undefined;
  readonly resolved?: unknown;
  readonly stamp?: unknown;
}

/** How many parent folders are searched: from deploy/CLUSTER/TARGET/, the application is three levels up. */
export const levelsAbove = 3;

const plain = (path: string): string => normalPath(path.replaceAll("\\", "/"));

/** Returns the application that includes the emitted file, or else the nearest application above it. */
export const applicationAbove = once(
  async (snapshot: EmittedSnapshot): Promise<OuterApplication | undefined> => {
    const { baseFolder, folder, entry, resolved, stamp } = snapshot;
    const reader = await entry.reader();
    const { mainFiles = [] } = reader;
    const outer = baseFolder?.loadAbove;
    if (!(resolved ?? stamp) || baseFolder?.path === undefined || outer === undefined)
      return undefined;
    const emittedMain = { name: plain(`${baseFolder.path}/${folder}${mainFiles[0]}`), text: "" };
    const found: OuterApplication[] = [];
    for (let level = 1; level <= levelsAbove; level += 1) {
      const way = "../".repeat(level);
      const [source] = mainFiles
        .map((one) => outer(way + one, emittedMain))
        .filter((one) => "name" in one);
      if (source === undefined || readStamp(source.text) !== undefined) continue;
      const { value: file } = (await import("../../../compiler/read/yaml.ts")).loadYaml(source);
      let includes = false;
      const [folderName, base] = plain(source.name).split("/").slice(-2);
      const readWith = (text?: string): View | undefined => {
        const load: Load = (path, from) => {
          const name = path.startsWith("/") ? path : `${from.name}/../${path}`;
          if (plain(name) !== emittedMain.name) return outer(path, from);
          includes = true;
          return text === undefined ? { problem: "missing", text: "" } : { ...emittedMain, text };
        };
        return file && reader.read([file], { load, folderName }).value;
      };
      const view = readWith();
      const name = plain(baseFolder.prefix + folder + way + base).replace(/^\.\//, "");
      if (view !== undefined) found.push({ name, view, includes, readWith });
    }
    return found.find(({ includes }) => includes) ?? found[0];
  },
);
