/** What an object of Flux or Argo CD says about the cluster to which it deploys, and about deleting. */
import { flagAt, get, itemsAt, textAt, type YamlNode } from "../node.ts";

/** A HelmRelease or Kustomization of Flux, or an Application or ApplicationSet of Argo CD. */
export interface ToolObject {
  readonly node: YamlNode;
  /** Under Argo CD: the source that has Milvus. By default, the first one that has a `path`. */
  readonly source?: YamlNode | undefined;
}

export function kindOf({ node }: ToolObject): string {
  return textAt(node, "kind") ?? "";
}

export function isArgo(object: ToolObject): boolean {
  return kindOf(object).startsWith("Application");
}

export function isToolObject(node: YamlNode): boolean {
  const group = textAt(node, "apiVersion") ?? "";
  const kind = textAt(node, "kind") ?? "";
  if (group.startsWith("argoproj.io/")) return /^Application(?:Set)?$/.test(kind);
  return group.includes(".toolkit.fluxcd.io/") && /^(?:HelmRelease|Kustomization)$/.test(kind);
}

/** The object itself, or the template of an ApplicationSet. */
export function bodyOf(object: ToolObject): YamlNode | undefined {
  return kindOf(object) === "ApplicationSet" ? get(object.node, "spec", "template") : object.node;
}

/** Argo CD has two names for the cluster in which it runs. */
export function serverOf(object: ToolObject): string {
  const spec = get(bodyOf(object), "spec");
  const own = "https://kubernetes.default.svc";
  if (isArgo(object)) {
    const name = textAt(spec, "destination", "server") ?? textAt(spec, "destination", "name");
    return name === undefined || name === "in-cluster" ? own : name.replace(/\/$/, "");
  }
  const reference = get(spec, "kubeConfig", "secretRef") ?? get(spec, "kubeConfig", "configMapRef");
  if (reference === undefined) return own;
  const names = [textAt(reference, "name"), textAt(reference, "key")].filter(Boolean);
  return `${names.join("/")} (kubeConfig)`;
}

/** The item of `syncOptions` that matches, such as `Prune=false`. */
export function syncOptionOf(object: ToolObject, pattern: RegExp): YamlNode | undefined {
  const options = itemsAt(bodyOf(object), "spec", "syncPolicy", "syncOptions");
  return options.find((option) => pattern.test(textAt(option) ?? ""));
}

export const neverPrune = /^Prune=(?:false|confirm)$/;
export const neverDelete = /^Delete=(?:false|confirm)$/;

/** The setting with which the tool, by itself, deletes the objects that leave the files. */
export function pruningOf(object: ToolObject): YamlNode | undefined {
  const spec = get(bodyOf(object), "spec");
  const holder = isArgo(object) ? get(spec, "syncPolicy", "automated") : spec;
  const isOff = flagAt(holder, "enabled") === false || syncOptionOf(object, neverPrune);
  return flagAt(holder, "prune") && !isOff ? get(holder, "prune") : undefined;
}

/** The setting with which the deletion of an Application also deletes what it has deployed. */
export function cascadeOf(object: ToolObject): YamlNode | undefined {
  if (syncOptionOf(object, neverDelete)) return undefined;
  const finalizer = itemsAt(bodyOf(object), "metadata", "finalizers").find((one) =>
    textAt(one)?.startsWith("resources-finalizer.argocd.argoproj.io"),
  );
  if (finalizer || kindOf(object) !== "ApplicationSet") return finalizer;
  // An ApplicationSet gives the finalizer to its Applications.
  const isPreserved = flagAt(object.node, "spec", "syncPolicy", "preserveResourcesOnDeletion");
  return isPreserved ? undefined : get(object.node, "kind");
}
