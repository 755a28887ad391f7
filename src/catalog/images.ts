/** Looks up the default image of a product, and parses image tags. */

import { dockerHub, splitRegistry } from "../ir/registry.ts";
import table from "./images.json" with { type: "json" };
import { findLine, isAtLeast } from "./version.ts";

type Pins = Readonly<Record<string, { readonly image: string; readonly source: string }>>;

const images: Readonly<Record<string, Pins>> = table.images;

/** Products and tools in images.json. Milvus images are handled by `milvusImage`. */
export type ImageName = keyof typeof table.images;

/** The registries of all default images. */
export const upstreams: readonly string[] = [
  ...new Set(
    [...Object.values(images).flatMap((pins) => Object.values(pins)), table.milvus].map(
      ({ image }) => splitRegistry(image)[0] ?? dockerHub,
    ),
  ),
].sort();

/** The default image for a Milvus line. Throws for a line without one, which `Product.supports` should exclude. */
export function imageOf(name: ImageName, line: string): string {
  const pins = images[name];
  const pin = pins?.[findLine(line)?.name ?? line] ?? pins?.all;
  if (pin === undefined) throw new RangeError(`no image of ${name} for Milvus ${line}`);
  return pin.image;
}

/** Like `imageOf`, but an entry for a patch, such as `3.0.7`, wins for that version and all later ones. */
export function imageForPatch(name: ImageName, version: string): string {
  const [, pin] =
    Object.entries(images[name] ?? {}).findLast(
      ([first]) => /^\d+\.\d+\.\d+$/.test(first) && isAtLeast(version, first),
    ) ?? [];
  return pin?.image ?? imageOf(name, version);
}

/** Returns where the default image of a product comes from, its newest release, and what its tags have before that. */
export function findRepository(
  product: string,
): { repository: string; tagPrefix: string; release: string } | undefined {
  const pin = Object.values(images[product as ImageName] ?? {}).at(-1);
  const [repository, tag] = pin?.image.split(":") ?? [];
  if (!repository || !tag) return undefined;

  const tagPrefix = tag.startsWith("v") ? "v" : "";
  return { repository, tagPrefix, release: tag.slice(tagPrefix.length) };
}

/**
 * Returns the usual image of a product in another release. Undefined unless the release has the form of the default's,
 * perhaps with a suffix: `3.5` is no tag of etcd, and `latest` moves.
 */
export function imageOfRelease(product: string, written: string): string | undefined {
  const usual = findRepository(product);
  if (usual === undefined) return undefined;

  const release = written.replace(/^v(?=\d)/, "");
  const formOf = (text: string): string => text.replace(/\d+/g, "0");
  return formOf(release).startsWith(formOf(usual.release))
    ? `${usual.repository}:${usual.tagPrefix}${release}`
    : undefined;
}

/** Whether this is the default image of a product or tool, for any Milvus line. */
export function isDefaultImage(image: string): boolean {
  return Object.values(images).some((pins) =>
    Object.values(pins).some((pin) => pin.image === image),
  );
}

/** Returns whether this is a default image, from its own registry or from a mirror. */
export function isCopyOfDefault(image: string): boolean {
  return Object.values(images).some((pins) =>
    Object.values(pins).some((pin) => `/${image}`.endsWith(`/${splitRegistry(pin.image)[1]}`)),
  );
}

export function milvusImage(version: string, hasGpu: boolean): string {
  return `${table.milvus.image}:v${version}${hasGpu ? "-gpu" : ""}`;
}

/** Whether an image of Milvus has one of the two tags that exist for each release. */
export function isPlainRelease(image: string, version: string): boolean {
  return [version, `${version}-gpu`].includes(releaseOf(image));
}

/** The tag of an image without a leading `v`; empty if it has none. */
export function releaseOf(image: string): string {
  const [name = ""] = image.split("@");
  const tag = /:([^:/]+)$/.exec(name)?.[1] ?? "";
  return tag.replace(/^v(?=\d)/, "");
}

/**
 * Compares releases number by number, so `2.10` is newer than `2.9`. This also works for the dates in MinIO tags. A tag
 * without numbers counts as the newest.
 */
export function isReleaseAtLeast(release: string, oldest: string): boolean {
  const numbers = numbersOf(release);
  if (numbers.length === 0) return true;
  for (const [index, wanted] of numbersOf(oldest).entries()) {
    const found = numbers[index] ?? 0;
    if (found !== wanted) return found > wanted;
  }
  return true;
}

function numbersOf(release: string): number[] {
  return (release.match(/\d+/g) ?? []).map(Number);
}
