/** What is shown beside a program: a summary and a picture of each cluster, and its files for one target. */

import type { Theme } from "../advice/diagram/picture/colours.ts";
import { pictureOf } from "../advice/diagram/picture/picture.ts";
import { pictureSvg } from "../advice/diagram/picture/svg.ts";
import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import { secretsOf } from "../base/diagnostics/secrets/known.ts";
import { counted } from "../base/text/lists.ts";
import { type Span, spanInFile } from "../base/text/source.ts";
import { asProgram } from "../compiler/syntax/secrets.ts";
import { build, type OutputFile } from "../index.ts";
import type { Resolved } from "../ir/origins.ts";
import { deployedBy, isLoopback } from "../ir/queries.ts";
import { targetEntries } from "../review/targets.ts";
import type { Analysis } from "./program.ts";

export interface ClusterSummary {
  readonly cluster: string;
  /** The cluster's name where it is declared, possibly in an imported file. */
  readonly span: Span;
  /** For example, "12 components, 1 port open". */
  readonly text: string;
}

/** Returns whether the text contains a password or another secret, even in a comment or an invalid statement. */
export function hasSecret({ file }: Analysis): boolean {
  return secretsOf(asProgram(file)).ranges.some(({ kind }) => kind !== "unknown");
}

/** All clusters that can be shown, in the order of the program. */
export function clusterSummaries({ resolved }: Analysis): ClusterSummary[] {
  return resolved.map(({ deployment, origins }) => {
    const { name, components, publications } = deployment;
    const open = publications.filter(
      ({ address }) => address === undefined || !isLoopback(address),
    );
    return {
      cluster: name,
      span: spanInFile(origins.placeOf([])),
      text: `${counted(components.length, "component")}, ${counted(open.length, "port")} open`,
    };
  });
}

/**
 * Returns a cluster as SVG, as the target deploys it, with badges for its problems. Returns undefined if the cluster is
 * unknown or has too many errors. The values of the `data-component` attributes can be passed to `statementOf`.
 */
export async function pictureFor(
  { resolved, diagnostics }: Analysis,
  cluster: string,
  targetName: string,
  theme?: Theme,
): Promise<string | undefined> {
  const shown = clusterNamed(resolved, cluster);
  const target = await targetEntries.find(({ name }) => name === targetName)?.load();
  if (shown === undefined || target === undefined) return undefined;

  const deployment = deployedBy(target.name, shown.deployment);
  const deployed = {
    table: target.reach(shown),
    startsInstead: target.startsInstead,
    startDependencies: target.startDependencies?.(shown),
  };
  return pictureSvg(
    [pictureOf({ ...shown, deployment }, { diagnostics, target: deployed })],
    theme,
  );
}

/** Finds the statement that defines a component. For a component added by default, returns the cluster name's span. */
export function statementOf(
  { resolved }: Analysis,
  cluster: string,
  component: string,
): Span | undefined {
  const shown = clusterNamed(resolved, cluster);
  if (shown === undefined) return undefined;
  const { externals, jobs } = shown.deployment;
  const section = externals.some(({ name }) => name === component) ? "externals" : "components";
  const owner = jobs.find(({ name }) => name === component)?.component ?? component;
  return spanInFile(shown.origins.placeOf([section, owner]));
}

/** Builds a cluster for one target. `files` is empty if there are errors, such as unsupported settings. */
export async function filesFor(
  { parts, load }: Analysis,
  cluster: string,
  target: string,
  form?: "stream",
): Promise<{ readonly files: readonly OutputFile[]; readonly diagnostics: readonly Diagnostic[] }> {
  const { files, diagnostics } = await build(parts, {
    files: load,
    cluster,
    targets: [target],
    form,
  });
  return { files, diagnostics };
}

function clusterNamed(resolved: readonly Resolved[], cluster: string): Resolved | undefined {
  return resolved.find(({ deployment }) => deployment.name === cluster);
}
