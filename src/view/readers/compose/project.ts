/** What all services of a Compose project share: its name, its variables, and the files beside it. */

import type { SourceFile, Span } from "../../../base/text/source.ts";
import { flagAt, get, textAt, type YamlNode } from "../../node.ts";
import { projectOfFolder } from "../../paths.ts";
import { type Environment, interpolate } from "../../project/variables.ts";
import {
  joined,
  known,
  resolvedOf,
  symbolic,
  type Unknown,
  unknown,
  type Value,
} from "../../value.ts";
import type { Given, Unread } from "../../view.ts";

/** What the paths and variables of one file mean. An included file has a scope of its own. */
export interface Scope {
  /** The way from the main file to the folder that relative paths start from, such as `milvus/`. */
  readonly base: string;
  readonly environment: Environment;
}

export interface Project {
  readonly root: YamlNode;
  readonly name: Value;
  readonly given: Given;
  readonly environment: Environment;
  /** Of the files that `include` and `extends` bring in. */
  readonly scopes?: ReadonlyMap<SourceFile, Scope>;
  /** Grows while the services are read. */
  readonly unread: Unread[];
}

export function projectOf(
  root: YamlNode,
  environment: Environment,
  given: Given,
  scopes: ReadonlyMap<SourceFile, Scope> = new Map(),
): Project {
  const names = [
    known(given.place?.project ?? ""),
    environment.get("COMPOSE_PROJECT_NAME")?.value,
    valueAt({ environment }, root, "name"),
    known(projectOfFolder(given.folderName) ?? ""),
  ];
  const name = names.find((one) => one?.text) ?? symbolic({ kind: "place", name: "project" });

  const withName = (variables: Environment): Environment =>
    new Map(variables).set("COMPOSE_PROJECT_NAME", { value: name, at: root.at });
  const named = [...scopes].map(
    ([source, scope]) => [source, { ...scope, environment: withName(scope.environment) }] as const,
  );
  return {
    root,
    name,
    given,
    environment: withName(environment),
    scopes: new Map(named),
    unread: [],
  };
}

/** The way from the main file to the folder that a relative path in `node` starts from. */
export function baseOf({ scopes }: Project, node: YamlNode | undefined): string {
  return (node && scopes?.get(node.at.source)?.base) ?? "";
}

type Variables = Pick<Project, "environment" | "scopes">;

/** The variables of the file that `at` is in. */
export function environmentAt(
  { environment, scopes }: Variables,
  at: Span | undefined,
): Environment {
  return (at && scopes?.get(at.source)?.environment) ?? environment;
}

/** Fills in the variables of a text that is written at `at`. */
export function interpolated(project: Variables, text: string, at: Span | undefined): Value {
  return interpolate(text, at, environmentAt(project, at));
}

export function valueAt(
  project: Variables,
  node: YamlNode | undefined,
  ...path: readonly string[]
): Value | undefined {
  const text = textAt(node, ...path);
  return text === undefined ? undefined : interpolated(project, text, get(node, ...path)?.at);
}

/** Docker's name for a volume or network. It starts with the project, unless it is external or has a `name`. */
export function declared(
  project: Project,
  section: "volumes" | "networks" | "configs" | "secrets",
  key: string,
): { readonly name: Value; readonly isExternal: boolean } {
  const node = get(project.root, section, key);
  const isExternal = flagAt(node, "external") ?? get(node, "external") !== undefined;
  const name = valueAt(project, node, "name") ?? valueAt(project, node, "external", "name");
  return { name: name ?? (isExternal ? known(key) : joined([project.name, "_", key])), isExternal };
}

export interface Unloaded extends Unknown {
  /** False if the file may be there, but cannot be read. */
  readonly isMissing: boolean;
}

/** Reads a file by its path from the Compose file. */
export function loadFile(main: SourceFile, { load }: Given, path: Value): SourceFile | Unloaded {
  const name = resolvedOf(path);
  if (name === undefined)
    return { ...unknown(`${path.text} has no value`, path.at), isMissing: false };
  const source = load?.(name, main) ?? { problem: "missing", text: "no such file" };
  if (!("problem" in source)) return source;
  const isOutside = source.problem === "outside";
  const reason = isOutside
    ? "is outside the root folder (see --root)"
    : `cannot be read (${source.text})`;
  const isMissing = !isOutside && !source.exists;
  const cause = { kind: isMissing ? "missing" : "file", subject: name } as const;
  return { ...unknown(`${name} ${reason}`, path.at, cause), isMissing };
}
