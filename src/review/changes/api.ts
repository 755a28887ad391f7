/** Implements `diff` of the public API. It makes the same comparison as the command line, but on texts in memory. */

import { readStamp } from "../../../targets/shared/stamp.ts";
import { type Diagnostic, isError, type Result } from "../../base/diagnostics/diagnostic.ts";
import type { Load, SourceFile } from "../../base/text/source.ts";
import type { Resolved } from "../../ir/origins.ts";
import { acceptUnmountedDataLoss } from "./disposal.ts";
import { baseName } from "./files/snapshot.ts";
import { compareVersions, type DiffSide } from "./files/versions.ts";
import type { LoadPlatform, TargetEntry } from "./platform.ts";
import { withRefusals } from "./refusal-report.ts";
import { reportOf } from "./render.ts";
import type { Diffed, DiffOptions } from "./reported.ts";
import { withUnchecked } from "./unchecked.ts";

/** The old or the new side of the comparison: either programs or YAML files. */
export interface DiffInput {
  readonly sources: readonly SourceFile[];
  /** Those of the sources that are YAML by their content. */
  readonly yaml: readonly SourceFile[];
  readonly load: Load;
  /** Compiles the sources, if they are programs. A compile error prevents the comparison. */
  compile(): Promise<{
    readonly resolved: readonly Resolved[];
    readonly diagnostics: readonly Diagnostic[];
  }>;
}

export async function diffInputs(
  before: DiffInput,
  after: DiffInput,
  options: DiffOptions,
  entries: readonly TargetEntry[],
  loadPlatform: LoadPlatform,
): Promise<Diffed> {
  const [old, now] = [
    await diffSideOf(before, options, entries),
    await diffSideOf(after, options, entries),
  ];
  const errors = [...old.diagnostics, ...now.diagnostics].filter(isError);
  if (errors.length > 0) return { differences: [], diagnostics: errors };
  const { targets = [], cluster } = options;
  const files = after.sources.map(({ name }) => name);
  const request = {
    entries,
    loadPlatform,
    targets,
    cluster,
    rebuild: { files, options: {}, out: "." },
  };
  const { value, diagnostics } = await compareVersions(old.value, now.value, request);
  const unread = value.flatMap((one) => one.diagnostics);
  const accepted = await Promise.all(
    value.map((difference) => acceptUnmountedDataLoss(difference, [])),
  );
  const differences = (await Promise.all(accepted.map(withRefusals)))
    .map(withUnchecked)
    .map(reportOf);
  return { differences, diagnostics: [...diagnostics, ...unread] };
}

async function diffSideOf(
  { sources, yaml: recognized, load, compile }: DiffInput,
  options: DiffOptions,
  entries: readonly TargetEntry[],
): Promise<Result<DiffSide>> {
  const named = sources.filter(({ name }) => /\.ya?ml$/i.test(name));
  // Emitted scripts can look like YAML by their content, so among emitted files the extension decides.
  const yaml = named.some(({ text }) => readStamp(text) !== undefined) ? named : recognized;
  if (yaml.length === 0) {
    const { resolved, diagnostics } = await compile();
    return { value: resolved, diagnostics };
  }
  const { project, release, namespace, milvus, chart } = options;
  const isEmitted = yaml.every(({ text }) => readStamp(text) !== undefined);
  // Emitted files keep the paths that `build` gave them. Hand-written files are taken relative to their folder.
  const prefix = isEmitted ? "" : (/^.*\//.exec(yaml[0]?.name ?? "")?.[0] ?? "");
  const value = {
    files: yaml.map((one) => ({ ...one, path: isEmitted ? one.name : baseName(one.name) })),
    prefix,
    entries,
    given: { load, place: { project, release, namespace }, milvus, chart },
    isExplicitFileList: !isEmitted,
    has: (path: string) => !("problem" in load(path, { name: prefix, text: "" })),
  };
  return { value, diagnostics: [] };
}
