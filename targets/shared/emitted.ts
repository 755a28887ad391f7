/** Emitted files as plain data, and the images that they name. */

import { plain } from "../../src/compiler/artifact.ts";
import type { Target } from "../../src/compiler/target.ts";
import type { Resolved } from "../../src/ir/origins.ts";

/** All files of one cluster for one target. */
export interface Emitted {
  /** The comment lines at the top of the files, and the steps beside them. */
  readonly header: readonly string[];
  readonly documents: readonly unknown[];
}

/** Generates a deployment's files as data, without printing them. */
export function emittedFor(resolved: Resolved, target: Target): Emitted {
  const artifacts = target.emit(resolved, target.formToRead?.(resolved));
  return {
    header: artifacts.flatMap((one) => [...one.header, ...(("steps" in one && one.steps) || [])]),
    documents: artifacts.flatMap((one) => (one.kind === "yaml" ? one.documents.map(plain) : [])),
  };
}

/** The images of all containers that the emitted files start, including those that only a Helm chart names. */
export function imagesOf(resolved: Resolved, target: Target): ReadonlySet<string> {
  const { documents } = emittedFor(resolved, target);
  return new Set([...imagesIn(documents), ...imagesIn(target.chartImages?.(resolved) ?? [])]);
}

/** Maps with free-form keys. An `image` key inside them is not a container image. */
const freeKeys = new Set(
  "annotations config configData environment labels nodeSelector podAnnotations".split(" "),
);

function imagesIn(value: unknown): readonly string[] {
  if (typeof value !== "object" || value === null) return [];
  const { image, registry, repository, tag } = value as Readonly<Record<string, unknown>>;
  // Helm values split an image into `registry`, `repository` and `tag`.
  if (typeof repository === "string" && tag !== undefined)
    return [`${registry === undefined ? "" : `${registry}/`}${repository}:${tag}`];
  const inner = Object.entries(value).flatMap(([key, one]) =>
    freeKeys.has(key) ? [] : imagesIn(one),
  );
  return typeof image === "string" ? [image, ...inner] : inner;
}
