/**
 * Finds and applies project files (.milvusc.yaml), which exclude files, set defaults, and accept findings with `allow`.
 * Only the nearest project file above a checked file applies to it.
 */

import { createReport, diagnosticOf } from "../../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { coversCode, isFormerCode } from "../../../base/diagnostics/migrations/former-codes.ts";
import type { Files } from "../../../base/host/host.ts";
import { type SourceFile, spanOf } from "../../../base/text/source.ts";
import { ruleCodes } from "../../../compiler/passes/run.ts";
import { acceptsChange } from "../../changes/diagnostics.ts";
import { projectCodes, projectNames } from "../../lint/diagnostics.ts";
import type { Defaults, Project, ProjectAllow } from "../../lint/project.ts";
import { isInside, problemOf } from "./sources.ts";

interface ProjectFile extends Project {
  /** The absolute path of its folder. */
  readonly folder: string;
}

/** Tells whether the `for` of an `allow` names the component of a finding. */
type MatchesComponent = (allow: ProjectAllow, component: string | undefined) => boolean;

/** `for pulsar` also matches the parts of that component, such as pulsar-bookie. */
const isForComponent: MatchesComponent = ({ name }, component = "") =>
  name === undefined || component === name || component.startsWith(`${name}-`);

/** The methods that the search for deployments needs. */
export type ProjectsView = Pick<Projects, "load" | "isExcluded" | "defaultsOf">;

export class Projects {
  readonly #host: Files;
  readonly #byFolder = new Map<string, ProjectFile | undefined>();
  readonly #all: ProjectFile[] = [];
  readonly #used = new Set<ProjectAllow>();
  /** The mistakes in the project files that were read so far. */
  readonly diagnostics: Diagnostic[] = [];
  /** The warnings about project files with a wrong name. They do not stop a command. */
  readonly warnings: Diagnostic[] = [];
  readonly #report = createReport(projectCodes, (one) => this.diagnostics.push(one));

  constructor(host: Files) {
    this.#host = host;
  }

  /**
   * Reads the project file of a folder. The other methods know only the folders that were loaded. `names` are the
   * entries of the folder, if the caller has them.
   */
  async load(folder: string, names?: readonly string[]): Promise<ProjectFile | undefined> {
    const { paths, cwd } = this.#host;
    const path = paths.resolve(cwd, folder);
    if (this.#byFolder.has(path)) return this.#byFolder.get(path);
    const has = (name: string) =>
      names?.includes(name) ?? this.#host.kindOf(paths.join(path, name)) !== "nothing";
    const [own, second] = projectNames.filter(has).map((name) => paths.join(path, name));
    if (second !== undefined)
      this.#report("invalid-project-file", "second", {
        at: spanOf({ name: paths.relative(cwd, second), text: "" }, 0, 0),
        help: `Keep only ${projectNames[0]}.`,
      });
    if (own === undefined)
      for (const name of projectNames.map((one) => one.slice(1)).filter(has))
        this.#warnOfName(paths.join(path, name));
    const isTop = paths.dirname(path) === path || has(".git");
    const above = own || isTop ? undefined : await this.load(paths.dirname(path));
    const project = own ? await this.#read(own) : above;
    this.#byFolder.set(path, project);
    return project;
  }

  /** Warns of a project file without the leading dot. Its keys tell it from a GitHub workflow of the same name. */
  #warnOfName(path: string): void {
    const { paths, cwd } = this.#host;
    const reading = this.#host.read(path);
    const text = reading.kind === "text" ? reading.text : "";
    const key =
      /^(?:exclude|allow|overrides|environment|chart|all|render|required-version):|^milvus: *["']?v?\d/m.exec(
        text,
      );
    if (key === null) return;
    const source = { name: paths.relative(cwd, path), text };
    this.warnings.push(
      diagnosticOf("ignored-project-setting", projectCodes["ignored-project-setting"], "name", {
        at: spanOf(source, key.index, key.index + key[0].length),
        help: `Rename it to ${projectNames[0]}.`,
      }),
    );
  }

  async #read(path: string): Promise<ProjectFile> {
    const { paths, cwd } = this.#host;
    const { readProject } = await import("../../lint/project.ts");
    const { knownCodes } = await import("../../codes.ts");
    const [name, reading] = [paths.relative(cwd, path), this.#host.read(path)];
    const source = { name, text: reading.kind === "text" ? reading.text : "" };
    if (reading.kind !== "text")
      this.#report("invalid-project-file", "unreadable", {
        at: spanOf(source, 0, 0),
        params: { reason: problemOf(reading) },
      });
    const { value, diagnostics } = readProject(source, knownCodes());
    this.diagnostics.push(...diagnostics);
    const project = { ...value, folder: paths.dirname(path) };
    this.#all.push(project);
    return project;
  }

  #above(name: string): ProjectFile | undefined {
    if (this.#all.length === 0) return undefined;
    const { paths, cwd } = this.#host;
    let folder = paths.dirname(paths.resolve(cwd, name));
    while (!this.#byFolder.has(folder) && folder !== paths.dirname(folder))
      folder = paths.dirname(folder);
    return this.#byFolder.get(folder);
  }

  /** Returns a file's path from the project's folder, as the patterns match it. It is empty for a file outside. */
  #pathIn({ folder }: ProjectFile, name: string): string {
    const { paths, cwd } = this.#host;
    const path = paths.relative(folder, paths.resolve(cwd, name)).replaceAll("\\", "/");
    return path.startsWith("../") ? "" : path;
  }

  isExcluded(name: string, isFolder = false): boolean {
    const project = this.#above(name);
    return project?.isExcluded(this.#pathIn(project, name) + (isFolder ? "/" : "")) ?? false;
  }

  /**
   * Returns the defaults for a file, with the matching `overrides` applied. `isValues` marks the file as Helm values.
   * It is set if an override gives a chart to this very file, and not to its whole folder.
   */
  defaultsOf(name: string): Defaults & { readonly isValues?: boolean } {
    const project = this.#above(name);
    if (project === undefined) return {};
    const path = project.overrides.length > 0 ? this.#pathIn(project, name) : "";
    const own = project.overrides.filter(({ matches }) => matches(path));
    const isValues = own.some(
      ({ matches, defaults }) => defaults.chart && !matches(path.replace(/[^/]*$/, "any.yaml")),
    );
    return Object.assign({ isValues }, project.defaults, ...own.map((one) => one.defaults));
  }

  /** The entries of `allow` that have this code and cover this file. */
  allowsFor(name: string, code: string): readonly ProjectAllow[] {
    const project = this.#above(name);
    if (project === undefined) return [];
    const path = this.#pathIn(project, name);
    return project.allows.filter((allow) => allow.code === code && allow.matches(path));
  }

  /** Drops the accepted findings of a program, or of the deployment that starts from the file `main`. */
  applyAllows(
    diagnostics: readonly Diagnostic[],
    main?: SourceFile,
    matchesComponent = isForComponent,
  ): readonly Diagnostic[] {
    return diagnostics.filter(({ code, severity, primary, component }) => {
      const names = [(main ?? primary.source).name, primary.source.name] as const;
      const project = this.#above(names[0]);
      const matching = (project?.allows ?? []).filter(
        (allow) =>
          coversCode(allow.code, code) &&
          matchesComponent(allow, component) &&
          names.some((name) => project && allow.matches(this.#pathIn(project, name))),
      );
      if (severity === "error") return true;
      for (const allow of matching) this.#used.add(allow);
      return matching.length === 0;
    });
  }

  /** Reports each entry of `overrides` that matches none of `files`, in the projects inside `folder`. */
  unusedOverrides(folder: string, files: readonly string[]): readonly Diagnostic[] {
    const { paths, cwd } = this.#host;
    const code = "ignored-project-setting";
    const help =
      "Correct the paths, or remove the entry. Paths are relative to this file's folder.";
    return this.#all
      .filter((project) => isInside(this.#host, project.folder, paths.resolve(cwd, folder)))
      .flatMap((project) =>
        project.overrides
          .filter(({ matches }) => !files.some((name) => matches(this.#pathIn(project, name))))
          .map(({ at }) => diagnosticOf(code, projectCodes[code], "override", { at, help })),
      );
  }

  /**
   * Reports each `allow` that accepted nothing, in the projects that lie wholly inside `folders`. `partial` are the
   * files that were checked only in part, where the finding may have been withheld.
   */
  unusedAllows(folders: readonly string[], partial: readonly string[]): readonly Diagnostic[] {
    const { paths, cwd } = this.#host;
    return this.#all.flatMap((project) => {
      const covers = (folder: string) =>
        isInside(this.#host, project.folder, paths.resolve(cwd, folder));
      if (!folders.some(covers)) return [];
      const own = partial.filter((name) => this.#above(name) === project);
      return project.allows
        .filter((one) => !this.#used.has(one) && !isFormerCode(one.code))
        .filter(({ code }) => !code.startsWith("unsupported-by-") && !acceptsChange(code))
        .filter(({ matches }) => !own.some((name) => matches(this.#pathIn(project, name))))
        .map(({ at, code }) =>
          diagnosticOf("unused-allow", ruleCodes["unused-allow"], "unused", {
            at,
            params: { code },
          }),
        );
    });
  }
}
