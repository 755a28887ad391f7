/**
 * Guesses whether a changed script or configuration file affects a deployment that does not refer to it. The sign is
 * that the file mentions Milvus, or a file, service or variable of the deployment, as a Makefile with
 * `helm upgrade -f milvus/values.yaml` does. A file's id is its path from the top of the repository.
 */

import { isSame } from "../../../base/fields.ts";
import { hasNameOfMilvus } from "../../../view/find/signs.ts";
import { changedLeaves, type Leaf, leavesIn } from "../../../view/leaves.ts";
import { keyWeight } from "../../changes/harmless.ts";
import type { Tree } from "../files/tree.ts";
import { leavesOfFile } from "../inputs/input.ts";
import { isKustomizationFile } from "../inputs/neighbourhood.ts";
import { namesMilvus } from "../inputs/templates.ts";
import { variablesIn } from "../inputs/variables.ts";
import type { ComparedDeployment } from "./deployments.ts";
import type { DeploymentSide, OldAndNewFileTrees } from "./edits.ts";

/** The names of scripts and files of settings. Any other file is source code, a note or data. */
const scriptOrSettings = [
  /\.(?:sh|bash|zsh|ps1|bat|cmd|mk|just|groovy)$/,
  /\.(?:ya?ml|json|toml|ini|conf|cfg|properties|env|envrc|tf|tfvars|hcl|service|j2|gotmpl|template)$/,
  // These extensions belong to Podman's Quadlet, NixOS and Azure.
  /\.(?:container|pod|volume|kube|nix|bicep)$/,
  /(?:^|\/)(?:\.env[^/]*|[^/.]+)$/,
];
/** The names of examples, lock files and settings of development tools, which no deployment reads. */
const neverDeployed =
  /example|sample|(?:^|\/)(?:\.milvusc\.|\.pre-commit|renovate|dependabot|mkdocs|[^/]*[-.]lock\.|[A-Z]+$)/;
const mostCharacters = 200_000;

/** The names by which a script can mention the deployments of a repository. */
interface DeploymentNames {
  /** Ids of files and of their folders. */
  readonly files: ReadonlySet<string>;
  /** The names of Compose services, by the id of their file's folder. */
  readonly services: ReadonlyMap<string, readonly string[]>;
  readonly variables: ReadonlySet<string>;
}

/** Returns a function that tells whether a changed file mentions one of the deployments. */
export function mentionTest(
  trees: OldAndNewFileTrees,
  deployments: readonly ComparedDeployment[],
): (id: string) => boolean {
  let names: DeploymentNames | undefined;
  return (id) => {
    if (
      !scriptOrSettings.some((name) => name.test(id)) ||
      neverDeployed.test(id.replace(/.*\//, ""))
    )
      return false;
    const texts = trees.map((tree) => tree.source(tree.pathOf(id))?.text ?? "");
    if (isKustomizationFile(trees[1], id)) return hasRemoteBaseChanged(texts);
    // Kubernetes objects need no guess, because the search for inputs has followed their references.
    const isFollowed = /\.ya?ml$/.test(id) && texts.some((text) => /^kind:/m.test(text));
    if (isFollowed || texts.some(({ length }) => length > mostCharacters)) return false;
    names ??= namesOf(deployments);
    return isMentioned(trees, id, texts.join("\n"), names);
  };
}

/** Tells whether a kustomization's remote base for Milvus has changed, such as `github.com/a/b//milvus?ref=v2`. */
function hasRemoteBaseChanged(texts: readonly string[]): boolean {
  const [before, after] = texts.map((text) =>
    text
      .split(/[\s"',[\]]+/)
      .filter(
        (word) => /\/\/|\?ref=/.test(word) && hasNameOfMilvus(word.replace(/.*\/\/(?=.)/, "")),
      ),
  );
  return !isSame(before, after);
}

function namesOf(deployments: readonly ComparedDeployment[]): DeploymentNames {
  const sides = deployments.flatMap(({ sides }) => sides);
  const services = new Map<string, readonly string[]>();
  for (const { tree, main, view, format } of sides.flatMap(({ subjects }) => subjects)) {
    if (view === undefined || format !== "compose") continue;
    const folder = tree.idOf(tree.paths.dirname(main));
    services.set(folder, [
      ...(services.get(folder) ?? []),
      ...view.workloads.map(({ name }) => name),
    ]);
  }
  const ofCompose = services.size > 0 ? ["COMPOSE_PROJECT_NAME", "COMPOSE_FILE"] : [];
  const variables = new Set([...sides.flatMap(variablesOf), ...ofCompose]);
  return { files: new Set(sides.flatMap(filesOf).filter(Boolean)), services, variables };
}

/** Lists the paths that a command may name: the deployment's files, and its folders of manifests or overlays. */
function filesOf({ subjects, inputs }: DeploymentSide): readonly string[] {
  const overlays = inputs.flatMap(({ roots = [] }) => roots.map(({ folder }) => folder));
  return subjects.flatMap(({ tree, main, format, emitted = [] }) => {
    const folders = format === "compose" || format === "template" ? [] : [tree.paths.dirname(main)];
    return [main, ...emitted, ...overlays, ...folders].map((path) => tree.idOf(path));
  });
}

/** The variables that the deployment uses in keys that may say where data is. */
function variablesOf({ subjects, inputs }: DeploymentSide): readonly string[] {
  const written = subjects.flatMap(({ nodes }) => nodes.flatMap((node) => leavesIn(node)));
  return [...written, ...inputs.flatMap(({ entries }) => entries)]
    .filter(({ path, value }) => /[{$]/.test(value) && keyWeight(path) === "unknown")
    .flatMap(({ value }) => {
      // A lower-case word inside `{{ }}` is mostly a keyword or a function, unless it comes first.
      const names = variablesIn(value).filter(
        (name) => /[_.A-Z]/.test(name) || value.includes(`{{ ${name} `),
      );
      return [...names, ...(value.match(/(?<=\$)[A-Z]\w+/g) ?? [])].map((name) =>
        name.replace(/-.*/, ""),
      );
    });
}

function isMentioned(
  trees: OldAndNewFileTrees,
  id: string,
  text: string,
  names: DeploymentNames,
): boolean {
  const words = new Set(text.split(/[^\w-]+/));
  const services = names.services.get(id.replace(/\/?[^/]*$/, "")) ?? [];
  const isNamed =
    namesFile(trees[1], id, text, names) ||
    /\bhelm\b.*\b(?:install|upgrade)\b[\s\S]{0,300}?\bmilvus(?![\w-])/.test(text) ||
    namesMilvus(text);
  const mayMention =
    isNamed ||
    /milvus|compose/i.test(text + id) ||
    [...names.variables, ...services].some((name) => words.has(name.replace(/\..*/, "")));
  if (!mayMention) return false;
  const [before = [], after = []] = trees.map((tree) => leavesOfFile(tree, tree.pathOf(id)));
  const edited = changedLeaves(before, after)
    .flatMap((change) => [change.before ?? [], change.after ?? []].flat())
    .filter(({ path }) => keyWeight(path) !== "silent" && path.at(-1) !== "uses");
  // In a file such as package.json, most edits are versions, so the edited value itself must have the mention.
  if (id.endsWith(".json") && !namesMilvus(text))
    return edited.some(
      (leaf) => namesFile(trees[1], id, leaf.value, names) || setsVariable(leaf, names),
    );
  if (/^services:/m.test(text))
    return edited.some(
      ({ path: [section, name = ""] }) =>
        services.length > 0 &&
        (section === "services"
          ? services.includes(name)
          : /^(?:name|volumes|include)$/.test(section ?? "")),
    );
  return edited.some((leaf) => isNamed || setsVariable(leaf, names) || isAboutMilvus(leaf, names));
}

function namesFile(tree: Tree, id: string, text: string, { files }: DeploymentNames): boolean {
  const folder = tree.paths.dirname(tree.pathOf(id));
  return text.split(/[^\w./-]+/).some((word) => {
    if (!/[./]/.test(word) || !/\w/.test(word) || word.length > 300) return false;
    // The leading slash is dropped, because a variable often stands before it, as in `${ROOT}/deploy`.
    const path = word.replace(/^\/|\/$/g, "");
    const isBelow = (one: string) =>
      path.includes("/") &&
      (one.endsWith(`/${path}`) || (one.includes("/") && path.endsWith(`/${one}`)));
    return (
      files.has(tree.idOf(tree.paths.resolve(folder, path))) ||
      files.has(path.replace(/^\.\//, "")) ||
      [...files].some(isBelow)
    );
  });
}

function setsVariable({ path, value }: Leaf, { variables }: DeploymentNames): boolean {
  const key = `.${path.join(".")}.`;
  return [...variables].some((name) => key.includes(`.${name}.`) || value.includes(`${name}=`));
}

function isAboutMilvus({ path, value }: Leaf, { services }: DeploymentNames): boolean {
  const line = `${path.join(" ")} ${value}`;
  if (
    services.size > 0 &&
    /\bdocker[ -]compose\b.* (?:-p|--project-\w+|--env-file|-v|--volumes)\b/.test(line)
  )
    return true;
  if (/\b(?:docker|podman|kubectl|helm)\b.*milvus/.test(line)) return true;
  // The address and the collections of a client say nothing about where the data is.
  return (
    /milvus/i.test(path.join(".")) &&
    /bucket|dir|path|volume|storage|namespace|release|version|tag|chart/i.test(path.at(-1) ?? "")
  );
}
