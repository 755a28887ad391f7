/** A topic is a row of the dictionary that reads its values by their shape, in any order: `port 19531 on 127.0.0.1`. */

import { statements } from "../../../../grammar/vocabulary.ts";
import { componentNames, roleNames } from "../../../catalog/products.ts";
import { offWord } from "../../../compiler/bind/hints.ts";
import type { StatementPath } from "../../../compiler/syntax/edit.ts";
import type { Answer } from "../advice.ts";

/** A known word with its values, and what it is about. */
export interface Clause {
  /** As `plainWord` spells it. */
  readonly word: string;
  readonly values: readonly string[];
  /** Missing if the clause is about the whole cluster. */
  readonly component: string | undefined;
  /** The block for the settings of `component`, or `roles`. */
  readonly block: StatementPath;
  /** The role that clients connect to. */
  readonly client: string;
  /** Undefined if the cluster names none. */
  readonly target: string | undefined;
}

export interface Topic {
  /** The words that start a clause, in any one spelling. */
  readonly words: string;
  /** Known words that are values here, and start no clause of their own. */
  readonly takes?: string;
  /** Whether names of components are values. Otherwise, such a name says what the clause is about. */
  readonly takesComponents?: true;
  /** Undefined if the values show that the word has another meaning. */
  readonly answer: (clause: Clause) => Answer | undefined;
}

export const shapes = {
  count: /^(?:x\d+(?:\.\.\d+)?|\d\d?x?)$/i,
  size: /^\d[\d.]*[kmgt]i?b?$/i,
  /** The groups are the address, the host's port and the container's port. */
  port: /^(?:(localhost|\d+(?:\.\d+){3}):)?(\d{2,5})(?::(\d+))?(?:\/tcp)?$/,
  version: /^v?\d+\.\d+(?:\.\d+)?$|^RELEASE\.|^latest$/,
  variable: /^[A-Z][A-Z0-9_]+$/,
  off: offWord,
} as const;

export const monitorTools: readonly string[] = ["prometheus", "grafana", "alertmanager"];

/** Returns whether `storage` or `external` declares this component. */
export function isStore(name: string | undefined): boolean {
  if (name === undefined || roleNames.includes(name) || monitorTools.includes(name)) return false;
  return componentNames.includes(name) && !Object.hasOwn(statements, name);
}

/** Returns the block that has the settings of a component. */
export function findBlock(component: string): StatementPath {
  if (monitorTools.includes(component)) return ["monitor", component];
  return [isStore(component) ? `storage ${component}` : component];
}

/** Returns the value that follows the first word that matches. */
export function findValueAfter(word: RegExp, values: readonly string[]): string | undefined {
  const index = values.findIndex((value) => word.test(value));
  return index === -1 ? undefined : values[index + 1];
}
