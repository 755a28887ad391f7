/** Reads the owner's project as one way to run it sees it: from the disk, or with the files of the edit. */

import { once } from "../../../../base/text/once.ts";
import { normalPath } from "../../../../base/text/posix-paths.ts";
import type { Load, SourceFile } from "../../../../base/text/source.ts";
import { reader } from "../../../../view/readers/compose/reader.ts";
import type { Given, View } from "../../../../view/view.ts";
import { loadYaml } from "../../../../view/yaml.ts";
import type { EditedFile, OldFiles } from "../../../import/importer.ts";
import { missing } from "../../../import/plan.ts";
import { withGroupsApart } from "../../../import/statements/groups.ts";

/** A way to run the project. All paths start at the folder of the imported file. */
export interface Way {
  /** Those of `-f`. */
  readonly files: readonly string[];
  /** Takes the place of the `.env` beside the first file. */
  readonly env?: string | undefined;
  readonly folderName?: string;
  /** That of `-p` or COMPOSE_PROJECT_NAME. */
  readonly project?: string | undefined;
}

export const parse = once(loadYaml);

const plain = (path: string): string => normalPath(path.replaceAll("\\", "/")).replace(/^\.\//, "");

/** Returns the folder with a final slash, or an empty text. */
export const folderOf = (path = ""): string => path.replace(/[^/]*$/, "");

export class ProjectTree {
  readonly #files: OldFiles;
  readonly #given: Given;
  readonly #written: readonly EditedFile[];
  readonly #sourceByPath = new Map<string, SourceFile | undefined>();
  readonly #pathByName = new Map<string, string>();

  constructor(files: OldFiles, given: Given, written: readonly EditedFile[] = []) {
    this.#files = files;
    this.#given = given;
    this.#written = written;
  }

  open(wanted: string): SourceFile | undefined {
    const path = this.#files.checkout.shortestPath(wanted);
    if (!this.#sourceByPath.has(path)) {
      const text = this.#written.find((file) => file.path === path)?.text ?? this.#files.read(path);
      const name = plain(`${this.#files.folder}/${path}`);
      this.#sourceByPath.set(path, text === undefined ? undefined : { name, text });
      this.#pathByName.set(name, path);
    }
    return this.#sourceByPath.get(path);
  }

  /** Returns undefined if a file is missing, or is no valid Compose file. */
  read({ files: paths, env, folderName, project }: Way): View | undefined {
    const files = paths
      .flatMap((path) => this.open(path) ?? [])
      .flatMap((file) => parse(file).value ?? []);
    if (files.length < paths.length) return undefined;

    const home = folderOf(paths[0]);
    const load: Load = (wanted, from) => {
      const path = wanted.startsWith("/")
        ? wanted
        : plain(folderOf(this.#pathByName.get(from.name)) + wanted);
      if (env !== undefined && path === `${home}.env`) return { name: path, text: env };
      return this.open(path) ?? missing;
    };
    const { value } = reader.read(files, {
      ...this.#given,
      load,
      hasAllFiles: true,
      place: { project },
      folderName: folderName ?? this.#files.checkout.nameOfFolder(home),
    });
    return value && withGroupsApart(value);
  }
}
