/**
 * Opens the files that `include` and `extends` name, and remembers the scope of each: where its relative paths start,
 * and which variables it has (compose-spec/compose-go loader/include.go and loader/extends.go).
 */

import { once } from "../../../base/text/once.ts";
import { normalPath } from "../../../base/text/posix-paths.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { mainNames, overrideNames } from "../../../catalog/compose-files.ts";
import { get, spanOfNode, type YamlNode } from "../../node.ts";
import { type Environment, readVariables } from "../../project/variables.ts";
import { currentText, known, resolvedOf } from "../../value.ts";
import type { Given, Unread } from "../../view.ts";
import { loadYaml } from "../../yaml.ts";
import { loadFile, type Scope, valueAt } from "./project.ts";

export const parse = once(loadYaml);

/** A URL, an OCI artifact or a Git repository. */
const remote = /^(?:\w{2,}:\/\/|git@)/;

/** Why a file cannot be used, as a clause. */
interface Obstacle {
  readonly why: string;
}

export class ProjectFiles {
  /** The files of `-f` have no entry. */
  readonly scopes = new Map<SourceFile, Scope>();
  readonly included: SourceFile[] = [];
  /** The entries of `include` that were not followed, and the files of variables that could not be read. */
  readonly unread: Unread[] = [];
  readonly #main: SourceFile;
  readonly #given: Given;
  readonly #top: Scope;
  /** A file may be included on two ways, or in a cycle. It counts once. */
  readonly #seen: Set<string>;

  /** `passed` are the files of `-f`. All their paths start at the folder of `main`. */
  constructor(
    main: SourceFile,
    passed: readonly SourceFile[],
    environment: Environment,
    given: Given,
  ) {
    this.#main = main;
    this.#given = given;
    this.#top = { base: "", environment };
    this.#seen = new Set(passed.map(({ name }) => name));
  }

  /** The documents of an entry of `include`, in the order of its `path`. `isWhole` is false if one is missing. */
  include(item: YamlNode): { readonly documents: readonly YamlNode[]; readonly isWhole: boolean } {
    const paths = this.#pathsAt(item.fields ? get(item, "path") : item);
    if ("why" in paths) return this.#unfollowed(item, paths);
    if (paths[0] === undefined)
      return this.#unfollowed(item, { why: "an entry of `include` has no `path`" });

    const scope = this.#scopeOfEntry(item, paths[0]);
    if ("why" in scope) return this.#unfollowed(item, scope);

    const files = paths.map((path) => this.#composeFile(path));
    const fresh = files
      .filter((file) => "name" in file)
      .filter(({ name }) => !this.#seen.has(name));
    for (const { name } of fresh) this.#seen.add(name);
    this.included.push(...fresh);

    const documents = fresh.flatMap((source) => this.#open(source, scope) ?? []);
    const obstacle = files.find((file) => "why" in file);
    return obstacle
      ? { ...this.#unfollowed(item, obstacle), documents }
      : { documents, isWhole: true };
  }

  /** The document that the `file` of an `extends` names. It has its own folder, but no variables of its own. */
  extend(file: YamlNode): YamlNode | undefined {
    const path = this.#pathAt(file);
    const source = typeof path === "string" ? this.#load(path) : path;
    if (typeof path !== "string" || "why" in source) return undefined;

    return this.#open(source, { ...this.#scopeOf(file), base: folderOf(path) });
  }

  #unfollowed(item: YamlNode, { why }: Obstacle) {
    const cause = { kind: "field", subject: "include", written: item.value } as const;
    this.unread.push({ why, cause, at: spanOfNode(item), hides: "clusters" });
    return { documents: [], isWhole: false };
  }

  #composeFile(path: string): SourceFile | Obstacle {
    const source = this.#load(path);
    if ("why" in source) return { why: `the included file ${source.why}` };

    const isMap = parse(source).value?.documents[0]?.fields !== undefined;
    return isMap ? source : { why: `the included file ${path} is not valid YAML, or empty` };
  }

  #scopeOfEntry(item: YamlNode, firstPath: string): Scope | Obstacle {
    const folders = this.#pathsAt(get(item, "project_directory"));
    const envFiles = this.#pathsAt(get(item, "env_file"));
    if ("why" in folders) return folders;
    if ("why" in envFiles) return envFiles;

    const base = folderOf(folders[0] === undefined ? firstPath : `${folders[0]}/`);
    const outer = this.#scopeOf(item).environment;
    const defaults = this.#variablesIn(envFiles.length > 0 ? envFiles : [`${base}.env`], item);
    // The variables of the including project win.
    return { base, environment: new Map([...defaults, ...outer]) };
  }

  /** A missing file leaves its variables open, as a missing `.env` does: Git usually ignores both. */
  #variablesIn(paths: readonly string[], item: YamlNode): Environment {
    const outer = this.#scopeOf(item).environment;
    let variables: Environment = new Map();

    for (const path of paths.filter((one) => one !== "/dev/null")) {
      const file = this.#load(path);
      if (!("why" in file)) {
        const own = readVariables(file, new Map([...variables, ...outer]));
        variables = new Map([...variables, ...own]);
      } else if (!file.isMissing)
        this.unread.push({ why: file.why, cause: file.cause, at: item.at, hides: "settings" });
    }
    return variables;
  }

  /** One path or a list of them. */
  #pathsAt(node: YamlNode | undefined): readonly string[] | Obstacle {
    const paths = (node?.items ?? (node ? [node] : [])).map((item) => this.#pathAt(item));
    const obstacle = paths.find((path) => typeof path !== "string");
    return obstacle ?? paths.filter((path) => typeof path === "string");
  }

  /** The path from the folder of the main file. */
  #pathAt(node: YamlNode): string | Obstacle {
    const scope = this.#scopeOf(node);
    const written = valueAt(scope, node);
    if (written === undefined) return { why: "a path in `include` isn't a string" };

    const path = resolvedOf(written);
    if (path === undefined)
      return {
        why: `milvusc can't follow \`include\`, because the path ${written.text} contains a variable`,
      };
    if (remote.test(path)) return { why: "an included file is remote" };

    return normalPath(path.startsWith("/") ? path : scope.base + path).replace(/^\.\//, "");
  }

  #scopeOf({ at }: YamlNode): Scope {
    return this.scopes.get(at.source) ?? this.#top;
  }

  #load(path: string): ReturnType<typeof loadFile> {
    return loadFile(this.#main, this.#given, known(path));
  }

  /** A value finds its scope through its file. So a file that is used in two scopes is parsed for each. */
  #open(source: SourceFile, scope: Scope): YamlNode | undefined {
    const isPassed = this.#seen.has(source.name) && !this.included.includes(source);
    const earlier = this.scopes.get(source) ?? (isPassed ? this.#top : scope);
    const isSameScope = earlier.base === scope.base && earlier.environment === scope.environment;

    const own = isSameScope ? source : { ...source };
    this.scopes.set(own, scope);
    return parse(own).value?.documents[0];
  }
}

/** With a final slash, or empty for the folder of the main file. */
export function folderOf(path: string): string {
  return path.replace(/[^/]*$/, "").replace(/^\.\//, "");
}

export type Beside = (name: string, isRequired?: boolean) => readonly SourceFile[];

/** The files that Compose lays over the main one if no `-f` names any. */
export function laterFiles(
  main: SourceFile,
  environment: Environment,
  beside: Beside,
): readonly SourceFile[] {
  const name = main.name.split(/[\\/:]/).at(-1) ?? "";
  const [first = "", ...listed] = currentText(environment.get("COMPOSE_FILE")?.value).split(/[:;]/);
  if (first.replace(/^\.\//, "") === name) return listed.flatMap((one) => beside(one, true));
  return mainNames.includes(name) ? overrideNames.flatMap((one) => beside(one)).slice(0, 1) : [];
}
