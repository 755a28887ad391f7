/**
 * Finds the routes by which a file is deployed. A route is a chain of kustomizations and controllers (Flux, Argo CD or
 * helmfile), such as base, overlay and Application. Each route is a separate installation, such as staging or
 * production, and becomes one input (see input.ts) with the entries of all its steps.
 */

import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { keyWeight, maxWeight } from "../../changes/harmless.ts";
import type { Tree } from "../files/tree.ts";
import { chartArgumentsOf } from "../render/arguments.ts";
import { type Controller, controllersOf, folderOf, fromTop } from "./controllers.ts";
import {
  asValues,
  entriesOf,
  entryAt,
  filesNamed,
  type Input,
  type InputEntry,
  inGroup,
  type Link,
  lacking,
  leavesOfFile,
  type Root,
  type Weigh,
  withoutKeys,
} from "./input.ts";
import { type Deployed, fieldsPart, kustomizationPart } from "./kustomize.ts";
import { chartOfTemplate, isKustomizationFile, type Listing, listingsOf } from "./neighbourhood.ts";
import { type ObjectReference, referencesIn } from "./references.ts";
import { weighApplication } from "./releases.ts";
import type { Subject } from "./subject.ts";
import { valuesFilesOf } from "./values.ts";
import { usesIn, weighByUse } from "./variables.ts";

export interface Start {
  /** The file where routes start: a manifest, a generated kustomization, or the Chart.yaml of a chart. */
  readonly file: string;
  readonly objects: readonly YamlNode[];
  /** Set for a chart. It weighs the chart's values by their effect on Milvus. */
  readonly weighValues?: Weigh;
}

export interface Route extends Input {
  /** The objects that give values to a chart, or to the variables of Flux. */
  readonly references: readonly ObjectReference[];
}

type Hop = Listing | Controller;

const mostRoutes = 500;

function collectSteps(
  tree: Tree,
  file: string,
  way: readonly Hop[],
  found: (readonly Hop[])[],
): void {
  const isNew = (step: Hop) =>
    !way.some((one) =>
      "id" in one && "id" in step ? one.id === step.id : !("id" in step) && one.file === step.file,
    );
  const next = [
    ...listingsOf(tree, file),
    ...controllersOf(tree, chartOfTemplate(tree, file) ?? file),
  ].filter(isNew);
  if (next.length === 0) found.push(way);
  for (const step of next)
    if (found.length < mostRoutes) collectSteps(tree, step.file, [...way, step], found);
}

/** Each file has at least one route: if nothing deploys it, it is applied as it is. */
export function routesOf(subject: Subject, start: Start, name = ""): readonly Route[] {
  const found: (readonly Hop[])[] = [];
  collectSteps(subject.tree, start.file, [], found);
  return found.map((steps) => routeOf(subject, start, steps, name));
}

function routeOf(subject: Subject, start: Start, steps: readonly Hop[], name: string): Route {
  const { tree } = subject;
  const context = steps.flatMap((step) => ("id" in step ? [] : tree.documents(step.file)));
  let deployed: Deployed = {
    subject,
    objects: start.objects,
    references: subject.references,
    context,
  };
  const [entries, files, references]: [InputEntry[], string[], ObjectReference[]] = [[], [], []];
  // A kustomization with `helmCharts` patches the objects of its own charts.
  const rendered =
    subject.installation && isKustomizationFile(tree, start.file)
      ? [kustomizationPart(deployed, start.file)]
      : [];
  entries.push(...rendered.flatMap((part) => part.entries).filter(({ id }) => id !== "namespace"));
  const written = [...start.objects, ...(subject.view ? [subject.view.root] : [])];
  const postBuild: InputEntry[] = [];
  let [level, weighValues] = [0, start.weighValues];
  for (const step of steps) {
    const part =
      "id" in step
        ? controllerPart(deployed, step, weighValues)
        : listingPart(deployed, step, step === steps[0]);
    const isUnrendered = level > 0 || "id" in step;
    for (const entry of inGroup(String(level), part.entries))
      (entry.path.includes("postBuild") ? postBuild : entries).push({ ...entry, isUnrendered });
    const areComponentsRendered = level === 0 && componentsOf(tree, steps) !== undefined;
    for (const entry of inGroup(String(level), part.componentEntries ?? []))
      entries.push({ ...entry, isUnrendered: !areComponentsRendered });
    files.push(...part.files);
    if (!("id" in step)) continue;
    references.push(...(part.references ?? []));
    deployed = { ...deployed, objects: step.object ? [step.object.node] : [], references };
    const template = templatePart(tree, step);
    entries.push(...template.entries.map((entry) => ({ ...entry, isUnrendered })));
    [level, weighValues] = [level + 1, template.weigh];
  }
  const variables = variablesPart(postBuild, written, entries);
  entries.push(...variables.entries);
  references.push(...(variables.references ?? []));
  const links = steps.map((step) => linkOf(tree, step));
  const at = start.objects[0]?.at ?? { source: { name: start.file, text: "" }, start: 0, end: 0 };
  const route: Route = {
    id: ["route", name, ...links.map(({ from }) => from)].join(" "),
    isInstance: true,
    files,
    entries,
    references,
    links: [{ from: name, key: "", at }, ...links],
    controllers: steps.flatMap((step) => ("id" in step && step.object ? step.object : [])),
    roots: rootsOf(tree, steps, start),
  };
  // The patches and variables of Flux and Argo CD change what the renderer has printed.
  const later = entries.find(
    ({ isUnrendered, weight, id }) =>
      isUnrendered && weight === "unknown" && !besideRender.test(id),
  );
  return later ? lacking(later.path.join("."), route) : route;
}

/** Matches the ids of entries that are passed to the renderer, or that only say where its output is deployed. */
const besideRender =
  /^0 (?:values |releaseName$)|^template |^\d+ (?:spec\/(?:destination|generators|targetNamespace)|namespace$)/;

/** Weighs the variables of Flux's `postBuild` by their uses in `written` and in `inner`, the route's entries. */
function variablesPart(
  postBuild: readonly InputEntry[],
  written: readonly YamlNode[],
  inner: readonly InputEntry[],
): RoutePart {
  if (postBuild.length === 0) return { entries: [], files: [] };
  const hasVariable = ({ value }: Leaf) => value.includes("${");
  const users = [
    ...entriesOf(written.flatMap((one) => leavesIn(one)).filter(hasVariable)),
    ...inner.filter(hasVariable),
  ];
  const inline = postBuild
    .filter(({ path }) => path.at(-2) === "substitute")
    .map((one) => ({ ...one, path: one.path.slice(-1) }));
  // A variable's value can use another variable, which an outer Kustomization fills in.
  const uses = usesIn([...users, ...entriesOf(inline, weighByUse(usesIn(users)))]);
  const weigh = weighByUse(uses);
  const open = [...uses].filter(([name]) => !inline.some(({ path }) => path[0] === name));
  const sources = postBuild.filter(({ path }) =>
    /substituteFrom(?:\.name|\.kind)?$|postBuild$/.test(path.join(".")),
  );
  const weight = open.map(([, one]) => one).reduce(maxWeight, "silent");
  return {
    entries: inGroup("route postBuild", [
      ...entriesOf(inline, weigh),
      // A later item of `substituteFrom` overrides an earlier one, so the items are compared as one list.
      ...sources.map((entry) => ({ ...entry, id: entry.path.at(-1) ?? "", weight })),
    ]),
    files: [],
    references: sources
      .filter(({ path }) => path.at(-1) === "name")
      .map(({ value }) => ({ name: value, weigh })),
  };
}

/** If an Application is a template of a chart, returns the conditions around it and the values that it uses. */
function templatePart(
  tree: Tree,
  { file, body }: Controller,
): { readonly entries: readonly InputEntry[]; readonly weigh?: Weigh } {
  const chart = chartOfTemplate(tree, file);
  if (chart === undefined) return { entries: [] };
  const written = entriesOf(leavesIn(body), weighApplication);
  const weigh = weighByUse(usesIn(written));
  const values = valuesFilesOf(tree, tree.paths.dirname(chart))
    .filter((path) => tree.changed.get(path)?.state !== "added")
    .flatMap((path) => inGroup(tree.idOf(path), entriesOf(leavesOfFile(tree, path), weigh)));
  return {
    entries: inGroup("template", [...written.filter(({ id }) => id === "/kind if"), ...values]),
    weigh,
  };
}

function linkOf(tree: Tree, step: Hop): Link {
  if ("id" in step) return { from: step.id, key: step.key, at: step.path.at };
  return { from: tree.idOf(step.file), key: step.key, at: step.item.at };
}

function rootsOf(tree: Tree, steps: readonly Hop[], start: Start): readonly Root[] {
  const end = steps.findIndex((step) => "id" in step);
  const [first] = steps;
  const folder = tree.paths.dirname(start.file);
  if (start.weighValues && first && "id" in first) {
    const given = chartArgumentsOf(tree, first, folder, valueFilesOf(tree, first));
    return [{ tool: "helm", folder, release: releaseOf(first)?.[0], ...given }];
  }
  const overlay = steps.slice(0, end === -1 ? undefined : end).at(-1);
  if (overlay === undefined) return [];

  const components = componentsOf(tree, steps);
  return [{ tool: "kustomize", folder: tree.paths.dirname(overlay.file), components }];
}

/** Returns the components that the first controller adds, if it deploys the route's outermost overlay directly. */
function componentsOf(tree: Tree, steps: readonly Hop[]): readonly string[] | undefined {
  const index = steps.findIndex((step) => "id" in step);
  const [overlay, controller] = [steps[index - 1], steps[index]];
  if (!overlay || !controller || !("id" in controller)) return undefined;
  if (folderOf(tree, controller) !== tree.paths.dirname(overlay.file)) return undefined;

  const { source } = controller;
  const items = itemsAt(get(source, "kustomize") ?? source, "components");
  return items.length > 0 ? items.flatMap((item) => textAt(item) ?? []) : undefined;
}

type RoutePart = Pick<Input, "entries" | "files"> & {
  readonly references?: readonly ObjectReference[];
  /** The entries of the components that a controller adds. Unlike its patches, these can be given to Kustomize. */
  readonly componentEntries?: readonly InputEntry[];
};

function listingPart(deployed: Deployed, listing: Listing, isNearest: boolean): RoutePart {
  const { subject } = deployed;
  const { tree, main } = subject;
  const { entries, files } = kustomizationPart(deployed, listing.file);
  // The deployment's own comparison already covers the `namespace` of the kustomization beside its files.
  const isRead =
    isNearest &&
    subject.view !== undefined &&
    !subject.emitted &&
    tree.beside(main, "kustomization.yaml") === listing.file;
  const own = entries.map((entry) =>
    isRead && entry.id === "namespace" ? { ...entry, coverage: "always" as const } : entry,
  );
  return { entries: own, files };
}

/** The fields that may concern other applications of the same folder. `editsOfObject` accounts for the others. */
export const sharedFields = new RegExp(
  String.raw`(?:^|\.)(?:spec|source)\.(?:path|patches\w*|images|components|postBuild|name(?:Prefix|Suffix)|kustomize|` +
    String.raw`targetNamespace|destination\.namespace|helm\.(?:values\w*|valueFiles|parameters|releaseName))(?:\.|$)`,
);

function controllerPart(
  deployed: Deployed,
  controller: Controller,
  weighValues: Weigh | undefined,
): RoutePart {
  const { tree } = deployed.subject;
  const { body, source, file, open } = controller;
  const at = (...path: string[]) => leavesIn(get(body, ...path), path);
  const place = entriesOf(
    [...at("spec", "destination", "namespace"), ...at("spec", "targetNamespace"), ...open],
    () => "unknown",
  );
  // In an ApplicationSet, a parameter can change the cluster while the template stays.
  const isGenerated = body !== controller.object?.node && controller.object !== undefined;
  const server = isGenerated
    ? entriesOf([...at("spec", "destination", "server"), ...at("spec", "destination", "name")])
    : [];
  const own = { entries: [...place, ...server], files: [file] };
  if (weighValues) return withValues(tree, own, controller, weighValues);
  const fields =
    get(source, "kustomize") ??
    withoutKeys(source, /^(?!patches|images$|components$|name(?:Prefix|Suffix)$)/);
  const index = tree.paths.join(folderOf(tree, controller) ?? tree.top, "kustomization.yaml");
  const applied = fieldsPart(deployed, withoutKeys(fields, /^components$/), index);
  const components = fieldsPart(deployed, withoutKeys(fields, /^(?!components$)/), index);
  const postBuild = entriesOf(at("spec", "postBuild"));
  return {
    entries: [...own.entries, ...applied.entries, ...postBuild],
    componentEntries: components.entries,
    files: [file, ...applied.files, ...components.files],
  };
}

function releaseOf({ source, body }: Controller): readonly [string, YamlNode] | undefined {
  const node =
    get(source, "helm", "releaseName") ??
    get(source, "releaseName") ??
    get(body, "metadata", "name") ??
    get(body, "name");
  return node && [textAt(node) ?? "", node];
}

function valueFilesOf(tree: Tree, controller: Controller): readonly string[] {
  const { source, file, object } = controller;
  const chart = tree.paths.join(folderOf(tree, controller) ?? tree.top, "Chart.yaml");
  const listed = [
    ...itemsAt(source, "helm", "valueFiles"),
    ...itemsAt(source, "chart", "spec", "valuesFiles"),
    ...itemsAt(source, "values"),
    ...itemsAt(source, "secrets"),
  ];
  return listed.flatMap((item) => {
    const text = textAt(item) ?? "";
    const isFromTop = /^[$/]/.test(text) || get(source, "chart", "spec") !== undefined;
    if (isFromTop) return fromTop(tree, file, text.replace(/^\$[\w-]+\//, "")) ?? [];
    return filesNamed(tree, object ? chart : file, text);
  });
}

/** The values that a controller gives to a chart of the repository, in the order in which Helm gets them. */
function withValues(tree: Tree, part: RoutePart, controller: Controller, weigh: Weigh): RoutePart {
  const { source, object } = controller;
  const holder = get(source, "helm") ?? source;
  const files = valueFilesOf(tree, controller);
  const inline = ["values", "valuesObject", "parameters", "set"].flatMap((key) =>
    leavesIn(get(holder, key)),
  );
  const values = [
    ...files.flatMap((path) => leavesOfFile(tree, path)),
    ...inline.filter(({ path }) => path.length > 0),
  ];
  const split = values.map((leaf) => ({
    ...leaf,
    path: leaf.path.flatMap((key) => key.split(".")),
  }));
  const [name, node] = releaseOf(controller) ?? [];
  const rest = object
    ? []
    : leavesIn(withoutKeys(source, /^(?:name|chart|values|secrets|set|needs|version)$/));
  const weighAll: Weigh = (path) =>
    weigh(path) ?? (path.includes("milvus") ? keyWeight(path) : undefined);
  return {
    entries: [
      ...part.entries,
      ...inGroup("values", asValues(entriesOf(split, weighAll))),
      ...(node ? [entryAt(["releaseName"], name ?? "", node.at, "unknown")] : []),
      ...inGroup("values", entriesOf(rest)),
    ],
    files: [...part.files, ...files],
    references: referencesIn(withoutKeys(source, /^(?!valuesFrom$)/)).map((one) => ({
      ...one,
      weigh: ([, ...path]) => weigh([...(one.target ?? []), ...path]),
    })),
  };
}
