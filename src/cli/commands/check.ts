/** `milvusc check`: reports problems and fixes them with `--fix`. */
import type { Diagnostic, Harm } from "../../base/diagnostics/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import { counted } from "../../base/text/lists.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { Resolved } from "../../compiler/model/origins.ts";
import { check as checkSources, type Fixed, fix } from "../../index.ts";
import type { ComparedOutcome } from "../../review/check/changes.ts";
import { type Compile, type CompiledPrograms, checkPaths } from "../../review/check/check.ts";
import type { CheckRequest } from "../../review/check/run.ts";
import { verdictOf } from "../../review/check/verdict.ts";
import type { Sources } from "../../review/repository/files/sources.ts";
import { oldFindingsLine } from "../check/old-findings.ts";
import { hasGaps, summaryOf } from "../check/summary.ts";
import {
  type Call,
  type Command,
  environmentOption,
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
import { type FileWrite, writeAll } from "../write.ts";

export const check: Command = {
  name: "check",
  summary: "check files and suggest fixes",
  usage: ["[FILE or DIR…]", "-"],
  about: [
    "Checks all files together, to find conflicts between clusters such as shared host ports. " +
      "Without an argument, it checks the current folder. " +
      "In a folder, it checks all .mvs files. If there are none, it finds the deployments in YAML files.",
    "A Compose file, manifests, Helm values and the operator's resource are recognised by their content. " +
      "A JSON file from `build --emit ir` of any release is checked too.",
    "The project file .milvusc.yaml can leave out paths and accept findings: see `milvusc explain checking-yaml`.",
    "The pretty format goes to standard error, all others to standard output. The exit code is 1 if there are " +
      "errors. `milvusc explain CODE` describes a diagnostic.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE or DIR" },
  options: [
    formatOption(formats),
    { name: "fix", summary: "apply all safe fixes to the files" },
    {
      name: "unsafe-fixes",
      summary:
        "with --fix: also write each missing `root-path`, which makes a cluster with data start empty",
    },
    { name: "strict", summary: "exit with code 1 on warnings too" },
    {
      name: "fail-on",
      value: "RISK",
      choices: ["data", "start"],
      summary: "exit with code 1 on warnings that can lose `data`, or also stop the `start`",
    },
    {
      name: "against",
      value: "REV",
      summary: "only count the warnings that this Git commit has too, unless they fail the run",
    },
    { name: "related", summary: "check the whole YAML deployments that the named files belong to" },
    trackedOption,
    { name: "all", summary: "in a folder with .mvs files, check the YAML deployments too" },
    {
      name: "verbose",
      summary: "in a folder, show the minor findings of YAML files in full too",
    },
    { name: "no-render", summary: "never start kustomize or helm to check an overlay or a chart" },
    environmentOption,
    targetsOption(
      "also report settings that this target ignores (default: each `target` block, or Compose)",
    ),
    {
      name: "milvus",
      value: "VERSION",
      summary: "for YAML: the Milvus version, if the file names none",
    },
    { name: "chart", value: "VERSION", summary: "for Helm values: the version of the chart" },
    { name: "merge", summary: "read the YAML files as one deployment, as repeated -f does" },
    rootOption,
  ],
  examples: {
    "check one file": "milvusc check cluster.mvs",
    "check all deployments in a repository": "milvusc check",
    "check a file that you already have": "milvusc check docker-compose.yml",
    "see what your edits have added": "milvusc check --against HEAD",
    "fix all files in this folder": "milvusc check --fix .",
    "check a cluster for production": "milvusc check --as production cluster.mvs",
    "report for code scanning": "milvusc check --format sarif . > milvusc.sarif",
  },
  run: checkFiles,
};

async function checkFiles(typed: Call): Promise<number> {
  const hasNamedPaths = typed.operands.length > 0;
  const call = hasNamedPaths ? typed : retyped(typed, { operands: ["."] });
  if (call.has("fix") && call.operands.includes("-"))
    throw new UsageError("--fix cannot change standard input");
  if (call.has("unsafe-fixes") && !call.has("fix"))
    throw new UsageError("--unsafe-fixes needs --fix");

  const [option] = ["against", "related", "tracked"].filter((name) => call.has(name));
  if (option !== undefined && call.operands.includes("-"))
    throw new UsageError(`--${option} needs files, not standard input`);

  const request = requestOf(call);
  const compile: Compile = (files, sources) => compileAndFix(call, files, sources);
  if (option === undefined) return await finish(call, await checkPaths(request, compile));

  const { checkChanges } = await import("../../review/check/changes.ts");
  const outcome = await checkChanges(request, {
    against: call.value("against"),
    isRelated: call.has("related"),
    hasNamedPaths,
    isTracked: call.has("tracked"),
    compile,
    compileOld: (files, sources) => compileOnly(call, files, sources),
  });
  return await finish(call, outcome);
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
): Promise<CompiledPrograms> {
  const progress = createProgress(call.host, files.length);
  let clusters: readonly Resolved[] = [];
  const onResolved = (resolved: readonly Resolved[]) => {
    clusters = resolved;
  };
  const options = { ...optionsOf(call, sources), onProgress: progress.step, onResolved };
  const unsafeFixes = call.has("unsafe-fixes");
  const fixed = call.has("fix") ? await fix(files, { ...options, unsafeFixes }) : undefined;
  const diagnostics = fixed
    ? writeFixed(call.host, sources, files, fixed)
    : await checkSources(files, options);
  progress.end();

  const isPretty = (call.value("format") ?? "pretty") === "pretty";
  if (!isPretty || diagnostics.every(({ fixes }) => fixes.length === 0))
    return { diagnostics, clusters };
  const { fixStatusOf } = await import("../check/fix-status.ts");
  const writable = (fixed?.sources ?? files).filter((source) => sources.pathOf(source));
  return {
    diagnostics,
    clusters,
    fixStatus: await fixStatusOf(diagnostics, writable, optionsOf(call, sources), call.has("fix")),
  };
}

/**
 * Prints the diagnostics and the last line, and returns the exit code. A pipe gets no line if all was checked and is
 * well.
 */
async function finish(call: Call, outcome: ComparedOutcome): Promise<number> {
  const { host } = call;
  const { diagnostics, tally, fixStatus } = outcome;
  const format = (call.value("format") ?? "pretty") as Format;
  const isPretty = format === "pretty";
  const { hasFailed, inFull, folded, old } = verdictOf(outcome, {
    isStrict: call.has("strict"),
    failOn: call.value("fail-on") as Harm | undefined,
    foldsMinor: isPretty && !call.has("verbose") && !call.has("against"),
  });

  if (!isPretty) await report(host, inFull, format);
  // An open client port of a program has no finding of its own in development.
  const isOpenInHook = isInHook(host) && Boolean(tally.open);
  const hasNews = (isPretty && diagnostics.length > 0) || hasGaps(tally) || isOpenInHook;
  if (hasNews || host.errors.isTerminal) {
    const { renderReport } = await import("../../base/diagnostics/render/pretty.ts");
    const [style, summary] = [styleOf(host, host.errors), summaryOf(tally, diagnostics)];
    host.writeError(renderReport(isPretty ? inFull : [], style, summary, fixStatus, folded));
  }
  if (old.length > 0) host.writeError(`${oldFindingsLine(call, old, outcome)}\n`);
  return hasFailed ? exitCodes.errors : exitCodes.success;
}

function writeFixed(
  host: Host,
  sources: Sources,
  files: readonly SourceFile[],
  fixed: Fixed,
): readonly Diagnostic[] {
  const changes = fixed.sources.flatMap((source, index): FileWrite[] => {
    const [file, path] = [files[index], sources.pathOf(source)];
    if (source === file || path === undefined) return [];
    return [{ path, before: file?.text, after: source.text }];
  });
  writeAll(host, changes);
  for (const warning of fixed.warnings) host.writeError(`warning: ${warning}\n`);
  const [problems, places] = [counted(fixed.count, "problem"), counted(changes.length, "file")];
  if (fixed.count > 0) host.writeError(`fixed ${problems} in ${places}\n`);
  return fixed.diagnostics;
}

const [delayMilliseconds, intervalMilliseconds, barColumns] = [1000, 100, 30];

/** A progress bar, shown only on a terminal and after one second. */
function createProgress(host: Host, total: number) {
  const start = host.now();
  let shown = 0;
  return {
    step: (done: number) => {
      const now = host.now();
      if (now - start <= delayMilliseconds || now - shown <= intervalMilliseconds) return;
      if (!host.errors.isTerminal) return;
      const filled = Math.round((done / Math.max(1, total)) * barColumns);
      const [full, empty] = host.utf8 ? ["█", "░"] : ["#", "."];
      const bar = full.repeat(filled) + empty.repeat(barColumns - filled);
      host.showProgress(`${bar} ${done}/${total} files`);
      shown = now;
    },
    end: () => {
      if (shown !== 0) host.showProgress("");
    },
  };
}
