/** Compares the files of a view with the types of the catalog. */

import { once } from "../../../base/text/once.ts";
import type { Span } from "../../../base/text/source.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import {
  apiVersions,
  composeSchema,
  type Field,
  kubernetesSchema,
  type Schema,
  valuesTypes,
} from "../../../catalog/fields.ts";
import { parseQuantity } from "../../../ir/quantity.ts";
import { isMilvusResource } from "../../../view/kubernetes/objects.ts";
import { isEmpty } from "../../../view/kubernetes/unread-keys.ts";
import { get, textAt, type YamlNode } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import { nameOf, objectsOf, servicesOf } from "../pods.ts";
import { nodesAt } from "./nodes-at.ts";

/** A whole file or object. */
export interface Part {
  /** The program that reads this part, as messages name it. */
  readonly tool: "Compose" | "Kubernetes" | "the operator" | "the chart";
  readonly schema: Schema;
  readonly node: YamlNode;
}

export interface Placed {
  readonly part: Part;
  /** Of a list item: the key of the list. */
  readonly key: string;
  readonly node: YamlNode;
  readonly parent?: Typed | undefined;
}

/** A map whose fields are known. */
export interface Typed extends Placed {
  readonly type: string;
  readonly fields: ReadonlyMap<string, Field>;
  /** It has an unknown field or a wrong type at any depth, so what it seems to lack may be there. */
  isBroken: boolean;
}

export interface Walked {
  readonly maps: Typed[];
  readonly unknown: (Placed & { readonly parent: Typed })[];
  readonly mistyped: (Placed & { readonly types: readonly string[] })[];
}

export const walked = once((view: View): Walked => {
  const found: Walked = { maps: [], unknown: [], mistyped: [] };
  const { target, root } = view;
  if (target === "compose") {
    const part: Part = { tool: "Compose", schema: composeSchema, node: root };
    walk({ part, key: "", node: root }, ["File"], found);
    // Merging hides values. A later file may leave a field empty.
    const documents = view.files.flatMap((file) => file.documents);
    for (const [index, node] of documents.length > 1 ? documents.entries() : []) {
      const own: Walked = { maps: [], unknown: [], mistyped: [] };
      walk({ part, key: "", node }, ["File"], own);
      for (const one of own.mistyped)
        if (index === 0 || one.node.value !== null) found.mistyped.push(one);
    }
  } else if (target !== "helm")
    for (const node of objectsOf(view)) {
      const key = textAt(node, "kind") ?? "";
      const tool = key === "Milvus" ? "the operator" : "Kubernetes";
      // SOPS decrypts its objects before they are applied.
      if (apiVersions.get(key) === textAt(node, "apiVersion") && !node.fields?.has("sops"))
        walk({ part: { tool, schema: kubernetesSchema, node }, key, node }, [key], found);
    }
  walkValues(view, found);
  return found;
});

/** Only what a chart renders: no section that is off, no key that it does not read, and no empty value. */
function walkValues({ root, chart, workloads, ignored }: View, found: Walked): void {
  const part: Part = { tool: "the chart", schema: kubernetesSchema, node: root };
  const unread = new Set<Span | undefined>(ignored.map(({ at }) => at));
  const sections = [
    [chart && root, valuesTypes.top] as const,
    ...workloads.map(({ node, values }) =>
      values ? ([node, valuesTypes.store] as const) : ([chart && node, valuesTypes.role] as const),
    ),
  ];
  for (const [section, table] of sections)
    for (const [path, types] of Object.entries(table))
      for (const [key, node] of nodesAt(section, path)) {
        const steps = [node, get(section, path.split(".")[0] ?? "")];
        if (!isEmpty(node) && !steps.some((one) => unread.has(one?.keyAt)))
          walk({ part, key, node }, types.split("|"), found);
      }
}

function walk(placed: Placed, types: readonly string[], found: Walked): void {
  const { part, node, parent } = placed;
  if (types.includes("any") || node.tag === "!reset") return;
  const isNested = node.items !== undefined || node.fields !== undefined;
  if (!isNested && fits(node, types, part.tool === "Compose")) return;
  // `cpu: null` removes the chart's default.
  if (part.tool === "the chart" && node.value === null && types.includes("quantity")) return;

  const type = node.fields && types.find((one) => /^[A-Z]/.test(one));
  const fields = type && part.schema.fieldsOf(type);
  const prefix = node.items ? "[]" : "{}";
  const inner = types.filter((one) => one.startsWith(prefix)).map((one) => one.slice(2));
  if (type && fields) walkFields({ ...placed, type, fields, isBroken: false }, found);
  else if (isNested && inner.length > 0) {
    for (const item of node.items ?? [])
      walk({ part, key: placed.key, node: item, parent }, inner, found);
    node.fields?.forEach((one, key) => void walk({ part, key, node: one, parent }, inner, found));
  } else {
    found.mistyped.push({ ...placed, types });
    markBroken(parent);
  }
}

function walkFields(parent: Typed, found: Walked): void {
  const { part, fields } = parent;
  found.maps.push(parent);
  parent.node.fields?.forEach((node, key) => {
    const field = fields.get(key);
    if (field) walk({ part, key, node, parent }, field.types, found);
    // Compose has extensions, and Kustomize has directives such as `$patch`.
    else if (!key.startsWith(part.tool === "Compose" ? "x-" : "$")) {
      found.unknown.push({ part, key, node, parent });
      markBroken(parent);
    }
  });
}

function markBroken(map: Typed | undefined): void {
  for (let one = map; one; one = one.parent) one.isBroken = true;
}

const oldBoolean = /^(?:[yYnN]|[yY]es|YES|[nN]o|NO|[oO]n|ON|[oO]ff|OFF)$/;

function fits(node: YamlNode, types: readonly string[], isCompose: boolean): boolean {
  const { value, at, keyAt, tag } = node;
  // A name in Compose's short form of a list has no value of its own.
  if (value === null && isCompose) return types.includes("null") || at === keyAt;
  // Kubernetes takes an empty field as missing. An item of a list has no key.
  if (value === null) return keyAt !== undefined;
  const text = String(value);
  // kubectl and Helm read YAML 1.1.
  if (typeof value === "boolean" || (!isCompose && !tag && oldBoolean.test(textOfSpan(at))))
    return types.includes("boolean");
  if (typeof value === "number" || (!isCompose && /^\d+(?:_\d+)+$/.test(textOfSpan(at))))
    return types.some(
      (one) => one === "number" || one === "quantity" || (one === "integer" && !text.includes(".")),
    );
  if (types.includes("text")) return true;
  if (isVariable(node) && (!isCompose || types.some((one) => /^[a-z=]/.test(one)))) return true;
  return types.some((one) => {
    if (one === "quantity") return parseQuantity(text) !== undefined;
    if (one === "base64") return isBase64(text.replace(/[\r\n]/g, ""));
    // Compose converts texts, and Kubernetes takes an empty word as the default.
    if (one === "boolean") return isCompose && /^(?:true|false)$/.test(text);
    return one === `=${text}` || (one[0] === "=" && text === "" && !isCompose);
  });
}

function isBase64(text: string): boolean {
  return text.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(text);
}

/** Compose, `envsubst` or a template engine has yet to fill it in. */
export function isVariable({ value }: YamlNode): boolean {
  return typeof value === "string" && /\$|\{\{/.test(value);
}

const isOwn = once((view: View): ((object: YamlNode) => boolean) => {
  const own = new Set(view.workloads.flatMap((one) => [one.node, ...servicesOf(view, one)]));
  const others = new Set(view.neighbours.map(({ node }) => node));
  const text = JSON.stringify([...own].map((one) => one?.value));
  return once((object: YamlNode) => {
    const mentions = JSON.stringify(object.value);
    const isLinked =
      text.includes(`"${nameOf(object)}"`) ||
      [...own].some((one) => mentions.includes(`"${nameOf(one)}"`));
    // A mistake may have hidden the image from the reader.
    return (
      own.has(object) ||
      isMilvusResource(object) ||
      mentions.includes("milvusdb/milvus:") ||
      (isLinked && !others.has(object))
    );
  });
});

/** kubectl applies each object by itself, so a mistake in one that the cluster does not use leaves it running. */
export function isForeign(view: View, { tool, node }: Pick<Part, "tool" | "node">): boolean {
  // The resource itself, if its kind is misspelt.
  if (textAt(node, "apiVersion")?.startsWith("milvus.io/")) return false;
  return tool === "Kubernetes" && !isOwn(view)(node);
}
