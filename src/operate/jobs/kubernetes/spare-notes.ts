/** Reads and writes the YAML in the annotations of spare PVCs and snapshots. */

import { type Fields, fieldsOf, listOf } from "../../../base/fields.ts";
import { loadYaml } from "../../../view/yaml.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { Failure } from "../../cluster/tools.ts";
import type { PodSettings } from "./pods.ts";

type Texts = Readonly<Record<string, string>>;

/** What a PVC that is created anew takes from the old one. */
export interface ClaimMetadata {
  readonly labels: Texts;
  readonly annotations: Texts;
}

/** Returns the YAML in an annotation, without its empty fields. Throws if it is missing or damaged. */
export function parseNote({ kind, metadata }: KubeObject, key: string): Fields {
  const text = metadata.annotations?.[key];
  const value = text && loadYaml({ name: key, text }).value?.documents[0]?.value;
  if (!value || typeof value !== "object")
    throw new Failure(`the annotation ${key} of ${kind} ${metadata.name} is missing or damaged`);
  return JSON.parse(JSON.stringify(value, (_, inner) => inner ?? undefined));
}

export function parsePodSettings(spare: KubeObject): PodSettings {
  const { containers, ...spec } = parseNote(spare, "milvusc/pod");
  const { securityContext, image } = fieldsOf(listOf(containers)[0]);
  return {
    spec,
    securityContext: securityContext ? fieldsOf(securityContext) : undefined,
    image: String(image),
  };
}

/** Returns the start of a pod's spec. */
export function printPodSettings({ spec, securityContext, image }: PodSettings): string {
  return [
    ...Object.entries(spec).map(([field, value]) => `${field}: ${JSON.stringify(value)}`),
    "containers:",
    `- securityContext: ${JSON.stringify(securityContext ?? {})}`,
    `  image: ${image}`,
  ].join("\n");
}

/** Returns the labels and annotations of a PVC, which Helm, Flux and Argo CD need. Not those about its volume. */
export function readClaimMetadata({ metadata }: KubeObject): ClaimMetadata {
  const ofVolume = /^(?:pv|volume|volume\.beta|kubectl)\.kubernetes\.io\/|^milvusc\/run$/;
  const select = (texts: Texts = {}): Texts =>
    Object.fromEntries(Object.entries(texts).filter(([key]) => !ofVolume.test(key)));
  return { labels: select(metadata.labels), annotations: select(metadata.annotations) };
}

/** Returns the lines that follow `metadata:` in a manifest. */
export function printClaimMetadata({ labels, annotations }: ClaimMetadata): string {
  return `  labels: ${JSON.stringify(labels)}\n  annotations: ${JSON.stringify(annotations)}`;
}

export function parseClaimMetadata(spare: KubeObject): ClaimMetadata {
  const { labels, annotations } = parseNote(spare, "milvusc/metadata");
  return { labels: fieldsOf(labels) as Texts, annotations: fieldsOf(annotations) as Texts };
}
