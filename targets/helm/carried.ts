/**
 * Standard output has only the values, so they carry our own objects. The chart has no key for that, but its etcd chart
 * installs whatever is in `extraDeploy`.
 */

import { noted, plain, type Yaml } from "../../src/compiler/artifact.ts";
import { valueAt } from "../../src/ir/value-keys.ts";
import { asText } from "../shared/charts/entries.ts";
import { type Installation, slotsOf } from "../shared/charts/installation.ts";
import type { KubernetesObject } from "../shared/kubernetes/objects.ts";
import { ownValuesIn } from "../shared/own-values/merge.ts";
import { metadataSection } from "./names.ts";

export function canCarry(layout: Installation): boolean {
  const isOverridden = valueAt(ownValuesIn(layout).values, [metadataSection, "enabled"]) === false;
  return slotsOf(layout, "metadata").length > 0 && !isOverridden;
}

/** Returns the sections with the objects in that of etcd, which moves to the end because of its length. */
export function withObjects(
  sections: ReadonlyMap<string, Yaml>,
  objects: readonly KubernetesObject[],
  layout: Installation,
): ReadonlyMap<string, Yaml> {
  const etcd = plain(sections.get(metadataSection)) as
    | { readonly extraDeploy?: readonly Yaml[] }
    | undefined;
  const all = [...(etcd?.extraDeploy ?? []), ...objects.map((one) => asTemplate(one, layout))];
  const before =
    "These objects are for the whole cluster. Only the etcd chart can install extra objects.";

  const others = [...sections].filter(([key]) => key !== metadataSection);
  return new Map([...others, [metadataSection, { ...etcd, extraDeploy: noted(all, { before }) }]]);
}

/** The labels by which the charts tell their releases apart. */
const releaseLabels = ["app.kubernetes.io/instance", "release"];

/**
 * The chart runs each object as a template. The release name and the namespace follow the installation, because a
 * policy that selects no pod protects nothing. All other text stays text.
 */
function asTemplate(object: KubernetesObject, { name, namespace }: Installation): Yaml {
  return JSON.parse(JSON.stringify(plain(object)), (key, value) => {
    if (key === "namespace" && value === namespace) return "{{.Release.Namespace}}";
    if (releaseLabels.includes(key) && value === name) return "{{.Release.Name}}";
    return typeof value === "string" ? asText(value) : value;
  });
}

/** After a switch to a folder, Helm would delete the start script that kubectl has just applied. */
export function keptByHelm(object: KubernetesObject): KubernetesObject {
  const { metadata } = object;
  const annotations = { ...(metadata.annotations as object), "helm.sh/resource-policy": "keep" };
  return { ...object, metadata: { ...metadata, annotations } };
}
