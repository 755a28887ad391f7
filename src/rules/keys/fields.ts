/** Walks the parts of a view for which the catalog lists the fields. */
import {
  composeFields,
  type Fields,
  objectFields,
  podFields,
  resourceFields,
  valuesFields,
} from "../../catalog/fields.ts";
import { get, textAt, type YamlNode } from "../../read/node.ts";
import type { View } from "../../read/view.ts";
import { objectsOf, podOf, servicesOf } from "../pods.ts";
import type { Viewed } from "../yaml.ts";

export interface Part {
  /** The program that reads this part, as messages name it. */
  readonly tool: string;
  readonly node: YamlNode | undefined;
  readonly fields: Fields;
}

export function partsOf({ view }: Viewed): readonly Part[] {
  const { target, root } = view;
  if (target === "compose") return [{ tool: "Compose", node: root, fields: composeFields }];
  if (target === "helm") return [{ tool: "the chart", node: root, fields: valuesFields }];
  if (target === "operator") {
    const isCurrent =
      textAt(root, "apiVersion") === "milvus.io/v1beta1" && textAt(root, "kind") === "Milvus";
    return isCurrent
      ? [{ tool: "the operator", node: get(root, "spec"), fields: resourceFields }]
      : [];
  }
  const tool = "Kubernetes";
  return [
    ...view.workloads.map((one) => ({ tool, node: podOf(one), fields: podFields })),
    ...ownObjects(view).flatMap((object) => {
      const fields = objectFields[textAt(object, "kind") ?? ""];
      return fields?.names ? { tool, node: get(object, "spec"), fields } : [];
    }),
  ];
}

/** The workloads of the cluster, with their Services and claims. */
export function ownObjects(view: View): readonly YamlNode[] {
  const claims = view.workloads.flatMap(({ mounts }) => mounts.map(({ source }) => source.text));
  const own = new Set(view.workloads.flatMap((one) => [one.node, ...servicesOf(view, one)]));
  const names = view.workloads.map(({ node }) => textAt(node, "metadata", "name"));
  return objectsOf(view).filter((object) => {
    const [kind, name = ""] = [textAt(object, "kind"), textAt(object, "metadata", "name")];
    return (
      own.has(object) ||
      (kind === "PersistentVolumeClaim" && claims.includes(name)) ||
      (kind === "Service" && names.includes(name))
    );
  });
}

/** The nodes at a path such as `services.*.ports.*` or `components.proxy|standalone`, each with its last key. */
export function nodesAt(
  node: YamlNode | undefined,
  path: string,
): readonly (readonly [key: string, node: YamlNode])[] {
  let found = node ? [["", node] as readonly [string, YamlNode]] : [];
  for (const step of path === "" ? [] : path.split("."))
    found = found.flatMap(([key, { fields = [], items = [] }]) => [
      ...[...fields].filter(([name]) => step === "*" || step.split("|").includes(name)),
      ...(step === "*" ? items.map((item) => [key, item] as const) : []),
    ]);
  return found.filter(([, { value }]) => value !== null);
}

export function wordsIn(text: string): readonly string[] {
  return text.split(/\s+/);
}
