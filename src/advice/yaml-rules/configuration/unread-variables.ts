import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { environmentName } from "../../../catalog/configuration.ts";
import { choosesDataPlace } from "../../../catalog/data-names.ts";
import type { IgnoredVariable } from "../../rules/configuration/unread-variables.ts";

/** The help for a variable of Milvus that stands for another key. */
export function renaming(meant: string): Pick<IgnoredVariable, "help" | "dataWarning"> {
  return {
    help: `Rename it to ${environmentName(meant)}, or remove it.`,
    dataWarning: choosesDataPlace(meant) ? dataWarnings.takesEffect : undefined,
  };
}
