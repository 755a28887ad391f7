/** `milvusc check`: reports problems and fixes them with `--fix` and `--fix-yaml`. */

import {
  asksSomething,
  type Diagnostic,
  type Fix,
  type Harm,
} from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { check as checkSources } from "../../index.ts";
import type { Resolved } from "../../ir/origins.ts";
import { loadPlatform } from "../../operate/platforms/index.ts";
import type { ComparedOutcome } from "../../review/check/changes.ts";
import { type Compile, type CompiledPrograms, checkPaths } from "../../review/check/check.ts";
import type { CheckRequest } from "../../review/check/run.ts";
import { verdictOf } from "../../review/check/verdict.ts";
import type { FixedYaml } from "../../review/fix/fix.ts";
import type { FixPreview } from "../../review/fix/preview.ts";
import type { Sources } from "../../review/repository/files/sources.ts";
import { fixProgramFiles, type Write, writeFixed } from "../check/fix-programs.ts";
import { oldFindingsLine } from "../check/old-findings.ts";
import { adviseProduction, starterAdvice } from "../check/production.ts";
import { createProgress } from "../check/progress.ts";
import { hasGaps, summaryOf } from "../check/summary.ts";
import {
  type Call,
  type Command,
  environmentOption,
  exitCodeOf,
  exitCodes,
  formatOption,
  isInHook,
  retyped,
  rootOption,
  targetsOption,
  trackedOption,
  UsageError,
} from "../command.ts";
import {
  type Format,
  formats,
  namedTargets,
  optionsOf,
  report,
  styleOf,
  versionOption,
} from "../compiler.ts";
import { declaredClusters, selectByName } from "../selection.ts";
import { forUsersSituation } from "../unbuilt.ts";
import { asEdit, type FileWrite, writeAll } from "../write.ts";

export const check: Command = {
  name: "check",
  summary: "check files and suggest fixes",
  usage: ["[FILE or DIR…]", "-"],
  about: [
    "Checks all files together, so it also finds conflicts between clusters, such as a shared host port. If " +
      "you give no argument, it checks the current folder. In a folder, it checks every cluster file (.mvs). If " +
      "there are none, it checks the Milvus deployments in your YAML files instead.",
    "It recognizes Compose files, Kubernetes manifests, Helm values and Milvus Operator resources by their " +
      "content. It also accepts a JSON file that `build --emit ir` wrote in any release of milvusc.",
    "To exclude paths or accept findings, use the project file .milvusc.yaml. See `milvusc explain checking-yaml`.",
    "The pretty format is written to standard error, and all other formats to standard output. The exit code " +
      "is 1 if there are errors, or warnings about data loss. To learn more about a finding, run " +
      "`milvusc explain CODE`.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE or DIR" },
  options: [
    formatOption(formats),
    { name: "fix", summary: "apply all safe fixes to the .mvs files" },
    {
      name: "fix-yaml",
      summary: "apply all safe fixes to Compose files, Helm values and Milvus Operator resources",
    },
    {
      name: "unsafe-fixes",
      summary:
        "also replace withdrawn images, change versions and close ports. With --fix, also add the replicas " +
        "and healing that `survive` needs, make each ineffective `clients` statement take effect, and add any " +
        "missing `root-path` (a cluster that already has data will then start empty). With --fix and --as " +
        "production, also add the data stores, credentials and sizes that production needs",
    },
    {
      name: "diff",
      summary:
        "print the fixes from --fix-yaml (the default) or --fix as a patch, without changing any file; exit " +
        "with code 1 if there are fixes",
    },
    {
      name: "strict",
      summary:
        "also exit with code 1 if there are warnings, or if a deployment couldn't be checked at all",
    },
    {
      name: "fail-on",
      value: "RISK",
      choices: ["data", "start"],
      summary:
        "exit with code 1 on warnings about data loss (`data`, the default), " +
        "or also startup and connection failures (`start`)",
    },
    {
      name: "against",
      value: "REV",
      summary:
        "only show and fail on findings that this Git commit doesn't have yet, and count the others",
    },
    {
      name: "related",
      summary: "check every file of the YAML deployments that the given files belong to",
    },
    trackedOption,
    { name: "all", summary: "also check YAML deployments in folders that have cluster files" },
    {
      name: "verbose",
      summary: "show every finding in full, including minor advice and notes that need no action",
    },
    { name: "no-render", summary: "never run kustomize or helm to render an overlay or a chart" },
    {
      name: "cluster",
      value: "NAME",
      summary: "check only this cluster, and its conflicts with the others",
    },
    environmentOption,
    targetsOption(
      "also report settings that this target ignores (default: each `target` block, or Compose)",
    ),
    {
      name: "milvus",
      value: "VERSION",
      summary: "for YAML: the Milvus version, if the file doesn't specify one",
    },
    { name: "chart", value: "VERSION", summary: "for Helm values: the chart version" },
    {
      name: "merge",
      summary: "merge the YAML files into one deployment, like passing -f several times",
    },
    rootOption,
  ],
  examples: {
    "check one file": "milvusc check cluster.mvs",
    "check all deployments in a repository": "milvusc check",
    "check your existing Compose file": "milvusc check docker-compose.yml",
    "see which findings your changes have introduced": "milvusc check --against HEAD",
    "preview the fixes for a Compose file": "milvusc check --fix-yaml --diff docker-compose.yml",
    "fix all cluster files in this folder": "milvusc check --fix .",
    "check a cluster for production": "milvusc check --as production cluster.mvs",
    "preview the changes that production needs":
      "milvusc check --as production --fix --unsafe-fixes --diff",
    "write a report for code scanning": "milvusc check --format sarif . > milvusc.sarif",
  },
  run: checkFiles,
};

async function checkFiles(typed: Call): Promise<number> {
  const hasNamedPaths = typed.operands.length > 0;
  const call = hasNamedPaths ? typed : retyped(typed, { operands: ["."] });
  refuseWrongOptions(call);

  // By path, because `--against` may compile twice.
  const unwritten = new Map<string, FileWrite>();
  const write: Write = (changes) => {
    if (call.has("diff")) for (const change of changes) unwritten.set(change.path, change);
    else writeAll(call.host, changes.map(asEdit));
  };

  const outcome = await runCheck(call, hasNamedPaths, write);
  if (!call.has("fix-yaml") && !call.has("diff")) return await finish(call, outcome);

  const { host } = call;
  const { renderFixReport, renderPatch } = await import("../check/fix-report.ts");
  const fixed =
    call.has("fix-yaml") || !call.has("fix") ? await fixYamlFiles(call, outcome) : undefined;
  write(fixed?.files ?? []);

  let exitCode: number = exitCodes.errors;
  if (unwritten.size > 0) {
    host.writeOutput(renderPatch(host, [...unwritten.values()]), "file");
    // The programs were checked with their fixes, so these findings are what the patch leaves to the user.
    const isForProduction = fixed === undefined && call.value("as") === "production";
    const left = outcome.diagnostics.filter(
      (finding) => finding.severity === "error" || (isForProduction && asksSomething(finding)),
    );
    if (fixed === undefined) {
      const { renderPretty } = await import("../../base/diagnostics/render/pretty.ts");
      host.writeError(renderPretty(left, styleOf(host, host.errors), outcome.fixStatus));
    }
    if (isForProduction) host.writeError(starterAdvice);
  } else {
    const now = fixed?.files.length ? await runCheck(call, hasNamedPaths, write) : outcome;
    exitCode = await finish(call, now, fixed?.remaining);
  }

  if (fixed === undefined) return exitCode;

  const { listLeftImages } = await import("../../review/fix/left-images.ts");
  const hasMilvus = outcome.units.length > 0 || outcome.tally.programs > 0;
  const leftImages = hasMilvus ? await listLeftImages(host, call.operands, fixed) : [];
  host.writeError(renderFixReport(host, fixed, leftImages, call.has("diff")));
  return exitCode;
}

const changeOptions = ["against", "related", "tracked"];

function refuseWrongOptions(call: Call): void {
  const readsInput = call.operands.includes("-");
  const fixOption = ["fix", "fix-yaml"].find((name) => call.has(name));
  if (fixOption && readsInput) throw new UsageError(`--${fixOption} cannot change standard input`);
  if (call.has("unsafe-fixes") && !fixOption && !call.has("diff"))
    throw new UsageError("--unsafe-fixes needs --fix or --fix-yaml");
  if (call.has("diff") && (call.value("format") ?? "pretty") !== "pretty")
    throw new UsageError("--diff prints a patch, so it cannot be combined with --format");

  const option = [...changeOptions, "diff"].find((name) => call.has(name));
  if (option && readsInput) throw new UsageError(`--${option} needs files, not standard input`);
}

async function runCheck(
  call: Call,
  hasNamedPaths: boolean,
  write: Write,
): Promise<ComparedOutcome> {
  const request = requestOf(call);
  const compile: Compile = (files, sources) =>
    forCluster(call, files, () => compileAndFix(call, files, sources, write));
  if (!changeOptions.some((name) => call.has(name))) return await checkPaths(request, compile);

  const { checkChanges } = await import("../../review/check/changes.ts");
  return await checkChanges(request, {
    against: call.value("against"),
    isRelated: call.has("related"),
    hasNamedPaths,
    isTracked: call.has("tracked"),
    fixes: ["fix", "fix-yaml", "diff"].some((name) => call.has(name)),
    compile,
    compileOld: (files, sources) => compileOnly(call, files, sources),
  });
}

async function fixYamlFiles(call: Call, { checked = [] }: ComparedOutcome): Promise<FixedYaml> {
  const { fixYaml } = await import("../../review/fix/fix.ts");
  return await fixYaml(checked, loadPlatform, call.has("unsafe-fixes"));
}

async function previewYamlFixes({
  checked = [],
  diagnostics,
  old,
}: ComparedOutcome): Promise<FixPreview> {
  const hasNews = diagnostics.some((finding) => !old?.has(finding));
  if (!hasNews || checked.every(({ findings }) => findings.length === 0))
    return { fixes: [], isCertain: true, withCaution: (finding) => finding };
  return (await import("../../review/fix/preview.ts")).previewFixes(checked);
}

async function addYamlFixes(
  findings: readonly Diagnostic[],
  { checked = [] }: ComparedOutcome,
): Promise<readonly Diagnostic[]> {
  const { withYamlFixes } = await import("../../review/fix/fix.ts");
  return await withYamlFixes(findings, checked, loadPlatform);
}

function requestOf(call: Call): CheckRequest {
  return {
    host: call.host,
    paths: call.operands,
    isInHook: isInHook(call.host),
    flags: {
      environment: call.value("as") as CheckRequest["flags"]["environment"],
      targets: namedTargets(call).map(({ name }) => name),
      milvus: versionOption(call, "milvus"),
      chart: versionOption(call, "chart"),
      all: call.has("all"),
      merge: call.has("merge"),
      noRender: call.has("no-render"),
      root: call.value("root"),
    },
  };
}

/** Returns the result for the cluster of `--cluster`. An unknown name ends the run before any fix is written. */
async function forCluster(
  call: Call,
  files: readonly SourceFile[],
  compile: () => Promise<CompiledPrograms>,
): Promise<CompiledPrograms> {
  const name = call.value("cluster");
  if (name === undefined) return await compile();
  if (files.length === 0) throw new UsageError("--cluster needs a .mvs file");

  const declared = declaredClusters(files);
  selectByName(declared, name);

  const compiled = await compile();
  return {
    ...compiled,
    clusters: compiled.clusters.filter(({ deployment }) => deployment.name === name),
    leftOut: declared.map((cluster) => cluster.name).filter((other) => other !== name),
  };
}

async function compileOnly(
  call: Call,
  files: readonly SourceFile[],
  sources: Sources,
): Promise<CompiledPrograms> {
  const clusters: Resolved[] = [];
  const onResolved = (resolved: readonly Resolved[]) => clusters.push(...resolved);
  const options = { ...optionsOf(call, sources), onResolved };
  return { diagnostics: await checkSources(files, options), clusters };
}

async function compileAndFix(
  call: Call,
  files: readonly SourceFile[],
  sources: Sources,
  write: Write,
): Promise<CompiledPrograms> {
  const progress = createProgress(call.host, files.length);
  let clusters: readonly Resolved[] = [];
  const onResolved = (resolved: readonly Resolved[]) => {
    clusters = resolved;
  };
  const options = { ...optionsOf(call, sources), onProgress: progress.step, onResolved };
  const fixed = call.has("fix") ? await fixProgramFiles(call, files, options) : undefined;
  const found = fixed
    ? writeFixed(call, sources, files, fixed, write)
    : await checkSources(files, options);
  progress.end();

  const isPretty = (call.value("format") ?? "pretty") === "pretty";
  if (!isPretty || found.every(({ fixes }) => fixes.length === 0))
    return { diagnostics: found, clusters };
  const { fixStatusOf, withObstacles } = await import("../check/fix-status.ts");
  const diagnostics = fixed ? found : await withObstacles(call, found, clusters);
  const writable = (fixed?.sources ?? files).filter((source) => sources.pathOf(source));
  return {
    diagnostics,
    clusters,
    fixStatus: await fixStatusOf(call, diagnostics, writable, optionsOf(call, sources)),
  };
}

/**
 * Prints the diagnostics and the last line, and returns the exit code. A pipe gets no line if all was checked and is
 * well.
 */
async function finish(
  call: Call,
  outcome: ComparedOutcome,
  triedFixes?: readonly Fix[],
): Promise<number> {
  const { host } = call;
  const { tally, fixStatus } = outcome;
  const format = (call.value("format") ?? "pretty") as Format;
  const isPretty = format === "pretty";
  const showsAll = !isPretty || call.has("verbose");
  const { old, ...verdict } = verdictOf(outcome, {
    isStrict: call.has("strict"),
    failOn: (call.value("fail-on") ?? "data") as Harm,
    shortens: !showsAll && !call.has("against"),
    showsAll,
  });

  const { withCaution, ...untried } = await previewYamlFixes(outcome);
  const offer = triedFixes ? { fixes: triedFixes, isCertain: true } : untried;
  const inFull = verdict.inFull.map(withCaution);
  const short = { brief: verdict.brief.map(withCaution), folded: verdict.folded };
  const diagnostics = [...inFull, ...short.brief, ...short.folded, ...old];
  const carriesFixes =
    (format === "json" || format === "sarif") && offer.fixes.length > 0 && inFull.length > 0;
  if (!isPretty)
    await report(host, carriesFixes ? await addYamlFixes(inFull, outcome) : inFull, format);

  // An open client port of a program has no finding of its own in development.
  const isOpenInHook = isInHook(host) && Boolean(tally.open);
  const hasNews = (isPretty && diagnostics.length > 0) || hasGaps(tally) || isOpenInHook;
  const failsForGap = verdict.gaps.length > 0;
  if (hasNews || failsForGap || host.errors.isTerminal) {
    const { renderReport } = await import("../../base/diagnostics/render/pretty.ts");
    const style = styleOf(host, host.errors);
    const summary = summaryOf(tally, diagnostics, offer, failsForGap);
    const shown = isPretty ? forUsersSituation(host, inFull) : [];
    const isForYaml = call.has("fix") && !call.has("fix-yaml") && tally.programs === 0;
    const unfixed = isForYaml ? "--fix only edits cluster files. For YAML, use --fix-yaml.\n" : "";
    const advice = shown.length > 0 ? adviseProduction(call, outcome) + unfixed : "";
    host.writeError(renderReport(shown, style, summary, fixStatus, short, advice));
  }
  if (old.length > 0) host.writeError(`${oldFindingsLine(call, old, outcome)}\n`);
  return exitCodeOf(verdict);
}
