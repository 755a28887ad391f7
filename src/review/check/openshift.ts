/** Recognizes a repository for OpenShift, which assigns the user and the group that its pods do not name. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../base/text/source.ts";

const objectOfOpenShift =
  /^apiVersion: *["']?[\w.]+\.openshift\.io\/|^ {2}namespace: *["']?openshift-/m;

/** Such a folder or file is one of several variants, as `overlays/openshift` beside `overlays/eks`. */
const variantForOpenShift = /(?:^|[\\/])(?:openshift|ocp|okd|rosa)(?:[\\/]|\.ya?ml$)/i;
const otherPlatform = /\b(?:eks|gke|aks|k3s|kind|minikube|rancher)\b/i;

/** Returns whether a file shows that the deployments around it run on OpenShift. Many charts have an optional Route. */
export function showsOpenShift({ name, text }: SourceFile): boolean {
  if (!text.includes("openshift") || /\{\{-? *if\b/.test(text)) return false;
  return objectOfOpenShift.test(text) && !variantForOpenShift.test(name);
}

/** Returns the findings that hold in such a repository. Apply `allow` first, or it would count as unused. */
export function selectForOpenShift(findings: readonly Diagnostic[]): readonly Diagnostic[] {
  return findings.filter(
    ({ isSolvedByOpenShift, primary }) =>
      !isSolvedByOpenShift || otherPlatform.test(primary.source.name),
  );
}
