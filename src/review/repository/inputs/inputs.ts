/** Collects all inputs (see input.ts) of a subject, which is the old or the new version of one deployment. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { mentionsMilvus } from "../../../view/find/signs.ts";
import { isObject } from "../../../view/kubernetes/objects.ts";
import { leavesIn } from "../../../view/leaves.ts";
import { itemsAt, textAt } from "../../../view/node.ts";
import { isEdited } from "../../edited.ts";
import type { Tree } from "../files/tree.ts";
import { dockerfileName } from "../files/walk.ts";
import { chartInputs } from "./charts.ts";
import { companionInputs, namespaceInputs, sourceInputs } from "./companions.ts";
import { containerInputs, dockerfileInputs } from "./containers.ts";
import { entriesOf, entryAt, fileInput, type Input, lacking, leavesOfFile } from "./input.ts";
import { isKustomizationFile } from "./neighbourhood.ts";
import { generatorInputs, objectInputs } from "./objects.ts";
import { environmentInputs, generatedInputs, namedFiles, releaseInputs } from "./releases.ts";
import { routesOf } from "./routes.ts";
import { storeInputs } from "./stores.ts";
import type { Subject } from "./subject.ts";
import { namesMilvus, templateEntries } from "./templates.ts";
import { installsMilvus, terraformInputs } from "./terraform.ts";
import { blocksIn } from "./terraform-modules.ts";
import { valuesInputs } from "./values.ts";

export function inputsOf(subject: Subject): readonly Input[] {
  const { tree, main, nodes } = subject;
  const charts = chartInputs(subject);
  const objects = nodes.filter(isObject);
  const isManifest =
    charts.inputs.length === 0 && (objects.length > 0 || isKustomizationFile(tree, main));
  const routes = isManifest ? routesOf(subject, { file: main, objects }) : charts.routes;
  const references = [...subject.references, ...routes.flatMap((route) => route.references)];
  const companions = isManifest ? companionInputs(subject, references) : [];
  references.push(...companions.flatMap((route) => route.references));
  const terraform = terraformInputs(subject);
  const generated = generatedInputs(subject);
  const isCovered = [...charts.inputs, ...generated].some(({ files }) => files.includes(main));
  return [
    ...routes,
    ...charts.inputs.map((input) => (terraform.length > 0 ? lacking("Terraform", input) : input)),
    ...generated,
    ...objectInputs(subject, references),
    ...companions,
    ...(isManifest ? namespaceInputs(subject) : []),
    ...sourceInputs(subject, [...routes, ...charts.inputs]),
    ...generatorInputs(subject, references, new Set(routes.flatMap(({ files }) => files))),
    ...releaseInputs(subject),
    ...valuesInputs(subject),
    ...containerInputs(subject),
    ...storeInputs(subject),
    ...terraform,
    ...(isCovered && subject.format === "template" ? [] : unreadInputs(subject, isCovered)),
  ];
}

/** Makes inputs from the deployment's own file if it could not be evaluated, as a template cannot. */
function unreadInputs(subject: Subject, isCovered: boolean): readonly Input[] {
  const { tree, main, view, emitted, installation, format } = subject;
  if (view || emitted || main.endsWith(".tf") || isKustomizationFile(tree, main)) return [];
  if (installation) {
    // `editsOfObject` accounts for the other fields of Flux and Argo CD.
    const isOpen = (path: readonly string[]) =>
      !installation.object ||
      /^(?:values|helm|chart|targetRevision|releaseName|\w+Namespace)/.test(path[0] ?? "");
    const { node, place, object } = installation;
    const entries = [
      ...entriesOf(leavesIn(node).filter(({ path }) => isOpen(path))),
      entryAt(["namespace"], JSON.stringify(place), node.at, "unknown"),
    ];
    return [{ id: "own", files: [main], entries, controllers: object ? [object] : [] }];
  }
  if (isCovered) return [];
  if (dockerfileName.test(main))
    return dockerfileInputs(tree, main, tree.paths.dirname(main), ({ text }) =>
      mentionsMilvus(text),
    );
  const entries = templateEntries(tree, main);
  const files =
    format === "template"
      ? namedFiles(tree, main, entries).map((path) => fileInput(tree, path))
      : [];
  const all = [...entries, ...files.flatMap((one) => one.entries)];
  return [{ id: "own", files: [main], entries }, ...files, ...environmentInputs(tree, main, all)];
}

/** Lists the files that deploy Milvus but cannot be evaluated: templates, Terraform, charts and ApplicationSets. */
export function templatesIn(tree: Tree): readonly string[] {
  const { templates, charts, installers } = tree.landmarks;
  const pathsOf = (sources: typeof templates) =>
    sources.filter(({ text }) => /milvus/i.test(text)).map(({ name }) => tree.absolute(name));
  const isDeployment = (path: string) =>
    path.endsWith(".tf")
      ? blocksIn(tree, path).some(installsMilvus)
      : !/[\\/]_[^\\/]*\.tpl$/.test(path) && namesMilvus(tree.source(path)?.text ?? "");
  const dependsOnMilvus = (path: string) =>
    itemsAt(tree.documents(path)[0], "dependencies").some(
      (one) => textAt(one, "name") === "milvus",
    );
  const generatesMilvus = (main: string) =>
    generatedInputs({ tree, main, format: "template", read: new Set(), nodes: [], references: [] })
      .length > 0;
  return [
    ...pathsOf(templates).filter(isDeployment),
    ...pathsOf(charts).filter(dependsOnMilvus),
    ...pathsOf(installers.filter(({ text }) => text.includes("ApplicationSet"))).filter(
      generatesMilvus,
    ),
  ];
}

/** Lists the generated files that were edited by hand. They are deployed as they are, whatever the program says. */
export async function editedOutputs({ tree, emitted = [] }: Subject): Promise<readonly string[]> {
  const edited: string[] = [];
  for (const path of emitted.filter((one) => tree.changed.has(one))) {
    const text = tree.source(path)?.text ?? "";
    const stamp = readStamp(text);
    if (stamp && (await isEdited({ path, text }, stamp))) edited.push(path);
  }
  return edited;
}

export function outputInput(tree: Tree, path: string): Input {
  return {
    id: `output ${tree.idOf(path)}`,
    files: [],
    entries: entriesOf(leavesOfFile(tree, path)),
  };
}
