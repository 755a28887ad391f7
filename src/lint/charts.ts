/** What the files around Helm values say about them: the tool that installs them, a parent chart, its templates. */
import type { Diagnostic } from "../diagnostics/diagnostic.ts";
import { type Embedded, embeddedIn } from "../read/kubernetes/embedded.ts";
import { entriesAt, flagAt, get, itemsAt, textAt, type YamlFile } from "../read/node.ts";
import { normalPath } from "../read/paths.ts";
import type { View } from "../read/view.ts";
import { loadYaml } from "../read/yaml.ts";
import { once } from "../text/once.ts";
import { type Load, type SourceFile, type Span, textOf } from "../text/source.ts";

export const releasesIn = once(embeddedIn);

const loaded = once((source: SourceFile) => loadYaml(source).value);

export function fileBeside(
  source: SourceFile,
  name: string,
  load: Load | undefined,
): YamlFile | undefined {
  const found = load?.(name, source);
  return found && "name" in found ? loaded(found) : undefined;
}

/** Whether a release takes values from this file. */
export function takesValues({ valueFiles = [], at }: Embedded, { name }: SourceFile): boolean {
  const plain = (path: string): string => normalPath(`./${path.replaceAll("\\", "/")}`);
  const folder = at.source.name.replace(/[^\\/]*$/, "");
  return valueFiles.some((path) =>
    // Argo CD writes `$values/` for the top of a repository.
    path.startsWith("$")
      ? plain(name).endsWith(path.slice(path.indexOf("/")))
      : plain(folder + path) === plain(name),
  );
}

/** The releases that name this file as their values: those of the run, and those of the usual files beside it. */
export function releasesOf(
  source: SourceFile,
  known: readonly Embedded[],
  load: Load | undefined,
): readonly Embedded[] {
  const beside = ["fleet.yaml", "helmfile.yaml", "kustomization.yaml"]
    .flatMap((name) => fileBeside(source, name, load) ?? [])
    .flatMap(releasesIn);
  return [...known, ...beside].filter((one) => takesValues(one, source));
}

/** Whether the Chart.yaml beside the file depends on a chart called `milvus`. */
export function hasMilvusDependency(source: SourceFile, load: Load | undefined): boolean {
  const chart = fileBeside(source, "Chart.yaml", load)?.documents[0];
  return itemsAt(chart, "dependencies").some((one) => textAt(one, "name") === "milvus");
}

const role = /^(?:(?:query|data|index|streaming)Node|(?:root|query|data|index)Coord)$/;

/** For a file that no reader knows: where it shows that it has the values of another chart for Milvus. */
export function otherChartAt(
  { source, documents: [top] }: YamlFile,
  load: Load | undefined,
): Span | undefined {
  const inner = get(top, "milvus");
  if (flagAt(inner, "enabled") === false) return undefined;
  // milvus.yaml has sections of the same names, but none of these keys.
  const sized = [...entriesAt(top), ...entriesAt(inner)].find(
    ([key, one]) =>
      role.test(key) && entriesAt(one).some(([name]) => /^(?:replica|resources)/.test(name)),
  )?.[1];
  const image = [get(top, "image", "repository"), get(inner, "image", "repository")].find((one) =>
    /(?:milvusdb|bitnami\w*)\/milvus$/.test(textAt(one) ?? ""),
  );
  const isValues = /values[^\\/]*$/.test(source.name);
  const isMeant = isValues && (get(inner, "auth", "enabled") || hasMilvusDependency(source, load));
  return image?.at ?? sized?.keyAt ?? (isMeant ? inner?.keyAt : undefined);
}

/** Drops `unknown-chart-key` for keys that the templates beside the values read. */
export function withoutOwnKeys(
  diagnostics: readonly Diagnostic[],
  { ignored, root, hasParent }: View,
  templates: () => readonly string[],
): readonly Diagnostic[] {
  if (ignored.length === 0) return diagnostics;
  const text = templates().join("\n");
  const parent = hasParent && root.keyAt ? [textOf(root.keyAt)] : [];
  const reads = (path: readonly string[]) => new RegExp(`Values${stepsOf(path)}`).test(text);
  const own = ignored.filter(({ path, meant }) => {
    // A key at the top of the parent's values was probably meant to be below `milvus`.
    const whole = meant === [...parent, ...path].join(".") ? path : [...parent, ...path];
    if (reads(whole)) return true;
    // `with .Values.milvus` and `$milvus := .Values.milvus` hide the start of the path.
    return whole.some((_, index) => {
      const [start, rest] = [stepsOf(whole.slice(0, index)), stepsOf(whole.slice(index))];
      const isHidden = new RegExp(`(?:with|=) +\\$?\\.Values${start}(?![.\\w])`).test(text);
      return index > 0 && isHidden && new RegExp(`(?:[\\s({]|\\$\\w+)${rest}`).test(text);
    });
  });
  return diagnostics.filter(
    ({ code, primary }) => code !== "unknown-chart-key" || !own.some(({ at }) => at === primary),
  );
}

/** A pattern for `.a.b`, also with brackets between the steps, and for `"a" "b"` after `index`. */
function stepsOf(path: readonly string[]): string {
  const steps = path.map((key) => `\\)?(?:\\.| +")${key.replace(/[^\w-]/g, "\\$&")}(?![\\w-])"?`);
  return steps.join("");
}
