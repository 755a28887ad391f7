/** Tells which warnings of a build concern data. `apply` never shortens those. */

import { rulesWithYaml } from "../../advice/yaml-rules/index.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";

/** Warnings about data whose rules are neither in the category `storage` nor marked with a harm. */
const furtherDataCodes = [
  "misplaced-data",
  "unrestorable-backup",
  "value-left-behind",
  "ignored-project",
];

export function concernsData({ code, severity, harm }: Diagnostic): boolean {
  const rule = rulesWithYaml.find((candidate) => candidate.code === code);
  const ofRule = rule && "harm" in rule.yaml ? rule.yaml.harm : undefined;
  const isAboutData =
    (harm ?? ofRule) === "data" || rule?.category === "storage" || furtherDataCodes.includes(code);
  return isAboutData && severity !== "note";
}
