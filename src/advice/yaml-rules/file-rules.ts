/** The rules that only YAML files need, by category. They have their own list, so that programs do not load them. */

import type { FileRule } from "../../compiler/passes/rule.ts";
import * as addresses from "./addresses/index.ts";
import * as containers from "./containers/index.ts";
import * as installers from "./installers/index.ts";
import * as keys from "./keys/index.ts";
import * as order from "./order/index.ts";

export const fileRules: readonly (FileRule & { readonly category: string })[] = Object.entries({
  order,
  containers,
  addresses,
  keys,
  installers,
}).flatMap(([category, own]) =>
  Object.values<FileRule>(own).map((rule) => ({ ...rule, category })),
);
