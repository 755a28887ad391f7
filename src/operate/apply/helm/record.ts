/**
 * Edits the manifest that Helm has recorded for a revision, as `kubectl apply set-last-applied` does for kubectl. Helm
 * decides from that record which fields and objects to delete, and has no command that changes it.
 */
import * as z from "zod/mini";
import { parseManifest } from "../../running/helm/release.ts";
import { findSame, type KubeObject } from "../../running/kubernetes/objects.ts";
import { commandText, Failure, parseOutput } from "../../running/tools.ts";
import type { Step } from "../installer.ts";
import type { Namespace } from "../kubernetes/namespace.ts";
import { referTo } from "../kubernetes/removal.ts";

const storedRelease = z.looseObject({ manifest: z.string() });

/** Returns the name of the Secret that holds a revision. */
export function nameRecord({ instance }: Namespace, revision: number): string {
  return `sh.helm.release.v1.${instance}.v${revision}`;
}

/** Returns a step that records `objects` in place of their namesakes, if there are any. `what` says how they differ. */
export function recordSteps(
  namespace: Namespace,
  revision: number,
  objects: readonly KubeObject[],
  what: string,
): readonly Step[] {
  if (objects.length === 0) return [];

  const name = nameRecord(namespace, revision);
  const command = namespace.kubectl("replace", "-f", "-");
  const run = async (): Promise<void> => {
    const [secret] = await namespace.find([
      { apiVersion: "v1", kind: "Secret", metadata: { name } },
    ]);
    const encoded = secret?.data?.release;
    if (encoded === undefined)
      throw new Failure(`Helm's record, the Secret ${name}, is missing`, [
        "This change cannot be made for a release that HELM_DRIVER stores elsewhere.",
      ]);

    const release = parseOutput(
      storedRelease,
      namespace.kubectl("get", "secret", name),
      await decode(encoded),
    );
    const edited = { ...release, manifest: replaceDocuments(release.manifest, objects) };
    const data = { ...secret?.data, release: await encode(JSON.stringify(edited)) };
    // The Secret keeps its resourceVersion, so the server refuses if another helm has been faster.
    await namespace.tools.change(command, { input: JSON.stringify({ ...secret, data }) });
  };
  return [
    {
      text: `${commandText(command)}  # Helm's record of ${objects.map(referTo).join(", ")}, ${what}`,
      run,
    },
  ];
}

/** Returns the manifest with `objects` in place of their namesakes. All other documents keep their text. */
export function replaceDocuments(manifest: string, objects: readonly KubeObject[]): string {
  const documents = manifest.split(/^(?=---$)/m).map((text) => {
    const [recorded, another] = parseManifest(text);
    const replacement = recorded && another === undefined && findSame(objects, recorded);
    return replacement ? `---\n# Edited by milvusc\n${JSON.stringify(replacement)}\n` : text;
  });
  return documents.join("");
}

/** Helm stores gzip in Base64 (pkg/storage/driver/util.go), and a Secret encodes that once more. */
function decode(encoded: string): Promise<string> {
  const bytes = Uint8Array.from(atob(atob(encoded)), (character) => character.charCodeAt(0));
  return new Response(
    new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")),
  ).text();
}

async function encode(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream("gzip"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  return btoa(btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")));
}
