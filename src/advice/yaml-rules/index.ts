/** The rules that run on YAML files. A build loads none of this folder. */
import { invariant } from "../../base/diagnostics/diagnostic.ts";
import type { ListedRule } from "../../compiler/passes/index.ts";
import type { Never } from "../../compiler/passes/yaml.ts";
import { rules } from "../rules/index.ts";
import * as addresses from "./addresses/index.ts";
import * as checks from "./checks.ts";
import * as containers from "./containers/index.ts";
import * as installers from "./installers/index.ts";
import * as keys from "./keys/index.ts";
import * as order from "./order/index.ts";
import type { FileRule, YamlCheck } from "./rule.ts";

export interface RuleWithYaml extends Omit<ListedRule, "yaml"> {
  readonly yaml: YamlCheck["yaml"] | Never;
}

const checksByCode = new Map(Object.values(checks).map(({ code, yaml }) => [code, yaml]));

/** The rules for cluster files, each with its check from this folder if it has one. */
export const rulesWithYaml: readonly RuleWithYaml[] = rules.map((rule) => {
  const yaml = rule.yaml.via === "yaml-rules" ? checksByCode.get(rule.code) : rule.yaml;
  invariant(yaml !== undefined, `checks.ts lists the check of ${rule.code}`);
  return { ...rule, yaml };
});

/** The rules about mistakes that a cluster file can't have. */
export const fileRules: readonly (FileRule & { readonly category: string })[] = Object.entries({
  order,
  containers,
  addresses,
  keys,
  installers,
}).flatMap(([category, own]) =>
  Object.values<FileRule>(own).map((rule) => ({ ...rule, category })),
);
