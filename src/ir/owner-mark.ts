/**
 * The annotation by which `apply` knows the Kubernetes objects that it may remove. It names the object itself, so a
 * copy under another name does not match. It stays out of pod templates, where it would restart the pods.
 */

export const ownerKey = "milvusc/owner";

interface Cluster {
  readonly target: string;
  readonly namespace: string;
  /** The Helm release, the operator's resource or the cluster. */
  readonly instance: string;
}

/** Returns the value of the annotation, such as `k8s/shop:Service/prod/attu`. */
export function markObject(
  kind: string,
  name: string,
  { target, instance, namespace }: Cluster,
): string {
  return `${target}/${instance}:${kind}/${namespace}/${name}`;
}

/** Returns whether two marks name the same object of the same cluster. A restore may have changed the namespace. */
export function isSameMark(first: string, second: string): boolean {
  const withoutNamespace = (mark: string): string => mark.replace(/\/[^/]*(?=\/[^/]*$)/, "");
  return withoutNamespace(first) === withoutNamespace(second);
}
