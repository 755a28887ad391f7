/** What the preview panel of an editor asks the language server, and its answer. Both sides import these types. */

import type { Theme } from "../../advice/diagram/picture/colours.ts";
import type { OutputFile } from "../../compiler/artifact.ts";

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
