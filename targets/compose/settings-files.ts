/**
 * Settings files are inline `configs`, which podman-compose ignores without a word. So Milvus and HAProxy also get
 * theirs in a variable, and write it if it is missing. The monitors, whose images we cannot write to, refuse to start.
 */
import { noted, type Yaml } from "../../src/compiler/artifact.ts";
import type { Component, Deployment } from "../../src/ir/schema.ts";
import { nestSettings } from "../shared/settings-file.ts";
import { printYaml } from "../shared/yaml.ts";
import { configName, variableName } from "./names.ts";
import { literal } from "./text.ts";

/** A settings file that is written once, under an anchor. */
export interface SharedText {
  readonly path: string;
  /** Escaped for Compose. */
  readonly text: string;
}

/** Undefined if Milvus gets its settings as variables, or has none. */
export function milvusSettings({
  configuration: { file, settings },
}: Deployment): SharedText | undefined {
  return file === undefined
    ? undefined
    : { path: file, text: literal(printYaml([nestSettings(settings)])) };
}

function anchorOf(path: string): string {
  return configName(path).replaceAll(".", "-");
}

export function textBlock({ path, text }: SharedText): [string, Yaml] {
  return [`x-${anchorOf(path)}`, noted(text, { anchor: anchorOf(path), gap: true })];
}

export function textReference({ path, text }: SharedText): Yaml {
  return noted(text, { alias: anchorOf(path) });
}

export function textVariable(file: SharedText): [string, Yaml] {
  return [variableName(configName(file.path)), textReference(file)];
}

/** Like `textVariable`, for the only service that has the file. It defines the anchor. */
export function definingVariable({ path, text }: SharedText): [string, Yaml] {
  return [variableName(configName(path)), noted(text, { anchor: anchorOf(path) })];
}

const reason = "# podman-compose ignores `configs`, so the file is also in a variable.";

/** The words before Milvus' command, not yet escaped. additions.ts knows them by the fourth. */
export function writingWords(file: SharedText | undefined): readonly string[] {
  if (file === undefined) return [];
  const { path } = file;
  const script = `${reason}
[ -s ${path} ] || printenv ${variableName(configName(path))} >${path} || exit
exec "$@"
`;
  return ["bash", "-c", script, "settings-file"];
}

/** HAProxy's user cannot write to the folder of its configuration. The flags are those of the image's entry point. */
export function balancerCommand(path: string): readonly string[] {
  const script = `${reason}
file=${path}
[ -s $file ] || { file=/tmp/haproxy.cfg; printenv ${variableName(configName(path))} >$file || exit; }
exec haproxy -W -db -f $file
`;
  return ["sh", "-c", literal(script)];
}

/** Mounted beside the files of a monitor. Its image has sample files at their paths, so those prove nothing. */
export const proof = { path: "/etc/configs-mounted", text: "yes" } as const;

/** The entry point of a component that has settings files of its own. Undefined for an image that may lack a shell. */
export function refusingWords({
  name,
  files,
  imageEntrypoint,
}: Component): readonly string[] | undefined {
  if (files === undefined || imageEntrypoint === undefined) return undefined;
  const script = `[ -e ${proof.path} ] && exec "$@"
echo "$0 is not started: its settings are in configs, which podman-compose ignores. Use Docker Compose." >&2
exit 1
`;
  return ["sh", "-c", script, name, ...imageEntrypoint].map(literal);
}
