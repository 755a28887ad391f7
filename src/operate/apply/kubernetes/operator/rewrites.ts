/**
 * The operator writes its resource back from Go types. That drops `false` and 0, and respells quantities. kubectl would
 * set these fields again on each run, although they mean the same.
 */

import { fieldsOf, isSame, listOf } from "../../../../base/fields.ts";
import { parseQuantity } from "../../../../ir/quantity.ts";
import type { KubeObject } from "../../../cluster/kubernetes/objects.ts";

/** The operator keeps these maps as they are. */
const untypedFields = ["config", "hookConfig", "values"];

/** Returns the live resource with the spelling of `now`, in the fields that were last applied with that value. */
export function undoOperatorRewrites(
  live: KubeObject,
  now: KubeObject,
  record: KubeObject | undefined,
): KubeObject {
  return { ...live, spec: fieldsOf(undo(live.spec, now.spec, record?.spec)) };
}

function undo(live: unknown, now: unknown, recorded: unknown): unknown {
  const isRewritten = live === undefined ? isZeroValue(now) : isSameQuantity(live, now);
  if (isRewritten && isSame(now, recorded)) return now;
  if (Array.isArray(live))
    return live.map((item, index) => undo(item, listOf(now)[index], listOf(recorded)[index]));
  if (typeof live !== "object" || live === null) return live;

  const [stored, wanted, record] = [fieldsOf(live), fieldsOf(now), fieldsOf(recorded)];
  const entries = Object.keys({ ...stored, ...wanted }).map((key) => {
    if (untypedFields.includes(key)) return [key, stored[key]];
    // Go also writes zero values that the file lacks, such as the `divisor` of a variable.
    const isAdded =
      !(key in wanted) && !(key in record) && (isZeroValue(stored[key]) || key === "divisor");
    return [key, isAdded ? undefined : undo(stored[key], wanted[key], record[key])];
  });
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

function isZeroValue(value: unknown): boolean {
  return typeof value === "object" && value !== null
    ? Object.values(value).every(isZeroValue)
    : !value;
}

/** `4096Mi` becomes `4Gi`, and `0.5` becomes `500m`. */
function isSameQuantity(live: unknown, wanted: unknown): boolean {
  if (typeof live !== "string" || typeof wanted === "object") return false;
  return parseQuantity(live) !== undefined && parseQuantity(live) === parseQuantity(wanted);
}
