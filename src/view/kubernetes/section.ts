/** A part of an installer's input, with the installer's defaults. */

import type { Fields } from "../../base/fields.ts";
import { type Span, textOfSpan } from "../../base/text/source.ts";
import { entriesAt, flagAt, get, itemsAt, textAt, type YamlNode } from "../node.ts";
import { known, type Value } from "../value.ts";

type Path = readonly string[];
export type Defaults = (...path: Path) => string | number | boolean | undefined;

export class Section {
  readonly node: YamlNode | undefined;
  /** Its key, or that of the nearest section above it that is written. */
  readonly at: Span;
  readonly defaults: Defaults;

  constructor(node: YamlNode | undefined, at: Span, defaults: Defaults) {
    this.node = node;
    this.at = node?.keyAt ?? at;
    this.defaults = defaults;
  }

  part(...path: Path): Section {
    const at = get(this.node, ...path.slice(0, 1))?.keyAt ?? this.at;
    return new Section(get(this.node, ...path), at, (...rest) => this.defaults(...path, ...rest));
  }

  withDefaults(defaults: Defaults): Section {
    return new Section(this.node, this.at, defaults);
  }

  /** The written node. */
  take(...path: Path): YamlNode | undefined {
    return get(this.node, ...path);
  }

  items(...path: Path): readonly YamlNode[] {
    return itemsAt(this.take(...path));
  }

  /** The written value, or else the default. Undefined if it is empty. */
  value(...path: Path): Value | undefined {
    const node = get(this.node, ...path);
    // Helm and kubectl read a bare `yes` or `on` as true.
    const isBare = node !== undefined && textOfSpan(node.at) === node.value;
    const text = (isBare ? flagAt(node)?.toString() : undefined) ?? textAt(node);
    const value =
      text === undefined
        ? known(String(this.#standard(path) ?? ""))
        : known(text, this.take(...path)?.at);
    return value.text === "" ? undefined : value;
  }

  /** Any text is true in a template, also `"false"`. */
  isOn(...path: Path): boolean {
    const node = this.take(...path);
    return isQuoted(node) || (flagAt(node) ?? this.#standard(path) === true);
  }

  /** The written values that differ from the defaults. Only these change what the installer makes. */
  overrides(): Fields {
    const entries = entriesAt(this.node).flatMap(([key, { fields, value }]) => {
      if (fields === undefined) return value === this.defaults(key) ? [] : [[key, value] as const];
      const inner = this.part(key).overrides();
      return Object.keys(inner).length === 0 ? [] : [[key, inner] as const];
    });
    return Object.fromEntries(entries);
  }

  /** A written `null` removes the default. */
  #standard(path: Path): ReturnType<Defaults> {
    const isRemoved =
      get(this.node, ...path.slice(0, -1))?.fields?.get(path.at(-1) ?? "")?.value === null;
    return isRemoved ? undefined : this.defaults(...path);
  }
}

/** Whether the node is a text in quotes, and not empty. */
export function isQuoted(node: YamlNode | undefined): boolean {
  return node !== undefined && /^["'].+["']$/.test(textOfSpan(node.at));
}

/** The first key of a document, which stands for the whole of it in diagnostics. */
export function startOf(document: YamlNode): Span {
  return entriesAt(document)[0]?.[1].keyAt ?? document.at;
}
