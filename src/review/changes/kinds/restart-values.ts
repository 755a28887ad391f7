/** Lists what differs in the containers that a change replaces. */

import { healVariables } from "../../../catalog/stores/healing.ts";
import { checkPrefix } from "../../../ir/data-check.ts";
import type { ComponentChange } from "../components.ts";

interface RestartValues {
  /** The end of a sentence, such as ` (memory 8Gi -> 16Gi, mounts changed)`. Empty if nothing is known. */
  readonly details: string;
  /** The values that fit into `details`. */
  readonly shownValues: readonly string[];
}

/** Without its values, such a label can stand for a limit or a request. */
const clearerLabels = new Map([
  ["memory", "memory allocation"],
  ["cpu", "CPU allocation"],
  ["cpus", "CPU allocation"],
  ...Object.values(healVariables).map((name) => [name, "healing settings"] as const),
]);

/** The variables of the data check are internal, so their names would mean nothing to the user. */
function clarify(label: string): string {
  return label.startsWith(checkPrefix)
    ? "data check settings"
    : (clearerLabels.get(label) ?? label);
}

export function describeValues({ what, values = [] }: ComponentChange): RestartValues {
  const shown = values.filter(({ isOnlyNamed }) => !isOnlyNamed).map(({ text }) => text);
  const named = [
    ...values.filter(({ isOnlyNamed }) => isOnlyNamed).map(({ text }) => text),
    ...what.filter((label) => !values.some(({ labels }) => labels.includes(label))),
  ].map(clarify);

  const all = [...shown, ...new Set(named)];
  if (all.length === 0) return { details: "", shownValues: [] };
  if (all.length > 4)
    return {
      details: ` (${all.slice(0, 3).join(", ")} and ${all.length - 3} more changed)`,
      shownValues: shown.slice(0, 3),
    };
  return {
    details: ` (${all.join(", ")}${named.length > 0 ? " changed" : ""})`,
    shownValues: shown,
  };
}
