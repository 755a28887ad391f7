/** Finds a deployment's inputs (see input.ts) in local charts: a parent chart, a copy of Milvus' or a custom one. */

import { leavesIn } from "../../../view/leaves.ts";
import { get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { oncePerFile, type Tree } from "../files/tree.ts";
import {
  fileInput,
  type Input,
  type InputsAndRoutes,
  leavesOfFile,
  mergeInputs,
  type Root,
  textOfFile,
  wordsIn,
} from "./input.ts";
import { chartAround } from "./neighbourhood.ts";
import { routesOf } from "./routes.ts";
import type { Subject } from "./subject.ts";
import { namesMilvus, namesStore } from "./templates.ts";
import { valuesFilesOf } from "./values.ts";

interface Chart {
  /** The path of the chart's Chart.yaml. */
  readonly file: string;
  readonly inputs: readonly Input[];
  /** Whether a key of the chart's values can reach Milvus. */
  readonly reachesMilvus: (path: readonly string[]) => boolean;
}

export function chartInputs(subject: Subject): InputsAndRoutes {
  const { tree, main, installation, view, read } = subject;
  const file = installation ? undefined : chartAround(tree, main);
  const own = file && (parentChart(subject, file, undefined) ?? ownChart(tree, file));
  if (!own) return { inputs: [], routes: [] };

  // A template without any action is a plain manifest, which the reader compares.
  const isPlain = ({ file }: Input): boolean =>
    view?.target !== "helm" && read.has(file) && !textOfFile(tree, file).includes("{{");
  const inputs = own.inputs.map((input) =>
    view && isPlain(input) ? { ...input, leaves: [] } : input,
  );
  return withParents(subject, [{ ...own, inputs }]);
}

/** Adds the charts that have the last one as a dependency. Only the outermost is installed, and can be rendered. */
function withParents(subject: Subject, charts: readonly Chart[]): InputsAndRoutes {
  const { tree } = subject;
  const inner = charts.at(-1) as Chart;
  const parents = tree.landmarks.charts
    .map(({ name }) => tree.absolute(name))
    .filter((file) => !charts.some((chart) => chart.file === file))
    .flatMap((file) => parentChart(subject, file, inner) ?? []);
  if (parents.length > 0)
    return mergeInputs(parents.map((parent) => withParents(subject, [...charts, parent])));

  const folder = tree.paths.dirname(inner.file);
  const { inputs: ofRoutes, routes } = routesOf(subject, inner.file);
  const installed = routes.flatMap(({ root }) => root ?? []);
  // Without a controller, each values file counts as an installation. One that only one side has can't be compared.
  const variants = valuesFilesOf(tree, folder)
    .filter((path) => (tree.changed.get(path)?.state ?? "edited") === "edited")
    .map((path): Root => {
      const name = tree.paths.relative(folder, path);
      const valueFiles = name === "values.yaml" ? [] : [name];
      return { tool: "helm", folder, isAssumed: true, valueFiles };
    });
  const bare: Root = { tool: "helm", folder, isAssumed: true };
  const roots = [installed, variants].find(({ length }) => length > 0) ?? [bare];

  const rootsOfValues = (path: string): readonly Root[] => {
    const name = tree.paths.relative(folder, path);
    if (!valuesFilesOf(tree, folder).includes(path) || name === "values.yaml") return roots;
    const uses = ({ valueFiles }: Root) => valueFiles?.includes(name) === true;
    return (installed.some(uses) ? installed : variants).filter(uses);
  };
  const values = charts.flatMap(({ file, reachesMilvus }) =>
    valuesFilesOf(tree, tree.paths.dirname(file)).map((path) => ({
      file: path,
      leaves: leavesOfFile(tree, path).filter((leaf) => reachesMilvus(leaf.path)),
      roots: rootsOfValues(path),
      isValues: true,
    })),
  );
  const own = charts
    .flatMap((chart) => chart.inputs)
    .map((input) => ({ ...input, roots: rootsOfValues(input.file) }));
  const others = ofRoutes.filter(({ file }) => !values.some((input) => input.file === file));
  return { inputs: [...own, ...values, ...others], routes };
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
  if (!isUnpacked && !files.some((path) => textOfFile(tree, path).includes(name ?? "")))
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
  // Of the values below `global`, only the storage class reaches the stores of Milvus' chart.
  const isAround = (path: readonly string[]): boolean =>
    switches.includes(path.join(".")) ||
    (path[0] === "global" && (inner?.reachesMilvus(path) || /storageClass$/i.test(path.join())));
  const reachesMilvus = ([first, ...rest]: readonly string[]): boolean =>
    keys.includes(first) &&
    (inner ? inner.reachesMilvus(rest) : name === "milvus" || rest[0] === "milvus");

  const isVersionRead = !inner && view?.hasParent === true && !view.isChartAssumed;
  const declared = dependencies.map((one) => ({
    file: tree.fileOf(one.at),
    leaves: leavesIn(one).filter(({ path }) => !(isVersionRead && path[0] === "version")),
  }));
  const around = valuesFilesOf(tree, tree.paths.dirname(file)).map((path) => ({
    file: path,
    leaves: leavesOfFile(tree, path).filter((leaf) => isAround(leaf.path)),
  }));
  // The version of an added or deleted archive is in Chart.yaml too.
  const archives = changedDependencyFiles(tree, file, name)
    .filter((path) => path.endsWith(".tgz") && tree.changed.get(path)?.state === "edited")
    .map((path) => fileInput(tree, path));
  return { file, reachesMilvus, inputs: [...declared, ...around, ...archives] };
}

/** Names the dependency that brings Milvus: Milvus' own chart, or one whose values have a section `milvus`. */
function dependencyWithMilvus(tree: Tree, chart: string, values: string): string {
  const dependencies = itemsAt(tree.documents(chart)[0], "dependencies");
  const hasSection = (one: YamlNode) =>
    get(tree.documents(values)[0], textAt(one, "alias") ?? textAt(one, "name") ?? "", "milvus");
  const own = dependencies.find((one) => textAt(one, "name") === "milvus");
  return textAt(own ?? dependencies.find(hasSection), "name") ?? "milvus";
}

/** Lists the changed files of a dependency in charts/, which is a folder or an archive. */
function changedDependencyFiles(tree: Tree, chart: string, name = ""): readonly string[] {
  const start = tree.beside(chart, `charts/${name}`);
  return tree
    .changedAt(tree.beside(chart, "charts"))
    .filter((path) => path.startsWith(start) && /^(?:[\\/]|-\d)/.test(path.slice(start.length)));
}

const ownChart = oncePerFile(readOwnChart);

/** Reads a chart whose own templates deploy Milvus. Returns undefined for any other chart. */
function readOwnChart(tree: Tree, file: string): Chart | undefined {
  const [chart] = tree.documents(file);
  const isMilvus = /^milvus(?!.*(?:operator|backup|attu))/.test(textAt(chart, "name") ?? "");
  const all = tree
    .filesBelow(tree.beside(file, "templates"))
    .filter((path) => !/NOTES\.txt$|[\\/]tests[\\/]/.test(path));
  const textOf = (path: string) => textOfFile(tree, path);
  if (!isMilvus && !all.some((path) => namesMilvus(textOf(path)))) return undefined;

  const objectNames = (path: string) =>
    tree.documents(path).flatMap((object) => textAt(object, "metadata", "name") ?? []);
  const isServer = (path: string): boolean => {
    const title = [tree.paths.relative(tree.paths.dirname(file), path), ...objectNames(path)];
    return (
      namesMilvus(textOf(path)) ||
      namesStore(textOf(path)) ||
      /milvus|etcd|minio|pulsar/i.test(title.join())
    );
  };
  const servers = all.filter((path) => isMilvus || isServer(path));
  const named = new Set(
    servers.flatMap((path) => leavesOfFile(tree, path)).map(({ value }) => value),
  );
  const templates = all.filter(
    (path) =>
      servers.includes(path) ||
      /\{\{-?\s*define\b/.test(textOf(path)) ||
      objectNames(path).some((name) => named.has(name)),
  );

  const subcharts = itemsAt(chart, "dependencies").filter(
    (one) => isMilvus || namesStore(`image: ${textAt(one, "name")}`),
  );
  const keys = subcharts.map((one) => textAt(one, "alias") ?? textAt(one, "name") ?? "");
  const words = wordsIn([...templates.map(textOf), ...keys]);
  const about = [
    ...(words.has("Chart") ? leavesIn(get(chart, "name"), ["name"]) : []),
    ...(words.has("AppVersion") ? leavesIn(get(chart, "appVersion"), ["appVersion"]) : []),
    ...subcharts.flatMap((one) => leavesIn(one, ["dependencies"], textAt(one, "name"))),
  ];
  const below = subcharts.flatMap((one) => changedDependencyFiles(tree, file, textAt(one, "name")));
  return {
    file,
    reachesMilvus: ([key = ""]) => words.has(key) || (key === "global" && keys.length > 0),
    inputs: [
      { file, leaves: about },
      ...[...templates, ...below].map((path) => fileInput(tree, path)),
    ],
  };
}
