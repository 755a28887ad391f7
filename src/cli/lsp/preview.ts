/** What an editor shows beside a program: a summary above each cluster, and a panel with its picture and files. */
import type { CodeLens } from "vscode-languageserver/node";
import { targetEntries } from "../../../targets/index.ts";
import { isError } from "../../diagnostics/diagnostic.ts";
import type { Theme } from "../../graph/picture/colours.ts";
import type { OutputFile } from "../../index.ts";
import { clusterSummaries, filesFor, pictureFor } from "../../service/preview.ts";
import type { Analysis } from "../../service/program.ts";
import { rangeOf } from "./files.ts";

/**
 * The editor runs this command when somebody clicks the summary. It passes the URI of the program and the cluster's
 * name.
 */
const previewCommand = "milvusc.preview";

export interface PreviewParams {
  readonly textDocument: { readonly uri: string };
  /** The cluster to show. Without it, or if the program has no such cluster, the first one is shown. */
  readonly cluster?: string | undefined;
  /** By default, the target that the cluster has settings for. */
  readonly target?: string | undefined;
  readonly theme: Theme;
}

export interface StatementParams extends Pick<PreviewParams, "textDocument"> {
  readonly cluster: string;
  readonly component: string;
}

export interface Preview {
  readonly clusters: readonly string[];
  readonly targets: readonly { readonly name: string; readonly summary: string }[];
  /** The name of the shown cluster. */
  readonly cluster: string | undefined;
  readonly target: string;
  /** SVG. Undefined if the cluster has too many errors. */
  readonly picture: string | undefined;
  /** None if there are errors. */
  readonly files: readonly OutputFile[];
  /** The messages of all errors, also about settings that the target does not support. */
  readonly errors: readonly string[];
}

export function lenses(analysis: Analysis, uri: string): CodeLens[] {
  return clusterSummaries(analysis)
    .filter(({ span }) => span.source === analysis.file)
    .map(({ span, text, cluster }) => ({
      range: rangeOf(span),
      command: { title: text, command: previewCommand, arguments: [uri, cluster] },
    }));
}

export async function previewOf(
  analysis: Analysis,
  { cluster: askedCluster, target: askedTarget, theme }: PreviewParams,
): Promise<Preview> {
  const clusters = clusterSummaries(analysis).map(({ cluster }) => cluster);
  const cluster = clusters.find((name) => name === askedCluster) ?? clusters[0];
  const targets = targetEntries.map(({ name, summary }) => ({ name, summary }));
  const shown = analysis.resolved.find(({ deployment }) => deployment.name === cluster);
  const [written = "compose"] = Object.keys(shown?.deployment.targets ?? {});
  const target = targets.find(({ name }) => name === askedTarget)?.name ?? written;
  const { files, diagnostics } = await filesFor(analysis, cluster ?? "", target);
  const errors = diagnostics.filter(isError);
  return {
    ...{ clusters, targets, cluster, target, files },
    picture: pictureFor(analysis, cluster ?? "", theme),
    errors: [...new Set(errors.map(({ message }) => message))],
  };
}
