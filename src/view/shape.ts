/** Checks that the fields which a reader uses have the types that it expects. Other fields are not checked. */
import { diagnosticOf } from "../base/diagnostics/define.ts";
import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import { pasteHelp, readCodes } from "./diagnostics.ts";
import { spanOfNode, type YamlNode } from "./node.ts";

export interface Mismatch {
  readonly node: YamlNode;
  readonly path: readonly string[];
  readonly expected: string;
}

export type Shape = (node: YamlNode) => readonly Mismatch[];

export const anything: Shape = () => [];

export const scalar: Shape = (node) =>
  node.value === null ||
  ["string", "boolean"].includes(typeof node.value) ||
  Number.isFinite(node.value)
    ? []
    : mismatch(node, "a single value");

/** A map in which each of these fields may be missing or empty. */
export function fields(shapes: Readonly<Record<string, Shape>> = {}): Shape {
  const all = Object.entries(shapes);
  return (node) =>
    node.fields === undefined
      ? mismatch(node, "a map")
      : all.flatMap(([name, shape]) => inField(name, node.fields?.get(name), shape));
}

export function mapOf(shape: Shape): Shape {
  return (node) =>
    node.fields === undefined
      ? mismatch(node, "a map")
      : [...node.fields].flatMap(([name, one]) => inField(name, one, shape));
}

export function list(shape: Shape): Shape {
  return (node) =>
    node.items?.flatMap((one, index) => below(String(index), shape(one))) ??
    mismatch(node, "a list");
}

export function either(expected: string, ...shapes: readonly Shape[]): Shape {
  return (node) =>
    shapes.some((shape) => shape(node).length === 0) ? [] : mismatch(node, expected);
}

function mismatch(node: YamlNode, expected: string): readonly Mismatch[] {
  return [{ node, path: [], expected }];
}

function inField(name: string, node: YamlNode | undefined, shape: Shape): readonly Mismatch[] {
  return node?.value === undefined || node.value === null ? [] : below(name, shape(node));
}

function below(key: string, found: readonly Mismatch[]): readonly Mismatch[] {
  return found.map((one) => ({ ...one, path: [key, ...one.path] }));
}

export function checkShape(root: YamlNode, shape: Shape): readonly Diagnostic[] {
  return shape(root).map(({ node, path, expected }) =>
    diagnosticOf("invalid-yaml", readCodes["invalid-yaml"], "shape", {
      at: spanOfNode(node),
      help: pasteHelp(node.at),
      params: { path: path.length === 0 ? "the document" : `"${path.join(".")}"`, expected },
    }),
  );
}
