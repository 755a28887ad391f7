/**
 * Collects the landmarks of a repository: files that may take part in deploying Milvus, such as kustomizations and
 * charts. The search reads all files anyway, and sorts these by kind, so that ../inputs need not search again.
 */

import type { Files } from "../../../base/host/host.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { chartOfMilvus, hasNestedResource } from "../../../view/find/signs.ts";
import type { ListedFolder } from "../files/walk.ts";

export interface Landmarks {
  readonly kustomizations: SourceFile[];
  /** Objects of Argo CD and Flux, and helmfiles. */
  readonly installers: SourceFile[];
  readonly charts: SourceFile[];
  /** Compose files and objects that may run a store. */
  readonly stores: SourceFile[];
  readonly terraform: SourceFile[];
  /** The templates and Terraform files that mention Milvus. milvusc cannot evaluate them. */
  readonly templates: SourceFile[];
  /** Files with ConfigMaps, Secrets, PVCs and Namespaces. There can be thousands, so only their names are kept. */
  readonly objects: { readonly name: string; readonly names: string }[];
  /** The files that milvusc has generated. */
  readonly emitted: SourceFile[];
}

export function noLandmarks(): Landmarks {
  return {
    kustomizations: [],
    installers: [],
    charts: [],
    stores: [],
    terraform: [],
    templates: [],
    objects: [],
    emitted: [],
  };
}

/** Whether the files may have a deployment that only a tool can evaluate, or an overlay around one. */
export function needsTools({ kustomizations, installers, charts, templates }: Landmarks): boolean {
  return (
    [kustomizations, charts, templates].some(({ length }) => length > 0) ||
    installers.some(({ text }) => text.includes("ApplicationSet"))
  );
}

const installer = /\bkind["']?: *["']?(?:Application|Kustomization|HelmRelease)|^releases:/m;
const namedObject = /^kind: *["']?(?:ConfigMap|\w*Secret|Certificate|PersistentVolume|Namespace)/m;
const store = /etcd|minio|pulsar|kafka|s3|silo|seaweed|rustfs|garage|ceph/;

export function addLandmark(landmarks: Landmarks, source: SourceFile): void {
  const { name, text } = source;
  if (text.includes("milvusc:hash")) landmarks.emitted.push(source);
  if (/(?:^|[\\/])(?:kustomization\.ya?ml|Kustomization)$/.test(name))
    landmarks.kustomizations.push(source);
  else if (/(?:^|[\\/])Chart\.yaml$/.test(name)) landmarks.charts.push(source);
  else if (/\.tf(?:vars(?:\.json)?)?$/.test(name)) landmarks.terraform.push(source);
  else if (installer.test(text)) landmarks.installers.push(source);
  if (namedObject.test(text)) {
    const names = Array.from(
      text.matchAll(/\b(?:name|secretName): *["']?([\w.-]+)/g),
      (match) => match[1],
    );
    // The empty item makes `join` copy even a single name. A substring would keep the whole text in memory.
    landmarks.objects.push({ name, names: ["", ...names].join(" ") });
  }
  const isYaml = /\.ya?ml$/i.test(name);
  if (isYaml && store.test(text)) landmarks.stores.push(source);
  // YAML with `{{` that names Milvus' chart counts as a template, because the search skips it if it is invalid.
  const isTemplate = isYaml
    ? (text.includes("{{") && chartOfMilvus.test(text)) ||
      (text.includes("milvus.io/") && hasNestedResource(text))
    : /milvus/i.test(text) && !name.includes(".tfvars");
  if (isTemplate) landmarks.templates.push(source);
}

export function addLandmarksIn(
  landmarks: Landmarks,
  host: Files,
  folders: readonly ListedFolder[],
): void {
  for (const { files, isLeftOut } of folders)
    for (const name of files) {
      const reading = host.read(name);
      if (reading.kind !== "text" || (/milvus/i.test(reading.text) && isLeftOut(name))) continue;
      addLandmark(landmarks, { name, text: reading.text });
    }
}
