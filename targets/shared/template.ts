/** Renders ejs templates for text files. YAML is never generated with templates. */
import ejs from "ejs";
import { invariant } from "../../src/base/diagnostics/diagnostic.ts";

/** Escapes a value for one file type; throws if that is impossible. */
export type Escape = (text: string) => string;

/**
 * Renders a template, which accesses `view` through the variable `it`. All values pass through `escapeValue`.
 * A misspelt property throws instead of rendering as an empty string.
 */
export function renderTemplate(template: string, view: object, escapeValue: Escape): string {
  const fill = ejs.compile(template, {
    strict: true,
    _with: false,
    localsName: "it",
    // If enabled, ejs would add template lines to error messages and call `escapeValue` while doing so.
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
