/** All rules, by category: one folder and one list each. */

import * as addresses from "./addresses/index.ts";
import * as configuration from "./configuration/index.ts";
import * as containers from "./containers/index.ts";
import * as dependencies from "./dependencies/index.ts";
import * as keys from "./keys/index.ts";
import * as networks from "./networks/index.ts";
import * as ports from "./ports/index.ts";
import * as resources from "./resources/index.ts";
import type { FileRule, Rule } from "./rule.ts";
import * as security from "./security/index.ts";
import * as storage from "./storage/index.ts";
import * as topology from "./topology/index.ts";
import * as versions from "./versions/index.ts";

export interface ListedRule extends Rule {
  /** The folder of the rule. */
  readonly category: string;
}

export const rules: readonly ListedRule[] = Object.entries({
  ports,
  dependencies,
  networks,
  topology,
  security,
  versions,
  storage,
  resources,
  configuration,
}).flatMap(([category, own]) => Object.values<Rule>(own).map((rule) => ({ ...rule, category })));

/** The rules that only YAML files need. */
export const fileRules: readonly (FileRule & { readonly category: string })[] = Object.entries({
  containers,
  addresses,
  keys,
}).flatMap(([category, own]) =>
  Object.values<FileRule>(own).map((rule) => ({ ...rule, category })),
);
