/** Glue between the commands and the public API: converts options and prints diagnostics. */

import { asksSomething, type Diagnostic, hasErrors } from "../base/diagnostics/diagnostic.ts";
import type { PrettyStyle } from "../base/diagnostics/render/style.ts";
import type { Host, Terminal } from "../base/host/host.ts";
import { build, type CheckOptions, render } from "../index.ts";
import type { Resolved } from "../ir/origins.ts";
import type { TargetEntry } from "../review/changes/platform.ts";
import { Sources } from "../review/repository/files/sources.ts";
import { targetEntries } from "../review/targets.ts";
import { unknownName } from "./arguments.ts";
import { type Call, exitCodes, UsageError } from "./command.ts";
import { selectByName } from "./selection.ts";
import { forUsersSituation } from "./unbuilt.ts";

export function optionsOf(call: Call, sources: Sources) {
  return {
    files: sources.load,
    environment: call.value("as") as CheckOptions["environment"],
    cluster: call.value("cluster"),
    // `--emit` prints all clusters.
    only: call.has("emit") ? undefined : call.value("cluster"),
    targets: namedTargets(call).map(({ name }) => name),
  };
}

export function versionOption(call: Call, name: string): string | undefined {
  const version = call.value(name)?.replace(/^v/, "");
  if (version === undefined || /^\d+\.\d+\.\d+$/.test(version)) return version;
  throw new UsageError(`--${name} expects a version in the form X.Y.Z, not "${call.value(name)}"`);
}

/** The targets of `--target`, without duplicates, in order. */
export function namedTargets(call: Call): TargetEntry[] {
  const known = targetEntries.map(({ name }) => name);
  return [...new Set(call.values("target"))].map((name) => {
    const target = targetEntries.find((one) => one.name === name);
    if (target === undefined) throw unknownName("target", name, known);
    return target;
  });
}

/**
 * Compiles programs for commands that display clusters. Prints any errors but still returns the clusters, because
 * seeing them may reveal the cause.
 */
export async function clustersOf(
  call: Call,
  programs: readonly string[],
  isReported: (code: string) => boolean = () => true,
  host = call.host,
): Promise<{ resolved: readonly Resolved[]; diagnostics: readonly Diagnostic[]; exit: number }> {
  const sources = new Sources(host, call.value("root"));
  const files = sources.open(programs);
  const { resolved, diagnostics } = await build(files, {
    files: sources.load,
    targets: [],
    only: call.value("cluster"),
  });
  const errors = [...sources.diagnostics, ...diagnostics].filter(
    ({ severity, code }) => severity === "error" && isReported(code),
  );
  await report(call.host, errors);
  return { resolved, diagnostics, exit: exitOf(errors) };
}

/** Returns the clusters called `name`, or all clusters if `name` is undefined. Throws if none match. */
export function selectClusters(
  resolved: readonly Resolved[],
  name: string | undefined,
): readonly [Resolved, ...Resolved[]] {
  const named = resolved.map((cluster) => ({ name: cluster.deployment.name, cluster }));
  const [first, ...others] = selectByName(named, name);
  return [first.cluster, ...others.map(({ cluster }) => cluster)];
}

export const formats = ["pretty", "json", "sarif", "github"] as const;
export type Format = (typeof formats)[number];

/** Prints `pretty` to standard error, without the notes that ask for nothing, and the rest to standard output. */
export async function report(
  host: Host,
  diagnostics: readonly Diagnostic[],
  format: Format = "pretty",
): Promise<void> {
  if (format !== "pretty")
    host.writeOutput(
      await render(diagnostics, format),
      format === "github" ? "annotations" : "text",
    );
  else if (diagnostics.some(asksSomething)) {
    const shown = forUsersSituation(host, diagnostics.filter(asksSomething));
    host.writeError(await render(shown, format, styleOf(host, host.errors)));
  }
}

export function styleOf(host: Host, { isTerminal, columns }: Terminal): PrettyStyle {
  const refuses = (host.variable("NO_COLOR") ?? "") !== "" || host.variable("TERM") === "dumb";
  return {
    colour: isTerminal && !refuses,
    // Files and pipes always get UTF-8; a terminal may not support it.
    ascii: isTerminal && !host.utf8,
    columns: isTerminal ? columns : undefined,
  };
}

export function exitOf(diagnostics: readonly Diagnostic[]): number {
  return hasErrors(diagnostics) ? exitCodes.errors : exitCodes.success;
}
