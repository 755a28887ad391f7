/** All diagnostic codes with their descriptions, for `explain`, `allow`, SARIF and completion. */
import { targetEntries } from "../targets/index.ts";
import { bindCodes } from "./bind/diagnostics.ts";
import { changeCodes } from "./changes/diagnostics.ts";
import { irCodes } from "./compat/diagnostics.ts";
import type { CodeTable } from "./diagnostics/define.ts";
import type { Severity } from "./diagnostics/diagnostic.ts";
import { sharedCodes } from "./emit/kubernetes/codes.ts";
import { fileCodes } from "./lint/diagnostics.ts";
import { readCodes } from "./read/diagnostics.ts";
import { programOf } from "./rules/examples.ts";
import { fileRules, type ListedRule, rules } from "./rules/index.ts";
import type { Description, Environment, FileRule } from "./rules/rule.ts";
import { ruleCodes } from "./rules/run.ts";
import { yamlOf } from "./rules/yaml-examples.ts";
import { syntaxCodes } from "./syntax/diagnostics.ts";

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

type Group = readonly [name: string, table: CodeTable];

/** Codes that are reported before the rules run. */
const beforeRules: readonly Group[] = [
  ["syntax", syntaxCodes],
  ["names and values", bindCodes],
];
const afterRules: readonly Group[] = [
  ["rules", ruleCodes],
  ["targets k8s, helm and operator", sharedCodes],
  ...targetEntries.map(({ name, codes }): Group => [`target ${name}`, codes]),
  ["changes to a running cluster", changeCodes],
  ["IR files", irCodes],
  ["YAML files", { ...readCodes, ...fileCodes }],
];

/** Returns all codes, ordered by compiler phase. Rules are grouped by category. */
export function allCodes(): Code[] {
  return [
    ...beforeRules.flatMap(fromGroup),
    ...rules.map(fromRule),
    ...afterRules.flatMap(fromGroup),
    ...fileRules.map(fromFileRule),
  ];
}

let names: readonly string[] | undefined;

/**
 * Returns only the names of the codes. Every run needs them, so this avoids the slower `allCodes`.
 * The result is always the same array, so it can serve as a cache key.
 */
export function knownCodes(): readonly string[] {
  const codes = ([, table]: Group) => Object.keys(table);
  names ??= [
    ...beforeRules.flatMap(codes),
    ...rules.map(({ code }) => code),
    ...afterRules.flatMap(codes),
    ...fileRules.map(({ code }) => code),
  ];
  return names;
}

/**
 * The phase that reports a code: 0 for text and syntax, 1 for names and values, 2 for rules. Errors in one phase hide
 * errors in later phases.
 */
export function phaseOf(code: string): number {
  if (Object.hasOwn(syntaxCodes, code)) return 0;
  return Object.hasOwn(bindCodes, code) ? 1 : 2;
}

function fromGroup([group, table]: Group): Code[] {
  return Object.entries(table).map(([code, definition]) => {
    const { severity, summary, why, background, help, source = language, examples } = definition;
    return { code, group, severity, summary, why: why ?? background, help, source, ...examples };
  });
}

function fromRule({ category, examples, yaml, ...rule }: ListedRule): Code {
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
  const { code, severity, summary, why, help, source } = rule;
  const shared = { code, group, summary, why, help, source, wrong, right };
  if (typeof severity === "string") return { ...shared, severity };
  const all = Object.values(severity);
  const strictest = (["error", "warning"] as const).find((one) => all.includes(one)) ?? "note";
  return { ...shared, severity: strictest, severities: severity };
}
