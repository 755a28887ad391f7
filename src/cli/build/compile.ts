/** Compiles the cluster files of a command that works on output folders, and turns its flags into a build request. */
import { type Diagnostic, hasErrors } from "../../base/diagnostics/diagnostic.ts";
import { loadPlatform } from "../../operate/platforms/index.ts";
import { missingOutAdvice } from "../../review/guard/out/errors.ts";
import { folderErrors } from "../../review/guard/out/folders.ts";
import type { BuildRequest } from "../../review/guard/request.ts";
import { compile } from "../../review/programs.ts";
import { Sources } from "../../review/repository/files/sources.ts";
import { type Call, isInHook, UsageError } from "../command.ts";
import { namedTargets, optionsOf, report } from "../compiler.ts";
import { targetList } from "../help.ts";
import { reportOnce } from "../hooks/errors.ts";
import { printErrors } from "./report.ts";

export interface CompiledBuild {
  readonly request: BuildRequest;
  /** The findings in the cluster files, which may include errors. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Returns undefined if the `out` settings have an error, which has then been printed. */
export async function compileBuild(call: Call): Promise<CompiledBuild | undefined> {
  const { host, operands, has, value } = call;
  const sources = new Sources(host, value("root"));
  const programFiles = sources.open(operands);
  const checked = await compile(programFiles, {
    ...optionsOf(call, sources),
    withOuts: !has("out"),
  });
  const request: BuildRequest = {
    host,
    loadPlatform,
    operands,
    sources,
    programFiles,
    program: checked.resolved,
    faulty: checked.faulty,
    cluster: value("cluster"),
    targets: namedTargets(call),
    compare: has("check") || has("stage") ? "never" : "if-changed",
    out: value("out"),
    stage: value("stage"),
    root: value("root"),
    environment: value("as"),
    isForced: has("force"),
    isNewCluster: has("new-cluster"),
    hasScript: has("script"),
  };
  const errors = has("out") ? [] : folderErrors(request);
  if (errors.length > 0) {
    printErrors(host, errors);
    return undefined;
  }

  return { request, diagnostics: [...sources.diagnostics, ...checked.diagnostics] };
}

/** Returns whether the cluster files are free of errors, and prints the findings if they aren't. */
export async function isBuildable(
  { host, has }: Call,
  { request, diagnostics }: CompiledBuild,
): Promise<boolean> {
  if (hasErrors(diagnostics)) {
    await (isInHook(host) ? reportOnce : report)(host, diagnostics);
    return false;
  }
  if (!has("out")) requireOut(request);
  return true;
}

/** A missing `out` is a usage error, like the missing `--target` that it replaces. */
function requireOut(request: BuildRequest): void {
  const advice = missingOutAdvice(request);
  if (advice.length === 0) return;
  throw new UsageError(
    "missing `out`, which tells milvusc where to write a cluster's files",
    [
      ...advice,
      "If the cluster already has that block, add `out` to it. Child clusters don't inherit `out`.",
      "Or pass --target NAME --out DIR. The targets are:",
      targetList(),
    ].join("\n"),
  );
}
