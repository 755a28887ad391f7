/** Finds the references to ConfigMaps, Secrets and PVCs in a Kubernetes object or in Helm values. */

import { startScriptName } from "../../../ir/start-script.ts";
import { entriesAt, get, textAt, type YamlNode } from "../../../view/node.ts";
import { keyWeight } from "../../changes/harmless.ts";
import type { Weigh } from "./input.ts";

export interface ObjectReference {
  readonly name: string;
  /** Set if only this key of the object is used. */
  readonly key?: string | undefined;
  /** The environment variable, or the key of the Helm values, that gets the referenced value. */
  readonly target?: readonly string[] | undefined;
  /** Says how much an edit of each key matters, if that depends on the template or chart that uses the object. */
  readonly weigh?: Weigh | undefined;
  /** Set for `envFrom`: each key becomes an environment variable of a container with this image. */
  readonly image?: string | undefined;
}

/** Matches the keys that refer to an object, by its name (`existingSecret`) or by a map with `name` (`secretRef`). */
const naming =
  /(?:secret|configmap|claim|volume)(?:name|s)?$|(?:secret|configmap)(?:key)?ref$|^chartRef$|CM$/i;

export function referencesIn(node: YamlNode): readonly ObjectReference[] {
  // The start script of milvusc follows from the values, and decides nothing about where the data is.
  return referencesBelow(node, [], undefined).filter(
    ({ name }) => !name.endsWith(`-${startScriptName}`),
  );
}

function referencesBelow(
  node: YamlNode,
  path: readonly string[],
  outerImage: string | undefined,
): readonly ObjectReference[] {
  // A certificate of an Ingress or a pull secret says nothing about data.
  if (
    path.length > 0 &&
    keyWeight(path.slice(-1)) === "harmless" &&
    !node.items?.length &&
    node.fields
  )
    return [];
  const image = textAt(node, "image") ?? outerImage;
  const variable = get(node, "valueFrom") && textAt(node, "name");
  const own = entriesAt(node).flatMap(([key, one]) => {
    if (key === "valuesFrom") return (one.items ?? []).flatMap(valuesReference);
    const inner = referencesBelow(one, [...path, key], image);
    if (!naming.test(key) || /^volumes$|pullsecrets$/i.test(key)) return inner;
    const named = (one.items ?? [one]).flatMap((item): ObjectReference[] => {
      const name = textAt(item) ?? textAt(item, "name");
      const isEnvironment = path.at(-1) === "envFrom";
      return name
        ? [{ name, key: textAt(item, "key"), image: isEnvironment ? image : undefined }]
        : [];
    });
    return [...named, ...inner];
  });
  const all = [...own, ...(node.items ?? []).flatMap((item) => referencesBelow(item, path, image))];
  return variable ? all.map((one) => ({ ...one, target: [variable] })) : all;
}

/** Reads an item of `valuesFrom`. Flux writes `name` in the item, while Fleet nests it, as in `secretKeyRef`. */
function valuesReference(item: YamlNode): readonly ObjectReference[] {
  const name = textAt(item, "name");
  if (name === undefined) return referencesIn(item);
  const key = textAt(item, "valuesKey") ?? "values.yaml";
  return [{ name, key, target: textAt(item, "targetPath")?.split(".") }];
}
