/** Values of the Milvus chart inside another file: that of a tool that installs it, or of a chart further up. */

import { type Span, spanOf, textOfSpan } from "../../base/text/source.ts";
import { type ChartLimit, findChartLimit } from "../../catalog/charts/assumed.ts";
import {
  entriesAt,
  get,
  itemsAt,
  listNode,
  mapNode,
  textAt,
  type YamlFile,
  type YamlNode,
} from "../node.ts";
import { parseYaml, YamlProblem } from "../yaml.ts";
import { isMilvusChart, isOtherPublisher } from "./publishers.ts";
import { type ReleasePlace, releasePlaceOf } from "./release-place.ts";
import { isToolObject, type ToolObject } from "./tool-object.ts";

export interface Embedded {
  readonly at: Span;
  /** Whether the file names the chart. Otherwise, only their keys tell whether the values are for it. */
  readonly isNamed: boolean;
  /** Missing for a range such as `4.2.x`. */
  readonly chart?: string | undefined;
  readonly chartLimit?: ChartLimit | undefined;
  readonly values: YamlFile | YamlProblem | undefined;
  /** Further values come from elsewhere. */
  readonly isPart: boolean;
  /** Set if the file installs a chart called `milvus`: whose it is. A folder or a Flux source may hold any. */
  readonly publisher?: "milvus" | "other" | "unknown";
  /** The files of values that it names. */
  readonly valueFiles?: readonly string[];
  /** Missing for values that stand alone, as in a ConfigMap. All values of one release have the same object. */
  readonly installation?: Installation;
}

/** What a tool is told about one release. */
export interface Installation {
  /** The release, as far as the tool's file names it. */
  readonly place: ReleasePlace;
  /** The values in the order in which Helm gets them: the path of a file, or what is written in place. */
  readonly layers: readonly (string | Embedded["values"])[];
  /** The fields that give values in another way, such as `valuesFrom`, by their keys. */
  readonly references: Readonly<Record<string, unknown>>;
  /** The version of the chart as it is written, also a range. */
  readonly version: string;
  /** Set if the chart is a copy of Milvus' own in the repository. Its values.yaml is then the first layer. */
  readonly copy?: ChartFolder | undefined;
  /** All that is written about the release. */
  readonly node: YamlNode;
  /** The object around it, if Flux or Argo CD installs it. */
  readonly object?: ToolObject | undefined;
}

/** A chart in the repository. */
export interface ChartFolder {
  /** The way from the tool's file to the folder, with a slash at its end. */
  readonly way: string;
  /** Its Chart.yaml. */
  readonly manifest: YamlNode;
}

/** `path` starts at the top of the repository, or else beside the tool's file. */
export type FindChartFolder = (path: string, isFromTop: boolean) => ChartFolder | undefined;

/** Where the charts of a file come from. */
interface ChartSources {
  readonly urls: RepositoryUrls;
  readonly findFolder: FindChartFolder;
}

export function embeddedIn(
  { documents }: YamlFile,
  findFolder: FindChartFolder,
): readonly Embedded[] {
  const charts = { urls: repositoryUrls(documents), findFolder };
  return documents.flatMap((document) =>
    textAt(document, "kind") === "ConfigMap" ? inConfigMap(document) : within(document, [], charts),
  );
}

type RepositoryUrls = ReadonlyMap<string | undefined, string | undefined>;

/** Helmfile and Flux refer to a repository of charts by a name. */
function repositoryUrls(documents: readonly YamlNode[]): RepositoryUrls {
  return new Map(
    documents.flatMap((document) =>
      textAt(document, "kind") === "HelmRepository"
        ? [[textAt(document, "metadata", "name"), textAt(document, "spec", "url")] as const]
        : itemsAt(document, "repositories").map(
            (one) => [textAt(one, "name"), textAt(one, "url")] as const,
          ),
    ),
  );
}

/** Flux takes values from a ConfigMap with `valuesFrom`. */
function inConfigMap(object: YamlNode): readonly Embedded[] {
  return entriesAt(object, "data")
    .filter(([key]) => /values.*\.ya?ml$/.test(key))
    .map(([, node]) => unnamed(node));
}

function unnamed(node: YamlNode): Embedded {
  return { at: node.keyAt ?? node.at, isNamed: false, values: parseValues(node), isPart: true };
}

/** `above` leads from the document to the parent of `node`. */
function within(
  node: YamlNode,
  above: readonly YamlNode[],
  charts: ChartSources,
): readonly Embedded[] {
  const release = releaseIn(node, above, charts) ?? patchIn(node);
  if (release !== undefined) return release;
  const way = [...above, node];
  return [
    ...(node.items ?? []).flatMap((item) => within(item, way, charts)),
    // `milvus` at the top is a parent chart's, which the reader of values knows.
    ...entriesAt(node).flatMap(([key, one]) => {
      // Argo CD ignores `source` if there are `sources`.
      if (key === "source" && itemsAt(node, "sources").length > 0) return [];
      const inner = within(one, way, charts);
      return key === "milvus" && above.length > 0 && one.fields && inner.length === 0
        ? unnamed(one)
        : inner;
    }),
  ];
}

/** An overlay of Kustomize patches a HelmRelease by its name, and does not repeat the chart. */
function patchIn(object: YamlNode): readonly Embedded[] | undefined {
  if (textAt(object, "kind") !== "HelmRelease") return undefined;
  if (textAt(object, "metadata", "name") !== "milvus") return undefined;
  const spec = get(object, "spec");
  if (get(spec, "chart", "spec", "chart") ?? get(spec, "chartRef")) return undefined;
  const values = get(spec, "values");
  return values && [{ ...unnamed(values), publisher: "unknown" }];
}

const inlineKeys = ["valuesObject", "valuesContent", "valuesInline", "values"];
const furtherKeys =
  /^(?:values?(?:_f|F)iles?|additionalValuesFiles|valuesFrom|parameters|set|set_values|secrets)$/;

/** Without its Chart.yaml, only the name tells a chart: `milvus/milvus`, or `charts/milvus-5.0.14`. */
const milvusPath = /(?:^|\/)milvus(?:-chart)?(?:[-_/]v?\d[\d.]*)?(?:\/|\.tgz)?$/;

const fileKeys = /^values$|(?:_f|F)iles?$/;

function pathOf(node: YamlNode): string | undefined {
  return /^\S+\.ya?ml$/.exec(textAt(node) ?? "")?.[0];
}

/** The maps of Argo CD, Flux, Fleet, k3s, Kustomize, Helmfile, DevSpace and Ansible differ only in their words. */
function releaseIn(
  node: YamlNode,
  above: readonly YamlNode[],
  { urls, findFolder }: ChartSources,
): readonly Embedded[] | undefined {
  const reference = get(node, "chartRef");
  const own = get(node, "chart", "spec") ?? get(node, "chart") ?? reference;
  const source = own?.fields ? own : node;
  const first = (from: YamlNode, keys: readonly string[]) =>
    keys.map((key) => get(from, key)).find(Boolean);
  const origin = first(source, ["repoURL", "repo", "sourceRef", "chart_repo_url"]) ?? reference;
  const name = first(source, ["chart", "chart_ref", "path"]) ?? (origin && get(source, "name"));
  const text = textAt(name) ?? "";
  if (name === undefined) return undefined;
  const holder = get(node, "helm") ?? node;
  const written = first(holder, inlineKeys);
  const hasMore = entriesAt(holder).some(([key]) => furtherKeys.test(key));
  const url = textAt(origin) ?? urls.get(textAt(origin, "name") ?? text.split("/")[0]);
  const from = `${JSON.stringify(origin?.value)} ${url} ${text}`;
  // A label may be called `chart` too.
  if (!(origin || written || hasMore)) return undefined;

  const isInGit =
    origin !== undefined &&
    (name === get(source, "path") || textAt(origin, "kind") === "GitRepository");
  const folder = isInGit || !origin ? findFolder(text, isInGit) : undefined;
  // With `valuesFiles`, Flux replaces the chart's values.yaml.
  const hasOwnDefaults = source !== node && get(source, "valuesFiles") !== undefined;
  const copy = isMilvusChart(folder?.manifest) && !hasOwnDefaults ? folder : undefined;
  if (textAt(folder?.manifest, "name") !== "milvus" && !milvusPath.test(text)) return undefined;

  // Helmfile has a list of files and maps.
  const parts = written?.items ?? (written ? [written] : []);
  // argoproj/argo-cd pkg/apis/application/v1alpha1/values.go, ValuesYAML.
  const ignored = get(holder, "valuesObject") && get(holder, "values");
  const hides = textAt(ignored) === "" ? undefined : ignored?.keyAt;
  const listed = entriesAt(holder)
    .filter(([key, one]) => fileKeys.test(key) && one !== ignored)
    .flatMap(([, one]) => one.items ?? [one]);
  // Argo CD looks for the files of values in the chart's folder.
  const fileOf = (item: YamlNode): string | undefined =>
    copy && isInGit
      ? pathOf(item)
          ?.replace(/^(?![$/])/, () => copy.way)
          .replace(/^\//, "$top/")
      : pathOf(item);
  const valueFiles = listed.flatMap((one) => fileOf(one) ?? []);
  const version =
    textAt(copy?.manifest, "version") ??
    textAt(first(source, ["targetRevision", "version", "chart_version"])) ??
    "";
  const references = entriesAt(holder).filter(
    ([key]) => furtherKeys.test(key) && !fileKeys.test(key),
  );
  const object = above.findLast(isToolObject);
  const installation = {
    place: releasePlaceOf(node, above),
    layers: [
      ...(copy ? [`${copy.way}values.yaml`] : []),
      ...[...listed.filter((one) => !parts.includes(one)), ...parts].map(
        (one) => fileOf(one) ?? parseValues(one),
      ),
    ],
    copy,
    references: Object.fromEntries(references.map(([key, { value }]) => [key, value])),
    version,
    node,
    object: object && { node: object, source: node },
  };
  const release = {
    at: name.at,
    isNamed: false,
    values: undefined,
    isPart: true,
    valueFiles,
    installation,
  };
  const isPlain = /^(?:(?:milvus|zilliz)[\w-]*\/)?milvus$/.test(text);
  const isOfficial =
    copy !== undefined ||
    from.includes("milvus-helm") ||
    (isPlain && !get(source, "path") && !reference);
  // Other publishers have other keys.
  // For a chart in Git, the version is that of the repository.
  const isOther =
    !copy && !get(source, "path") && isOtherPublisher(url ?? textAt(origin, "name") ?? "", version);
  if (isOther || from.includes("bitnami") || (!isOfficial && text.includes("://")))
    return [{ ...release, publisher: "other" }];
  if (!isOfficial && !reference)
    return parts.length > 0 ? parts.map((one) => ({ ...unnamed(one), installation })) : undefined;
  return (parts.length > 0 ? parts.map(parseValues) : [undefined]).map((values) => ({
    ...release,
    isNamed: isOfficial,
    publisher: isOfficial ? "milvus" : "unknown",
    chart: /^(?:milvus-)?(\d+\.\d+\.\d+)$/.exec(version)?.[1],
    chartLimit: findChartLimit(from, version),
    values: hides && values && !(values instanceof YamlProblem) ? { ...values, hides } : values,
    isPart: !isOfficial || copy !== undefined || hasMore || parts.length > 1,
  }));
}

/** A `|` block is parsed where it stands, with blanks in place of the text before it, so that all places hold. */
export function parseValues(values: YamlNode): Embedded["values"] {
  const { source, start, end } = values.at;
  if (values.fields)
    return { source, documents: [{ ...values, keyAt: undefined }], repeatedKeys: [] };
  const [header] = /^\|.*/.exec(textOfSpan(values.at)) ?? [];
  if (header === undefined) return undefined;
  const from = start + header.length;
  const text = " ".repeat(from) + source.text.slice(from, end);
  const file = parseYaml({ name: source.name, text }, "1.2");
  const moved = (span: Span): Span => spanOf(source, span.start, span.end);
  // A template need only be valid YAML once it is filled in.
  if (file instanceof YamlProblem)
    return /\{\{|\$\{/.test(text)
      ? undefined
      : new YamlProblem(file.code, file.message, moved(file.at));
  if (!file.documents[0]?.fields) return undefined;
  const copy = ({ value, at, keyAt, fields, items }: YamlNode): YamlNode => {
    const places = [moved(at), keyAt && moved(keyAt)] as const;
    if (fields)
      return mapNode(
        [...fields].map(([key, one]) => [key, copy(one)] as const),
        ...places,
      );
    return items
      ? listNode(items.map(copy), ...places)
      : { value, at: places[0], keyAt: places[1] };
  };
  return {
    source,
    documents: file.documents.map(copy),
    repeatedKeys: file.repeatedKeys.map(moved),
  };
}
