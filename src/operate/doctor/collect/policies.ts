/** Compares the network policies of the files with those of the namespace. */
import { fieldsOf, isSame, listOf } from "../../../base/fields.ts";
import type { View } from "../../../view/view.ts";
import { findSame, type KubeObject, kubeObject } from "../../cluster/kubernetes/objects.ts";
import { hasSameRules, normalizeRules } from "../../cluster/kubernetes/policies.ts";
import type { Objects } from "../../cluster/observations/observations.ts";

type DriftedPolicies = NonNullable<Objects["driftedPolicies"]>;

/** Returns the policies that the files put into this namespace. */
export function listWrittenPolicies(
  view: View | undefined,
  namespace: string,
): readonly KubeObject[] {
  return Object.values(view?.others ?? {})
    .filter((object) => fieldsOf(object).kind === "NetworkPolicy")
    .flatMap((object) => kubeObject.safeParse(object).data ?? [])
    .filter(({ metadata }) => (metadata.namespace ?? namespace) === namespace);
}

/** Returns each written policy that is missing, or has other rules. */
export function findDriftedPolicies(
  written: readonly KubeObject[],
  live: readonly KubeObject[],
): DriftedPolicies {
  return written.flatMap((policy): DriftedPolicies => {
    const { name } = policy.metadata;
    const current = findSame(live, policy);
    if (current === undefined) return [{ name, isMissing: true, differences: [] }];
    return hasSameRules(current, policy)
      ? []
      : [{ name, differences: describeDifferences(policy, current) }];
  });
}

function describeDifferences(written: KubeObject, live: KubeObject): string[] {
  const [inFile, inCluster] = [normalizeRules(written), normalizeRules(live)];
  const subtract = (rules: unknown, others: unknown): readonly string[] =>
    listOf(rules)
      .filter((rule) => !listOf(others).some((other) => isSame(rule, other)))
      .map((rule) => (isSame(rule, {}) ? "{}, which allows everything" : JSON.stringify(rule)));

  return [
    ...["podSelector", "policyTypes"]
      .filter((field) => !isSame(inFile[field], inCluster[field]))
      .map(
        (field) => `has a different ${field} in the cluster: ${JSON.stringify(inCluster[field])}`,
      ),
    ...["ingress", "egress"].flatMap((side) => [
      ...subtract(inCluster[side], inFile[side]).map(
        (rule) => `has an extra ${side} rule in the cluster: ${rule}`,
      ),
      ...subtract(inFile[side], inCluster[side]).map(
        (rule) => `is missing this ${side} rule in the cluster: ${rule}`,
      ),
    ]),
  ];
}
