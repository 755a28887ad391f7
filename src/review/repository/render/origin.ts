/** Leads a place in Kustomize's output back to the manifest or the patch that it comes from. */

import { once } from "../../../base/text/once.ts";
import type { SourceFile, Span } from "../../../base/text/source.ts";
import { objectsIn } from "../../../view/kubernetes/objects.ts";
import { entriesAt, textAt, type YamlNode } from "../../../view/node.ts";
import { loadYaml } from "../../../view/yaml.ts";

const readObjects = once((output: SourceFile) => objectsIn([loadYaml(output).value ?? []].flat()));

/** Returns the same field with the same value in one of `manifests`. Undefined if Kustomize has computed the value. */
export function findInManifests(span: Span, manifests: readonly YamlNode[]): Span | undefined {
  for (const object of readObjects(span.source)) {
    const field = listFields(object).findLast(({ node }) =>
      [node.at, node.keyAt].some((at) => at?.start === span.start),
    );
    if (field === undefined) continue;
    // A finding at the name is about the whole object, from which an overlay may have removed something.
    if (field.path === "/metadata/name") return undefined;

    const { path, node: rendered } = field;
    const isScalar = rendered.fields === undefined && rendered.items === undefined;
    const written = findVersions(object, manifests)
      .flatMap((manifest) => listFields(manifest).filter((other) => other.path === path))
      .find(({ node }) => !isScalar || textAt(node) === textAt(rendered))?.node;
    return rendered.keyAt?.start === span.start ? written?.keyAt : written?.at;
  }
  return undefined;
}

/** The manifest of an object and its patches. A kustomization can add a prefix and a suffix to their name. */
function findVersions(object: YamlNode, manifests: readonly YamlNode[]): readonly YamlNode[] {
  const candidates = manifests.flatMap((manifest) => {
    const name = textAt(manifest, "metadata", "name");
    const isSameKind = textAt(manifest, "kind") === textAt(object, "kind");
    return name && isSameKind && textAt(object, "metadata", "name")?.includes(name)
      ? { manifest, name }
      : [];
  });

  const longest = Math.max(...candidates.map(({ name }) => name.length));
  return candidates.filter(({ name }) => name.length === longest).map(({ manifest }) => manifest);
}

interface Field {
  /** The items of a list go by their name, because a patch changes their positions. */
  readonly path: string;
  readonly node: YamlNode;
}

function listFields(node: YamlNode, path = ""): readonly Field[] {
  const children =
    node.items?.map((item, index) => [textAt(item, "name") ?? index, item] as const) ??
    entriesAt(node);
  return [
    { path, node },
    ...children.flatMap(([key, child]) => listFields(child, `${path}/${key}`)),
  ];
}
