/** Writes the files of a build, or shows how they differ from those in the folder. */

import { editedReason, readStamp } from "../../../targets/shared/stamp.ts";
import { wrapLine } from "../../base/diagnostics/render/wrap.ts";
import { masked } from "../../base/diagnostics/secrets/hide.ts";
import { type Host, HostError } from "../../base/host/host.ts";
import { counted, listed, uniqueBy } from "../../base/text/lists.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { unifiedDifference } from "../../base/text/unified-diff.ts";
import { type FileState, isChange } from "../../review/guard/file-states.ts";
import { folderText, isYamlName } from "../../review/repository/files/folders.ts";
import { isInside } from "../../review/repository/files/sources.ts";
import { asYaml } from "../../view/yaml.ts";
import { isInHook } from "../command.ts";
import { writeAll } from "../write.ts";

export function reportRefused(host: Host, folder: string, states: readonly FileState[]): boolean {
  const refused = states.filter(({ state }) => state === "refused");
  for (const { path, reason } of refused)
    host.writeError(`milvusc: ${host.paths.join(folder, path)}: ${reason}\n`);
  if (refused.some(({ reason }) => reason === editedReason))
    host.writeError(
      "To keep your changes, move them into the cluster file (see `milvusc explain own-settings`). Then run " +
        "`milvusc build --force` to replace the generated file.\n",
    );
  return refused.length > 0;
}

/** Warns if the files of a cluster are in another folder now, because the number of clusters or targets has changed. */
export function reportMoved(host: Host, out: string, states: readonly FileState[]): void {
  const { dirname, join } = host.paths;
  const placesOf = (wanted: FileState["state"]) => {
    const places = states.flatMap(({ path, state, before, after }) => {
      const stamp = state === wanted ? readStamp(after ?? before ?? "") : undefined;
      return stamp
        ? [{ name: `${stamp.cluster} for ${stamp.target}`, folder: dirname(join(out, path)) }]
        : [];
    });
    return uniqueBy(places, ({ name }) => name);
  };
  const added = placesOf("new");
  const stays = new Set([...placesOf("changed"), ...placesOf("unchanged")].map(({ name }) => name));
  for (const { name, folder } of placesOf("removed")) {
    const now = added.find((one) => one.name === name)?.folder;
    if (now === undefined || now === folder || stays.has(name)) continue;
    host.writeError(
      `warning: the generated files for cluster ${name} moved from ${folder} to ${now}. Update the path in ` +
        "Flux, Argo CD and your scripts before you commit. To keep the folder from moving, set `out`: see " +
        "`milvusc explain environments`\n",
    );
  }
}

/** For `--check`. Returns whether the folder is out of date. `command` is the build that updates it. */
export function showDifferences(
  host: Host,
  folder: string,
  states: readonly FileState[],
  command: string,
): boolean {
  const isRefused = reportRefused(host, folder, states);
  const changes = states.filter(isChange);

  // In a hook, hundreds of lines would bury the command.
  for (const { path, state, before = "", after = "" } of isInHook(host) ? [] : changes) {
    const name = host.paths.join(folder, path);
    const [old, current] = [state === "new", state === "removed"].map((isNone) =>
      isNone ? "/dev/null" : name,
    ) as [string, string];
    const shown = (text: string): string => withStars({ name, text });
    host.writeOutput(unifiedDifference(before, after, old, current, shown));
  }

  if (changes.length > 0)
    host.writeError(
      `milvusc: ${folderText(folder)} is out of date ` +
        `(${counted(changes.length, "file differs", "files differ")}). Run \`${command}\`, and commit the ` +
        "result.\n",
    );
  return isRefused || changes.length > 0;
}

function withStars(file: SourceFile): string {
  // Scripts hold no secrets.
  if (file.name.endsWith(".sh")) return file.text;
  return masked(isYamlName(file.name) ? asYaml(file) : file).text;
}

const verbs = {
  new: "wrote",
  changed: "wrote",
  unchanged: "unchanged",
  removed: "removed",
  kept: "kept",
  refused: "",
} as const;

export function write(host: Host, folder: string, states: readonly FileState[]): void {
  const root = host.paths.resolve(host.cwd, folder);
  const changes = states.filter(isChange);
  writeAll(
    host,
    changes.map(({ path, ...texts }) => ({ path: host.paths.join(root, path), ...texts })),
  );
  for (const { path, state } of changes)
    if (state === "removed") removeEmptied(host, root, host.paths.join(root, path));
  host.writeError(summaryOf(host, folder, states));
}

const listLimit = 6;

/**
 * A line for each file, or a count where many have the same outcome. A kept file always has its line and reason. The
 * files of a new folder share one line.
 */
function summaryOf({ paths, errors }: Host, folder: string, states: readonly FileState[]): string {
  const isNewFolder = states.every(({ state, path }) => state === "new" && !path.includes("/"));
  if (isNewFolder && states.length > 0 && states.length <= listLimit) {
    const names = states.map(({ path }, index) => (index === 0 ? paths.join(folder, path) : path));
    return `${wrapLine(`wrote ${listed(names)}`, errors, 2)}\n`;
  }

  const lines = [...Map.groupBy(states, ({ state }) => verbs[state])].flatMap(([verb, all]) =>
    all.length > listLimit && verb !== verbs.kept
      ? `${verb} ${all.length} files in ${folder}\n`
      : all.map(
          ({ path, reason }) =>
            `${verb} ${paths.join(folder, path)}${reason ? `: ${reason}` : ""}\n`,
        ),
  );
  return lines.join("");
}

/** Removes the folders that deleting `file` left empty, up to but not including `root`. */
function removeEmptied(host: Host, root: string, file: string): void {
  const { dirname } = host.paths;
  try {
    for (let at = dirname(file); at !== root && isInside(host, at, root); at = dirname(at))
      host.removeEmptyFolder(at);
  } catch (error) {
    if (!(error instanceof HostError)) throw error;
  }
}
