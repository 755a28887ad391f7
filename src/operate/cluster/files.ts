/** Reads the deployment files that observations carry. */

import type { Result } from "../../base/diagnostics/diagnostic.ts";
import { targetEntries } from "../../review/targets.ts";
import { entriesAt } from "../../view/node.ts";
import { type Environment, readVariables } from "../../view/project/variables.ts";
import { readView } from "../../view/read.ts";
import type { Given, View } from "../../view/view.ts";
import { loadYaml } from "../../view/yaml.ts";
import type { Files } from "./observations/observations.ts";

export function givenOf(files: Files | undefined, project: string | undefined): Given {
  const loaded = new Map(Object.entries(files?.loaded ?? {}));
  return {
    load: (path) => loaded.get(path) ?? { problem: "missing", text: "not found in the folder" },
    folderName: files?.folder.split("/").at(-1),
    place: { project },
  };
}

export function readFileView(files: Files, given: Given): Promise<Result<View | undefined>> {
  const entries = targetEntries.filter(({ name }) => name === files.target);
  const { main, includedBy } = files;
  const hasAllFiles = includedBy !== undefined && includedBy.length > 1;
  return readView(main, entries, { ...given, includedBy, hasAllFiles });
}

/** Returns the services that only the including application defines. The view of the included file lacks them. */
export function listIncluderServices(files: Files | undefined, view: View): readonly string[] {
  if (files?.includedBy === undefined) return [];

  return Object.values(files.loaded)
    .filter(({ name }) => /\.ya?ml$/.test(name))
    .flatMap((source) => loadYaml(source).value?.documents ?? [])
    .flatMap((document) => entriesAt(document, "services").map(([name]) => name))
    .filter((service) => !view.workloads.some(({ name }) => name === service));
}

/** The variables that Compose fills in. The collector has added those of the shell to `.env`. */
export function environmentOf(files: Files | undefined): Environment {
  const file = files?.loaded[".env"];
  return file === undefined ? new Map() : readVariables(file);
}

/** The variables that a part of a Compose file refers to. */
export function referencesIn(value: unknown): readonly string[] {
  const text = (JSON.stringify(value) ?? "").replaceAll("$$", "");
  return [...new Set(text.match(/(?<=\$\{?)[A-Za-z_]\w*/g))];
}
