/** The result of an import. It has a file of its own, so that the types of the API need no library. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";

export interface Imported {
  /** Missing unless the program is proven to use the same data. */
  readonly program?: string | undefined;
  /** What stays, what changes and how to switch, or why there is no program. It holds no password. */
  readonly report: string;
  /** Errors in the YAML, or findings about the program. */
  readonly diagnostics: readonly Diagnostic[];
}

/** What the owner of a Compose file states about its services. */
export interface ServiceOptions {
  /** Compose services that stay in the old file, as with `--external`. */
  readonly external?: readonly string[];
  /** By Compose service, the keys and variables that its start script sets, as with `--script-sets`. */
  readonly scriptSets?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}
