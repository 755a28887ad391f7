/** Where a statement stands. The advice for a wrong statement depends on it. */

import { roleNames } from "../../catalog/products.ts";
import type * as ast from "../syntax/ast.ts";

/** A value of the program or of an answer. */
export interface HeadValue {
  readonly text: { readonly text: string; readonly quoted?: boolean };
  readonly members?: { readonly text: string };
}

/** A statement or setting without its block: `place querynode` has the name `place` and one value. */
export interface BlockHead {
  readonly name: string;
  readonly values: readonly HeadValue[];
}

export interface StatementContext {
  /** The blocks around the word, the outermost first. */
  readonly around: readonly BlockHead[];
  /** The targets for which the cluster has a block. */
  readonly targets: readonly string[];
  /** The products that the cluster lists in `storage`. */
  readonly stores: readonly string[];
  /** The role that clients connect to. */
  readonly client: string;
}

export interface Question extends StatementContext {
  readonly word: string;
  /** Missing if there is only a word, as in `explain`. */
  readonly written?: ast.Entry;
}

/** The same text for `nodeSelector`, `node-selector`, `node_selector` and their plurals. */
export function plainWord(word: string): string {
  return word
    .toLowerCase()
    .replace(/[-_. ]/g, "")
    .replace(/ies$/, "y")
    .replace(/(?<=..[^s])s$/, "");
}

/** The surroundings of a statement that stands directly in a cluster. */
export function surroundingsIn(cluster: ast.Cluster | undefined): StatementContext {
  const namedBy = (keyword: string): readonly string[] => {
    const items = cluster?.entries.flatMap((one) => (one.name.text === keyword ? one.items : []));
    return [...new Set(items?.flatMap(({ values }) => values[0]?.text.text ?? []))];
  };
  return {
    around: [],
    targets: namedBy("target"),
    stores: namedBy("storage"),
    client: cluster?.mode?.text === "standalone" ? "standalone" : "proxy",
  };
}

/** The name of the innermost block. It is `role` for Milvus roles, and `cluster` outside of all blocks. */
export function blockKindOf({ around }: Question): string {
  const name = around.at(-1)?.name ?? "cluster";
  return name === "roles" || roleNames.includes(name) ? "role" : name;
}

export function ownValues(written: ast.Entry | undefined): readonly string[] {
  return written?.items.flatMap(({ values }) => values.map(({ text }) => text.text)) ?? [];
}

export function innerEntries(written: ast.Entry | undefined): readonly ast.Entry[] {
  return written?.items.flatMap(({ block }) => block?.entries ?? []) ?? [];
}
