/** What the binder knows at a statement: the names that are allowed there, and whom to ask about a wrong one. */
import { type Entries, type Entry, own } from "../../../grammar/entry.ts";
import type { Advice } from "../../base/diagnostics/advice.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type * as ast from "../syntax/ast.ts";
import type { Question, StatementContext } from "./surroundings.ts";

/** The names allowed in a cluster's body or in a block. */
export interface Scope {
  readonly entries: Entries;
  /** Names of `entries`. */
  readonly known: readonly string[];
  /** Set if the block allows any name, as `config` and `variables` do. */
  readonly open?: Entry | undefined;
  /** The statement that owns the block, such as `proxy` in `proxy { … }`. Undefined for a cluster's body. */
  readonly owner?: string;
  readonly ownerEntry?: ast.Entry;
  readonly surroundings: StatementContext;
  readonly adviser: Adviser | undefined;
}

export function lookUp({ entries, open }: Scope, name: string): Entry | undefined {
  return open ?? own(entries, name);
}

/**
 * Answers the binder's questions about a statement that it can't bind. src/advice/adviser.ts is the implementation.
 * Without one, the binder rejects the same statements, but only suggests other spellings.
 */
export interface Adviser {
  /** Returns what to write instead of a word from another tool, such as Compose's `depends_on`. */
  translate(question: Question): Advice | undefined;
  /** Returns the word from another tool that this one misspells. */
  nearestWord(word: string): string | undefined;
  /** Returns what to write instead of arguments in another tool's style. */
  adviseOnArguments(written: ast.Entry): Advice | undefined;
  /** Reads an invalid statement a second time, to find out what the user meant. */
  review(
    attempt: Attempt,
    found: readonly Diagnostic[],
    bindPlainly: (cluster: ast.Cluster) => readonly Diagnostic[],
  ): Review;
}

export interface Attempt {
  readonly written: ast.Entry;
  readonly siblings: readonly ast.Entry[];
  readonly scope: Scope;
  /** What the binder has found in the name and the arguments. */
  readonly errors: readonly Diagnostic[];
}

export interface Review {
  /** These replace all diagnostics of the statement. */
  readonly diagnostics: readonly Diagnostic[];
  /** The keywords that the user meant, if the statement was a guess. */
  readonly meant?: readonly string[];
}
