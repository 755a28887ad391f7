/** Keys in the block of `config file "FILE" { … }`. They override the files, and `config { … }` overrides them. */

import { unsafeFix } from "../../../base/diagnostics/define.ts";
import type { Span } from "../../../base/text/source.ts";
import type { ConfigurationKey } from "../../../catalog/configuration.ts";
import { isDataKey } from "../../../catalog/data-names.ts";
import { componentNames } from "../../../catalog/products.ts";
import type { Component, Configuration, Template } from "../../../ir/schema.ts";
import type { Bound } from "../../bind/bound.ts";
import { removal } from "../../syntax/remove.ts";
import type { DeployContext } from "../context.ts";

export interface WrittenKey {
  readonly key: ConfigurationKey;
  readonly value: Configuration["settings"][number]["value"] | Template;
  readonly span: Span;
  /** Set for a key that milvusc adds by default: the reason, which `explain` shows. */
  readonly defaultSource?: string;
  /** Undefined for a key in a configuration file. */
  readonly bound?: Bound;
  /** For a key in a configuration file: the keys in blocks that the cluster with this file inherits. */
  readonly parentKeys?: readonly Span[] | undefined;
  /** The file to mount at the path in `value`. */
  readonly file?: Component["secretFiles"][number] | undefined;
}

interface Layers {
  readonly inFiles: readonly WrittenKey[];
  readonly afterFiles: readonly WrittenKey[];
  readonly inConfig: readonly WrittenKey[];
}

/**
 * The keys of `afterFiles` that take effect. A cluster that runs from the output of an earlier release never got them,
 * so a key that would move its data is an error.
 */
export function keysAfterFiles(
  { report }: DeployContext,
  { inFiles, afterFiles, inConfig }: Layers,
): readonly WrittenKey[] {
  return afterFiles.filter((written, index) => {
    const { key, span: at } = written;
    const lastIn = (keys: readonly WrittenKey[]): WrittenKey | undefined =>
      keys.findLast((one) => one.key.name === key.name);
    const isOther = (value: unknown): boolean => comparable(value) !== comparable(written.value);
    const found = {
      at,
      params: { key: key.name },
      fixes: [unsafeFix("remove the key", ...removal(at, componentNames))],
    };
    if (isDataKey(key.name) && isOther(lastIn([...inFiles, ...inConfig])?.value ?? key.default)) {
      report("invalid-config", "data", {
        ...found,
        why:
          "milvusc 0.2 to 0.4 ignored this block. If a cluster runs from files that those releases generated, it " +
          "stores its data under a different name, and Milvus would no longer find the data.",
        help:
          "If you run such a cluster, remove the key. Otherwise, move the key " +
          "into a separate `config { … }` block.",
      });
      return false;
    }
    const winner = lastIn([...afterFiles.slice(index + 1), ...inConfig]);
    if (winner !== undefined && isOther(winner.value))
      report("unused-setting", "overridden", {
        ...found,
        see: [{ span: winner.span, message: "set here" }],
        help: "Set the key in one place only.",
      });
    return winner === undefined;
  });
}

/** Warns of each key in a child's file that a parent's block overrides. Running clusters have the parent's value. */
export function reportLostFileKeys(
  { report }: DeployContext,
  { inFiles, afterFiles, inConfig }: Layers,
): void {
  const byName = (keys: readonly WrittenKey[]) =>
    new Map(keys.map((written) => [written.key.name, written]));
  const inBlocks = byName([...afterFiles, ...inConfig]);

  for (const [key, { value, span, parentKeys }] of byName(inFiles)) {
    const winner = inBlocks.get(key);
    if (winner === undefined || !parentKeys?.includes(winner.span)) continue;
    if (comparable(winner.value) === comparable(value)) continue;

    report("unused-setting", "overridden", {
      at: span,
      params: { key },
      see: [{ span: winner.span, message: "inherited from here" }],
      help:
        "To use this value, put it in a `config { … }` block in the child cluster. Otherwise, " +
        "remove it from the file.",
    });
  }
}

function comparable(value: unknown): string {
  return typeof value === "object" ? JSON.stringify(value) : String(value);
}
