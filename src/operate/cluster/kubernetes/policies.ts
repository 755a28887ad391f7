/** Compares network policies as a whole: a rule that somebody has added lets more traffic through. */
import { type Fields, fieldsOf, isEmptyValue, isSame, listOf } from "../../../base/fields.ts";
import type { KubeObject } from "./objects.ts";

type Policy = Pick<KubeObject, "spec">;

/** Returns whether two policies select the same pods and have the same rules. */
export function hasSameRules(one: Policy, other: Policy): boolean {
  return isSame(normalizeRules(one), normalizeRules(other));
}

/** Returns the `spec` with the defaults of the API, and without the empty lists that the server drops. */
export function normalizeRules({ spec = {} }: Policy): Fields {
  const policyTypes = listOf(spec.egress).length > 0 ? ["Ingress", "Egress"] : ["Ingress"];
  const text = JSON.stringify({ podSelector: {}, policyTypes, ...spec }, (key, value: unknown) => {
    const mayBeDropped = Array.isArray(value) || key === "matchLabels";
    if (mayBeDropped && isEmptyValue(value)) return undefined;
    if (key !== "ports" || !Array.isArray(value)) return value;
    return value.map((port) => ({ protocol: "TCP", ...fieldsOf(port) }));
  });
  return fieldsOf(JSON.parse(text));
}
