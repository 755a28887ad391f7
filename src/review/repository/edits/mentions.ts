/**
 * Finds the changed scripts and settings that mention a deployment which doesn't refer to them, as a Makefile with
 * `helm upgrade -f milvus/values.yaml` does. A file's id is its path from the top of the repository.
 */

import { hasNameOfMilvus } from "../../../view/find/signs.ts";
import { changedLeaves, type Leaf } from "../../../view/leaves.ts";
import type { Tree } from "../files/tree.ts";
import { dockerfileName, scriptOrSettings } from "../files/walk.ts";
import { leavesOfFile, textOfFile, wordsIn } from "../inputs/input.ts";
import { isKustomizationFile } from "../inputs/neighbourhood.ts";
import { namesMilvus, variablesIn } from "../inputs/templates.ts";
import { mayDeploy } from "./candidates.ts";
import { type EditedDeployment, sideWithInputs } from "./deployments.ts";
import type { OldAndNewFileTrees } from "./edits.ts";

/** The names of examples, lock files and settings of development tools, which no deployment reads. */
const neverDeployed =
  /example|sample|(?:^|\/)(?:\.milvusc\.|\.pre-commit|renovate|dependabot|mkdocs|[^/]*[-.]lock\.|[A-Z]+$)/;
const mostCharacters = 200_000;

interface ChangedScript {
  readonly id: string;
  /** The old and the new text. */
  readonly text: string;
  /** The changed values of both sides. */
  readonly edited: readonly Leaf[];
}

/**
 * Returns `reported` with the files that mention each deployment. In the searched `folder`, a file that installs a
 * Milvus of its own becomes a further deployment. The files of `all` deployments are accounted for already.
 */
export function withMentions(
  trees: OldAndNewFileTrees,
  reported: readonly EditedDeployment[],
  all: readonly EditedDeployment[],
  folder: string | undefined,
): readonly EditedDeployment[] {
  const [, now] = trees;
  const known = new Set(all.flatMap(listKnownFiles));
  const scripts = [...now.changed.values()]
    .filter(({ id, kind }) => !known.has(id) && !kind)
    .flatMap(({ id }) => readScript(trees, id) ?? []);
  if (scripts.length === 0) return reported;

  const mentioned = reported.map((deployment) => {
    const isOnBothSides = deployment.sides.every(({ subjects }) => subjects.length > 0);
    const own = isOnBothSides ? scripts.filter((script) => mentions(now, script, deployment)) : [];
    return { ...deployment, mentions: own.map(({ id }) => id) };
  });
  const others = scripts.filter(
    (script) =>
      folder !== undefined &&
      now.isFile(now.pathOf(script.id)) &&
      now.isWithin(now.pathOf(script.id), now.absolute(folder)) &&
      !mentioned.some(({ mentions }) => mentions.includes(script.id)) &&
      isAboutMilvus(trees, script),
  );
  return [...mentioned, ...others.map(({ id }) => asDeployment(now, id))];
}

function listKnownFiles({ sides }: EditedDeployment): readonly string[] {
  return sides.flatMap(({ subjects, inputs }) =>
    subjects.flatMap(({ tree, main, read, parts = [], emitted = [] }) =>
      [main, ...read, ...parts, ...emitted, ...inputs.map(({ file }) => file)].flatMap(
        (path) => tree.changed.get(path)?.id ?? [],
      ),
    ),
  );
}

function readScript(trees: OldAndNewFileTrees, id: string): ChangedScript | undefined {
  const isScript = scriptOrSettings.some((name) => name.test(id));
  if (!isScript || neverDeployed.test(id.replace(/.*\//, ""))) return undefined;

  const texts = trees.map((tree) => textOfFile(tree, tree.pathOf(id)));
  if (texts.some(({ length }) => length > mostCharacters)) return undefined;
  const [before = [], after = []] = trees.map((tree) => leavesOfFile(tree, tree.pathOf(id)));
  const edited = changedLeaves(before, after)
    .flatMap((change) => [change.before ?? [], change.after ?? []].flat())
    .filter(({ path }) => path.at(-1) !== "uses");
  return edited.length === 0 ? undefined : { id, text: texts.join("\n"), edited };
}

function mentions(
  now: Tree,
  { id, text, edited }: ChangedScript,
  { sides }: EditedDeployment,
): boolean {
  // The search for inputs has followed the references of Kubernetes objects.
  if (/^kind:/m.test(text) || isKustomizationFile(now, id)) return false;

  const subjects = sides.flatMap((side) => side.subjects);
  const paths = subjects.flatMap(({ tree, main, format, emitted = [] }) => {
    const isAlone = format === "compose" || (format === "template" && !main.endsWith("Chart.yaml"));
    const folders = isAlone ? [] : [tree.paths.dirname(main)];
    return [main, ...emitted, ...folders].map((path) => tree.idOf(path));
  });
  const overlays = sides[1].routes.flatMap(({ root }) => (root ? now.idOf(root.folder) : []));
  const variables = wordsIn(
    subjects.flatMap(({ tree, main, format }) =>
      // Helm and Terraform take their variables from files that are inputs.
      format === "template" && /(?:\.tf|Chart\.yaml)$/.test(main)
        ? []
        : variablesIn(textOfFile(tree, main)).map((name) => name.replace(/[-.].*/, "")),
    ),
  );
  const isCompose = subjects.some(({ format }) => format === "compose");
  const changesProject = ({ path, value }: Leaf) =>
    /COMPOSE_(?:PROJECT_NAME|FILE)|\bdocker[ -]compose\b.* (?:-p|--project-\w+|--env-file|-v|--volumes)\b/.test(
      `${path.join(" ")} ${value}`,
    );

  // In a file such as package.json, most edits are versions, so the edited value itself must have the mention.
  const naming = id.endsWith(".json") ? edited.map(({ value }) => value).join("\n") : text;
  return (
    namesFile(now, id, naming, [...paths, ...overlays].filter(Boolean)) ||
    edited.some(({ path }) => path.length === 1 && variables.has(path[0] ?? "")) ||
    edited.some(
      ({ path }) => /^[A-Z_]+$/.test(path.at(-1) ?? "") && variables.has(path.at(-1) ?? ""),
    ) ||
    (isCompose && edited.some(changesProject))
  );
}

function namesFile(tree: Tree, id: string, text: string, files: readonly string[]): boolean {
  const folder = tree.paths.dirname(tree.pathOf(id));
  return text.split(/[^\w./-]+/).some((word) => {
    if (!/[./]/.test(word) || !/\w/.test(word) || word.length > 300) return false;
    // The leading slash is dropped, because a variable often stands before it, as in `${ROOT}/deploy`.
    const path = word.replace(/^\/|\/$/g, "");
    const isBelow = (one: string) =>
      path.includes("/") &&
      (one.endsWith(`/${path}`) || (one.includes("/") && path.endsWith(`/${one}`)));
    return (
      files.includes(tree.idOf(tree.paths.resolve(folder, path))) ||
      files.includes(path.replace(/^\.\//, "")) ||
      files.some(isBelow)
    );
  });
}

/** Whether a file that no deployment uses installs Milvus, or is a deployment file that is named after Milvus. */
function isAboutMilvus(trees: OldAndNewFileTrees, { id, text, edited }: ChangedScript): boolean {
  // Such as `github.com/a/b//milvus?ref=v2`.
  const isRemoteBase = ({ value }: Leaf) =>
    /\/\/|\?ref=/.test(value) && hasNameOfMilvus(value.replace(/.*\/\/(?=.)/, ""));
  if (isKustomizationFile(trees[1], id)) return edited.some(isRemoteBase);

  // The search for deployments has already read YAML files and Dockerfiles.
  const isSearched = /\.ya?ml$/.test(id) || dockerfileName.test(id);
  return (
    (!isSearched && namesMilvus(text)) ||
    /\bhelm\b.*\b(?:install|upgrade)\b[\s\S]{0,300}?\bmilvus(?![\w-])/.test(text) ||
    (hasNameOfMilvus(id.replace(/.*\//, "")) && mayDeploy(trees, id))
  );
}

function asDeployment(now: Tree, id: string): EditedDeployment {
  const findings = { changes: [], warnings: [] };
  const difference = {
    cluster: now.nameOf(now.pathOf(id)),
    target: "template",
    before: undefined,
    after: undefined,
    rank: "nothing",
    diagnostics: [],
    ...findings,
  } as const;
  const sides = [sideWithInputs([]), sideWithInputs([])] as const;
  return { difference, sides, edits: [], roots: [], compared: [], mentions: [id], ...findings };
}
