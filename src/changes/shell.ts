/** Parts of the shell commands that `diff`, `build` and `upgrade` print for people to paste. */
import { roleNames } from "../catalog/products.ts";
import { fieldsOf, type View } from "./view.ts";

/** Lines for a shell. */
export type Commands = readonly string[];

/** A terminal runs all pasted lines, even after one has failed. This subshell stops at that line. */
export function untilFailure(commands: Commands): Commands {
  return commands.length < 2 ? commands : ["(set -e", ...commands, ")"];
}

const plainWord = /^[\w.:/-]+$/;

/** Quotes a text, such as a file name, if the shell would change it. */
export function shellWord(text: string): string {
  return plainWord.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

export type BuildOptions = Readonly<Record<string, readonly string[]>>;

/** `milvusc build` with these files, and with each option once for each of its values. */
export function buildCommand(files: readonly string[], options: BuildOptions): string {
  const words = Object.entries(options).flatMap(([name, values]) =>
    values.flatMap((value) => [`--${name}`, value]),
  );
  return `milvusc build ${[...files, ...words].map(shellWord).join(" ")}`;
}

/** Quotes a value of a Compose file. The shell replaces `${NAME}` as Compose does, and `$$` is a dollar sign. */
export function composeWord(text: string): string {
  if (plainWord.test(text)) return text;
  return `"${text.replace(/\$\$|["`\\]/g, (special) => `\\${special[0]}`)}"`;
}

/** A volume or folder for `docker run -v`, which needs absolute paths. The command runs beside the files of `view`. */
export function mountSource(volume: string, { emitted: { folder } }: View): string {
  if (!volume.startsWith(".")) return composeWord(volume.replace(/^~/, "$HOME"));
  const path = volume.startsWith(`./${folder}`)
    ? volume.slice(`./${folder}`.length)
    : folder.replace(/[^/]+/g, "..") + volume.replace(/^\.\//, "");
  return composeWord(`$PWD/${path}`);
}

/**
 * Stops unless the variables in the names of projects and volumes are set. Compose also reads them from `.env`, but the
 * shell does not: with their defaults, it would copy other data.
 */
export function requireVariables(...views: readonly View[]): Commands {
  const names = views
    .flatMap((view) => [view.place, ...mountsOf(view).map(({ volume }) => volume)])
    .flatMap((text) => text.replaceAll("$$", "").match(/(?<=\$\{)\w+/g) ?? []);
  return [...new Set(names)].map(
    (name) =>
      `: "\${${name}:?export the value that Compose uses. A folder needs an absolute path}"`,
  );
}

export interface Mount {
  readonly service: string;
  readonly component: string;
  readonly path: string;
  readonly volume: string;
}

/** The volumes and folders of all servers. Anonymous volumes are left out: they only contain caches. */
export function mountsOf({ workloads }: View): readonly Mount[] {
  return workloads
    .filter(({ isTask }) => isTask !== true)
    .flatMap(({ name: service, component, volumes }) =>
      Object.entries(volumes).map(([path, volume]) => ({ service, component, path, volume })),
    )
    .filter(({ volume }) => volume !== "");
}

/** The image of Milvus has a shell and `cp`, and is already on the machine. */
export function toolImage({ workloads }: View): string {
  const milvus = workloads.find(({ component }) => roleNames.includes(component));
  return composeWord(String(fieldsOf(milvus?.definition).image));
}
