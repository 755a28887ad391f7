/** Finds the releases of Milvus' chart inside a file of Argo CD, Flux and the like, and reads their values. */

import type { SourceFile } from "../../base/text/source.ts";
import type { Embedded } from "../kubernetes/embedded.ts";
import { fileOf, itemsAt, textAt, type YamlFile } from "../node.ts";
import { formatOf, readFiles } from "../read.ts";
import type { Given } from "../view.ts";
import { explained, YamlProblem } from "../yaml.ts";
import { fileBeside, leadsTo, releasesIn, takesValues, waysToTop } from "./charts.ts";
import type { FoundDeployment, Reading, Search, WholeRelease } from "./found.ts";
import { isGenerated } from "./signs.ts";
import { type Reach, readValuesFrom } from "./values-from.ts";

/** `earlier` says what the files are by themselves. */
export async function releasesWithin(
  file: YamlFile,
  earlier: readonly FoundDeployment[],
  search: Search,
): Promise<readonly FoundDeployment[]> {
  const stateOf = (source: SourceFile) =>
    earlier.find(({ sources }) => sources.includes(source))?.state;
  const found: FoundDeployment[] = [];
  for (const release of releasesIn(file, search.load)) {
    // A key `milvus` inside a deployment is a part of that deployment.
    if (!release.publisher && stateOf(file.source) === "read") continue;
    const hasFile = search.sources.some(
      (source) => takesValues(release, source) && stateOf(source) !== "foreign",
    );
    const whole = await wholeRelease(release, search);
    const isComplete = whole !== undefined && Object.keys(whole.unread).length === 0;
    const hasOutput = isComplete && whole.emitted !== undefined;
    // A copy of the chart may have edited defaults, so only all layers together tell what runs.
    const isLayered = isComplete && !hasOutput && release.installation?.copy !== undefined;
    const own: FoundDeployment | undefined =
      !isLayered && (hasFile || hasOutput) && release.values === undefined
        ? { state: "values-in-files", sources: [file.source], diagnostics: [] }
        : await readValues(release, file.source, search, isLayered ? whole : undefined);
    const readWithConfigMaps = () => wholeRelease(release, search, "nearby");
    if (own) found.push({ ...own, release, whole, readWithConfigMaps });
  }
  return found;
}

/** Reads what is written in the tool's file, or else `layers`. Undefined if that is not for a chart of Milvus. */
async function readValues(
  release: Embedded,
  source: SourceFile,
  search: Search,
  layers: Reading | undefined,
): Promise<FoundDeployment | undefined> {
  const { at, isNamed, values, isPart, publisher } = release;
  const sources = [source] as const;
  if (publisher === "other") return { state: "other-chart", sources, diagnostics: [], at };
  if (values instanceof YamlProblem)
    return isNamed ? { state: "invalid", sources, diagnostics: [explained(values)] } : undefined;
  const reading = layers ?? (values && (await readingOf([values], release, search)));
  const { value: view, diagnostics = [] } = reading
    ? readFiles(reading.reader, reading.files, reading.given)
    : {};
  if (!publisher && !view?.chart) return undefined;
  const found = { sources, diagnostics, reading };
  if (reading === undefined || (isPart && !layers)) return { ...found, state: "part", at, view };
  return view ? { ...found, state: "read", view } : { ...found, state: "invalid" };
}

async function readingOf(
  files: readonly YamlFile[],
  release: Embedded,
  search: Search,
): Promise<Reading | undefined> {
  const options = search.optionsOf(release.at.source);
  const chart = options.chart ?? release.chart ?? options.defaultChart;
  const format = await formatOf(
    files,
    search.entries,
    release.isNamed ? { chart: chart ?? "" } : {},
  );
  // There is no `load`: a Chart.yaml beside the file is not about these values.
  const given = { milvus: options.milvus, chart, chartLimit: release.chartLimit };
  return format && { target: format.name, reader: await format.reader(), files, given };
}

/** Lays the files of values and the values in the tool's file over each other, as the tool does. */
async function wholeRelease(
  release: Embedded,
  search: Search,
  reach: Reach = "certain",
): Promise<WholeRelease | undefined> {
  const { installation, publisher, isNamed } = release;
  const { source } = release.at;
  if (publisher === "other") return undefined;
  const referenced = installation && readValuesFrom(installation, search.load, reach);
  const unread: Record<string, unknown> = { ...referenced?.unread };
  if (!isNamed) unread["the rest of the release"] = installation?.version ?? "";
  const files: YamlFile[] = [...(referenced?.files ?? [])];
  for (const layer of installation?.layers ?? [release.values]) {
    // The values are a template, or broken.
    if (layer === undefined || layer instanceof YamlProblem) return undefined;
    const file = typeof layer === "string" ? valuesFile(layer, source, search) : layer;
    if (file) files.push(file);
    else unread[String(layer)] = layer;
  }
  const reading = await readingOf(files.length > 0 ? files : [fileOf(source, [])], release, search);
  const place = resolveReleaseLocation(release, search);
  const emitted = files.find((file) => isGenerated(file.source));
  return reading && { ...reading, given: { ...reading.given, place }, unread, emitted };
}

function valuesFile(path: string, from: SourceFile, search: Search): YamlFile | undefined {
  const known = search.files.find(({ source }) => leadsTo(path, from, source));
  if (!path.startsWith("$")) return known ?? fileBeside(from, path, search.load);
  // The path starts at the top of a repository, which is one of the folders above.
  const fromTop = path.slice(path.indexOf("/") + 1);
  const knownAt = (way: string) => search.files.find(({ source }) => leadsTo(way, from, source));
  return waysToTop(from)
    .map((way) => knownAt(way + fromTop) ?? fileBeside(from, way + fromTop, search.load))
    .findLast(Boolean);
}

function resolveReleaseLocation({ installation, at }: Embedded, { load }: Search): Given["place"] {
  const { release, namespace, objectNamespace } = installation?.place ?? {};
  const kustomization = fileBeside(at.source, "kustomization.yaml", load)?.documents[0];
  const isListed = itemsAt(kustomization, "resources").some((item) =>
    leadsTo(textAt(item) ?? "", at.source, at.source),
  );
  // A kustomization replaces the namespace of each object that it lists.
  const applied = isListed ? textAt(kustomization, "namespace") : undefined;
  return { release, namespace: namespace ?? applied ?? objectNamespace };
}
