/** Puts the `docker compose` of printed commands together, with the options that lead to a project and its files. */
import { pathWord, shellWord } from "./shell.ts";

export interface ComposeOptions {
  /** As words for the shell, such as `podman --connection lab`. Default: `docker`. */
  readonly tool?: string;
  /** Without it, Compose takes the name from the files. Without files, it finds the containers by this name alone. */
  readonly project?: string | undefined;
  /** From where relative paths count, if not from the first file. */
  readonly folder?: string;
  /** Without them, Compose reads the main file and the override file of the current folder. */
  readonly files?: readonly string[];
  readonly envFiles?: readonly string[];
  readonly profiles?: readonly string[];
}

/** The command up to its verb, such as `docker compose -p shop -f compose.yaml`. */
export function composeCommand({
  tool = "docker",
  project,
  folder,
  files = [],
  envFiles = [],
  profiles = [],
}: ComposeOptions): string {
  return [
    `${tool} compose`,
    ...(project === undefined ? [] : [`-p ${shellWord(project)}`]),
    ...(folder === undefined ? [] : [`--project-directory ${pathWord(folder)}`]),
    ...files.map((file) => `-f ${pathWord(file)}`),
    ...envFiles.map((file) => `--env-file ${pathWord(file)}`),
    ...profiles.map((name) => `--profile ${shellWord(name)}`),
  ].join(" ");
}
