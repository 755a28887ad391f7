/** A parent chart's templates may read values that Milvus' chart does not. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { textOfSpan } from "../../base/text/source.ts";
import type { View } from "../../view/view.ts";

/** Drops `unknown-chart-key` for keys that the templates beside the values read. */
export function withoutOwnKeys(
  diagnostics: readonly Diagnostic[],
  { ignored, root, hasParent }: View,
  templates: () => readonly string[],
): readonly Diagnostic[] {
  if (ignored.length === 0) return diagnostics;
  const text = templates().join("\n");
  const parent = hasParent && root.keyAt ? [textOfSpan(root.keyAt)] : [];
  const reads = (path: readonly string[]) => new RegExp(`Values${stepsOf(path)}`).test(text);
  const own = ignored.filter(({ path, meant }) => {
    // A key at the top of the parent's values was probably meant to be below `milvus`.
    const whole = meant === [...parent, ...path].join(".") ? path : [...parent, ...path];
    if (reads(whole)) return true;
    // `with .Values.milvus` and `$milvus := .Values.milvus` hide the start of the path.
    return whole.some((_, index) => {
      const [start, rest] = [stepsOf(whole.slice(0, index)), stepsOf(whole.slice(index))];
      const isHidden = new RegExp(`(?:with|=) +\\$?\\.Values${start}(?![.\\w])`).test(text);
      return index > 0 && isHidden && new RegExp(`(?:[\\s({]|\\$\\w+)${rest}`).test(text);
    });
  });
  return diagnostics.filter(
    ({ code, primary }) => code !== "unknown-chart-key" || !own.some(({ at }) => at === primary),
  );
}

/** A pattern for `.a.b`, also with brackets between the steps, and for `"a" "b"` after `index`. */
function stepsOf(path: readonly string[]): string {
  const steps = path.map((key) => `\\)?(?:\\.| +")${RegExp.escape(key)}(?![\\w-])"?`);
  return steps.join("");
}
