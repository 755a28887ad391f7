/** What the files around Helm values say about them: the tool that installs them, or a parent chart. */

import { createCache, once } from "../../base/text/once.ts";
import { normalPath } from "../../base/text/posix-paths.ts";
import type { Load, SourceFile, Span } from "../../base/text/source.ts";
import { type Embedded, embeddedIn } from "../kubernetes/embedded.ts";
import { entriesAt, flagAt, get, itemsAt, textAt, type YamlFile } from "../node.ts";
import { templateMarks } from "../outline.ts";
import { loadYaml } from "../yaml.ts";

const releasesByFile = createCache<readonly Embedded[]>();

/** Returns the values of Milvus' chart in a tool's file. With `load`, a local chart is recognised by its Chart.yaml. */
export function releasesIn(file: YamlFile, load?: Load): readonly Embedded[] {
  return releasesByFile([file, load ?? file], () =>
    embeddedIn(file, (path, isFromTop) => {
      const starts = isFromTop ? waysToTop(file.source) : [""];
      const folders = starts.flatMap((start) => {
        const way = `${start}${path.replace(/\/$/, "")}/`;
        const manifest = fileBeside(file.source, `${way}Chart.yaml`, load)?.documents[0];
        return manifest ? { way, manifest } : [];
      });
      return folders.at(-1);
    }),
  );
}

/** Returns the ways to the folders that may be the top of a file's repository, the outermost last. */
export function waysToTop({ name }: SourceFile): readonly string[] {
  return name.split(/[\\/]/).map((_, level) => "../".repeat(level));
}

export function fileBeside(
  source: SourceFile,
  name: string,
  load: Load | undefined,
): YamlFile | undefined {
  const found = load?.(name, source);
  return found && "name" in found ? loadYaml(found).value : undefined;
}

/** Whether a release takes values from this file. */
export function takesValues({ valueFiles = [], at }: Embedded, source: SourceFile): boolean {
  return valueFiles.some((path) => leadsTo(path, at.source, source));
}

/** Whether a path that is written in the file `from` means the file `to`. */
export function leadsTo(path: string, from: SourceFile, to: SourceFile): boolean {
  const plain = (name: string): string => normalPath(`./${name.replaceAll("\\", "/")}`);
  // Argo CD writes `$values/` for the top of a repository, which is one of the folders above.
  if (path.startsWith("$")) {
    const [name, fromTop] = [plain(to.name), path.slice(path.indexOf("/"))];
    return name.endsWith(fromTop) && plain(from.name).startsWith(name.slice(0, 1 - fromTop.length));
  }
  return plain(from.name.replace(/[^\\/]*$/, "") + path) === plain(to.name);
}

/** The helmfiles beside a file, or up to three folders above it. */
function helmfilesNear(source: SourceFile, load: Load | undefined): readonly YamlFile[] {
  return ["", "../", "../../", "../../../"].flatMap((way) =>
    ["helmfile.yaml", "helmfile.yaml.gotmpl"].flatMap((name) => {
      const found = load?.(way + name, source);
      return (found && "name" in found && (loadYaml(found).value ?? withoutActions(found))) || [];
    }),
  );
}

/** Reads the plain YAML of a Go template. A line like `{{ if … }}` is dropped, and a computed value becomes `___`. */
const withoutActions = once(({ name, text }: SourceFile) => {
  const masked = text
    .replace(templateMarks, (action) => "_".repeat(action.length))
    .replace(/^[ _]+$/gm, (line) => " ".repeat(line.length));
  return loadYaml({ name, text: masked }).value;
});

/** The releases that name this file as their values: those of the run, and those of the usual files beside it. */
export function releasesOf(
  source: SourceFile,
  known: readonly Embedded[],
  load: Load | undefined,
): readonly Embedded[] {
  const beside = ["fleet.yaml", "kustomization.yaml"]
    .flatMap((name) => fileBeside(source, name, load) ?? [])
    .concat(helmfilesNear(source, load))
    .flatMap((file) => releasesIn(file, load));
  return [...known, ...beside].filter((one) => takesValues(one, source));
}

/**
 * The way from a file of values to the chart that depends on a chart called `milvus`: empty if its Chart.yaml lies
 * beside the file, and `../` for a file such as sizes/big.yaml.
 */
export function wayToParentChart(source: SourceFile, load: Load | undefined): string | undefined {
  for (const way of ["", "../", "../../"]) {
    const chart = fileBeside(source, `${way}Chart.yaml`, load)?.documents[0];
    if (chart === undefined) continue;
    const hasMilvus = itemsAt(chart, "dependencies").some(
      (one) => textAt(one, "name") === "milvus",
    );
    return hasMilvus ? way : undefined;
  }
  return undefined;
}

export function hasMilvusDependency(source: SourceFile, load: Load | undefined): boolean {
  return wayToParentChart(source, load) !== undefined;
}

/** Helm lays every file of values over the values.yaml of the parent chart. */
export function baseValuesOf(source: SourceFile, load: Load | undefined): YamlFile | undefined {
  const way = wayToParentChart(source, load);
  const base = way === undefined ? undefined : fileBeside(source, `${way}values.yaml`, load);
  return base?.source.name === source.name ? undefined : base;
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
