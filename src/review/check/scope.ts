/**
 * Decides which deployments a changed file belongs to: those whose check has read it, or has looked for it. So no list
 * of names is needed, and `.env` or a mounted file counts like a manifest.
 */
import type { Files } from "../../base/host/host.ts";
import { oncePerText } from "../../base/text/once.ts";
import type { Load } from "../../base/text/source.ts";
import { isProjectFile } from "../lint/diagnostics.ts";
import type { LintResult } from "../lint/lint.ts";
import { isInside } from "../repository/files/sources.ts";

export class Scope {
  /** The changed files. A folder stands for all files below it. */
  readonly paths: readonly string[];
  readonly #files: Files;
  readonly #covered: ReadonlySet<string>;
  readonly #mains: ReadonlySet<string>;
  /** The paths that were looked for, by the file that refers to them. */
  readonly #references = new Map<string, Set<string>>();

  readonly #realPath = oncePerText((path) => this.#files.realPath(path) ?? path);

  /** `mains` are the main files of deployments that count in any case. */
  constructor(files: Files, paths: readonly string[], mains: readonly string[] = []) {
    this.paths = paths;
    this.#files = files;
    const covered = paths.map((path) => (isProjectFile(path) ? files.paths.dirname(path) : path));
    this.#covered = new Set(covered.map((path) => this.#absolute(path)));
    this.#mains = new Set(mains.map((path) => this.#absolute(path)));
  }

  covers(name: string): boolean {
    const path = this.#absolute(name);
    const folder = this.#files.paths.dirname(path);
    return this.#covered.has(path) || (folder !== path && this.covers(folder));
  }

  /** Whether the path, as it is written in the file `from`, is a changed file or a folder that holds one. */
  overlaps(from: string, written: string): boolean {
    const path = this.#files.paths.resolve(this.#absolute(from), "..", written);
    return [path, this.#realPath(path)].some(
      (place) =>
        this.covers(place) || [...this.#covered].some((one) => isInside(this.#files, one, place)),
    );
  }

  /** Whether the deployment with this main file and these other files counts. */
  includes(main: string, inputs: Iterable<string>): boolean {
    const paths = new Set([main, ...inputs].map((name) => this.#absolute(name)));
    for (const path of paths)
      for (const reference of this.#references.get(path) ?? []) paths.add(reference);
    return this.#mains.has(this.#absolute(main)) || [...paths].some((path) => this.covers(path));
  }

  addReference(from: string, to: string): void {
    const [referrer, path] = [this.#absolute(from), this.#absolute(to)];
    const references = this.#references.get(referrer) ?? new Set();
    this.#references.set(referrer, references.add(path).add(this.#realPath(path)));
  }

  /** Returns a loader that notes each request, also that for a missing file. */
  recording(load: Load): Load {
    // Each deployment looks for the same files in the folders above it, such as a helmfile.
    const missing = new Map<string, ReturnType<Load>>();
    return (file, from) => {
      const path = this.#files.paths.resolve(this.#realPath(this.#absolute(from.name)), "..", file);
      this.addReference(
        from.name,
        this.#files.paths.resolve(this.#absolute(from.name), "..", file),
      );

      const loaded = missing.get(path) ?? load(file, from);
      if ("problem" in loaded) missing.set(path, loaded);
      return loaded;
    };
  }

  /** Returns the results that count. */
  select(results: readonly LintResult[]): readonly LintResult[] {
    const changed = new Set(
      results.filter((result) => this.includes(result.sources[0].name, inputsOf(result))),
    );

    // The values files of a release of Argo CD or helmfile have results of their own.
    const values = [...changed].flatMap(({ found }) => found?.whole?.files ?? []);
    const valueNames = new Set(values.map(({ source }) => source.name));
    return results.filter(
      (result) => changed.has(result) || valueNames.has(result.sources[0].name),
    );
  }

  #absolute(name: string): string {
    return this.#files.paths.resolve(this.#files.cwd, name);
  }
}

function inputsOf({
  sources,
  view,
  diagnostics,
  renderInputs = [],
}: LintResult): readonly string[] {
  // A route or a policy beside the deployment shows only in its findings.
  const spans = diagnostics.flatMap(({ primary, labels }) => [
    primary,
    ...labels.map(({ span }) => span),
  ]);
  const others = [...(view?.files ?? []), ...spans].map(({ source }) => source);
  return [...renderInputs, ...[...sources, ...others].map(({ name }) => name)];
}
