/** What an import is given, and what it returns to the command line. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { Surroundings } from "../../view/other-projects.ts";
import type { Given } from "../../view/view.ts";
import type { LoadPlatform } from "../changes/platform.ts";
import type { Script } from "../changes/procedures/script.ts";
import type { Imported } from "./imported.ts";
import type { EditedFile, ImportEntry, OldFiles } from "./importer.ts";
import type { ScriptAdvice } from "./report.ts";

export interface ImportPlan {
  readonly entries: readonly ImportEntry[];
  readonly loadPlatform: LoadPlatform;
  readonly toolVersion: string;
  readonly given: Given;
  /** The findings of `check` about the files. */
  check(): Promise<readonly Diagnostic[]>;
  /** Where the files are, for the commands. By default all are in the current folder. */
  readonly paths?: Pick<
    OldFiles,
    "folder" | "program" | "root" | "exists" | "read" | "checkout"
  > & {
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
  /** `edit` changes the owner's file, and `offer` only names the command for that. Default: `script`. */
  readonly switchBy?: "script" | "offer" | "edit";
  /** The command line of this import, to which an offer adds its flag. */
  readonly command?: string;
  readonly isBrief?: boolean;
  /** Files that can be laid over the imported ones, and were not named. */
  readonly variants?: readonly SourceFile[];
  /** Another file of the folder deploys a Milvus too. */
  readonly hasAlternative?: boolean;
  /** Takes the place of the program that the import would write. */
  readonly edited?: EditedProgram | undefined;
}

export interface EditedProgram {
  readonly resolved: Resolved;
  /** The subfolder beside the old files that its `out` names, or else `.`. */
  readonly folder: string;
}

export interface ImportResult extends Imported {
  readonly script?: Script;
  /** What an edit writes, other than the program. */
  readonly files?: readonly EditedFile[];
  /** The cluster whose files an edit writes, and their subfolder. */
  readonly built?: EditedProgram;
  /** Set if the program changes nothing. Its findings are then left to `check`. */
  readonly adoption?: {
    readonly ownFile: SourceFile | undefined;
    /** Whether Milvus is a part of another chart, which `apply` can't install. */
    readonly hasParent: boolean;
  };
}

/** What is known once the files are read. */
export interface Attempt {
  readonly plan: ImportPlan;
  readonly entry: ImportEntry;
  readonly files: OldFiles;
  readonly paths: NonNullable<ImportPlan["paths"]>;
}

export const isYamlName = (name: string): boolean => /\.ya?ml$/.test(name);

/** Returns `prod` for docker-compose.prod.yml, and undefined for a file whose name only says Compose. */
export function variantOf(path: string | undefined): string | undefined {
  const words = path
    ?.toLowerCase()
    .replace(/.*[\\/]|\.ya?ml$/g, "")
    .match(/[a-z0-9]+/g);
  return words?.filter((word) => !/^(?:docker|compose)$/.test(word)).join("-") || undefined;
}

export const missing = { problem: "missing", text: "no such file" } as const;
