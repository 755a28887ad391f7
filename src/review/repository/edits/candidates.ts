/**
 * Tells whether a changed file that no reference leads to can be an input of a deployment all the same, as a file is
 * that a script passes with `-f`. Only such files count as "not followed". An id is a path from the repository's top.
 */

import { entriesAt } from "../../../view/node.ts";
import { isProjectFile } from "../../lint/diagnostics.ts";
import { isToolFile } from "../files/walk.ts";
import { chartAround } from "../inputs/neighbourhood.ts";
import { hostOfAddress } from "../inputs/subject.ts";
import type { ComparedDeployment, OldAndNewFileTrees } from "./edits.ts";

/** The names of files that deployment tools read, whether or not they deploy Milvus. */
const deploymentFiles = [
  /\.(?:ya?ml|tf|tfvars|tofu|hcl)(?:\.\w+)?$/i,
  /\.(?:mvs|env|tftpl|tpl|gotmpl|j2|jinja2?|\w*sonnet|cue|nomad|bicep|nix|container)$/,
  /(?:^|\/)(?:Kustomization|Kptfile|Tiltfile|\.sourceignore|\.gitmodules)$/,
];

export function inputTest(
  trees: OldAndNewFileTrees,
  deployments: readonly ComparedDeployment[],
): (id: string) => boolean {
  const subjects = deployments.flatMap(({ sides }) => sides).flatMap((side) => side.subjects);
  const isAllCompose =
    subjects.length > 0 && subjects.every(({ format, view }) => format === "compose" && view);
  const views = subjects.flatMap(({ view }) => view ?? []);
  const services = new Set([
    ...views.flatMap(({ workloads }) => workloads).map(({ name }) => name),
    ...views
      .flatMap(({ stores }) => stores)
      .flatMap(({ addresses }) => addresses.map(hostOfAddress)),
  ]);

  return (id) => mayDeploy(trees, id) && (!isAllCompose || mayReachCompose(trees, id, services));
}

/** Beside the files that it names, Compose reads only those of `--env-file` and `-f`. */
function mayReachCompose(
  trees: OldAndNewFileTrees,
  id: string,
  services: ReadonlySet<string>,
): boolean {
  if (/\.(?:env|mvs|gitmodules)$/.test(id)) return true;
  if (!/\.ya?ml$/i.test(id)) return false;

  return trees.some((tree) => {
    const path = tree.pathOf(id);
    const text = tree.source(path)?.text ?? "";
    const documents = text.includes("services") ? tree.documents(path) : [];
    return documents
      .flatMap((one) => entriesAt(one, "services"))
      .some(([name]) => services.has(name));
  });
}

export function mayDeploy(trees: OldAndNewFileTrees, id: string): boolean {
  if (isProjectFile(id) || isToolFile(id)) return false;
  if (deploymentFiles.some((name) => name.test(id))) return true;

  return trees.some((tree) => {
    const path = tree.pathOf(id);
    const isManifest =
      id.endsWith(".json") &&
      /"(?:apiVersion|services|Resources)"/.test(tree.source(path)?.text ?? "");
    return isManifest || chartAround(tree, path) !== undefined;
  });
}
