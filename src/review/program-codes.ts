/** The codes that every run needs, by phase. codes.ts adds the rules for YAML files, which take time to load. */

import { sharedCodes } from "../../targets/shared/kubernetes/codes.ts";
import { partialEffectCodes } from "../../targets/shared/kubernetes/effects/codes.ts";
import { reachCodes } from "../../targets/shared/reach/codes.ts";
import { rules } from "../advice/rules/index.ts";
import type { CodeTable } from "../base/diagnostics/define.ts";
import { bindCodes } from "../compiler/bind/diagnostics.ts";
import { ruleCodes } from "../compiler/passes/run.ts";
import { ownValueCodes, passwordFileCodes } from "../compiler/resolve/own-value-codes.ts";
import { syntaxCodes } from "../compiler/syntax/diagnostics.ts";
import { irCodes } from "../ir/ir-files.ts";
import { readCodes } from "../view/diagnostics.ts";
import {
  changeCodes,
  includeCodes,
  shortHandoverCode,
  unexplainedCode,
} from "./changes/diagnostics.ts";
import { allowCodesOfGuards } from "./changes/guards.ts";
import { fileCodes, projectCodes } from "./lint/diagnostics.ts";
import { targetEntries } from "./targets.ts";

export type Group = readonly [name: string, table: CodeTable];

/** Codes that are reported before the rules run. */
export const beforeRules: readonly Group[] = [
  ["syntax", syntaxCodes],
  ["names and values", bindCodes],
];
export const afterRules: readonly Group[] = [
  ["rules", ruleCodes],
  ["targets k8s, helm and operator", { ...sharedCodes, ...partialEffectCodes }],
  ["Helm overrides", { ...ownValueCodes, ...passwordFileCodes }],
  ["network access", reachCodes],
  ...targetEntries.map(({ name, codes }): Group => [`target ${name}`, codes]),
  ["changes to a running cluster", changeCodes],
  ["IR files", irCodes],
  ["YAML files", { ...readCodes, ...fileCodes, ...projectCodes, ...includeCodes }],
];

const codesOf = ([, table]: Group): string[] => Object.keys(table);

export const programCodes: readonly string[] = [
  ...beforeRules.flatMap(codesOf),
  ...rules.map(({ code }) => code),
  ...afterRules.flatMap(codesOf),
  unexplainedCode,
  shortHandoverCode,
  ...allowCodesOfGuards.filter((code) => !Object.hasOwn(changeCodes, code)),
  // The refusal of `apply` that an `allow` lifts.
  "foreign-project",
];

/**
 * The phase that reports a code: 0 for text and syntax, 1 for names and values, 2 for rules. Errors in one phase hide
 * errors in later phases.
 */
export function phaseOf(code: string): number {
  if (Object.hasOwn(syntaxCodes, code)) return 0;
  return Object.hasOwn(bindCodes, code) ? 1 : 2;
}
