/**
 * Finds user names and passwords in `.env` that are too short for the store that gets them, which would then not start.
 * The rule `short-credentials` makes the same check for values in the program.
 */
import { layOut } from "../../../targets/compose/layout.ts";
import { renderText } from "../../../targets/compose/text.ts";
import { leastLengths, shortCredentials } from "../../advice/rules/security/short-credentials.ts";
import { diagnosticOf } from "../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { loginIn } from "../../ir/queries.ts";
import type { Deployment } from "../../ir/schema.ts";
import { readVariables } from "../../view/project/variables.ts";
import { resolvedOf } from "../../view/value.ts";

export function shortLogins(
  deployment: Deployment,
  files: readonly SourceFile[],
): readonly Diagnostic[] {
  const layout = layOut(deployment);
  const variables = new Map(files.flatMap((file) => [...readVariables(file)]));
  const found = deployment.components.flatMap((component) => {
    const login = loginIn(component, component.login);
    if (login === undefined) return [];
    return (["user", "password"] as const).flatMap((what) => {
      const reader = { name: component.name, number: 0, component: component.name };
      const emitted = renderText(login[what].value, reader, layout);
      const variable = variables.get(/^\$\{(\w+)[^}]*\}$/.exec(emitted)?.[1] ?? "");
      const length = resolvedOf(variable?.value)?.length;
      // An empty value counts as missing, which the next steps of the build report.
      if (variable?.at === undefined || !length || length >= leastLengths[what]) return [];
      const rule = { ...shortCredentials, severity: "error" } as const;
      return diagnosticOf(rule.code, rule, "short", {
        at: variable.at,
        params: { what, component: component.name, length, least: leastLengths[what] },
      });
    });
  });
  return uniqueBy(found, ({ message }) => message);
}
