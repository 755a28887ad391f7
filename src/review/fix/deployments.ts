/** Finds all deployments that may use a file, and reads a deployment again with other texts. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { isSame } from "../../base/fields.ts";
import { trackedBelow } from "../../base/host/git.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { once } from "../../base/text/once.ts";
import type { Load, SourceFile } from "../../base/text/source.ts";
import { releasesIn } from "../../view/find/charts.ts";
import { findDeployments } from "../../view/find/deployments.ts";
import type { Reading } from "../../view/find/found.ts";
import type { YamlFile } from "../../view/node.ts";
import { readFiles } from "../../view/read.ts";
import type { View } from "../../view/view.ts";
import { loadYaml, YamlProblem } from "../../view/yaml.ts";
import type { CheckedDeployment } from "../check/checked.ts";
import type { CheckRun } from "../check/run.ts";
import { knownCodes } from "../codes.ts";
import { checkClusters } from "../lint/clusters.ts";
import { discover } from "../repository/deployments/discover.ts";
import { fileOptionsOf } from "../repository/deployments/options.ts";
import { Projects } from "../repository/files/projects.ts";
import { Sources } from "../repository/files/sources.ts";
import { walk } from "../repository/files/walk.ts";
import { targetEntries } from "../targets.ts";
import { folderAround, viewsOf } from "./propose.ts";

export type Deployment = Pick<CheckedDeployment, "reading" | "environment" | "run">;

/** The edited files, by their real paths. */
export type Texts = ReadonlyMap<string, string>;

/** A deployment with some texts. It has no view if they cannot be read. */
export interface State extends Deployment {
  readonly views: readonly View[];
  /** The real paths of all files that were read. */
  readonly paths: ReadonlySet<string | undefined>;
}

/** Equal texts are one source, so that all deployments that share a file parse it once. */
const sourcesByText = once((_original: SourceFile) => new Map<string, SourceFile>());

function withText(source: SourceFile, text: string): SourceFile {
  const edited = sourcesByText(source).get(text) ?? { name: source.name, text };
  sourcesByText(source).set(text, edited);
  return edited;
}

/** Returns a function that reads a deployment once for each content of its own files. */
export function createStateReader(deployment: Deployment): (texts: Texts) => State {
  const original = readState(deployment, new Map());
  const states = new Map([["[]", original]]);

  return once((texts: Texts) => {
    const key = JSON.stringify([...texts].filter(([path]) => original.paths.has(path)));
    const state = states.get(key) ?? readState(deployment, texts);
    states.set(key, state);
    return state;
  });
}

/**
 * Returns whether a deployment reads anything different from `after` than from `before`. One file can hold many
 * releases of Argo CD or Flux, and an edit of one release's values does not concern the others.
 */
export function isAffected(original: State, before: Texts, after: Texts): boolean {
  const { reading, run, paths } = original;
  return [...after].some(([path, text]) => {
    if (!paths.has(path) || before.get(path) === text) return false;

    const files = reading.files.filter(({ source }) => run.sources.pathOf(source) === path);
    const hasSameValues = (file: YamlFile): boolean => {
      const [old, now] = [before.get(path), text].map((one) =>
        parseAgain(
          file,
          one === undefined ? file.source : withText(file.source, one),
          run.sources.load,
        ),
      );
      return now !== undefined && isSame(valuesOf(old), valuesOf(now));
    };
    return files.length === 0 || !files.every((file) => isEmbedded(file) && hasSameValues(file));
  });
}

function isEmbedded(file: YamlFile): boolean {
  return loadYaml(file.source).value !== file;
}

function valuesOf(file: YamlFile | undefined): unknown {
  return file?.documents.map(({ value }) => value);
}

function readState(deployment: Deployment, texts: Texts): State {
  const { reader, given } = deployment.reading;
  const paths = new Set<string | undefined>();
  const edited = once((source: SourceFile): SourceFile => {
    const path = deployment.run.sources.pathOf(source);
    paths.add(path);
    const text = path === undefined ? undefined : texts.get(path);
    return text === undefined ? source : withText(source, text);
  });
  const load: Load = (name, from) => {
    const file = given.load?.(name, from) ?? { problem: "missing", text: "no such file" };
    return "name" in file ? edited(file) : file;
  };

  const files = deployment.reading.files.flatMap(
    (file) => parseAgain(file, edited(file.source), deployment.run.sources.load) ?? [],
  );
  const reading: Reading = {
    ...deployment.reading,
    files,
    given: { ...given, load: given.load && load },
  };
  const isParsed = files.length === deployment.reading.files.length;
  const view = isParsed ? readFiles(reader, files, reading.given).value : undefined;
  return { ...deployment, reading, paths, views: view?.mode ? viewsOf(view, reading) : [] };
}

/** `file` may be the values inside a file of Argo CD or Flux. */
function parseAgain(file: YamlFile, source: SourceFile, load: Load): YamlFile | undefined {
  if (source === file.source) return file;

  const [old, now] = [loadYaml(file.source).value, loadYaml(source).value];
  if (old === undefined || now === undefined || now.repeatedKeys.length > old.repeatedKeys.length)
    return undefined;
  if (old === file) return now;

  const index = releasesIn(old, load).findIndex(({ values }) => startOf(values) === startOf(file));
  const values = releasesIn(now, load)[index]?.values;
  return values instanceof YamlProblem ? undefined : values;
}

function startOf(values: YamlFile | YamlProblem | undefined): number | undefined {
  return values instanceof YamlProblem ? undefined : values?.documents[0]?.at.start;
}

export const findingsOf = once(
  ({ views: [view], reading, environment }: State): readonly Diagnostic[] =>
    view
      ? checkClusters(view, reading.reader, {
          ...reading.given,
          environment,
          knownCodes: knownCodes(),
        })
      : [],
);

export interface Surroundings {
  readonly deployments: readonly Deployment[];
  readonly kustomizations: readonly SourceFile[];
}

/** Returns the checked deployments and those around them, such as a variant, or a file that includes one of them. */
export async function findSurroundings(
  checked: readonly CheckedDeployment[],
): Promise<Surroundings> {
  const runByFolder = new Map(
    checked.map((deployment) => [folderAround(deployment), deployment.run]),
  );
  const folders: Surroundings[] = [];
  for (const [folder, run] of runByFolder) folders.push(await searchFolder(folder, run));
  const around = folders.flatMap(({ deployments }) => deployments);

  const keyOf = ({ reading, run }: Deployment): string =>
    reading.files
      .map(({ source, documents }) => `${run.sources.pathOf(source)} ${documents[0]?.at.start}`)
      .join("\n");
  const known = new Set(checked.map(keyOf));
  const others = uniqueBy(around, keyOf).filter((deployment) => !known.has(keyOf(deployment)));
  return {
    deployments: [...checked, ...others],
    kustomizations: folders.flatMap(({ kustomizations }) => kustomizations),
  };
}

async function searchFolder(folder: string, outer: CheckRun): Promise<Surroundings> {
  const { host } = outer;
  const [sources, projects] = [new Sources(host, folder), new Projects(host)];
  const run = { ...outer, sources, projects, chosenBy: "search" as const };

  const listing = await walk(host, folder, projects, (below) => trackedBelow(host, below));
  const kustomizations: SourceFile[] = [];
  const { groups } = discover(host, listing, projects, (source) => {
    if (/kustomization\.ya?ml$/.test(source.name)) kustomizations.push(source);
  });
  const opened = new Map(
    sources.open(groups.flat(), folder).map((source) => [source.name, source]),
  );
  const optionsOf = (source: SourceFile) => fileOptionsOf(source, run);
  const found = await findDeployments(
    groups.map((group) => group.flatMap((name) => opened.get(name) ?? [])),
    { entries: targetEntries, merge: false, load: sources.load, optionsOf },
  );

  const deployments = found.flatMap(({ state, reading, whole, sources: [main] }) => {
    const complete = whole ?? (state === "read" ? reading : undefined);
    return complete ? { reading: complete, run, environment: optionsOf(main).environment } : [];
  });
  return { deployments, kustomizations };
}
