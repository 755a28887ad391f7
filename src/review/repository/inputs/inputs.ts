/** Collects the inputs and routes (see input.ts) of a subject, which is the old or new version of a deployment. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { ChangedFile } from "../../../base/host/host.ts";
import { mentionsMilvus } from "../../../view/find/signs.ts";
import { isObject } from "../../../view/kubernetes/objects.ts";
import { leavesIn } from "../../../view/leaves.ts";
import { itemsAt, textAt } from "../../../view/node.ts";
import { isEdited } from "../../edited.ts";
import type { Tree } from "../files/tree.ts";
import { dockerfileName } from "../files/walk.ts";
import { chartInputs } from "./charts.ts";
import { containerInputs, dockerfileInputs } from "./containers.ts";
import {
  fileInput,
  type Input,
  type InputsAndRoutes,
  namedFiles,
  textInput,
  textOfFile,
  valuesInput,
} from "./input.ts";
import { kustomizationInputs } from "./kustomize.ts";
import { isKustomizationFile } from "./neighbourhood.ts";
import { listingInputs, objectInputs, storeInputs } from "./objects.ts";
import { environmentInputs, generatedInputs, releaseInputs } from "./releases.ts";
import { routesOf, sourceNamesOf } from "./routes.ts";
import { type Subject, templateSubject } from "./subject.ts";
import { namesMilvus } from "./templates.ts";
import { blocksIn, installingBlocks, installsMilvus, terraformInputs } from "./terraform.ts";
import { valuesInputs } from "./values.ts";

export function inputsOf(subject: Subject): InputsAndRoutes {
  const { tree, main, nodes, emitted, installation } = subject;
  const charts = chartInputs(subject);
  const isKustomization = isKustomizationFile(tree, main);
  const isManifest = charts.inputs.length === 0 && (nodes.some(isObject) || isKustomization);
  const installed = isManifest ? routesOf(subject, main) : charts;
  const generated = generatedInputs(subject);
  const terraform = installingBlocks(subject);
  const isCovered = [...charts.inputs, ...generated.inputs].some(({ file }) => file === main);
  const manifests = isManifest && !emitted ? nodes.map(({ at }) => tree.fileOf(at)) : [];

  const inputs = [
    ...(terraform.length > 0 ? installed.inputs.map(withoutTerraform) : installed.inputs),
    ...generated.inputs,
    // A kustomization with `helmCharts` patches the objects of its own charts.
    ...(installation && isKustomization ? kustomizationInputs(subject, main) : []),
    ...manifests.filter((file) => file !== main).flatMap((file) => listingInputs(tree, file)),
    ...objectInputs(subject, sourceNamesOf(installed)),
    ...storeInputs(subject),
    ...releaseInputs(subject),
    ...valuesInputs(subject),
    ...containerInputs(subject),
    ...terraformInputs(tree, terraform),
    ...(isCovered && !installation ? [] : unreadInputs(subject)),
  ];
  const isInstalled =
    charts.inputs.length > 0 || installed.routes.some(({ links }) => links.length > 0);
  return {
    inputs: [
      ...inputs,
      ...(isInstalled ? ignoreInputs(subject) : []),
      ...linkInputs(tree, [main, ...installed.inputs.map(({ file }) => file)]),
    ],
    routes: [...installed.routes, ...generated.routes],
  };
}

/** Helm can't be given the values that Terraform sets. */
function withoutTerraform(input: Input): Input {
  return { ...input, roots: input.roots?.map((root) => ({ ...root, missingInput: "Terraform" })) };
}

/** Makes inputs from the deployment's own file if it could not be evaluated, as a template cannot. */
function unreadInputs({ tree, main, view, emitted, installation }: Subject): readonly Input[] {
  if (view || emitted || main.endsWith(".tf") || isKustomizationFile(tree, main)) return [];
  if (installation)
    return [{ file: main, leaves: leavesIn(installation.object?.node ?? installation.node) }];
  if (dockerfileName.test(main))
    return dockerfileInputs(tree, main, tree.paths.dirname(main), ({ text }) =>
      mentionsMilvus(text),
    );

  const own = fileInput(tree, main);
  const files = namedFiles(tree, main, own.leaves);
  return [
    own,
    ...files.map((path) => valuesInput(tree, path)),
    ...environmentInputs(tree, main, [main, ...files]),
  ];
}

/** These files can hide a manifest or a template from Flux or Helm. */
function ignoreInputs({ tree, main }: Subject): readonly Input[] {
  return tree
    .foldersAbove(main)
    .flatMap((folder) =>
      [".sourceignore", ".helmignore"].map((name) => tree.paths.join(folder, name)),
    )
    .filter((file) => tree.changed.has(file))
    .map((file) => textInput(tree, file, textOfFile(tree, file)));
}

/** Returns the removed or redirected symbolic links that led to `files`, because a tool may have used them. */
function linkInputs(tree: Tree, files: readonly string[]): readonly Input[] {
  return [...(tree.isOld ? tree.changed : [])].flatMap(([path, change]) => {
    const target = oldTargetOf(tree, path, change);
    const isUsed = target && files.some((file) => tree.isWithin(file, tree.beside(path, target)));
    return isUsed ? textInput(tree, path, target) : [];
  });
}

/** Returns a link's old target. Where a file system has no links, Git writes a file that holds only that path. */
function oldTargetOf(
  old: Tree,
  path: string,
  { oldTarget, state }: ChangedFile,
): string | undefined {
  if (oldTarget !== undefined || state !== "deleted" || !/\.ya?ml$/.test(path)) return oldTarget;
  return /^[\w./-]+\.ya?ml$/.exec(textOfFile(old, path))?.[0];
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
    generatedInputs(templateSubject(tree, main)).routes.length > 0;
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
