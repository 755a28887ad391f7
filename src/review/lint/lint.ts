/** `check` of hand-written files: runs the rules on each deployment among them, and says what became of each file. */

import { diagnosticOf } from "../../base/diagnostics/define.ts";
import {
  type Diagnostic,
  sortDiagnostics,
  withoutRepeats,
} from "../../base/diagnostics/diagnostic.ts";
import { withSafeWords } from "../../base/diagnostics/secrets/diagnostic.ts";
import { type SourceFile, type Span, spanOf } from "../../base/text/source.ts";
import { findDeployments } from "../../view/find/deployments.ts";
import type { FileFacts, FindPlan, FoundDeployment } from "../../view/find/found.ts";
import type { Installation } from "../../view/kubernetes/embedded.ts";
import type { View } from "../../view/view.ts";
import { checkMainApplication } from "./application.ts";
import { markChartAssumptions } from "./assumed-chart.ts";
import { isForOtherRelease, objectsBeside } from "./beside.ts";
import {
  type ClusterPlan,
  checkClusters,
  checkTemplate,
  fieldErrors,
  mergeRepeats,
} from "./clusters.ts";
import { contextOf } from "./context.ts";
import { fileCodes } from "./diagnostics.ts";
import { checkInstalledOutput } from "./installed-output.ts";
import { withoutOwnKeys } from "./own-keys.ts";
import { isLocal } from "./program.ts";
import { acrossEnvironments, sharedFileOf } from "./shared-values.ts";
import { noteOf, uncheckedNote } from "./unread.ts";
import { withKindsOutsideQuotes } from "./workload-names.ts";

/** What the command line and the project file say about one file. */
export interface FileOptions extends FileFacts, Pick<ClusterPlan, "environment"> {}

export interface LintPlan extends FindPlan, Pick<ClusterPlan, "knownCodes" | "wantedCodes"> {
  readonly optionsOf: (source: SourceFile) => FileOptions;
  /** The texts of the templates of the chart beside a file. */
  readonly templatesOf?: (source: SourceFile) => readonly string[];
  /** Whether the caller probably needs no findings of this deployment. Its rules then wait for `withFindings`. */
  readonly isDeferred?: ((found: FoundDeployment) => boolean) | undefined;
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
  /** What the search has made of the files. */
  readonly found?: FoundDeployment;
  /** The files deploy Milvus with a chart that is not its own. */
  readonly isOtherChart?: true;
  /** The file exceeds a limit, so nothing is known about it. */
  readonly isOversized?: boolean | undefined;
  /** Nothing was checked, but the user has asked for that, or the files are not known to have a Milvus. */
  readonly isExcused?: boolean | undefined;
  /** The values.yaml of a parent chart, if the sources are laid over it. */
  readonly base?: SourceFile | undefined;
  /** The release that these values are a part of. Helmfile can give one release several maps of values. */
  readonly release?: Installation | undefined;
  /** The files that Helm or Kustomize gets for this deployment, if the caller needs to know. */
  readonly renderInputs?: readonly string[];
  /** Set if the rules have not run yet. It runs them, and returns their findings. */
  readonly deferred?: (() => readonly Diagnostic[]) | undefined;
}

/** Returns the result with all its findings, also those of rules that were deferred. */
export function withFindings({ deferred, ...result }: LintResult): LintResult {
  return { ...result, diagnostics: [...(deferred?.() ?? []), ...result.diagnostics] };
}

/** All diagnostics, also those about files without Milvus. */
export async function lint(
  sources: readonly SourceFile[],
  plan: LintPlan,
): Promise<readonly Diagnostic[]> {
  const results = await lintGroups([sources], plan);
  return withoutRepeats(
    sortDiagnostics(results.flatMap((one) => mergeRepeats(one.diagnostics, one.view))),
  );
}

/** Only files of the same group can be parts of one deployment. */
export async function lintGroups(
  groups: readonly (readonly SourceFile[])[],
  plan: LintPlan,
): Promise<readonly LintResult[]> {
  const deployments = await findDeployments(groups, plan);
  const run = { ...plan, sources: [...new Set(groups.flat())], deployments };
  const copies = deployments.filter(
    ({ state, release }) => state === "read" && release?.installation?.copy,
  );
  const installed = deployments.filter((found) => !copies.some((copy) => isCoveredBy(copy, found)));

  // The environments of one parent chart are judged together.
  const families = Map.groupBy(installed, (found) =>
    found.view?.hasParent ? sharedFileOf(found) : found,
  );
  const results = new Map(
    [...families.values()]
      .flatMap((family) => lintFamily(family, run))
      .map((result) => [result.found, result]),
  );
  return installed.flatMap((found) => results.get(found) ?? []);
}

function lintFamily(family: readonly FoundDeployment[], plan: Run): readonly LintResult[] {
  const lintNow = (): readonly LintResult[] =>
    acrossEnvironments(
      family.map((found) => {
        const result = lintDeployment(found, plan);
        const diagnostics = [...result.diagnostics, ...checkInstalledOutput(found, plan.load)];
        return { ...result, diagnostics, found };
      }),
    );
  if (!family.every((found) => found.state === "read" && plan.isDeferred?.(found)))
    return lintNow();

  let linted: readonly LintResult[] | undefined;
  return family.map((found, index) => ({
    state: found.release || showsRole(found) ? "checked" : "unchecked",
    sources: found.sources,
    view: found.view,
    base: found.base,
    found,
    diagnostics: [],
    deferred() {
      linted ??= lintNow();
      return linted[index]?.diagnostics ?? [];
    },
  }));
}

/** Of a patch or a fragment, the rules see no role. */
function showsRole({ view, reading }: FoundDeployment): boolean {
  return Boolean(
    view && reading && contextOf(view, reading.reader, "development").roles.length > 0,
  );
}

/** Whether `found` is only a layer of a release that installs a copy of the chart, or a file for its CI. */
function isCoveredBy({ view, release }: FoundDeployment, found: FoundDeployment): boolean {
  if (found.release || found.state === "invalid") return false;

  const [{ name }] = found.sources;
  const manifest = release?.installation?.copy?.manifest.at.source.name;
  const isForCi = name.replace(/ci[\\/][^\\/]+$/, "Chart.yaml") === manifest && name !== manifest;
  return isForCi || view?.files.some(({ source }) => source.name === name) === true;
}

interface Run extends LintPlan {
  readonly sources: readonly SourceFile[];
  readonly deployments: readonly FoundDeployment[];
}

function lintDeployment(found: FoundDeployment, plan: Run): LintResult {
  const { sources, diagnostics } = found;
  switch (found.state) {
    case "read":
      return found.release ? lintRelease(found, plan) : lintFiles(found, plan);
    case "part":
      return lintPart(found, plan);
    case "values-in-files":
      // The files of values have their own results.
      return { state: "checked", sources, diagnostics };
    case "invalid":
      return { state: "invalid", sources, diagnostics: errorsOf(found, plan) };
    case "other-chart":
      return {
        state: "unchecked",
        sources,
        diagnostics: [otherChartNote(found.at, sources[0])],
        isOtherChart: true,
      };
    case "hidden": {
      const note = uncheckedNote({ why: found.why, at: found.at, help: hiddenHelp });
      return withFieldErrors(found, { state: "unchecked", sources, diagnostics: [note] });
    }
    case "foreign":
      return diagnostics.length > 0
        ? { state: "foreign", sources, diagnostics }
        : withFieldErrors(found, { state: "foreign", sources, diagnostics: [whyForeign(found)] });
  }
}

const hiddenHelp =
  "To check the whole deployment, pipe the output of `docker compose " +
  "config` or `kustomize build` into `milvusc check -`.";

function clusterPlanOf(found: FoundDeployment, plan: Run): ClusterPlan {
  const { sources, reading } = found;
  const { environment } = plan.optionsOf(sources[0]);
  const objects = reading?.target === "compose" ? [] : objectsBeside(sources[0], plan.sources);
  const beside = objects.filter((object) => !isForOtherRelease(object, found, plan.deployments));
  const { knownCodes, wantedCodes } = plan;
  return { ...reading?.given, environment, knownCodes, wantedCodes, beside };
}

function findingsOf(found: FoundDeployment, plan: Run): readonly Diagnostic[] {
  const { view, reading } = found;
  if (view === undefined || reading === undefined) return found.diagnostics;
  // A finding in one file may quote a value of a Secret in another.
  const sources = [...view.files.map(({ source }) => source), ...(view.included ?? [])];
  const clusterPlan = clusterPlanOf(found, plan);
  const findings = withKindsOutsideQuotes(checkClusters(view, reading.reader, clusterPlan), view);
  return markChartAssumptions(findings, view, reading.reader, clusterPlan).map((one) =>
    withSafeWords(one, sources),
  );
}

function lintFiles(found: FoundDeployment & { readonly view: View }, plan: Run): LintResult {
  const { sources, view, base, amended } = found;
  // An `allow` in a shared file may be meant for another deployment.
  const isShared = ({ primary }: Diagnostic) =>
    base !== undefined || (amended !== undefined && primary.source.name !== sources[0].name);
  const findings = findingsOf(found, plan).filter(
    (finding) => finding.code !== "unused-allow" || !isShared(finding),
  );
  const templates = () => plan.templatesOf?.(base ?? sources[0]) ?? [];
  const diagnostics = [
    ...withoutOwnKeys(findings, view, templates),
    ...(plan.merge ? [] : checkMainApplication(found, clusterPlanOf(found, plan))),
  ];
  return { state: showsRole(found) ? "checked" : "unchecked", sources, diagnostics, view, base };
}

function lintRelease(found: FoundDeployment, plan: Run): LintResult {
  const { sources, view } = found;
  return { state: "checked", sources, diagnostics: findingsOf(found, plan), view };
}

/** A part of the values gets only the findings that the other values cannot change. */
function lintPart(found: FoundDeployment & { readonly at: Span }, plan: Run): LintResult {
  const { sources, view, release, at } = found;
  const help =
    "To check the installed values, run `helm get values RELEASE | milvusc check - --chart VERSION`.";
  const why = "this file only has some of the values for the Milvus Helm chart";
  const note = noteOf([{ why, at, help: release?.publisher && help }]);
  const diagnostics = [...findingsOf(found, plan).filter(isLocal), ...note];
  return {
    state: view ? "checked" : "unchecked",
    sources,
    diagnostics,
    view,
    release: release?.installation,
  };
}

/** The rest of a template is checked too. */
function errorsOf(found: FoundDeployment, plan: Run): readonly Diagnostic[] {
  const { diagnostics, reading, release } = found;
  if (release || !reading || diagnostics[0]?.code !== "unfilled-template") return diagnostics;
  const findings = checkTemplate(reading.reader, reading.files, clusterPlanOf(found, plan));
  return [...diagnostics, ...findings];
}

function withFieldErrors({ view, reading }: FoundDeployment, result: LintResult): LintResult {
  const errors = view && reading ? fieldErrors(view, reading.reader) : [];
  if (errors.length === 0) return result;
  return { ...result, state: "invalid", diagnostics: [...result.diagnostics, ...errors] };
}

const chartOption = "`--chart VERSION` (`helm list` shows your chart's version)";

function whyForeign({ sources, view }: FoundDeployment): Diagnostic {
  const start = spanOf(sources[0], 0, 0);
  if (view === undefined && /values[^\\/]*$/i.test(sources[0].name))
    return diagnosticOf("no-milvus", fileCodes["no-milvus"], "values", {
      at: start,
      help: `If it is, run the command again with ${chartOption}.`,
    });
  if (view === undefined)
    return noMilvus(
      start,
      "milvusc doesn't recognize it as a Compose file, a Kubernetes manifest or values for the Milvus Helm chart",
      `If these are Helm values, run the command again with ${chartOption}. If it's a ` +
        "Compose file, it needs a `services:` key.",
    );
  const hidden = view.unread.find(({ hides }) => hides !== "settings");
  return noMilvus(hidden?.at ?? start, hidden?.why);
}

export function noMilvus(at: Span, reason?: string, help?: string): Diagnostic {
  return diagnosticOf("no-milvus", fileCodes["no-milvus"], reason ? "because" : "none", {
    at,
    params: { reason: reason ?? "" },
    help,
  });
}

function otherChartNote(at: Span, { name }: SourceFile = at.source): Diagnostic {
  const why = "its values seem to be for a different chart than the official Milvus Helm chart";
  const help =
    `If they are for the official chart or a copy of it, run the command again with ${chartOption}. ` +
    "For any other chart, check what it renders, with `helm template … | milvusc check -`. For a new major " +
    "version of the official chart, update milvusc.";
  return uncheckedNote({ why, at, help }, name === at.source.name ? undefined : `${name} was`);
}
