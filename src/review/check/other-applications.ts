/** Checks applications that are no part of a deployment, such as a Compose project in another folder. */

import {
  clientsIn,
  faultsOf,
  reportFault,
  unreachableMilvus,
} from "../../advice/yaml-rules/addresses/unreachable-milvus.ts";
import type { Fault } from "../../advice/yaml-rules/applications/faults.ts";
import type { Client } from "../../advice/yaml-rules/applications/from-files.ts";
import type { LintContext } from "../../advice/yaml-rules/rule.ts";
import { createSpanReport } from "../../advice/yaml-rules/rule.ts";
import { createCollector, type Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { withSafeWords } from "../../base/diagnostics/secrets/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import { once } from "../../base/text/once.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { deploysMilvus } from "../../view/find/signs.ts";
import { readFiles } from "../../view/read.ts";
import type { View } from "../../view/view.ts";
import { loadYaml } from "../../view/yaml.ts";
import { knownCodes } from "../codes.ts";
import { applyAllows } from "../lint/allow.ts";
import { contextOf } from "../lint/context.ts";
import type { LintResult } from "../lint/lint.ts";
import { targetEntries } from "../targets.ts";
import type { YamlRun } from "./run.ts";

/** Returns the results, with the findings about each application added to the Milvus that is nearest to it. */
export async function withOtherApplications(
  results: readonly LintResult[],
  applications: readonly (readonly SourceFile[])[],
  run: YamlRun,
): Promise<readonly LintResult[]> {
  const deployments = results.filter(
    ({ state, view, found }) => state === "checked" && view?.mode && found?.reading,
  );
  if (deployments.length === 0) return results;

  const deployed = new Set(results.filter(({ state }) => state !== "foreign").flatMap(fileNamesOf));
  const findings = new Map(results.map((result) => [result, [...result.diagnostics]]));
  for (const sources of applications) {
    const view = sources.every(({ name }) => deployed.has(name))
      ? undefined
      : await readApplication(sources, run);
    if (view === undefined) continue;

    const candidates = candidatesFor(view, deployments, run.host);
    const clients = clientsIn(view).filter(
      ({ workload }) => !deployed.has(workload.at.source.name),
    );
    const [nearest] = candidates;
    if (nearest) findings.get(nearest)?.push(...checkClients(view, clients, candidates, run.host));
  }
  return [...findings].map(([result, diagnostics]) => ({ ...result, diagnostics }));
}

function fileNamesOf({ sources, view }: LintResult): readonly string[] {
  const read = [...(view?.files ?? []).map(({ source }) => source), ...(view?.included ?? [])];
  return [...sources, ...read].map(({ name }) => name);
}

async function readApplication(
  sources: readonly SourceFile[],
  run: YamlRun,
): Promise<View | undefined> {
  const files = sources
    .filter((source) => !deploysMilvus(source))
    .flatMap((source) => loadYaml(source).value ?? []);

  for (const entry of targetEntries.filter(({ name }) => name === "compose" || name === "k8s")) {
    const reader = await entry.reader();
    if (files.length === 0 || !reader.recognizes(files)) continue;

    const view = readFiles(reader, files, { load: run.sources.load }).value;
    return view?.mode === undefined ? view : undefined;
  }
  return undefined;
}

/** Returns the deployments on the application's platform, the nearest first. */
function candidatesFor(
  application: View,
  deployments: readonly LintResult[],
  { paths, cwd }: Host,
): readonly LintResult[] {
  const folderOf = (name = ""): string => paths.resolve(cwd, paths.dirname(name));
  const folder = folderOf(application.files[0]?.source.name);
  const distanceOf = ({ sources }: LintResult): number =>
    paths.relative(folder, folderOf(sources[0].name)).split(/[\\/]/).filter(Boolean).length;

  const isOnCompose = application.target === "compose";
  const candidates = deployments
    .filter(({ view }) => (view?.target === "compose") === isOnCompose)
    .toSorted((one, other) => distanceOf(one) - distanceOf(other));

  // Compose files of one folder may start as one project. `checkMainApplication` judges these.
  return isOnCompose && candidates.some((one) => distanceOf(one) === 0) ? [] : candidates;
}

/** No file says which Milvus is meant, so a fault counts only if it occurs with each of them. */
function checkClients(
  view: View,
  clients: readonly Client[],
  [nearest, ...others]: readonly LintResult[],
  host: Host,
): readonly Diagnostic[] {
  if (nearest === undefined) return [];
  const log = createCollector();
  const rule = { ...unreachableMilvus, harm: unreachableMilvus.yaml.harm };
  const report = createSpanReport(rule, "development", log.add);

  // The folder may have another name on the server. It only names the network in the help.
  const folder = host.paths.resolve(host.cwd, host.paths.dirname(nearest.sources[0].name));
  for (const client of clients) {
    const kinds = findCommonFaultKinds(client, nearest, others);
    if (kinds.length === 0) continue;

    const faults = faultsWith(client, contextInFolder(nearest, host.paths.basename(folder)));
    for (const fault of faults.filter(({ kind }) => kinds.includes(kind)))
      reportFault(report, client, fault);
  }

  const sources = view.files.map(({ source }) => source);
  return applyAllows(log.diagnostics, view, knownCodes())
    .filter(({ code }) => code === unreachableMilvus.code)
    .map((finding) => withSafeWords(finding, sources));
}

/** Returns the kinds of fault that the client has with every deployment. It stops at the first one that clears it. */
function findCommonFaultKinds(
  client: Client,
  nearest: LintResult,
  others: readonly LintResult[],
): readonly Fault["kind"][] {
  const kindsWith = (deployment: LintResult): readonly Fault["kind"][] =>
    faultsWith(client, contextOfResult(deployment)).map(({ kind }) => kind);

  let common = kindsWith(nearest);
  for (const deployment of others) {
    if (common.length === 0) break;
    common = kindsWith(deployment).filter((kind) => common.includes(kind));
  }
  return common;
}

function faultsWith(client: Client, context: LintContext | undefined): readonly Fault[] {
  return context ? faultsOf(client, context) : [];
}

const contextOfResult = once(({ view, found }: LintResult): LintContext | undefined => {
  const reading = found?.reading;
  return view && reading && contextOf(view, reading.reader, "development", reading.given.load);
});

/** Reads a Compose project again with the name of its folder, from which its network gets its name. */
function contextInFolder(deployment: LintResult, folderName: string): LintContext | undefined {
  const { view, found } = deployment;
  if (view?.target !== "compose" || found?.reading === undefined)
    return contextOfResult(deployment);

  const { reader, files, given } = found.reading;
  const named = readFiles(reader, files, { ...given, folderName }).value;
  return contextOf(named ?? view, reader, "development", given.load);
}
