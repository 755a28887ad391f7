/** `check` of hand-written files: finds the deployments among them, and says what became of each file. */

import { diagnosticOf } from "../diagnostics/define.ts";
import { type Diagnostic, sortDiagnostics, withoutRepeats } from "../diagnostics/diagnostic.ts";
import type { Embedded } from "../read/kubernetes/embedded.ts";
import type { YamlFile } from "../read/node.ts";
import { formatOf, readFiles } from "../read/read.ts";
import type { Reader, View } from "../read/view.ts";
import { explained, loadYaml, YamlProblem } from "../read/yaml.ts";
import { uniqueBy } from "../text/lists.ts";
import { createCache } from "../text/once.ts";
import { type SourceFile, type Span, spanOf } from "../text/source.ts";
import {
  fileBeside,
  hasMilvusDependency,
  otherChartAt,
  releasesIn,
  releasesOf,
  takesValues,
  withoutOwnKeys,
} from "./charts.ts";
import {
  type ClusterPlan,
  checkClusters,
  checkTemplate,
  fieldErrors,
  mergeRoles,
} from "./clusters.ts";
import { contextOf } from "./context.ts";
import { fileCodes } from "./diagnostics.ts";
import { isLocal } from "./program.ts";
import { deploysMilvus, deploysStore } from "./signs.ts";
import { folderOf, type Grouping, mainFileOf, unitsOf } from "./units.ts";
import { noteOf, uncheckedNote } from "./unread.ts";

/** What the command line and the project file say about one file. */
export interface FileOptions extends Pick<ClusterPlan, "environment" | "milvus" | "chart"> {
  /** Counts only if neither `chart` nor the files name one. */
  readonly defaultChart?: string | undefined;
  /** The user says that the file has values of the chart, however short it is. */
  readonly isValues?: boolean | undefined;
  /** milvusc or a hook chose the file, and the user did not name it. */
  readonly isFound?: boolean | undefined;
}

export interface LintPlan extends Grouping, Pick<ClusterPlan, "knownCodes"> {
  readonly optionsOf: (source: SourceFile) => FileOptions;
  /** The texts of the templates of the chart beside a file. */
  readonly templatesOf?: (source: SourceFile) => readonly string[];
}

export interface LintResult {
  /**
   * `unchecked`: the files deploy Milvus in a way that milvusc cannot read. `invalid`: they deploy Milvus, but have
   * errors that keep them from being read. `foreign`: they have no Milvus.
   */
  readonly state: "checked" | "unchecked" | "invalid" | "foreign";
  readonly sources: readonly [SourceFile, ...SourceFile[]];
  readonly diagnostics: readonly Diagnostic[];
  readonly view?: View | undefined;
}

/** All diagnostics, also those about files without Milvus. */
export async function lint(
  sources: readonly SourceFile[],
  plan: LintPlan,
): Promise<readonly Diagnostic[]> {
  const results = await lintGroups([sources], plan);
  return withoutRepeats(sortDiagnostics(results.flatMap((one) => mergeRoles(one.diagnostics))));
}

/** Only files of the same group can be parts of one deployment. */
export async function lintGroups(
  groups: readonly (readonly SourceFile[])[],
  plan: LintPlan,
): Promise<readonly LintResult[]> {
  const cache = createCache<ReturnType<typeof loadYaml>>();
  const load = (source: SourceFile) => cache([source], () => loadYaml(source));
  const sources = [...new Set(groups.flat())];
  const files = sources.flatMap((source) => load(source).value ?? []);
  const run: Run = { ...plan, sources, releases: files.flatMap(releasesIn) };
  const results = sources.flatMap((source) => {
    const { value, diagnostics } = load(source);
    return value ? [] : refused([source], diagnostics, run);
  });
  if (plan.merge && files.length < sources.length) return results;
  for (const group of groups) {
    const loaded = group.flatMap((source) => load(source).value ?? []);
    results.push(...(await lintGroup(loaded, run)));
  }
  const embedded = await Promise.all(files.map((file) => lintEmbedded(file, results, run)));
  return withoutParts([...results, ...embedded.flat()]);
}

interface Run extends LintPlan {
  readonly sources: readonly SourceFile[];
  /** The releases of Helm that these files install. */
  readonly releases: readonly Embedded[];
}

async function lintGroup(files: readonly YamlFile[], run: Run): Promise<readonly LintResult[]> {
  const units = await unitsOf(files, run, ({ source }) => {
    const { isValues, chart, defaultChart } = run.optionsOf(source);
    return isValues ? (chart ?? defaultChart) : undefined;
  });
  const results: LintResult[] = [];
  for (const { entry, files: named } of units) {
    const [first, ...more] = named;
    if (first === undefined) continue;
    const reader = await entry?.reader();
    const main = run.merge ? undefined : mainFileOf(first.source, reader, run);
    if (results.some(({ sources }) => sources[0].name === (main ?? first).source.name)) continue;
    if (reader === undefined) results.push(unrecognized(first, run));
    else results.push(lintUnit(reader, main ? [main] : [first, ...more], run));
  }
  return results;
}

type Files = readonly [YamlFile, ...YamlFile[]];

function lintUnit(reader: Reader, files: Files, run: Run): LintResult {
  const [first, ...more] = files;
  const sources = [first.source, ...more.map(({ source }) => source)] as const;
  const own = sources.find(deploysMilvus) ?? first.source;
  const options = run.optionsOf(own);
  let plan: ClusterPlan = { ...options, load: run.load, knownCodes: run.knownCodes };
  let { value: view, diagnostics } = readFiles(reader, files, plan);
  if (view === undefined) {
    // A mistake in the manifest of an application must not stop the check of Milvus beside it.
    const [kept, ...others] = files.filter(
      ({ source }) =>
        belongsToMilvus(source, run) || !diagnostics.some((one) => one.primary.source === source),
    );
    if (kept && others.length < more.length) return lintUnit(reader, [kept, ...others], run);
    const isTemplate = diagnostics[0]?.code === "unfilled-template";
    const found = isTemplate ? checkTemplate(reader, files, plan) : [];
    return refused(sources, [...diagnostics, ...found], run);
  }
  if (!view.mode) return withoutMilvus(view, reader, sources);
  if (view.isChartAssumed) {
    const releases = releasesOf(own, run.releases, run.load);
    const other = releases.every(({ publisher }) => publisher === "other") && releases[0];
    if (other && !options.isValues) return otherChart(sources, other.at);
    const [chart, another] = new Set(releases.map((one) => one.chart));
    plan = { ...plan, chart: (another ? undefined : chart) ?? options.defaultChart };
  }
  // Helm lays every file of values over the values.yaml of the parent chart.
  const isLayer = view.hasParent && options.isFound && !run.merge;
  const base = isLayer && hasMilvusDependency(own, run.load) && baseOf(own, run);
  if (base || plan.chart !== options.chart)
    view = readFiles(reader, base ? [base, ...files] : files, plan).value ?? view;
  const found = checkClusters(view, reader, plan).filter(
    ({ code }) => !base || code !== "unused-allow",
  );
  diagnostics = withoutOwnKeys(found, view, () => run.templatesOf?.(own) ?? []);
  const others = sources.filter((one) => one !== own);
  // Of a patch or a fragment, the rules see no role.
  const isSeen = contextOf(view, reader, "development").roles.length > 0;
  return { state: isSeen ? "checked" : "unchecked", sources: [own, ...others], diagnostics, view };
}

function baseOf(source: SourceFile, { load }: Run): YamlFile | undefined {
  const base = fileBeside(source, "values.yaml", load);
  return base?.source.name === source.name ? undefined : base;
}

/** The result for files that cannot be read as a deployment. */
function refused(
  sources: LintResult["sources"],
  diagnostics: readonly Diagnostic[],
  run: Run,
): LintResult {
  const isMeant = run.merge || sources.some((one) => belongsToMilvus(one, run));
  return { state: isMeant ? "invalid" : "foreign", sources, diagnostics };
}

/** Decides by words, so it works for a file that cannot be parsed. */
function belongsToMilvus(source: SourceFile, run: Run): boolean {
  const { name, text } = source;
  if (run.optionsOf(source).isValues || deploysMilvus(source)) return true;
  if (/^milvus:/m.test(text) && hasMilvusDependency(source, run.load)) return true;
  if (run.releases.some((one) => takesValues(one, source))) return true;
  const [, stem] = /([\w-]*compose)\.override\.ya?ml$/.exec(name) ?? [];
  const mains = stem ? ["yaml", "yml"].map((end) => run.load?.(`${stem}.${end}`, source)) : [];
  if (mains.some((main) => main && "name" in main && deploysMilvus(main))) return true;
  return (
    /^kind:/m.test(text) &&
    deploysStore(text) &&
    run.sources.some((one) => folderOf(one) === folderOf(source) && deploysMilvus(one))
  );
}

function withoutMilvus(view: View, reader: Reader, sources: LintResult["sources"]): LintResult {
  const hidden = view.unread.find(({ hides }) => hides !== "settings");
  const note = noMilvus(hidden?.at ?? spanOf(sources[0], 0, 0), hidden?.why);
  const errors = fieldErrors(view, reader);
  const state = errors.length > 0 ? "invalid" : "foreign";
  return { state, sources, diagnostics: [note, ...errors] };
}

function unrecognized(file: YamlFile, { load }: Run): LintResult {
  const { source } = file;
  const at = otherChartAt(file, load);
  if (at) return otherChart([source], at);
  const note = noMilvus(
    spanOf(source, 0, 0),
    "it is not a Compose file, a manifest or values of the Milvus chart",
    "A Compose file needs `services:`. If these are values of the Milvus chart, name its version with --chart.",
  );
  return { state: "foreign", sources: [source], diagnostics: [note] };
}

export function noMilvus(at: Span, reason?: string, help?: string): Diagnostic {
  return diagnosticOf("no-milvus", fileCodes["no-milvus"], reason ? "because" : "none", {
    at,
    params: { reason: reason ?? "" },
    help,
  });
}

function otherChartNote(at: Span, { name }: SourceFile = at.source): Diagnostic {
  const why = "the chart is not Milvus' own, so milvusc does not know its values";
  const help =
    "Check what the chart makes: `helm template … | milvusc check -`. " +
    "If it is a copy of Milvus' own, check the values with --chart VERSION.";
  return uncheckedNote({ why, at, help }, name === at.source.name ? undefined : `${name} was`);
}

function otherChart(sources: LintResult["sources"], at: Span): LintResult {
  return { state: "unchecked", sources, diagnostics: [otherChartNote(at, sources[0])] };
}

/** The values inside a file of Argo CD, Flux and the like. */
async function lintEmbedded(
  file: YamlFile,
  results: readonly LintResult[],
  run: Run,
): Promise<readonly LintResult[]> {
  const stateOf = (source: SourceFile) =>
    results.find((one) => one.sources.includes(source))?.state;
  const found: LintResult[] = [];
  for (const release of releasesIn(file)) {
    if (!release.publisher && stateOf(file.source) === "checked") continue;
    // The file of values has its own result.
    const hasFile = run.sources.some(
      (one) => takesValues(release, one) && stateOf(one) !== "foreign",
    );
    if (hasFile && release.values === undefined)
      found.push({ state: "checked", sources: [file.source], diagnostics: [] });
    else found.push(...(await checkEmbedded(release, file.source, run)));
  }
  return found;
}

/** Empty if the values are not for a chart of Milvus. */
async function checkEmbedded(
  { at, isNamed, chart, values, isPart, publisher }: Embedded,
  source: SourceFile,
  run: Run,
): Promise<readonly LintResult[]> {
  const sources = [source] as const;
  if (publisher === "other") return [otherChart(sources, at)];
  if (values instanceof YamlProblem)
    return isNamed ? [{ state: "invalid", sources, diagnostics: [explained(values)] }] : [];
  const options = run.optionsOf(source);
  // It has no `load`: a Chart.yaml beside the file is not about these values.
  const plan = {
    ...options,
    chart: options.chart ?? chart ?? options.defaultChart,
    knownCodes: run.knownCodes,
  };
  const given = isNamed ? { chart: plan.chart ?? "" } : {};
  const reader = await (values && (await formatOf([values], run.entries, given)))?.reader();
  const { value: view, diagnostics = [] } =
    values && reader ? readFiles(reader, [values], plan) : {};
  if (!publisher && !view?.chart) return [];
  const found = view && reader ? checkClusters(view, reader, plan) : diagnostics;
  const state = view ? "checked" : "unchecked";
  if (reader && !isPart)
    return [{ state: view ? state : "invalid", sources, diagnostics: found, view }];
  const help =
    "Check what is installed: `helm get values RELEASE | milvusc check - --chart VERSION`.";
  const why = "this file does not have all values of the Milvus chart";
  const note = noteOf([{ why, at, help: publisher && help }]);
  return [{ state, sources, diagnostics: [...found.filter(isLocal), ...note], view }];
}

/** Drops the results of files that are only a part of another result, such as a Compose file that another includes. */
function withoutParts(results: readonly LintResult[]): readonly LintResult[] {
  const own = results.filter(({ state }) => state !== "foreign");
  const taken = new Set(own.flatMap(({ sources }) => sources.map(({ name }) => name)));
  const included = new Set(
    own.flatMap(({ sources, view }) =>
      view?.target === "compose"
        ? [...view.files, ...view.workloads.map(({ at }) => at)]
            .map(({ source }) => source.name)
            .filter((name) => !sources.some((one) => one.name === name))
        : [],
    ),
  );
  const kept = results.filter(
    ({ state, sources: [{ name }] }) =>
      !included.has(name) && (state !== "foreign" || !taken.has(name)),
  );
  // An override file and its main file, from two groups, give the same result twice.
  return uniqueBy(kept, (one) => (one.view?.target === "compose" ? one.sources[0].name : one));
}
