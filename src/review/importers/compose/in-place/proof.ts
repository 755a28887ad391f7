/** Reads the edited project back before anything is written, and compares it with the old one in each way to run it. */

import { readStamp } from "../../../../../targets/shared/stamp.ts";
import { type SourceFile, spanOf } from "../../../../base/text/source.ts";
import { redefinitionsOf } from "../../../../view/includes.ts";
import { get, spanOfNode } from "../../../../view/node.ts";
import { isSetIn, withValue } from "../../../../view/project/env-files.ts";
import { currentText } from "../../../../view/value.ts";
import type { View } from "../../../../view/view.ts";
import type { Assignment, Obstacle } from "../../../import/draft.ts";
import { commonEntries } from "../../../import/entries.ts";
import type { EditedFile, EditRequest } from "../../../import/importer.ts";
import {
  compareEntries,
  type Difference,
  obsoleteJobs,
  replacedWorkloads,
} from "../../../import/ledger.ts";
import { entriesOf } from "../entries.ts";
import {
  changedInterfaces,
  changedLogins,
  changedNetworks,
  changedServices,
  changedStores,
  newErrors,
  type ProjectEdit,
} from "./compare.ts";
import { viaScript } from "./obstacles.ts";
import { folderOf, ProjectTree, parse, type Way } from "./tree.ts";
import { completed, type FileSet, listFileSets, listSurroundings } from "./ways.ts";

interface Proof {
  readonly obstacles: readonly Obstacle[];
  /** The variables that the project newly needs, and that no file sets. */
  readonly unset: readonly string[];
  /** Files of other stacks. Passed together with the edited one, they would have another effect than before. */
  readonly clashing?: readonly string[];
}

interface Trial {
  readonly request: EditRequest;
  /** The importer's own way, whose differences are in the report. */
  readonly reported: ProjectEdit;
  readonly oldTree: ProjectTree;
  compare(way: Way): ProjectEdit | undefined;
}

export function proveEdit(request: EditRequest, written: readonly EditedFile[]): Proof {
  const { before, after, files, given, assignments } = request;
  const oldTree = new ProjectTree(files, given);
  // The emitted services have no start script.
  const newTree = new ProjectTree(files, { ...given, scripts: undefined }, written);
  const replaced = replacedWorkloads(before, after).map(({ name }) => name);
  const obsolete = obsoleteJobs(before, after).map(({ name }) => name);
  const compare = (way: Way): ProjectEdit | undefined => {
    const old = oldTree.read(way);
    const now = newTree.read({ ...way, env: withPasswords(way.env, assignments) });
    return old && now && { old, now, replaced, obsolete };
  };

  const paths = files.old.slice(0, before.files.length);
  const reported = compare(ownWay(paths, before, request));
  if (reported?.now.mode === undefined) {
    const openAll = (tree: ProjectTree) => paths.flatMap((path) => tree.open(path) ?? []);
    return { obstacles: [unreadableEdit(openAll(newTree), openAll(oldTree))], unset: [] };
  }

  const clashing = new Set<string>();
  for (const set of listFileSets(before, files, oldTree)) {
    const obstacles = proveFileSet(set, { request, reported, oldTree, compare });
    if (obstacles.length === 0) continue;

    const further = set.files.findLast(
      (path) => ![...files.old, ...files.overrides].includes(path),
    );
    if (further === undefined) return { obstacles, unset: [] };
    if (!set.isOtherStack)
      return {
        obstacles: obstacles.map((obstacle) => withExcludeHelp(obstacle, further)),
        unset: [],
      };
    clashing.add(further);
  }

  const isNew = (variable: string): boolean =>
    !reported.old.required.includes(variable) && !/^(?:PWD|HOME) /.test(variable);
  return { obstacles: [], unset: reported.now.required.filter(isNew), clashing: [...clashing] };
}

function withExcludeHelp(obstacle: Obstacle, path: string): Obstacle {
  const exclusion = `If you never use ${path} with this Milvus, add it to \`exclude\` in .milvusc.yaml.`;
  return { ...obstacle, help: [obstacle.help, exclusion].join(" ").trim() };
}

/** Returns the text of a `.env` with each password whose variable it does not set. */
export function withPasswords(
  env: string | undefined,
  assignments: readonly Assignment[],
): string | undefined {
  return assignments.reduce(
    (filled, { name, text }) => (isSetIn(filled, name) ? filled : withValue(filled, name, text)),
    env,
  );
}

function ownWay(paths: readonly string[], view: View, { files, given }: EditRequest): Way {
  const env = files.read(`${folderOf(paths[0])}.env`);
  return { files: paths, project: given.place?.project, env: completed(env ?? "", env, view) };
}

/** Returns the obstacles of the first way with these files that differs. Each names that way. */
function proveFileSet({ files: paths, isUnlikely }: FileSet, trial: Trial): readonly Obstacle[] {
  const { request, oldTree, compare } = trial;
  const view = oldTree.read({ files: paths });
  if (view === undefined) return [];

  const isImported =
    paths.join() === request.files.old.slice(0, request.before.files.length).join();
  const options = isImported ? "" : `with -f ${paths.join(" -f ")}`;
  const own = { ...ownWay(paths, view, request), title: "" };
  const others = isUnlikely ? [] : listSurroundings(view, folderOf(paths[0]), request.files);

  for (const way of [own, ...others]) {
    const comparison = compare({ ...way, files: paths });
    const obstacles = comparison
      ? isUnlikely
        ? changedStores(comparison)
        : findDifferences(comparison, way === own, trial)
      : [unreadableEdit([], [])];
    if (obstacles.length === 0) continue;

    const lead = [options, way.title].filter(Boolean);
    return obstacles.map((obstacle) => ({
      ...obstacle,
      what: [...lead, obstacle.what].join(", "),
    }));
  }
  return [];
}

/** The last checks do not depend on variables or on the project's name, so one way is enough for them. */
function findDifferences(
  comparison: ProjectEdit,
  isOwn: boolean,
  { request, reported }: Trial,
): readonly Obstacle[] {
  const known = changedInterfaces(reported).filter(({ field }) => field !== "profiles");
  const findings = [
    changedServices(comparison),
    changedStores(comparison),
    changedLogins(comparison),
    changedInterfaces(comparison).filter(
      ({ what, count }) => !known.some((change) => change.what === what && change.count >= count),
    ),
    changedNetworks(comparison),
    ...(isOwn
      ? [
          conflicts(comparison.now, request),
          newErrors(comparison),
          overruledValues(comparison, reported),
        ]
      : []),
  ];
  // Later findings often follow from the first.
  return findings.find((obstacles) => obstacles.length > 0) ?? [];
}

/** Returns the values of a further file that lose against the emitted one, such as a key against a variable. */
function overruledValues(comparison: ProjectEdit, reported: ProjectEdit): Obstacle[] {
  const listLosses = ({ old, now }: ProjectEdit): readonly Difference[] =>
    compareEntries(old, now, (view, service) =>
      service ? [...commonEntries(view, service), ...entriesOf(view, service)] : [],
    ).filter(({ before }) => before?.value.at !== undefined && before.covered === undefined);
  const placeOf = ({ before }: Difference): string =>
    `${before?.value.at?.source.name}:${before?.value.at?.start}`;
  const known = new Set(listLosses(reported).map(placeOf));

  return listLosses(comparison)
    .filter((loss) => !known.has(placeOf(loss)))
    .filter(
      ({ before, after }) => !after || currentText(before?.value) !== currentText(after.value),
    )
    .map(({ subject, before }) => ({
      what: `${before?.name} of ${subject} would lose its effect`,
      span: before?.value.at,
      help:
        "The generated file's variables take precedence over mounted files and `env_file`. " +
        "Set it under `environment` instead.",
    }));
}

function unreadableEdit(
  sources: readonly SourceFile[],
  oldSources: readonly SourceFile[],
): Obstacle {
  const aliases = sources
    .flatMap((source) => parse(source).diagnostics)
    .map(({ primary }) => primary.source.text.slice(primary.start, primary.end))
    .filter((text) => text.startsWith("*"));
  if (aliases[0] === undefined)
    return { what: "the edited file could not be read back", span: undefined, help: viaScript };

  const anchor = `&${aliases[0].slice(1)}`;
  const [span] = oldSources.flatMap((source) => {
    const word = [...source.text.matchAll(/&[^\s,[\]{}]+/g)].find(([text]) => text === anchor);
    return word ? spanOf(source, word.index, word.index + anchor.length) : [];
  });
  return {
    what: `one of the Milvus services defines the YAML anchor ${anchor}, which other lines use`,
    span,
    help: "Move the anchor to a top-level `x-` field, and import again.",
  };
}

/** Compose 2 refuses a project in which an included file declares something in other words. */
function conflicts({ files, included = [] }: View, { after }: EditRequest): Obstacle[] {
  const includers = files
    .flatMap(({ documents }) => documents)
    .filter((document) => get(document, "include"));
  const handWritten = included.filter(({ text }) => readStamp(text) === undefined);
  if (handWritten.length === included.length) return [];

  return [...includers, ...handWritten.map((source) => parse(source).value?.documents[0])]
    .flatMap((document) => redefinitionsOf(document, after.root))
    .map(({ section, key, node }) => ({
      what: `the generated file also declares ${section}.${key}`,
      span: spanOfNode(node),
      help: "Remove this entry if another file also declares it. Otherwise, put it on its own line.",
    }));
}
