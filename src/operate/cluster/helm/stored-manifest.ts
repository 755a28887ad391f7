/** Reads a release from Helm's Secrets. The operator installs its stores with Helm, but its users need no `helm`. */
import * as z from "zod/mini";
import type { KubeObject } from "../kubernetes/objects.ts";
import { parsed } from "../output.ts";
import { parseManifest } from "./release.ts";

const storedRelease = z.object({ manifest: z.string() });

/** Returns the objects of the latest revision among the Secrets of one release, or undefined if none can be read. */
export async function parseStoredManifest(
  secrets: readonly KubeObject[],
): Promise<readonly KubeObject[] | undefined> {
  const readRevision = ({ metadata }: KubeObject): number => Number(metadata.labels?.version);
  const latest = secrets
    .toSorted((first, second) => readRevision(first) - readRevision(second))
    .at(-1);
  if (latest?.data?.release === undefined) return undefined;

  const json = await decode(latest.data.release).then(parsed, () => undefined);
  const release = storedRelease.safeParse(json).data;
  return release && parseManifest(release.manifest);
}

/** Helm stores gzip in Base64 (pkg/storage/driver/util.go), and a Secret encodes that once more. */
async function decode(encoded: string): Promise<string> {
  const bytes = Uint8Array.from(atob(atob(encoded)), (character) => character.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return await new Response(stream).text();
}
