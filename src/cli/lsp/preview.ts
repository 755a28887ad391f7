/** What an editor shows beside a program: a summary above each cluster, and a panel with its picture and files. */
import type { CodeLens } from "vscode-languageserver/node";
import { targetEntries } from "../../../targets/index.ts";
import { isError } from "../../diagnostics/diagnostic.ts";
import type { Theme } from "../../graph/picture/colours.ts";
import type { OutputFile } from "../../index.ts";
import { clusterSummaries, filesFor, pictureFor } from "../../service/preview.ts";
import type { Analysis } from "../../service/program.ts";
import { rangeOf } from "./files.ts";

/** The editor command that runs when the user clicks a summary. Its arguments are the file URI and cluster name. */
const previewCommand = "milvusc.preview";

export interface PreviewParams {
  readonly textDocument: { readonly uri: string };
  /** The cluster to show. Falls back to the first cluster if the name is missing or unknown. */
  readonly cluster?: string | undefined;
  /** Defaults to the cluster's first `target` block, or to Compose if it has none. */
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
  /** Empty if there are errors. */
  readonly files: readonly OutputFile[];
  /** All error messages, including those for settings that the target does not support. */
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
