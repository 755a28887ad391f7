/** Renders ejs templates for text files. YAML is never generated with templates. */
import ejs from "ejs";
import { invariant } from "../diagnostics/diagnostic.ts";

/** Escapes a value for one file type; throws if that is impossible. */
export type Escape = (text: string) => string;

/**
 * Renders a template with `view` as `it`. All values are escaped with `escapeValue`. A misspelt property throws
 * instead of writing an empty text.
 */
export function renderTemplate(template: string, view: object, escapeValue: Escape): string {
  const fill = ejs.compile(template, {
    strict: true,
    _with: false,
    localsName: "it",
    // With `compileDebug`, ejs adds template lines to error messages and passes them to `escapeValue`.
    compileDebug: false,
    escape: (value) => {
      invariant(
        typeof value === "string" || typeof value === "number",
        `a template contains a value of type ${typeof value}`,
      );
      return escapeValue(String(value));
    },
  });
  return fill(view);
}
