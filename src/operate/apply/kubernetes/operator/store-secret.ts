/** The Secret with the login of the operator's object store. The operator itself never changes it. */
import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { listed } from "../../../../base/text/lists.ts";
import { firstSiloOperator, siloKeys } from "../../../../catalog/charts/silo.ts";
import { objectKeys } from "../../../../catalog/charts/traps.ts";
import type { Built } from "../../../cluster/built.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import type { Findings, Refusal } from "../../installer.ts";
import { NamespaceSecrets } from "../../secrets/namespace.ts";
import { includesKey, listGeneratedKeys } from "../../secrets/store.ts";
import type { Step } from "../../steps/step.ts";

const notice = defineNotices({
  "object-store-login": {
    effect: "none",
    text: message`whether the object store will start`,
    why: message`${"reason"}`,
  },
});

export type StoreChart = "minio" | "silo" | "unknown";

export interface StorePlan extends Pick<Findings, "refusals" | "unchecked"> {
  /** They run before the operator gets the resource. */
  readonly firstSteps: readonly Step[];
}

export const emptyStorePlan: StorePlan = { firstSteps: [], refusals: [], unchecked: [] };

/** Returns the step that gives a generated Secret the keys of Silo's chart, or why the store could not use it. */
export async function planSiloKeys(
  built: Built,
  namespace: Namespace,
  secret: string,
  chart: StoreChart,
): Promise<StorePlan> {
  const secrets = new NamespaceSecrets(built, namespace);
  const lookUp = await secrets.read();
  const readKey = (key: string): string | undefined => lookUp({ secret, key }).value;

  // Other checks report a Secret that is unreadable or missing.
  const password = { secret, key: objectKeys.password };
  const isGenerated = includesKey(listGeneratedKeys(built.resolved.deployment), password);
  if (lookUp(password).isUnreadable || (!isGenerated && readKey(password.key) === undefined))
    return emptyStorePlan;

  const missing = siloKeys.filter(({ key }) => readKey(key) === undefined);
  const unequal = siloKeys.find(
    (pair) => !missing.includes(pair) && readKey(pair.key) !== readKey(pair.original),
  );
  if (unequal) {
    const choice = isGenerated
      ? `, or remove ${unequal.key} so that \`milvusc apply\` copies it for you`
      : "";
    return refuseForSilo(chart, {
      code: "unusable-secret",
      reason: `the keys ${unequal.key} and ${unequal.original} in Secret "${secret}" have different values`,
      remedy: [`Store the same value in both keys${choice}.`],
    });
  }
  if (missing.length === 0) return emptyStorePlan;

  const keys = listed(missing.map(({ key }) => key));
  const copying = `${listed(missing.map(({ original }) => original))} to ${keys} in Secret "${secret}"`;
  if (!isGenerated)
    return refuseForSilo(chart, {
      code: "missing-secret-key",
      reason:
        `Secret "${secret}" is missing ${keys}, which object stores installed by Milvus Operator ` +
        `${firstSiloOperator} or later need`,
      remedy: [`Copy ${copying}.`],
    });

  const run = async (): Promise<void> => await secrets.copyKeys(secret, missing);
  return {
    ...emptyStorePlan,
    firstSteps: [{ action: "secret", description: `copy ${copying}`, run }],
  };
}

/** Returns a plan with the refusal, if the store is known to have Silo's chart. */
function refuseForSilo(chart: StoreChart, refusal: Refusal): StorePlan {
  return {
    firstSteps: [],
    refusals: chart === "silo" ? [refusal] : [],
    unchecked:
      chart === "unknown" ? [notice("object-store-login", { reason: refusal.reason })] : [],
  };
}
