/** The Kubernetes objects behind a view, for what a `Workload` has no field for. */

import { uniqueBy } from "../../base/text/lists.ts";
import { once } from "../../base/text/once.ts";
import { objectsIn, ofKind } from "../../view/kubernetes/objects.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../view/node.ts";
import type { View, Workload } from "../../view/view.ts";
import type { LintContext } from "./rule.ts";

/** Empty for a Compose file. */
export const objectsOf = once((view: View): readonly YamlNode[] =>
  view.target === "k8s" ? itemsAt(view.root) : objectsIn(view.files),
);

/** Hand-written manifests are read together. An installer's input may have further objects in its folder. */
export function objectsAround({
  view,
  beside,
}: Pick<LintContext, "view" | "beside">): readonly YamlNode[] {
  const all = view.target === "k8s" ? objectsOf(view) : [...objectsOf(view), ...beside];
  // The objects of a file that is generated in memory all have the same position.
  return uniqueBy(all, (object) =>
    [object.at.source.name, object.at.start, textAt(object, "kind"), nameOf(object)].join(" "),
  );
}

export function nameOf(object: YamlNode | undefined): string {
  return textAt(object, "metadata", "name") ?? "";
}

export function objectNamed(view: View, kind: string, name: string): YamlNode | undefined {
  return ofKind(objectsOf(view), kind).find((one) => nameOf(one) === name);
}

/** The pod's template. Undefined unless the workload is a hand-written object. */
export function templateOf({ node, isInstalled }: Workload): YamlNode | undefined {
  if (isInstalled || textAt(node, "apiVersion") === undefined) return undefined;
  return get(node, "spec", "template") ?? node;
}

export function podOf(workload: Workload): YamlNode | undefined {
  return get(templateOf(workload), "spec");
}

export function containerOf(workload: Workload): YamlNode | undefined {
  const all = itemsAt(podOf(workload), "containers");
  return all.find((one) => get(one, "image")?.at === workload.image?.at) ?? all[0];
}

/** Whether the labels have every pair of the selector. */
export function hasLabels(template: YamlNode | undefined, selector: YamlNode | undefined): boolean {
  const labels = get(template, "metadata", "labels");
  return entriesAt(selector).every(([key, node]) => textAt(labels, key) === textAt(node));
}

/** The namespaces of two objects, if both name one and they differ. */
export function otherNamespace(
  own: YamlNode | undefined,
  other: YamlNode | undefined,
): string | undefined {
  const [ours, theirs] = [own, other].map((one) => textAt(one, "metadata", "namespace"));
  return ours !== undefined && theirs !== ours ? theirs : undefined;
}

/** The Services in the files that lead to a workload. */
export function servicesOf(view: View, workload: Workload): readonly YamlNode[] {
  const template = templateOf(workload);
  return ofKind(template ? objectsOf(view) : [], "Service").filter((service) => {
    const selector = get(service, "spec", "selector");
    return (
      selector !== undefined &&
      hasLabels(template, selector) &&
      !otherNamespace(workload.node, service)
    );
  });
}

/** The number that a `targetPort` or a probe's `port` stands for. NaN if the container has no port of this name. */
export function portNumber(container: YamlNode | undefined, text: string | undefined): number {
  const named = itemsAt(container, "ports").find((one) => textAt(one, "name") === text);
  return Number(textAt(named, "containerPort") ?? text);
}

/** A patch of Kustomize has only the fields that it changes. */
export function isWhole(object: YamlNode | undefined): boolean {
  return textAt(object, "kind") === "Pod" || get(object, "spec", "selector") !== undefined;
}

/** A field of the container's `securityContext`, or else of the pod's. */
export function securityOf(workload: Workload, key: string): YamlNode | undefined {
  return (
    get(containerOf(workload), "securityContext", key) ??
    get(podOf(workload), "securityContext", key)
  );
}

export function runAsUser(workload: Workload): number | undefined {
  const text = textAt(securityOf(workload, "runAsUser"));
  return text === undefined ? undefined : Number(text);
}
