/** The checks before the first change, for all installers on Kubernetes. */

import { defineNotices, message, uniqueNotices } from "../../../../base/diagnostics/notice.ts";
import { fieldsOf } from "../../../../base/fields.ts";
import { uniqueBy } from "../../../../base/text/lists.ts";
import type { Built } from "../../../cluster/built.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import type { Findings } from "../../installer.ts";
import { checkKinds, checkRights } from "./access.ts";
import { checkAdmission } from "./admission.ts";
import { checkDrains } from "./drains.ts";
import { tryImages } from "./images.ts";
import { checkNodes } from "./nodes.ts";
import { checkQuotas } from "./quotas.ts";
import { type Intent, readSituation, type Situation } from "./situation.ts";
import { checkSpread, checkUnreadyNodes } from "./spread.ts";
import { checkStorage } from "./storage.ts";

const notice = defineNotices({
  "new-store-pods": {
    effect: "none",
    text: message`Pod Security, and whether the pods of new data stores can be created`,
    why: message`the operator has no dry run`,
  },
  "queue-pods": {
    effect: "none",
    text: message`whether the message queue's pods can be created`,
    why: message`the operator has no dry run`,
  },
});

export interface Preflight {
  /** Each `read` of the installer tells what its steps will do. */
  intend(intent: Intent): void;
  check(): Promise<Findings>;
  tryOut(): Promise<Findings>;
}

/** Returns `check` and `tryOut` for an installer. */
export function createPreflight(namespace: Namespace, built: Built): Preflight {
  let intent: Intent = { objects: [], removed: [] };
  let situation: Situation | undefined;

  return {
    intend(latest): void {
      intent = latest;
    },

    async check(): Promise<Findings> {
      situation = await readSituation(namespace, intent);
      return await checkSituation(namespace, situation, built);
    },

    async tryOut(): Promise<Findings> {
      // The plan is still the one that was checked, or the run would have ended.
      situation ??= await readSituation(namespace, intent);

      // The policies of the whole cluster can answer only now that the lock has created the namespace.
      const isNamespaceNew = situation.errors.some(({ cause }) => cause === "no-namespace");
      const admission: Partial<Findings> = isNamespaceNew
        ? await checkAdmission(namespace, situation)
        : {};
      const trials = admission.refusals?.length ? [] : await tryImages(namespace, situation);
      return mergeFindings([admission, ...trials]);
    },
  };
}

async function checkSituation(
  namespace: Namespace,
  situation: Situation,
  { resolved, view }: Built,
): Promise<Findings> {
  const [rights, admission] = await Promise.all([
    checkRights(namespace, situation),
    checkAdmission(namespace, situation),
  ]);
  return mergeFindings([
    checkKinds(situation),
    rights,
    admission,
    checkQuotas(situation),
    checkNodes(situation, admission.pods),
    checkUnreadyNodes(situation),
    checkSpread(situation, resolved.deployment, view.target),
    checkDrains(situation, resolved.deployment, view.target),
    checkStorage(situation),
    nameOperatorGaps(situation),
  ]);
}

function nameOperatorGaps({ objects, rollouts }: Situation): Partial<Findings> {
  const resource = objects.find(({ kind }) => kind === "Milvus");
  if (resource === undefined) return {};

  const { pulsar, kafka } = fieldsOf(resource.spec?.dependencies);
  const gaps = [
    ...(rollouts.some(({ isEstimate }) => isEstimate) ? [notice("new-store-pods")] : []),
    ...(fieldsOf(pulsar ?? kafka).inCluster ? [notice("queue-pods")] : []),
  ];
  return { unchecked: gaps };
}

function mergeFindings(parts: readonly Partial<Findings>[]): Findings {
  return {
    refusals: uniqueBy(
      parts.flatMap(({ refusals = [] }) => refusals),
      ({ reason }) => reason,
    ),
    warnings: uniqueNotices(parts.flatMap(({ warnings = [] }) => warnings)),
    unchecked: uniqueNotices(parts.flatMap(({ unchecked = [] }) => unchecked)),
  };
}
