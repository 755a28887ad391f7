/** The rules of programs, by category: one folder and one list each. file-rules.ts lists the others. */

import * as configuration from "./configuration/index.ts";
import * as dependencies from "./dependencies/index.ts";
import * as networks from "./networks/index.ts";
import * as order from "./order/index.ts";
import * as ports from "./ports/index.ts";
import * as resources from "./resources/index.ts";
import type { Rule } from "./rule.ts";
import * as security from "./security/index.ts";
import * as storage from "./storage/index.ts";
import * as survival from "./survival/index.ts";
import * as topology from "./topology/index.ts";
import * as versions from "./versions/index.ts";

export interface ListedRule extends Rule {
  /** The folder of the rule. */
  readonly category: string;
}

/** The passes that compile.ts describes. */
const passes = { ports, order, networks, survival };

export const rules: readonly ListedRule[] = Object.entries({
  ...passes,
  dependencies,
  topology,
  security,
  versions,
  storage,
  resources,
  configuration,
}).flatMap(([category, own]) => Object.values<Rule>(own).map((rule) => ({ ...rule, category })));
