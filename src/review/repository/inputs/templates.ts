/** Recognizes Milvus, its stores and variables in a text that can't be evaluated. */

import { chartOfMilvus, deploysMilvus, hasNestedResource } from "../../../view/find/signs.ts";
import { leavesIn } from "../../../view/leaves.ts";
import type { YamlNode } from "../../../view/node.ts";
import { templateMarks } from "../../../view/outline.ts";

const image = /(?:milvusdb|bitnami\w*)\/milvus(?![\w-])/;
const resource = /\bkind["']?\s*[=:]\s*"Milvus(?:Cluster)?"/;

/** Whether a text names Milvus' image, chart or resource. The operator alone is no Milvus. */
export function namesMilvus(text: string): boolean {
  const code = text.replace(/^\s*(?:#|\/\/).*/gm, "");
  return (
    [chartOfMilvus, image, resource].some((one) => one.test(code)) ||
    hasNestedResource(code) ||
    deploysMilvus({ name: "", text: code })
  );
}

export function namesStore(text: string): boolean {
  return /\bimage["']?: .{0,200}?\b(?:etcd|minio|pulsar)(?![\w-]*\/mc\b)/i.test(text);
}

export function textOf(node: YamlNode): string {
  return leavesIn(node)
    .map(({ path, value }) => `${path.at(-1)}: ${value}`)
    .join("\n");
}

/** Lists a text's variables: `a.b` for `{{ .a.b }}`, `{{ a.b }}` and `${a.b}`. */
export function variablesIn(text: string): readonly string[] {
  return (text.match(templateMarks) ?? []).flatMap(
    (mark) => mark.match(/[A-Za-z_][\w-]*(?:\.[\w-]+)*/g) ?? [],
  );
}
