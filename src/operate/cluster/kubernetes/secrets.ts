/** Reads what pods take from Secrets and ConfigMaps, so that it can be hidden in their logs. */

import { fieldsOf, listOf } from "../../../base/fields.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { kinds } from "./kinds.ts";
import type { Namespace } from "./namespace.ts";
import type { KubeObject } from "./objects.ts";

export interface PodSecrets {
  /** The values of the Secrets from which the pods take variables. */
  readonly values: readonly string[];
  /** The configuration files of Milvus as they are installed, with whatever a passwords file has added. */
  readonly files: readonly SourceFile[];
  /** The resources that the user may not read, such as `secrets`. */
  readonly forbidden: readonly string[];
}

export async function readPodSecrets(
  namespace: Namespace,
  pods: readonly KubeObject[],
): Promise<PodSecrets> {
  const secretNames = pods
    .map((pod) => kinds.pod.parse(pod).spec)
    .flatMap((spec) => [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])])
    .flatMap(({ env = [], envFrom = [] }) => [
      ...env.flatMap(({ valueFrom }) => valueFrom?.secretKeyRef?.name ?? []),
      ...envFrom.flatMap(({ secretRef }) => secretRef?.name ?? []),
    ]);
  const configMapNames = pods
    .flatMap(({ spec }) => listOf(fieldsOf(spec).volumes))
    .map((volume) => fieldsOf(fieldsOf(volume).configMap).name)
    .filter((name) => typeof name === "string");

  const { objects, forbidden } = await namespace.tryFind([
    ...objectsNamed("ConfigMap", configMapNames),
    ...objectsNamed("Secret", secretNames),
  ]);
  const entriesOf = (wanted: string): readonly (readonly [string, string])[] =>
    objects.filter(({ kind }) => kind === wanted).flatMap(({ data }) => Object.entries(data ?? {}));

  return {
    values: entriesOf("Secret").map(([, encoded]) => decode(encoded).trim()),
    files: entriesOf("ConfigMap").flatMap(([name, text]) =>
      name === "user.yaml" || name === "default.yaml" ? { name, text } : [],
    ),
    forbidden,
  };
}

function objectsNamed(kind: string, names: readonly string[]): readonly KubeObject[] {
  return [...new Set(names)].map((name) => ({ apiVersion: "v1", kind, metadata: { name } }));
}

function decode(base64: string): string {
  return new TextDecoder().decode(Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0)));
}
