/** Some risks are errors until the cluster file accepts them, because there is no safe default to fall back on. */
import { coversCode } from "../../base/diagnostics/migrations/former-codes.ts";
import type { IrPath, Resolved } from "../../ir/origins.ts";

/**
 * Returns the severity of a risk that comes from leaving the value at `path` to its default: an error, or a warning
 * that the file's `allow` then suppresses. Undefined if the user wrote the value. Also undefined for existing YAML and
 * for IR files, which do not show what their author has chosen.
 */
export function severityOfDefault(
  { deployment, origins, names }: Resolved,
  path: IrPath,
  code: string,
): "error" | "warning" | undefined {
  const isFromYaml = names !== undefined;
  if (isFromYaml || origins.get(path)?.kind !== "default") return undefined;

  const isAllowed = deployment.allowances.some((allowance) => coversCode(allowance.code, code));
  return isAllowed ? "warning" : "error";
}
