/** The validation passes. Each is a folder of rules that answers one question about the whole cluster. */
import * as networks from "./networks/index.ts";
import * as order from "./order/index.ts";
import * as ports from "./ports/index.ts";
import type { Rule } from "./rule.ts";

export interface ListedRule extends Rule {
  /** The folder of the rule. */
  readonly category: string;
}

export const passRules: readonly ListedRule[] = listRules({ ports, order, networks });

/** Returns the rules that each folder's index.ts exports. */
export function listRules(
  folders: Readonly<Record<string, Readonly<Record<string, Rule>>>>,
): readonly ListedRule[] {
  return Object.entries(folders).flatMap(([category, own]) =>
    Object.values(own).map((rule) => ({ ...rule, category })),
  );
}
