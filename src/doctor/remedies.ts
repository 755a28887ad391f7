/** The commands and edits that findings suggest, for the platform that was looked at. The doctor never runs them. */
import { reader } from "../../targets/compose/read/reader.ts";
import { readStamp } from "../emit/stamp.ts";
import { uniqueBy } from "../text/lists.ts";
import { pathWord, shellWord } from "../text/shell.ts";
import type { Container } from "./observations.ts";
import type { System } from "./system.ts";

export function isKubernetes({ platform }: System): boolean {
  return platform.tool === "kubectl";
}

/** `docker`, `podman` or `kubectl`, with the options that lead to this cluster. */
export function tool(system: System): string {
  const { tool: name, context = "", isContextNamed } = system.platform;
  const option = name === "podman" ? "--connection" : "--context";
  return [
    name,
    ...(isContextNamed ? [option, shellWord(context)] : []),
    ...(isKubernetes(system) ? ["-n", shellWord(system.place ?? "default")] : []),
  ].join(" ");
}

/** A Compose command. There is none without a file. */
export function compose(system: System, words: string): readonly string[] {
  const { file, files, place = "" } = system;
  if (isKubernetes(system) || file === undefined || files?.builtFrom !== undefined) return [];
  const isDefault =
    files?.main.length === 1 && reader.mainFiles?.includes(files.main[0]?.name ?? "");
  const names = isDefault ? [] : file.files.map(({ source }) => ` -f ${pathWord(source.name)}`);
  const project = system.isPlaceNamed ? ` -p ${shellWord(place)}` : "";
  const values = (files?.envFiles ?? []).map((name) => ` --env-file ${pathWord(name)}`);
  return [`${tool(system)} compose${project}${[...names, ...values].join("")} ${words}`];
}

/** Makes the containers what the file says. */
export function apply(system: System): readonly string[] {
  return compose(system, "up -d");
}

export function exec(system: System, { name, pod }: Container, words: string): string {
  const inPod = pod ? ` -c ${shellWord(pod.container)} --` : "";
  return `${tool(system)} exec ${shellWord(name)}${inPod} ${words}`;
}

export function logs(system: System, { name, pod, restarts }: Container): string {
  const inPod = pod ? ` -c ${shellWord(pod.container)}${restarts > 0 ? " --previous" : ""}` : "";
  return `${tool(system)} logs ${shellWord(name)}${inPod}`;
}

/** `verb` is such as `start` or `delete pod`. */
export function onEach(system: System, verb: string, all: readonly Container[]): readonly string[] {
  const names = uniqueBy(all, ({ name }) => name).map(({ name }) => shellWord(name));
  return names.length === 0 ? [] : [`${tool(system)} ${verb} ${names.join(" ")}`];
}

export function restart(system: System, all: readonly Container[]): readonly string[] {
  return onEach(system, isKubernetes(system) ? "delete pod" : "restart", all);
}

/** An emitted file is not edited by hand, so its user gets the statement for the program. */
export function edit({ files }: System, inProgram: string, inFile: string): string {
  const program = files?.builtFrom ?? readStamp(files?.main[0]?.text ?? "")?.source;
  return program === undefined ? inFile : `${inProgram} in ${program}, and build again`;
}
