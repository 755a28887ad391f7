/** The rules of programs, by category: one folder and one list each. file-rules.ts lists the others. */

import * as networks from "../../compiler/passes/networks/index.ts";
import * as order from "../../compiler/passes/order/index.ts";
import * as ports from "../../compiler/passes/ports/index.ts";
import type { Rule } from "../../compiler/passes/rule.ts";
import * as configuration from "./configuration/index.ts";
import * as dependencies from "./dependencies/index.ts";
import * as resources from "./resources/index.ts";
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
