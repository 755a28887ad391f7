/** Finds a deployment's inputs (see input.ts) in local charts: a parent chart, a copy of Milvus' or a custom one. */

import { spanOf } from "../../../base/text/source.ts";
import { isArgo } from "../../../view/kubernetes/tool-object.ts";
import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { outlineOf } from "../../../view/outline.ts";
import { keyWeight, type Weight } from "../../changes/harmless.ts";
import { oncePerFile, type Tree } from "../files/tree.ts";
import {
  entriesOf,
  entryAt,
  fileInput,
  type Input,
  type InputEntry,
  leavesOfFile,
  type Root,
  type Weigh,
  weighObject,
} from "./input.ts";
import { chartAround } from "./neighbourhood.ts";
import { referencesIn } from "./references.ts";
import { type Route, routesOf } from "./routes.ts";
import type { Subject } from "./subject.ts";
import { namesMilvus, namesStore } from "./templates.ts";
import { valuesFilesOf } from "./values.ts";
import { usesIn, weighByUse } from "./variables.ts";

interface Chart {
  /** The path of the chart's Chart.yaml. */
  readonly file: string;
  readonly inputs: readonly Input[];
  /** Weighs the chart's values by their effect on Milvus. */
  readonly weigh: Weigh;
}

export interface ChartInputs {
  readonly inputs: readonly Input[];
  readonly routes: readonly Route[];
}

export function chartInputs(subject: Subject): ChartInputs {
  const { tree, main, installation } = subject;
  const file = installation ? undefined : chartAround(tree, main);
  const own = file && (parentChart(subject, file, undefined) ?? ownChart(tree, file));
  if (!own) return { inputs: [], routes: [] };

  const all = withParents(subject, [own]);
  return subject.view ? withoutPlainManifests(subject, own, all) : all;
}

/**
 * A template without any action is a plain manifest, which the reader compares. If the chart has no other input, its
 * own name and that of the release don't reach Milvus.
 */
function withoutPlainManifests(
  { tree, read }: Subject,
  chart: Chart,
  { inputs, routes }: ChartInputs,
): ChartInputs {
  const templates = tree.beside(chart.file, "templates");
  const isPlain = ({ files: [path = ""] }: Input): boolean =>
    read.has(path) && tree.isWithin(path, templates) && !tree.source(path)?.text.includes("{{");
  const isChartName = ({ files }: Input, { path }: InputEntry): boolean =>
    files[0] === chart.file && path[0] === "name";
  const isStatic = inputs.every(
    (input) => isPlain(input) || input.entries.every((entry) => isChartName(input, entry)),
  );

  const covered = inputs.map((input) => ({
    ...input,
    entries: input.entries.map((entry) =>
      isStatic || isPlain(input) ? { ...entry, coverage: "always" as const } : entry,
    ),
  }));
  // Helm uninstalls a release whose name changes, but Argo CD only uses the name to render the chart.
  const withoutName = (route: Route): Route =>
    isStatic && route.controllers?.[0] && isArgo(route.controllers[0])
      ? { ...route, entries: route.entries.filter(({ path }) => path.join() !== "releaseName") }
      : route;
  return { inputs: covered, routes: routes.map(withoutName) };
}

/** Adds the charts that have the last one as a dependency. Only the outermost is installed, and can be rendered. */
function withParents(subject: Subject, charts: readonly Chart[]): ChartInputs {
  const { tree } = subject;
  const inner = charts.at(-1) as Chart;
  const parents = tree.landmarks.charts
    .map(({ name }) => tree.absolute(name))
    .filter((file) => !charts.some((chart) => chart.file === file))
    .flatMap((file) => parentChart(subject, file, inner) ?? []);
  if (parents.length > 0) {
    const all = parents.map((parent) => withParents(subject, [...charts, parent]));
    return {
      inputs: all.flatMap(({ inputs }) => inputs),
      routes: all.flatMap(({ routes }) => routes),
    };
  }
  const folder = tree.paths.dirname(inner.file);
  const routes = routesOf(subject, { file: inner.file, objects: [], weighValues: inner.weigh });
  const installed = routes.flatMap(({ roots = [] }) => roots);
  // A template can render differently with each values file, so the chart is rendered with each.
  const variants = valuesFilesOf(tree, folder).map((path): Root => {
    const name = tree.paths.relative(folder, path);
    return {
      tool: "helm",
      folder,
      isAssumed: true,
      valueFiles: name === "values.yaml" ? [] : [name],
    };
  });
  const roots = installed.length > 0 ? installed : variants;
  const values = charts.flatMap(({ file, weigh }) =>
    valuesFilesOf(tree, tree.paths.dirname(file)).map((path) => fileInput(tree, path, weigh)),
  );
  const rootsFor = ({ files: [path = ""] }: Input): readonly Root[] => {
    const own = variants.find(
      ({ valueFiles }) => valueFiles?.[0] === tree.paths.relative(folder, path),
    );
    if (own === undefined)
      return roots.length > 0 ? roots : [{ tool: "helm", folder, isAssumed: true }];
    const using = installed.filter(({ valueFiles }) =>
      valueFiles?.includes(own.valueFiles?.[0] ?? ""),
    );
    return using.length > 0 ? using : [own];
  };
  const inputs = [...charts.flatMap((chart) => chart.inputs), ...values];
  return { inputs: inputs.map((input) => ({ ...input, roots: rootsFor(input) })), routes };
}

/** Reads the chart `file` as a parent of `inner`, or else of Milvus' chart. Returns undefined if it is no parent. */
function parentChart(
  { tree, view, main }: Subject,
  file: string,
  inner: Chart | undefined,
): Chart | undefined {
  const folder = inner && tree.paths.dirname(inner.file);
  const name = inner
    ? textAt(tree.documents(inner.file)[0], "name")
    : dependencyWithMilvus(tree, file, main);
  const isUnpacked =
    folder !== undefined && tree.paths.dirname(folder) === tree.beside(file, "charts");
  const files = [file, tree.beside(file, "requirements.yaml")];
  if (!isUnpacked && !files.some((path) => tree.source(path)?.text.includes(name ?? "")))
    return undefined;
  const isLocal = (one: YamlNode) =>
    tree.beside(file, textAt(one, "repository")?.replace(/^file:\/\//, "") ?? "") === folder;
  const dependencies = files
    .flatMap((path) => itemsAt(tree.documents(path)[0], "dependencies"))
    .filter((one) => textAt(one, "name") === name && (!inner || isUnpacked || isLocal(one)));
  if (dependencies.length === 0 && !isUnpacked) return undefined;
  const keys =
    dependencies.length > 0 ? dependencies.map((one) => textAt(one, "alias") ?? name) : [name];
  const switches = dependencies.flatMap((one) => [
    ...(textAt(one, "condition")?.split(/\s*,\s*/) ?? []),
    ...itemsAt(one, "tags").map((tag) => `tags.${textAt(tag)}`),
  ]);
  const weigh: Weigh = (path) => {
    const [first, ...rest] = path;
    if (switches.includes(path.join("."))) return "unknown";
    if (keys.includes(first) && inner) return inner.weigh(rest);
    if (keys.includes(first))
      return name === "milvus" || rest[0] === "milvus" ? keyWeight(rest) : undefined;
    return first === "global" ? (inner?.weigh(path) ?? weighGlobal(path)) : undefined;
  };
  const isVersionRead = !inner && view?.hasParent === true && !view.isChartAssumed;
  // A local dependency's version is harmless, because its files are compared. So is the name of an added one.
  const isHarmless = (key = "") =>
    key === "repository" ||
    ((inner || name !== "milvus") && (key === "version" || (key === "name" && !tree.isOld)));
  const entries = entriesOf(
    dependencies.flatMap((one) => leavesIn(one, ["dependencies"])),
    ([, key]) => (isHarmless(key) ? "harmless" : "unknown"),
  ).map((entry) => ({
    ...entry,
    coverage: isVersionRead && entry.path[1] === "version" ? ("always" as const) : undefined,
  }));
  const switched = valuesFilesOf(tree, tree.paths.dirname(file)).map((path) => ({
    id: `switches ${tree.idOf(path)}`,
    files: [path],
    entries: entriesOf(leavesOfFile(tree, path), (one) =>
      keys.includes(one[0]) && (name === "milvus" || inner || one[1] === "milvus")
        ? undefined
        : weigh(one),
    ),
  }));
  return {
    file,
    weigh,
    inputs: [
      { id: inner ? tree.idOf(file) : "dependency", files, entries },
      ...switched,
      ...archiveInputs(tree, file, name),
    ],
  };
}

/** Names the dependency that brings Milvus: Milvus' own chart, or one whose values have a section `milvus`. */
function dependencyWithMilvus(tree: Tree, chart: string, values: string): string {
  const dependencies = itemsAt(tree.documents(chart)[0], "dependencies");
  const hasSection = (one: YamlNode) =>
    get(tree.documents(values)[0], textAt(one, "alias") ?? textAt(one, "name") ?? "", "milvus");
  const own = dependencies.find((one) => textAt(one, "name") === "milvus");
  return textAt(own ?? dependencies.find(hasSection), "name") ?? "milvus";
}

/** Of the values below `global`, only the storage class reaches the stores' subcharts. */
function weighGlobal(path: readonly string[]): Weight | undefined {
  return /storageClass$/i.test(path.join(".")) ? "unknown" : undefined;
}

/** Lists a dependency's changed archives. Only one that is replaced under its old name has an unknown effect. */
function archiveInputs(tree: Tree, chart: string, name: string | undefined): readonly Input[] {
  return tree
    .changedAt(tree.beside(chart, "charts"))
    .filter(
      (path) =>
        tree.paths.basename(path).startsWith(`${name}-`) &&
        /-\d[^\\/]*\.tgz$/.test(path) &&
        tree.isFile(path),
    )
    .map((path) => {
      const at = spanOf({ name: tree.nameOf(path), text: "" }, 0, 0);
      const weight = tree.changed.get(path)?.state === "edited" ? "unknown" : "harmless";
      return {
        id: tree.idOf(path),
        files: [path],
        entries: [entryAt([], tree.isOld ? "old" : "new", at, weight)],
      };
    });
}

const ownChart = oncePerFile(readOwnChart);

/** Reads a chart whose own templates deploy Milvus. Returns undefined for any other chart. */
function readOwnChart(tree: Tree, file: string): Chart | undefined {
  const [chart] = tree.documents(file);
  const isMilvus = /^milvus(?!.*(?:operator|backup|attu))/.test(textAt(chart, "name") ?? "");
  const all = tree
    .filesBelow(tree.beside(file, "templates"))
    .filter((path) => !/NOTES\.txt$|[\\/]tests[\\/]/.test(path));
  // Helm prints nothing of a file whose name starts with `_`. Any file can define helpers.
  const templates = all.filter((path) => !tree.paths.basename(path).startsWith("_"));
  const textOf = (path: string) => tree.source(path)?.text ?? "";
  if (!isMilvus && !all.some((path) => namesMilvus(textOf(path)))) return undefined;
  const nameOf = (path: string) => tree.paths.relative(tree.paths.dirname(file), path);
  const isOwn = (path: string, object: YamlNode) => {
    const text = textOf(path).slice(object.at.start, object.at.end);
    const title = `${nameOf(path)} ${textAt(object, "metadata", "name")}`;
    return (
      isMilvus || namesMilvus(text) || namesStore(text) || /milvus|etcd|minio|pulsar/i.test(title)
    );
  };
  const named = templates
    .flatMap((path) => tree.documents(path).filter((object) => isOwn(path, object)))
    .flatMap((object) => referencesIn(object).filter(({ image, key }) => !(image || key)));
  const inputs = templates.flatMap((path) => {
    const objects = tree
      .documents(path)
      .filter(
        (object) =>
          isOwn(path, object) ||
          named.some(
            ({ name }) =>
              name === textAt(object, "metadata", "name") && !get(object, "spec", "template"),
          ) ||
          (tree.documents(path).length === 1 && namesMilvus(textOf(path))),
      );
    const entries = objects.flatMap((object) =>
      entriesOf(
        leavesIn(object),
        weighObject(object, namesMilvus(textOf(path).slice(object.at.start, object.at.end))),
      ),
    );
    return objects.length === 0 ? [] : { id: tree.idOf(path), files: [path], entries };
  });
  const helped = helperInputs(
    tree,
    all,
    inputs.flatMap(({ entries }) => entries),
  );
  const used = weighByUse(usesIn([...inputs, ...helped].flatMap(({ entries }) => entries)));
  const subcharts = itemsAt(chart, "dependencies").filter(
    (one) => isMilvus || namesStore(`image: ${textAt(one, "name")}`),
  );
  const keys = subcharts.map((one) => textAt(one, "alias") ?? textAt(one, "name"));
  const about = [
    ...entriesOf(leavesIn(get(chart, "name"), ["name"])),
    ...entriesOf(leavesIn(get(chart, "appVersion"), ["appVersion"]), () =>
      used(["Chart", "AppVersion"]),
    ),
    ...entriesOf(subcharts.flatMap((one) => leavesIn(one, ["dependencies"], textAt(one, "name")))),
  ];
  const below = keys
    .flatMap((key) => tree.changedAt(tree.beside(file, `charts/${key}`)))
    .filter((path) => /\.(?:ya?ml|tpl)$/.test(path));
  return {
    file,
    weigh: (path) => used(path) ?? (keys.includes(path[0]) ? keyWeight(path.slice(1)) : undefined),
    inputs: [
      { id: tree.idOf(file), files: [file], entries: about },
      ...inputs,
      ...helped,
      ...below.map((path) => ({
        id: tree.idOf(path),
        files: [path],
        entries: entriesOf(leavesOfFile(tree, path)),
      })),
      ...keys.flatMap((key) => archiveInputs(tree, file, key)),
    ],
  };
}

/** Makes an input of each `define` block that the templates include, directly or through another block. */
function helperInputs(
  tree: Tree,
  files: readonly string[],
  users: readonly InputEntry[],
): readonly Input[] {
  const blocks = files.flatMap((path) => definitionsIn(tree, path));
  const included = new Map<(typeof blocks)[number], readonly InputEntry[]>();
  const queue = [...users];
  for (const { value, weight, path: key, usedByKey = key } of queue)
    for (const block of value.includes('"') ? blocks : []) {
      const earlier = included.get(block)?.[0]?.weight;
      if (!value.includes(`"${block.name}"`) || earlier === "unknown" || earlier === weight)
        continue;
      const entries = entriesOf(block.leaves, (path) =>
        weight === "unknown" ? keyWeight(path.slice(1)) : weight,
      ).map((entry) => ({ ...entry, usedByKey: [...usedByKey, ...entry.path.slice(1)] }));
      included.set(block, entries);
      queue.push(...entries);
    }
  return [...included].map(([{ name, path }, entries]) => ({
    id: `define ${name}`,
    files: [path],
    entries,
  }));
}

function definitionsIn(
  tree: Tree,
  path: string,
): readonly { name: string; path: string; leaves: readonly Leaf[] }[] {
  const source = tree.source(path);
  if (source === undefined) return [];
  const starts = [...source.text.matchAll(/\{\{-?\s*define\s+"([^"]+)"/g)];
  return starts.map(({ index, 1: name = "" }, place) => {
    const outline = outlineOf(source, index, starts[place + 1]?.index);
    return { name, path, leaves: outline.flatMap((one) => leavesIn(one, [name])) };
  });
}
