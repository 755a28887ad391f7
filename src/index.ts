/**
 * The public API: `import { check } from "milvusc"`. Its functions access no files and no network, so they also work in
 * editors and web pages. The command line uses them too.
 */

import type { Output } from "../targets/shared/produce.ts";
import {
  type Diagnostic,
  type Edit,
  type Fix,
  hasErrors,
  inFiles,
  type Label,
  type Severity,
} from "./base/diagnostics/diagnostic.ts";
import type { Fixed } from "./base/diagnostics/fix.ts";
import { mergeSimilar } from "./base/diagnostics/merge.ts";
import type { PrettyStyle } from "./base/diagnostics/render/style.ts";
import { stripByteOrderMark } from "./base/text/decode.ts";
import {
  type Load,
  type LoadProblem,
  normalizeSource,
  type SourceFile,
  type Span,
} from "./base/text/source.ts";
import { toolVersion } from "./base/version.ts";
import type { OutputFile } from "./compiler/artifact.ts";
import { loaderOf, type ReadText } from "./compiler/bind/loader.ts";
import type { Resolution } from "./compiler/compile.ts";
import type { Document } from "./compiler/syntax/ast.ts";
import { parse as parseSource } from "./compiler/syntax/parse.ts";
import { print } from "./compiler/syntax/print.ts";
import { isIr } from "./ir/ir-files.ts";
import type { Resolved } from "./ir/origins.ts";
import type { Diagnosis } from "./operate/doctor/diagnosis.ts";
import { loadPlatform } from "./operate/platforms/index.ts";
import type {
  Diffed,
  DiffOptions,
  Rank,
  ReportedChange,
  ReportedDifference,
} from "./review/changes/reported.ts";
import type { FixGuard } from "./review/fix/programs.ts";
import type { Imported, ServiceOptions } from "./review/import/imported.ts";
import { isYaml } from "./review/lint/diagnostics.ts";
import { loadCodes } from "./review/on-demand.ts";
import { phaseOf } from "./review/program-codes.ts";
import { compile, loadTargets, requireTargets } from "./review/programs.ts";
import { targetEntries } from "./review/targets.ts";

export type {
  Diagnosis,
  Diagnostic,
  Diffed,
  DiffOptions,
  Document,
  Edit,
  Fix,
  Fixed,
  Imported,
  Label,
  Load,
  LoadProblem,
  OutputFile,
  PrettyStyle,
  Rank,
  ReportedChange,
  ReportedDifference,
  Severity,
  SourceFile,
  Span,
};

export const version: string = toolVersion;

export interface CheckOptions {
  /** The files that programs can import: a map or a function from a path to its text, or a `Load`. */
  readonly files?: Readonly<Record<string, string>> | ReadText | Load;
  /** Checks every cluster as if it had this `environment`. */
  readonly environment?: "development" | "test" | "production" | undefined;
  /**
   * Also reports settings that these output formats do not support: `compose`, `k8s`, `helm` or `operator`. `check` and
   * `fix` always include formats for which the program has a `target` block. The rules that depend on the format run
   * for those named here, or without any, for those with a block. If nothing names a format, `check` warns of the
   * limits of Compose.
   */
  readonly targets?: readonly string[];
  /** Reports unsupported settings only for this cluster. */
  readonly cluster?: string | undefined;
  /**
   * Reports only what concerns this cluster.
   * @internal
   */
  readonly only?: string | undefined;
  /** For YAML: the Milvus version, if the files name none. */
  readonly milvus?: string | undefined;
  /** For Helm values: the version of the chart. */
  readonly chart?: string | undefined;
  /** Reads all YAML sources as one deployment, as repeated `-f` does. Later ones override earlier ones. */
  readonly merge?: boolean | undefined;
  /** Called with the number of finished sources. */
  readonly onProgress?: ((done: number) => void) | undefined;
  /**
   * Called with the clusters of the programs.
   * @internal
   */
  readonly onResolved?: ((resolved: readonly Resolved[]) => void) | undefined;
}

export interface BuildOptions extends CheckOptions {
  readonly targets: readonly string[];
  /** Generates files only for this cluster. */
  readonly cluster?: string | undefined;
  /**
   * `stream` returns one text per cluster and target, to pipe into `kubectl`, `helm` or `docker compose`. If the
   * cluster needs a file that this text can't contain, that file follows it. Default: `files`.
   */
  readonly form?: "stream" | "files" | undefined;
  /** @internal */
  readonly sourceOf?: ((resolved: Resolved) => string) | undefined;
  /** @internal */
  readonly withoutRegistry?: boolean | undefined;
}

export interface Built {
  /** Empty if there are errors. If there are several clusters or targets, each has a folder: `CLUSTER/TARGET/`. */
  readonly files: readonly OutputFile[];
  readonly diagnostics: readonly Diagnostic[];
  /** @internal */
  readonly outputs: readonly Output[];
  /** @internal */
  readonly resolved: readonly Resolved[];
}

/** Parses a program. Returns a well-formed syntax tree even if there are errors. */
export function parse(source: SourceFile): {
  readonly document: Document;
  readonly diagnostics: readonly Diagnostic[];
} {
  const { value: document, diagnostics } = parseSource(normalizeSource(source));
  return { document, diagnostics: mergeSimilar(inFiles(diagnostics)) };
}

/** Formats a program. The text is undefined if there are syntax errors. */
export function format(source: SourceFile): {
  readonly text: string | undefined;
  readonly diagnostics: readonly Diagnostic[];
} {
  const { document, diagnostics } = parse(source);
  const text = hasErrors(diagnostics) ? undefined : withMarkOf(source, print(document));
  return { text, diagnostics };
}

/** Gives an edited text the byte order mark of the caller's file back. */
function withMarkOf(original: SourceFile, edited: string): string {
  return original.text.startsWith("\ufeff") ? `\ufeff${edited}` : edited;
}

/**
 * Checks programs, and reports conflicts between them, for example if two clusters publish the same port.
 * A source can also be an IR file, a Compose file, manifests, Helm values or the operator's resource.
 *
 *     const source = { name: "prod.mvs", text: 'import "base.mvs" …' };
 *     const diagnostics = await check([source], { files: { "base.mvs": "…" } });
 */
export async function check(
  inputs: readonly SourceFile[],
  options: CheckOptions = {},
): Promise<readonly Diagnostic[]> {
  const sources = inputs.map(normalizeSource);
  const irs = await readIrs(sources);
  const { diagnostics } = await compile(sources.filter(isProgram), {
    ...options,
    withBlocks: true,
    irs,
  });
  return [...diagnostics, ...(await checkYaml(sources, options))];
}

function isProgram(source: SourceFile): boolean {
  return !isIr(source) && !isYaml(source);
}

function readIrs(sources: readonly SourceFile[]): Promise<Resolution[]> {
  return Promise.all(
    sources
      .filter(isIr)
      .map(async (source) => (await import("./review/ir-files/read-ir.ts")).readIr(source)),
  );
}

async function checkYaml(
  sources: readonly SourceFile[],
  options: CheckOptions,
): Promise<readonly Diagnostic[]> {
  const files = sources.filter((source) => !isIr(source) && isYaml(source));
  if (files.length === 0) return [];
  const { lint } = await import("./review/lint/lint.ts");
  const { environment, milvus, chart, merge } = options;
  const load = loaderOf(files, options.files);
  return lint(files, {
    optionsOf: () => ({
      environment,
      milvus,
      chart,
      isValues: chart !== undefined,
      isFound: false,
    }),
    merge,
    load,
    entries: targetEntries,
    knownCodes: await loadCodes(),
  });
}

/** Applies all safe fixes to programs. Returns the changed sources and the diagnostics that are left. */
export async function fix(
  inputs: readonly SourceFile[],
  options: CheckOptions & {
    readonly unsafeFixes?: boolean | undefined;
    /** @internal */
    readonly guard?: FixGuard | undefined;
  } = {},
): Promise<Fixed> {
  const sources = inputs.map(normalizeSource);
  const plan = { ...options, withBlocks: true, irs: await readIrs(sources) };
  const programs = sources.filter(isProgram);
  const { fixPrograms } = await import("./review/fix/programs.ts");
  const fixed = await fixPrograms(programs, {
    ...plan,
    phase: ({ code }) => phaseOf(code),
    unsafe: options.unsafeFixes,
  });
  return {
    ...fixed,
    sources: inputs.map((input, index) => {
      const source = sources[index] as SourceFile;
      const edited = fixed.sources[programs.indexOf(source)] ?? source;
      if (edited === source) return input;
      return input === source ? edited : { ...edited, text: withMarkOf(input, edited.text) };
    }),
    diagnostics: [...fixed.diagnostics, ...(await checkYaml(sources, options))],
  };
}

/** Checks programs for the given targets, and generates the files of their clusters. */
export async function build(inputs: readonly SourceFile[], options: BuildOptions): Promise<Built> {
  const sources = inputs.map(normalizeSource);
  const { resolved, diagnostics } = await compile(sources, options);
  const { cluster, form, sourceOf } = options;
  const entries = targetEntries.filter(({ name }) => options.targets.includes(name));
  if (hasErrors(diagnostics) || entries.length === 0)
    return { files: [], outputs: [], diagnostics, resolved };
  const { produceAll } = await import("../targets/shared/produce.ts");
  const chosen = resolved.filter(({ deployment: { name } }) => name === (cluster ?? name));
  const plan = { toolVersion: version, form, sourceOf };
  const outputs = produceAll(chosen, await loadTargets(entries), plan);
  return { files: outputs.flatMap(({ files }) => files), outputs, diagnostics, resolved };
}

/**
 * Tells what a change does to a running cluster, as `milvusc diff` does. Each side is a list of programs, or the YAML
 * files of a deployment: hand-written ones, or those of `build` with their paths as names.
 */
export async function diff(
  oldInputs: readonly SourceFile[],
  newInputs: readonly SourceFile[],
  options: DiffOptions = {},
): Promise<Diffed> {
  const [before, after] = [oldInputs.map(normalizeSource), newInputs.map(normalizeSource)];
  const { files = {}, oldFiles = files, targets = [] } = options;
  requireTargets(targets);
  const { diffInputs } = await import("./review/changes/api.ts");
  const input = (sources: readonly SourceFile[], load: Load, phases: number) => ({
    sources,
    yaml: sources.filter((source) => !isIr(source) && isYaml(source)),
    load,
    async compile() {
      const { resolved, diagnostics } = await compile(sources, { files: load });
      return { resolved, diagnostics: diagnostics.filter(({ code }) => phaseOf(code) < phases) };
    },
  });
  // Rule violations in the old version do not prevent a comparison.
  const old = input(before, loaderOf(before, oldFiles), 2);
  return await diffInputs(
    old,
    input(after, loaderOf(after, files), Infinity),
    options,
    targetEntries,
    loadPlatform,
  );
}

/**
 * Analyses the text that `milvusc doctor --save` wrote, as `doctor --from` does. It looks at no running system.
 * Throws a RangeError for any other text.
 */
export async function doctor(saved: string): Promise<Diagnosis> {
  const seen = (await import("./operate/doctor/parse.ts")).parseObservations(
    stripByteOrderMark(saved),
  );
  if (typeof seen === "string") throw new RangeError(`cannot read the observations: ${seen}`);
  return await (await import("./operate/doctor/analyse.ts")).analyse(seen);
}

export type ImportOptions = Omit<DiffOptions, "oldFiles" | "targets" | "cluster"> & ServiceOptions;

/** Writes the program for the YAML files of a deployment, as `milvusc import` does. */
export async function importDeployment(
  inputs: readonly SourceFile[],
  options: ImportOptions = {},
): Promise<Imported> {
  const sources = inputs.map(normalizeSource);
  const { files, milvus, chart, external, scriptSets = {}, ...place } = options;
  const scripts = new Map(Object.entries(scriptSets));
  const { importFiles } = await import("./review/import/import.ts");
  const given = { load: loaderOf(sources, files), milvus, chart, place, external, scripts };
  const check = () => checkYaml(sources, { ...options, merge: true });
  return await importFiles(sources, {
    entries: targetEntries,
    loadPlatform,
    toolVersion: version,
    given,
    check,
  });
}

/** Formats diagnostics as terminal text, JSON, SARIF or GitHub annotations. */
export async function render(
  diagnostics: readonly Diagnostic[],
  as: "pretty" | "json" | "sarif" | "github" = "pretty",
  style: PrettyStyle = { colour: false, ascii: false },
): Promise<string> {
  switch (as) {
    case "pretty":
      return (await import("./base/diagnostics/render/pretty.ts")).renderPretty(diagnostics, style);
    case "json":
      return (await import("./base/diagnostics/render/json.ts")).renderJson(diagnostics);
    case "github":
      return (await import("./base/diagnostics/render/github.ts")).renderGithub(diagnostics);
    case "sarif": {
      const { renderSarif } = await import("./base/diagnostics/render/sarif.ts");
      return renderSarif(diagnostics, (await import("./review/codes.ts")).allCodes(), version);
    }
  }
}
