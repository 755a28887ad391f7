/** Defines the archive: the files of all revisions in one compressed text. Later releases must read it: only add. */

import * as z from "zod/mini";
import { isSame } from "../../../base/fields.ts";
import { compress, decompress } from "../../../base/host/compression.ts";
import { fileOf, type YamlFile } from "../../../view/node.ts";
import type { Built } from "../../cluster/built.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import { parsed } from "../../cluster/output.ts";

/** All that `apply` needs to install a revision again, whatever a later release would generate for it. */
const revisionFiles = z.object({
  target: z.string(),
  /** The generated files. The main file comes first. */
  files: z.array(z.object({ path: z.string().check(z.regex(/^\.?\w[\w.-]*$/)), text: z.string() })),
  /** On Compose, the main file with what it extends. */
  merged: z.optional(z.string()),
  /** The YAML that a plan compares. */
  trees: z.array(
    z.object({ path: z.string(), header: z.string(), documents: z.array(z.unknown()) }),
  ),
  /** With the `k8s` target, the objects as an overlay has patched them. Empty without one. Added in 0.21. */
  overlaid: z.optional(z.array(z.unknown())),
  /** The cluster as `build --emit ir` prints it. */
  deployment: z.unknown(),
});

const archive = z.record(z.string(), revisionFiles);

export type RevisionFiles = z.infer<typeof revisionFiles>;

/** By the number of the revision. */
export type Archive = Readonly<Record<string, RevisionFiles>>;

/** Returns what a revision stores of a build. That never includes `.env`. */
export function collectFiles(
  { files, snapshot, resolved }: Built,
  cluster: Cluster,
  overlaid: readonly unknown[] | undefined,
): RevisionFiles {
  const trees = snapshot.files
    .filter((file) => "documents" in file)
    .map(({ source, documents }) => ({
      path: source.name.slice(snapshot.baseFolder?.prefix.length),
      header: source.text,
      documents: documents.map(({ value }) => value),
    }));
  return {
    target: snapshot.target,
    files: files.map(({ path, text }) => ({ path, text })),
    merged: cluster.kind === "project" ? cluster.main.text : undefined,
    trees,
    overlaid: overlaid && [...overlaid],
    deployment: resolved.deployment,
  };
}

/** Returns the YAML of a revision as a snapshot has it. `prefix` is the output folder as messages show it. */
export function restoreTrees({ trees }: RevisionFiles, prefix = ""): readonly YamlFile[] {
  return trees.map(({ path, header, documents }) =>
    fileOf({ name: prefix + path, text: header }, documents),
  );
}

/** Returns whether the two were built into the same generated files, and patched in the same way. */
export function haveSameFiles(first: RevisionFiles, second: RevisionFiles | undefined): boolean {
  const isPatchedAlike =
    !first.overlaid || !second?.overlaid || isSame(first.overlaid, second.overlaid);
  return isPatchedAlike && JSON.stringify(first.files) === JSON.stringify(second?.files);
}

export function packArchive(files: Archive): string {
  return compress(JSON.stringify(files));
}

/** A damaged archive counts as an empty one. The plan then says that there is nothing to revert to. */
export function unpackArchive(packed: string | undefined): Archive {
  const text = packed && decompress(packed);
  return (text && archive.safeParse(parsed(text)).data) || {};
}
