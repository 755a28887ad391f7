/**
 * Finds the routes by which a file is deployed. A route is a chain of kustomizations and controllers (Flux, Argo CD or
 * helmfile), such as base, overlay and Application. Each route is a separate installation.
 */

import { isArgo } from "../../../view/kubernetes/tool-object.ts";
import { type Leaf, leavesIn } from "../../../view/leaves.ts";
import { get, textAt, type YamlNode } from "../../../view/node.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { Tree } from "../files/tree.ts";
import { chartArgumentsOf, valueFilesOf } from "../render/arguments.ts";
import { type Controller, controllersOf, folderOf } from "./controllers.ts";
import {
  type Input,
  type InputsAndRoutes,
  type Link,
  mergeInputs,
  type Root,
  textOfFile,
  usedKeysInput,
  valuesInput,
  type WrittenName,
  withoutKeys,
  wordsIn,
} from "./input.ts";
import { kustomizationInputs, namedInputs, settingsOf } from "./kustomize.ts";
import { chartOfTemplate, kustomizationIn, type Listing, listingsOf } from "./neighbourhood.ts";
import { optionInputs } from "./releases.ts";
import type { Subject } from "./subject.ts";
import { valuesFilesOf } from "./values.ts";

type Hop = Listing | Controller;

const mostRoutes = 500;

function isController(step: Hop): step is Controller {
  return "id" in step;
}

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

/** `start` is a manifest, a kustomization or a Chart.yaml. If nothing deploys it, it has one route without links. */
export function routesOf(subject: Subject, start: string): InputsAndRoutes {
  const found: (readonly Hop[])[] = [];
  collectSteps(subject.tree, start, [], found);
  return mergeInputs(found.map((steps) => routeOf(subject, start, steps)));
}

function routeOf(subject: Subject, start: string, steps: readonly Hop[]): InputsAndRoutes {
  const { tree } = subject;
  const controller = steps.find(isController);
  // The steps beyond the first controller only deploy that controller, so no render includes them.
  const inner = controller ? steps.slice(0, steps.indexOf(controller) + 1) : steps;
  const isChart = start.endsWith("Chart.yaml") && controller !== undefined && inner.length === 1;
  // An outer controller may install a chart that makes the inner one.
  const outer = steps
    .slice(inner.length)
    .flatMap((step) => [
      ...inputsOfStep(subject, step, false),
      ...(isController(step) ? chartValuesOf(tree, step) : []),
    ]);
  const own = isChart ? chartRootOf(tree, start, controller) : overlayRootOf(subject, inner);
  const root = own && outer.some(patchesController) ? { ...own, missingInput: "a patch" } : own;

  const inputs = [
    ...inner
      .flatMap((step) => inputsOfStep(subject, step, isChart))
      .map((input) => ({ ...input, roots: root && [root] })),
    ...outer,
    ...(outer.some(selectsByMetadata) ? steps.filter(isController).map(metadataOf) : []),
    ...steps.filter(isController).flatMap((step) => surroundingsOf(tree, step)),
  ];
  const route = {
    links: steps.map((step) => linkOf(tree, step)),
    controllers: steps.flatMap((step) => (isController(step) && step.object) || []),
    root,
    namespace: namespaceOf(subject, inner, isChart),
    release: isChart && usesReleaseName(subject, controller) ? releaseOf(controller) : undefined,
    isDormant: isDormant(tree, steps.at(-1)),
  };
  return { inputs, routes: [route] };
}

function inputsOfStep(subject: Subject, step: Hop, isChart: boolean): readonly Input[] {
  const { tree, main, view, emitted } = subject;
  if (isController(step))
    return isChart ? chartValuesOf(tree, step) : overlayFieldsOf(subject, step);

  // The deployment's own comparison covers the `namespace` of the kustomization beside its files.
  const isRead = view && !emitted && tree.beside(main, "kustomization.yaml") === step.file;
  return kustomizationInputs(subject, step.file).map((input) =>
    isRead && input.file === step.file
      ? { ...input, leaves: input.leaves.filter(({ id }) => id !== "namespace") }
      : input,
  );
}

function selectsByMetadata({ leaves }: Input): boolean {
  return leaves.some(({ path }) => /^(?:label|annotation)Selector$/.test(path.at(-1) ?? ""));
}

function metadataOf({ file, body }: Controller): Input {
  return { file, leaves: leavesIn(get(body, "metadata"), ["metadata"]) };
}

/** Whether an outer step may change the values or patches that a controller passes on. */
function patchesController({ leaves }: Input): boolean {
  const field =
    /\bspec[./].*\b(?:values\w*|valueFiles|parameters|patches|components|name(?:Pre|Suf)fix)\b/;
  return leaves.some(({ path, value }) => field.test(path.join(".")) || field.test(value));
}

function linkOf(tree: Tree, step: Hop): Link {
  if (isController(step)) return { from: step.id, at: step.path.at };
  return { from: tree.idOf(step.file), at: step.item.at };
}

/** Where kustomizations list what is applied, an object of Flux that none of them lists is only a leftover. */
function isDormant(tree: Tree, outermost: Hop | undefined): boolean {
  if (!outermost || !isController(outermost) || !outermost.object) return false;
  return (
    !isArgo(outermost.object) &&
    tree.foldersAbove(outermost.file).some((folder) => kustomizationIn(tree, folder))
  );
}

function chartRootOf(tree: Tree, chart: string, controller: Controller): Root {
  const folder = tree.paths.dirname(chart);
  const given = chartArgumentsOf(tree, controller, folder);
  return { tool: "helm", folder, release: releaseOf(controller)?.text, ...given };
}

function overlayRootOf(subject: Subject, inner: readonly Hop[]): Root | undefined {
  const { tree, read } = subject;
  const overlay = inner.findLast((step) => !isController(step));
  if (overlay === undefined) return undefined;

  const folder = tree.paths.dirname(overlay.file);
  const controller = inner.find(isController);
  if (controller === undefined) return { tool: "kustomize", folder };

  const files = [...read, ...inner.slice(0, -1).map(({ file }) => file)];
  const hasVariables = files.some((file) => textOfFile(tree, file).includes("${"));
  const fields = kustomizeFieldsOf(subject, controller);
  const components =
    folderOf(tree, controller) === folder
      ? fields.filter(({ path }) => path[0] === "components")
      : [];
  const missing = fields.find(
    (leaf) => !components.includes(leaf) && (leaf.path[0] !== "postBuild" || hasVariables),
  );
  return {
    tool: "kustomize",
    folder,
    components: components.length > 0 ? components.map(({ value }) => value) : undefined,
    missingInput: missing?.path[0],
  };
}

/** The fields of Flux and Argo CD that are inputs. `editsOfObject` accounts for the others. */
export const inputFields = new RegExp(
  String.raw`(?:^|\.)(?:spec|source)\.(?:path|patches\w*|images|components|postBuild|name(?:Prefix|Suffix)|kustomize|` +
    String.raw`targetNamespace|destination\.namespace|helm\.(?:values\w*|valueFiles|parameters|releaseName))(?:\.|$)`,
);

/** Returns what a controller changes in the objects of a folder, such as its patches and variables. */
function kustomizeFieldsOf(subject: Subject, { source }: Controller): readonly Leaf[] {
  const others = /^(?!patches|images$|components$|postBuild$|name(?:Prefix|Suffix)$)/;
  return settingsOf(subject, get(source, "kustomize") ?? withoutKeys(source, others));
}

function overlayFieldsOf(subject: Subject, controller: Controller): readonly Input[] {
  const { tree } = subject;
  const leaves = kustomizeFieldsOf(subject, controller);
  const index = tree.paths.join(folderOf(tree, controller) ?? tree.top, "kustomization.yaml");
  return [{ file: controller.file, leaves }, ...namedInputs(subject, index, leaves)];
}

/** The values that a controller gives to a chart of the repository. */
function chartValuesOf(tree: Tree, controller: Controller): readonly Input[] {
  const { source, file, environment } = controller;
  const helm = get(source, "helm") ?? source;
  const keys = [
    "values",
    "valuesObject",
    "valueFiles",
    "valuesFrom",
    "parameters",
    "set",
    "secrets",
  ];
  const leaves = [
    ...keys.flatMap((key) => leavesIn(get(helm, key), [key])),
    ...leavesIn(get(source, "chart", "spec", "valuesFiles"), ["valuesFiles"]),
  ];
  const files = valueFilesOf(tree, controller);
  const words = wordsIn([file, ...files].map((path) => textOfFile(tree, path)));
  return [
    { file, leaves },
    ...files.map((path) => valuesInput(tree, path)),
    ...(environment?.files ?? []).map((path) => usedKeysInput(tree, path, words)),
  ];
}

/** Returns what decides where and whether a controller installs. No render shows that. */
function surroundingsOf(tree: Tree, controller: Controller): readonly Input[] {
  const { file, body, open, object } = controller;
  const at = (...path: string[]) => leavesIn(get(body, ...path), path);
  const isGenerated = object !== undefined && body !== object.node;
  const leaves = [
    // In an ApplicationSet, a parameter can change the cluster while the template stays.
    ...(isGenerated ? at("spec", "destination") : at("spec", "destination", "namespace")),
    ...at("spec", "targetNamespace"),
    ...at("namespace"),
    ...open,
  ];
  const inputs = [...Map.groupBy(leaves, (leaf) => tree.fileOf(leaf.at))].map(([file, leaves]) => ({
    file,
    leaves,
  }));
  if (object === undefined) return [...inputs, ...optionInputs(tree, file, body)];

  // If the object is a template of a chart, that chart's values and conditions decide what it says.
  const chart = chartOfTemplate(tree, file);
  if (chart === undefined) return inputs;
  const words = wordsIn([textOfFile(tree, file)]);
  const values = valuesFilesOf(tree, tree.paths.dirname(chart));
  return [valuesInput(tree, file), ...values.map((path) => usedKeysInput(tree, path, words))];
}

/** Returns the namespace in which the route installs the deployment's objects. */
function namespaceOf(
  { tree, view, nodes, installation }: Subject,
  inner: readonly Hop[],
  isChart: boolean,
): WrittenName | undefined {
  // Such an object names the namespace of its release itself.
  const object = installation?.object;
  if (object && (isArgo(object) || get(object.node, "spec", "targetNamespace"))) return undefined;

  const own = textAt(nodes[0], "metadata", "namespace") ?? resolvedOf(view?.place.namespace);
  let namespace: WrittenName | undefined = own === undefined ? undefined : { text: own };
  for (const step of inner) {
    const [overriding, standard] = isController(step)
      ? [get(step.body, "spec", "targetNamespace"), defaultNamespaceOf(step, isChart)]
      : [get(tree.documents(step.file)[0], "namespace")];
    namespace = nameAt(overriding) ?? namespace ?? nameAt(standard);
  }
  return namespace;
}

function defaultNamespaceOf({ body, object }: Controller, isChart: boolean): YamlNode | undefined {
  if (object === undefined) return get(body, "namespace");
  if (isArgo(object)) return get(body, "spec", "destination", "namespace");
  return isChart ? get(body, "metadata", "namespace") : undefined;
}

function nameAt(node: YamlNode | undefined): WrittenName | undefined {
  const text = textAt(node);
  return text ? { text, at: node?.at } : undefined;
}

/** Helm uninstalls a release whose name changes. Argo CD only renders with the name, which a plain manifest ignores. */
function usesReleaseName({ view }: Subject, { object }: Controller): boolean {
  return view === undefined || view.target === "helm" || object === undefined || !isArgo(object);
}

function releaseOf({ source, body }: Controller): WrittenName | undefined {
  const written = nameAt(get(source, "helm", "releaseName") ?? get(source, "releaseName"));
  const name = nameAt(get(body, "metadata", "name") ?? get(body, "name"));
  const prefix = textAt(source, "targetNamespace");
  // By default, Flux puts the target namespace before the name.
  return written ?? (name && prefix ? { ...name, text: `${prefix}-${name.text}` } : name);
}

/** Returns the words that may name an object from which a route takes values, variables or a replacement. */
export function sourceNamesOf({ inputs }: InputsAndRoutes): readonly string[] {
  const naming = /(?:values|substitute)From|\b(?:source|objref)\.name\b/;
  return inputs
    .flatMap(({ leaves }) => leaves)
    .filter(({ path, value }) => naming.test(`${path.join(".")} ${value}`))
    .flatMap(({ value }) => value.split(/[^\w.-]+/));
}
