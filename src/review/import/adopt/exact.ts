/**
 * Keeps the statements that say exactly what the user's values say. The emitter decides that: a statement is exact if
 * it needs no `omit`, makes no further object and causes no error. The values of any other stay in the own file.
 */

import { rules } from "../../../advice/rules/index.ts";
import { type Diagnostic, isError } from "../../../base/diagnostics/diagnostic.ts";
import { check } from "../../../compiler/compile.ts";
import type { Target } from "../../../compiler/target.ts";
import type { OwnValues } from "../../../ir/schema.ts";
import { startScriptFile } from "../../../ir/start-script.ts";
import type { View } from "../../../view/view.ts";
import { resolveProgram } from "../decompile.ts";
import type { Note } from "../draft.ts";
import { unchangeable } from "../settle.ts";
import { joinCluster, type Statement, withoutStatements } from "../statement.ts";

type Split = ReturnType<NonNullable<Target["split"]>>;

export interface Trial {
  readonly cluster: Statement;
  /** Missing if there are errors. */
  readonly split?: Split | undefined;
  readonly errors: readonly Note[];
}

export interface ExactPlan {
  readonly view: View;
  readonly target: Target;
  readonly old: OwnValues;
}

export function exactProgram(draft: Statement, plan: ExactPlan): Trial {
  const candidates = candidatesIn(draft);
  const keeping = (kept: readonly Statement[]): Trial =>
    tried(withoutStatements(draft, new Set(candidates.filter((one) => !kept.includes(one)))), plan);
  const accepted: Statement[] = [];
  let best = keeping([]);
  // Most statements are exact, so halving needs far fewer compilations than one for each.
  const add = (more: readonly Statement[]): void => {
    const next = keeping([...accepted, ...more]);
    const omitted = new Set(best.split?.omits.map(({ key }) => key));
    if (next.split?.omits.every(({ key }) => omitted.has(key))) {
      accepted.push(...more);
      best = next;
    } else if (more.length > 1) {
      const half = Math.ceil(more.length / 2);
      add(more.slice(0, half));
      add(more.slice(half));
    }
  };
  if (candidates.length > 0 && best.split !== undefined) add(candidates);
  return best;
}

function candidatesIn(one: Statement): Statement[] {
  return one.isOptional ? [one] : one.settings.flatMap(candidatesIn);
}

const errorRules = rules.filter(
  ({ severity, code }) => severity === "error" && !(code in unchangeable),
);

function tried(cluster: Statement, { view, target, old }: ExactPlan): Trial {
  const { source, around } = joinCluster(cluster, "cluster.mvs");
  const checked = check(resolveProgram(source, view), {
    rules: errorRules,
    targets: [target],
  });
  const [resolved] = checked.resolved;
  const noteOf = ({ message, primary, component }: Diagnostic): Note => ({
    what: message,
    span: around(primary).find(({ at }) => at)?.at,
    component,
  });
  // Here, only a list in the file of passwords can conflict with a statement, and `omit` settles that.
  const errors = checked.diagnostics
    .filter(isError)
    .filter(({ code }) => code !== "own-value-conflict");
  if (resolved === undefined || errors.length > 0) return { cluster, errors: errors.map(noteOf) };
  // Only values that mount the start script lead to that file.
  const [, further] = target.emit(resolved).filter(({ path }) => path !== startScriptFile);
  if (further !== undefined) return { cluster, errors: [{ what: `it would add ${further.path}` }] };
  return { cluster, split: target.split?.(resolved, old), errors: [] };
}
