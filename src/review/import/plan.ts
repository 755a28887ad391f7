/** What an import is given, and what it returns to the command line. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { Surroundings } from "../../compiler/read/other-projects.ts";
import type { Given } from "../../compiler/read/view.ts";
import type { LoadPlatform } from "../changes/platform.ts";
import type { Script } from "../changes/procedures/script.ts";
import type { Imported } from "./imported.ts";
import type { ImportEntry, OldFiles } from "./importer.ts";
import type { ScriptAdvice } from "./report.ts";

export interface ImportPlan {
  readonly entries: readonly ImportEntry[];
  readonly loadPlatform: LoadPlatform;
  readonly toolVersion: string;
  readonly given: Given;
  /** The findings of `check` about the files. */
  check(): Promise<readonly Diagnostic[]>;
  /** Where the files are, for the commands. By default all are in the current folder. */
  readonly paths?: Pick<OldFiles, "folder" | "program" | "root" | "exists"> & {
    nameOf(source: SourceFile): string | undefined;
    /** The value of `out` that names this subfolder of the old file's folder. */
    outFor(subfolder: string): string;
  };
  /** Finds the Compose projects near the files, whose services may have the names that the program needs. */
  readonly surroundings?: Omit<Surroundings, "reader"> | undefined;
  /** A file beside the program, for the values that no statement says. Without it, they go into the program. */
  readonly ownFile?: string | undefined;
  /** Replaces the commands of the switch in the report. The result then has them as a script. */
  readonly scriptAdvice?: ScriptAdvice | undefined;
}

export interface ImportResult extends Imported {
  readonly script?: Script;
  /** Set if the program changes nothing. Its findings are then left to `check`. */
  readonly adoption?: { readonly ownFile: SourceFile | undefined };
}

/** What is known once the files are read. */
export interface Attempt {
  readonly plan: ImportPlan;
  readonly entry: ImportEntry;
  readonly files: OldFiles;
  readonly paths: NonNullable<ImportPlan["paths"]>;
}

export const isYamlName = (name: string): boolean => /\.ya?ml$/.test(name);

export const missing = { problem: "missing", text: "no such file" } as const;
