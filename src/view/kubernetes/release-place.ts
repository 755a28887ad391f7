/** The name and the namespace that Argo CD, Flux and similar tools give to a Helm release. */
import { get, textAt, type YamlNode } from "../node.ts";

export interface ReleasePlace {
  readonly release: string | undefined;
  readonly namespace: string | undefined;
  /** The namespace of the tool's own object, which counts if `namespace` is missing. */
  readonly objectNamespace?: string | undefined;
  /** The Kubernetes cluster, for a tool that serves several. */
  readonly server?: string | undefined;
}

/** `node` names the chart, and `above` leads from the document to it. */
export function releasePlaceOf(node: YamlNode, above: readonly YamlNode[]): ReleasePlace {
  const outward = [node, ...above.toReversed()];
  const nearest = (...path: readonly string[]) =>
    outward.map((level) => textAt(level, ...path)).find(Boolean);
  const own = (...keys: readonly string[]) => keys.map((key) => textAt(node, key)).find(Boolean);
  const written = textAt(node, "helm", "releaseName") ?? own("releaseName", "release_name");
  const objectName = nearest("metadata", "name");
  // Argo CD, also inside an ApplicationSet.
  if (outward.some((level) => get(level, "destination")))
    return {
      release: written ?? objectName,
      namespace: textAt(node, "helm", "namespace") ?? nearest("destination", "namespace"),
      server: nearest("destination", "server") ?? nearest("destination", "name"),
    };
  const kind = nearest("kind");
  if (kind === "HelmRelease" || kind === "HelmChart") {
    const namespace = own("targetNamespace");
    // Flux puts the target namespace before the name, and k3s does not.
    const prefix = kind === "HelmRelease" && namespace ? `${namespace}-` : "";
    return {
      release: written ?? (objectName && prefix + objectName),
      namespace,
      objectNamespace: nearest("metadata", "namespace"),
    };
  }
  // Helmfile, Kustomize, Fleet, DevSpace and Ansible.
  return {
    release: written ?? own("name"),
    namespace: own("release_namespace") ?? nearest("namespace") ?? nearest("defaultNamespace"),
  };
}
