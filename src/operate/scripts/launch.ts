/**
 * What upgrade.sh and move.sh tell `milvusc apply`, in three environment variables: MILVUSC_SCRIPT is the script's
 * path, MILVUSC_STEP its argument, and MILVUSC_CHANGE the change that it was written for.
 */

import * as z from "zod/mini";
import { readStamp } from "../../../targets/shared/stamp.ts";
import { contentHash } from "../../base/text/hash.ts";
import type { OutputFile } from "../../compiler/artifact.ts";

const common = {
  cluster: z.string(),
  target: z.string(),
  /** Set if the build writes several targets, each into its own subfolder. */
  targets: z.optional(z.array(z.string())),
  /** That of the generated files: the old ones for an upgrade, and the new ones for a migration. */
  hash: z.string(),
};

export const Change = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("move"),
    ...common,
    /** The subfolder of the old files, and the hash of their main file. It's empty if that file wasn't seen. */
    oldFolder: z.string(),
    oldHash: z.string(),
  }),
  z.object({
    kind: z.enum(["upgrade", "rolling upgrade"]),
    ...common,
    /** The running version, and then the version after each step. */
    versions: z.tuple([z.string(), z.string()], z.string()),
    context: z.optional(z.string()),
  }),
]);
export type Change = z.infer<typeof Change>;
export type UpgradeChange = Exclude<Change, { kind: "move" }>;

/** One run of a script. */
export interface Launch {
  /** Such as `sh upgrade.sh`. */
  readonly script: string;
  /** Empty for `sh move.sh`. */
  readonly step: string;
  readonly change: Change;
}

export function commandOf({ script, step }: Launch): string {
  return `${script} ${step}`.trimEnd();
}

/** Returns a hash that changes with the content of any generated file. */
export function hashOfFiles(files: readonly Pick<OutputFile, "text">[]): string {
  const hashes = files.flatMap(({ text }) => readStamp(text)?.hash ?? []);
  return contentHash(hashes.sort().join(" "));
}

/** Returns the name of the step that starts `version`. It only has the number if there are several such steps. */
export function nameUpgradeStep(version: string, count: number): string {
  return count === 1 ? "upgrade" : `upgrade-${version}`;
}
