/** Reads the objects that milvusc's values on standard output carry: see targets/helm/carried.ts. */

import { ownerKey } from "../../../ir/owner-mark.ts";
import {
  get,
  itemsAt,
  listNode,
  mapNode,
  textAt,
  type YamlFile,
  type YamlNode,
} from "../../node.ts";

/** Returns the file with each carried object as a document of its own. */
export function withCarriedObjects(file: YamlFile): YamlFile {
  const [values, ...others] = file.documents;
  const items =
    others.length > 0 ? [] : itemsAt(get(values, "milvus") ?? values, "etcd", "extraDeploy");
  const objects = items.flatMap((item) => {
    const mark = textAt(item, "metadata", "annotations", ownerKey) ?? "";
    const [, release, namespace] = /^helm\/([^:]+):\w+\/([^/]+)\//.exec(mark) ?? [];
    return release && namespace ? rendered(item, release, namespace) : [];
  });
  return objects.length === 0 ? file : { ...file, documents: [...file.documents, ...objects] };
}

function rendered(node: YamlNode, release: string, namespace: string): YamlNode {
  const { value, fields, items, at, keyAt } = node;
  const render = (inner: YamlNode): YamlNode => rendered(inner, release, namespace);
  if (items) return listNode(items.map(render), at, keyAt);
  if (fields)
    return mapNode(
      [...fields].map(([key, inner]) => [key, render(inner)]),
      at,
      keyAt,
    );
  if (typeof value !== "string") return node;

  if (value === "{{.Release.Name}}") return { ...node, value: release };
  if (value === "{{.Release.Namespace}}") return { ...node, value: namespace };
  return { ...node, value: value.replaceAll("{{`{{`}}", "{{") };
}
