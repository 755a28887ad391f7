/** All diagnostic codes with their descriptions, for `explain`, `allow`, SARIF and completion. */

import { programOf } from "../advice/rules/examples.ts";
import { yamlOf } from "../advice/rules/yaml-examples.ts";
import { fileRules, type RuleWithYaml, rulesWithYaml } from "../advice/yaml-rules/index.ts";
import type { FileRule } from "../advice/yaml-rules/rule.ts";
import { withDataWarning } from "../base/diagnostics/data-warnings.ts";
import type { Severity } from "../base/diagnostics/diagnostic.ts";
import type { Description, Environment } from "../compiler/passes/rule.ts";
import { afterRules, beforeRules, type Group, programCodes } from "./program-codes.ts";

export interface Code {
  readonly code: string;
  /** The phase that reports the code, or the category of the rule. */
  readonly group: string;
  /** The highest severity in any environment. */
  readonly severity: Severity;
  /** Set only if the severity depends on the environment. */
  readonly severities?: Readonly<Record<Environment, Severity | "off">>;
  readonly summary: string;
  readonly why: string | undefined;
  readonly help: string | undefined;
  readonly source: string;
  readonly wrong: string;
  readonly right: string;
  /** For a rule of programs: its examples for YAML files, or why it does not run on them. */
  readonly yaml?: { readonly wrong: string; readonly right: string } | { readonly reason: string };
}

const language = "the language: milvusc explain language";

let all: readonly Code[] | undefined;

/** Returns all codes, ordered by compiler phase. Rules are grouped by category. */
export function allCodes(): readonly Code[] {
  all ??= [
    ...beforeRules.flatMap(fromGroup),
    ...rulesWithYaml.map(fromRule),
    ...afterRules.flatMap(fromGroup),
    ...fileRules.map(fromFileRule),
  ];
  return all;
}

const names = [...programCodes, ...fileRules.map(({ code }) => code)];

/** Returns only the names of the codes. The result is always the same array, so it can serve as a cache key. */
export function knownCodes(): readonly string[] {
  return names;
}

/** Returns the reason for a code, followed by its background. */
export function explanationOf({
  why,
  background,
}: {
  readonly why?: string;
  readonly background?: string;
}): string | undefined {
  return [why, background].filter(Boolean).join(" ") || undefined;
}

function fromGroup([group, table]: Group): Code[] {
  return Object.entries(table).map(([code, definition]) => {
    const { severity, summary, help, source = language, examples } = definition;
    return {
      code,
      group,
      severity,
      summary,
      why: explanationOf(definition),
      help,
      source,
      ...examples,
    };
  });
}

function fromRule({ category, examples, yaml, ...rule }: RuleWithYaml): Code {
  return {
    ...described(rule, category, programOf(examples.wrong), programOf(examples.right)),
    yaml:
      yaml.via === "never"
        ? { reason: yaml.reason }
        : { wrong: yamlOf(yaml.examples.wrong), right: yamlOf(yaml.examples.right) },
  };
}

function fromFileRule({ yaml: { examples }, ...rule }: FileRule): Code {
  return described(rule, "YAML files", yamlOf(examples.wrong), yamlOf(examples.right));
}

function described(rule: Description, group: string, wrong: string, right: string): Code {
  const { code, severity, summary, source } = rule;
  const help = withDataWarning(rule.help, rule.dataWarning);
  const shared = { code, group, summary, why: explanationOf(rule), help, source, wrong, right };
  if (typeof severity === "string") return { ...shared, severity };
  const all = Object.values(severity);
  const strictest = (["error", "warning"] as const).find((one) => all.includes(one)) ?? "note";
  return { ...shared, severity: strictest, severities: severity };
}
