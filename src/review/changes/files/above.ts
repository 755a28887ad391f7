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
        includersIn?(path: string): readonly string[];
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
    const readApplication = async (path: string): Promise<OuterApplication | undefined> => {
      const source = outer(path, emittedMain);
      if (!("name" in source) || readStamp(source.text) !== undefined) return undefined;

      const { value: file } = (await import("../../../compiler/read/yaml.ts")).loadYaml(source);
      const folderName = plain(source.name).split("/").at(-2);
      let includes = false;
      const readWith = (text?: string): View | undefined => {
        const load: Load = (wanted, from) => {
          const name = plain(wanted.startsWith("/") ? wanted : `${from.name}/../${wanted}`);
          if (name !== emittedMain.name) return outer(wanted, from);
          includes = true;
          return text === undefined ? { problem: "missing", text: "" } : { name, text };
        };
        return file && reader.read([file], { load, folderName }).value;
      };

      const view = readWith();
      const name = plain(baseFolder.prefix + folder + path).replace(/^\.\//, "");
      return view && { name, view, includes, readWith };
    };

    let nearest: OuterApplication | undefined;
    for (let level = 1; level <= levelsAbove; level += 1) {
      const paths = mainFiles.map((name) => "../".repeat(level) + name);
      const main = paths.find((path) => "name" in outer(path, emittedMain));
      const application = main === undefined ? undefined : await readApplication(main);
      if (application?.includes) return application;
      nearest ??= application;
    }

    for (const name of baseFolder.includersIn?.(`${folder}..`) ?? []) {
      const application = await readApplication(`../${name}`);
      if (application?.includes) return application;
    }
    return nearest;
  },
);
