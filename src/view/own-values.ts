/** Reads the files of `values` and the texts of `set` as Helm and kubectl would. */

import { once } from "../base/text/once.ts";
import { type SourceFile, type Span, spanOf, textOfSpan } from "../base/text/source.ts";
import { type OwnPart, type OwnValuesReader, userFilePath } from "../ir/own-values.ts";
import type { OwnValues } from "../ir/schema.ts";
import { layerOfText } from "./cluster/settings-files.ts";
import { get, leavesOf, listNode, mapNode, merged, nodeOf, type YamlNode } from "./node.ts";
import { parseYaml, YamlProblem } from "./yaml.ts";

export const readOwnValues: OwnValuesReader = (parts) => {
  try {
    const root = parts.map(readPart).reduce(merged);
    const text = get(root, ...userFilePath);
    const config = text && configIn(text);
    if (text && !config)
      throw problemAt(text.keyAt ?? text.at, "user.yaml must be a string that contains a YAML map");
    const layer = text ? layerOfText(text) : [];
    const keys = new Map("why" in layer ? [] : layer.map(({ key, at }) => [key, at]));
    const files = parts.filter((part) => "name" in part);
    return {
      own: { values: root.value, config } as OwnValues,
      places: { root, files, config: keys },
    };
  } catch (problem) {
    if (problem instanceof YamlProblem) return { problem: problem.message, at: problem.at };
    throw problem;
  }
};

/** The values of a tree that the YAML loader has read. */
export function ownValuesOf(root: YamlNode): OwnValues {
  const text = get(root, ...userFilePath);
  return { values: asGoReads(root).value, config: text && configIn(text) } as OwnValues;
}

function problemAt(at: Span, text: string): YamlProblem {
  return new YamlProblem("invalid-yaml", text, at);
}

function readPart(part: OwnPart): YamlNode {
  if (!("path" in part)) return readFile(part);
  const { path, text, isYaml, at } = part;
  try {
    const value = isYaml ? (readDocument({ name: "", text })?.value ?? null) : text;
    return nodeOf(
      path.reduceRight((inner: unknown, key) => ({ [key]: inner }), value),
      at,
    );
  } catch (problem) {
    throw problem instanceof YamlProblem ? problemAt(at, problem.message) : problem;
  }
}

const readFile = once((source: SourceFile): YamlNode => {
  const root = readDocument(source) ?? mapNode([], spanOf(source, 0, 0));
  if (root.fields === undefined) throw problemAt(root.at, "the file must be a map of keys");
  return root;
});

function readDocument(source: SourceFile): YamlNode | undefined {
  const file = parseYaml(source, "1.2");
  if (file instanceof YamlProblem) throw file;
  const [repeated] = file.repeatedKeys;
  if (repeated) throw problemAt(repeated, `duplicate key "${textOfSpan(repeated)}"`);
  const [first, second] = file.documents;
  // Helm 3 reads only the first, and Helm 4 all of them.
  if (second) throw problemAt(second.at, "the file contains more than one YAML document");
  const root = first && asGoReads(first);
  if (root) checkPrintable(root);
  return root;
}

/** The values are printed again, which must not change them. */
function checkPrintable({ value, at, tag, fields, items }: YamlNode): void {
  if (isInexact(value))
    throw problemAt(at, "this number would lose precision, so put it in quotes");
  if (tag !== undefined && !/:(?:str|int|float|bool|null|map|seq)$/.test(tag))
    throw problemAt(at, `milvusc can't copy the YAML tag ${tag} into the generated values`);
  for (const inner of fields?.values() ?? items ?? []) checkPrintable(inner);
}

function isInexact(value: unknown): boolean {
  return typeof value === "number" && !(Math.abs(value) <= Number.MAX_SAFE_INTEGER);
}

/** The keys in the text of user.yaml. Undefined if Milvus could not read it. */
function configIn({ value: text }: YamlNode): Readonly<Record<string, unknown>> | undefined {
  const file = typeof text === "string" ? parseYaml({ name: "", text }, "1.2") : undefined;
  if (file === undefined || file instanceof YamlProblem) return undefined;
  const [root] = file.documents;
  if (root && root.fields === undefined) return undefined;
  return Object.fromEntries(
    leavesOf(root && asGoReads(root)).map(([path, { value, at }]) => [
      path.join("."),
      // Milvus turns each value into a text anyway.
      isInexact(value) ? textOfSpan(at) : value,
    ]),
  );
}

/** Go's parser follows neither YAML 1.1 nor 1.2: `yes` is true and `0644` is octal, but `1:30` is a text. */
function asGoReads(node: YamlNode): YamlNode {
  const { at, keyAt, fields, items, tag } = node;
  if (items) return { ...listNode(items.map(asGoReads), at, keyAt), tag };
  if (fields === undefined) return tag ? node : { ...node, value: goScalar(node.value, at) };
  const entries = [...fields].map(
    ([key, one]) => [String(one.keyAt ? goScalar(key, one.keyAt) : key), asGoReads(one)] as const,
  );
  return { ...mapNode(entries, at, keyAt), tag };
}

function goScalar(value: unknown, at: Span): unknown {
  const text = textOfSpan(at);
  if (typeof value !== "number" && value !== text) return value;
  if (/^(?:[yY]|[yY]es|YES|[oO]n|ON)$/.test(text)) return true;
  if (/^(?:[nN]|[nN]o|NO|[oO]ff|OFF)$/.test(text)) return false;
  const [, sign, digits] = /^([-+]?)(\d[\w.]*)$/.exec(text) ?? [];
  const number = Number(digits?.replaceAll("_", "").replace(/^0(?=[0-7]+$)/, "0o"));
  if (Number.isNaN(number)) return value;
  // A hash such as 12e45678 is too large for a number.
  if (!Number.isFinite(number)) return text;
  return sign === "-" ? -number : number;
}
