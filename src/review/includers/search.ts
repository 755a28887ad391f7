/**
 * Finds the user's own Compose application in a parent folder of the output. Its Compose file may `include` the emitted
 * one, and then decides in which Compose project Milvus runs.
 */

import { readStamp } from "../../../targets/shared/stamp.ts";
import { once } from "../../base/text/once.ts";
import { normalPath } from "../../base/text/posix-paths.ts";
import type { Load } from "../../base/text/source.ts";
import type { Reader, View } from "../../view/view.ts";
import { listMainFilesAbove } from "./candidates.ts";

export interface OuterApplication {
  /** The path of the application's main Compose file, as the user would type it. */
  readonly name: string;
  /** The same path from the emitted file. */
  readonly path: string;
  /** The application's services, without the emitted ones. */
  readonly view: View;
  /** Whether the application includes the emitted main file. Milvus then runs in the application's project. */
  readonly includes: boolean;
  /** Reads the whole project, with this text in place of the emitted file, which may not be on the disk yet. */
  readonly readWith: (emitted: string) => View | undefined;
}

/** The fields of a `Snapshot`, the files of one cluster, that this search needs. */
interface EmittedSnapshot {
  readonly entry: { reader(): Promise<Reader> };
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

const plain = (path: string): string => normalPath(path.replaceAll("\\", "/"));

/** Returns the application that includes the emitted file, or else the nearest application above it. */
export const applicationAbove = once(
  async (snapshot: EmittedSnapshot): Promise<OuterApplication | undefined> => {
    const { baseFolder, folder, entry, resolved, stamp } = snapshot;
    const reader = await entry.reader();
    const [emittedName] = reader.mainFiles ?? [];
    if (emittedName === undefined) return undefined;

    const outer = baseFolder?.loadAbove;
    if (!(resolved ?? stamp) || baseFolder?.path === undefined || outer === undefined)
      return undefined;

    const emittedMain = { name: plain(`${baseFolder.path}/${folder}${emittedName}`), text: "" };
    const readApplication = async (path: string): Promise<OuterApplication | undefined> => {
      const source = outer(path, emittedMain);
      if (!("name" in source) || readStamp(source.text) !== undefined) return undefined;

      const { value: file } = (await import("../../view/yaml.ts")).loadYaml(source);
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
      return view && { name, path, view, includes, readWith };
    };

    let nearest: OuterApplication | undefined;
    for (const main of listMainFilesAbove((path) => "name" in outer(path, emittedMain))) {
      const application = await readApplication(main);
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
