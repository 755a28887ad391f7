/**
 * Keeps long scripts out of the reader's way: the data check, and those that heal MinIO, make backups and start a
 * queue. In a folder, they go into a second file, which the services extend. Compose merges them back before it
 * compares a service with its container, so the layout restarts nothing. In a single file, they come last.
 * `extends` can't carry `configs`, so the alert rules and the dashboard go into a third file, which is included.
 */

import { type Artifact, noted, type Yaml, yamlFile } from "../../src/compiler/artifact.ts";
import { takeName } from "../../src/compiler/target.ts";
import { checkServicesName, monitorConfigsName } from "../../src/ir/service-names.ts";
import { printYaml, unwrap } from "../shared/yaml.ts";
import type { Fields, Service } from "./shared.ts";

/** The most lines of a script that stays where it is used. */
const longestInPlace = 15;

function isLong(text: Yaml): boolean {
  return typeof text === "string" && text.split("\n").length > longestInPlace;
}

function isLongCommand([key, value]: readonly [string, Yaml]): boolean {
  const [words] = unwrap(value);
  const isCommand = key === "command" || key === "entrypoint";
  return isCommand && Array.isArray(words) && words.some((word) => isLong(unwrap(word)[0]));
}

/** Leaves out whatever has notes, because an anchor and its aliases must stay in one file. */
function longVariables(fields: Fields): Fields {
  const variables = fields.get("environment");
  return new Map(variables instanceof Map ? [...variables].filter(([, text]) => isLong(text)) : []);
}

export function hasLongScript({ fields }: Service): boolean {
  return [...fields].some(isLongCommand) || longVariables(fields).size > 0;
}

/** Returns the services with those that have a long script at the end, and with that script as their last field. */
export function withScriptsLast(services: readonly Service[]): readonly Service[] {
  const carriers = services.filter(hasLongScript).map((service) => {
    const hasVariable = longVariables(service.fields).size > 0;
    const isLast = (field: readonly [string, Yaml]): boolean =>
      isLongCommand(field) || (hasVariable && field[0] === "environment");
    const fields = [...service.fields].toSorted(
      (first, second) => Number(isLast(first)) - Number(isLast(second)),
    );
    return { ...service, fields: new Map(fields) };
  });
  return [...services.filter((service) => !hasLongScript(service)), ...carriers];
}

/** The services of compose.yaml, and the file that they extend, if any. */
export interface Extended {
  readonly services: readonly Service[];
  readonly files: readonly Artifact[];
}

/** Moves the long scripts into the second file. The members of a component share one service there. */
export function extractScripts(services: readonly Service[]): Extended {
  const bases = new Map<string, Yaml>();
  const nameByContent = new Map<string, string>();
  const taken = new Set<string>();

  const extending = services.map((service) => {
    if (!hasLongScript(service)) return service;

    const { scripts, rest } = splitScripts(service.fields);
    const owner = service.runs?.name ?? service.name;
    const content = `${owner}\n${printYaml([scripts])}`;
    const name = nameByContent.get(content) ?? takeName(owner, taken);
    nameByContent.set(content, name);
    bases.set(name, noted(scripts, { gap: true }));

    const reference = noted({ file: checkServicesName, service: name }, { flow: true });
    return { ...service, fields: new Map([["extends", reference], ...rest]) };
  });
  if (bases.size === 0) return { services, files: [] };

  const header = [
    "The long scripts of the services in compose.yaml, which extend the ones in this file.",
    "Besides the data check, these are the scripts that heal MinIO and start Pulsar, if the cluster needs them.",
    "Keep and commit the two files together.",
  ];
  return {
    services: extending,
    files: [yamlFile(checkServicesName, header, [{ services: bases }])],
  };
}

/** The `configs` that stay in compose.yaml, and the file that it includes for the others, if any. */
export function extractConfigs(configs: Fields): {
  readonly kept: Fields;
  readonly files: readonly Artifact[];
} {
  const moved = new Map([...configs].filter(([, config]) => isLongConfig(config)));
  if (moved.size === 0) return { kept: configs, files: [] };

  const header = [
    "The alert rules and the other long settings of `monitor`. compose.yaml includes this file.",
    "Keep and commit the two files together.",
  ];
  return {
    kept: new Map([...configs].filter(([name]) => !moved.has(name))),
    files: [yamlFile(monitorConfigsName, header, [{ configs: moved }])],
  };
}

/** A dashboard is one long line. A text with a variable stays, so that compose.yaml shows all that `.env` must set. */
function isLongConfig(config: Yaml): boolean {
  const { content } = config as { readonly content: Yaml };
  if (typeof content !== "string" || content.replaceAll("$$", "").includes("$")) return false;
  return isLong(content) || content.length > longestInPlace * 120;
}

function splitScripts(fields: Fields): { readonly scripts: Fields; readonly rest: Fields } {
  const scripts = new Map([...fields].filter(isLongCommand));
  const rest = new Map([...fields].filter(([key]) => !scripts.has(key)));
  const variables = longVariables(fields);
  if (variables.size === 0) return { scripts, rest };

  const environment = fields.get("environment") as Fields;
  scripts.set("environment", variables);
  rest.set("environment", new Map([...environment].filter(([name]) => !variables.has(name))));
  return { scripts, rest };
}
