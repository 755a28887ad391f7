/** Stops a change that would take a working Milvus down and then fail, unless the user passes `--allow`. */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { counted } from "../../../base/text/lists.ts";
import { worstFirst, worstRank } from "../../../review/changes/compare.ts";
import { noteOf, titles } from "../../../review/changes/headings.ts";
import type { Change } from "../../../review/changes/kind.ts";
import { setsCopies } from "../../../review/changes/kinds/groups.ts";
import { copiesOf } from "../../../review/changes/room.ts";
import { topic } from "../../../review/changes/subject.ts";
import type { View } from "../../../view/view.ts";
import { outageRefusals } from "../codes/outages.ts";
import type { Findings, Refusal } from "../installer.ts";
import type { Plan } from "../plan.ts";
import { isEmpty } from "./room.ts";
import type { Session } from "./session.ts";

const notice = defineNotices({
  "uncounted-replicas": {
    effect: "blocks",
    text: message`whether every in-memory replica will still have a node`,
    why: message`Milvus didn't report how many replicas are loaded`,
  },
});

/** Returns the findings about Secrets that have changed behind the back of a running store. */
export async function checkSecretsInUse(
  { cluster }: Session,
  { presence, steps, difference: { changes } }: Plan,
): Promise<Partial<Findings>> {
  // Compose replaces every container whose variables change, and so does a new login in the cluster file.
  const restartsBoth = changes.some(({ code }) => code === "changed-store-login");
  if (cluster.kind === "project" || presence === "none" || restartsBoth) return {};

  const { checkStoreSecrets } = await import("../kubernetes/checks/store-secrets.ts");
  return await checkStoreSecrets(cluster, steps.length > 0 && changes.some(startsContainers));
}

function startsContainers({ code, replacesContainers }: Change): boolean {
  return replacesContainers === true || ["rolling-restart", "replaced-together"].includes(code);
}

/** Returns a refusal if the plan leaves fewer nodes than the in-memory replicas that are loaded now. */
export async function checkLoadedReplicas(
  { built: { view }, doctor }: Session,
  { installedView, presence }: Plan,
): Promise<Partial<Findings>> {
  if (installedView === undefined || presence === "none") return {};

  const shrinking = ["querynode", "streamingnode"]
    .map((role) => ({ role, from: countNodes(installedView, role), to: countNodes(view, role) }))
    .filter(({ from, to }) => to > 0 && to < from);
  if (shrinking.length === 0) return {};

  const diagnosis = await doctor.diagnoseBefore({ asksAll: true });
  if (isEmpty(diagnosis)) return {};
  const loaded = diagnosis?.collections?.mostReplicas;
  if (loaded === undefined) return { unchecked: [notice("uncounted-replicas")] };

  // If the cluster file sets the number of replicas, Milvus unloads the others.
  const isLowered = loaded <= copiesOf(installedView) && setsCopies(view);
  const needed = isLowered ? Math.min(loaded, copiesOf(view)) : loaded;
  const refusals = shrinking
    .filter(({ to }) => to < needed)
    .map(
      ({ role, to }): Refusal => ({
        code: "stranded-replica",
        reason:
          `a collection is loaded with ${needed} in-memory replicas, ` +
          `but ${role} would have only ${counted(to, "node")}`,
        remedy: [
          `Each in-memory replica needs its own ${role}. Keep at least ${needed}, or first reload the collection ` +
            "with fewer replicas (in pymilvus, call `release_collection`, " +
            `then \`load_collection\` with \`replica_number=${to}\`).`,
          "The collection can't be searched while it reloads.",
        ],
      }),
    );
  return { refusals };
}

function countNodes({ workloads }: View, role: string): number {
  return workloads.reduce((sum, { component, count }) => sum + (component === role ? count : 0), 0);
}

/** Returns the plan with an outage for each such refusal, and without the refusals that `--allow` names. */
export function weighOutages({ request }: Session, plan: Plan): Plan {
  const outages = plan.refusals.flatMap(toOutage);
  if (outages.length === 0) return plan;

  const changes = worstFirst([...outages, ...plan.difference.changes]);
  const ranked = { ...plan.difference, changes, rank: worstRank(changes) };
  const withOverride = (refusal: Refusal): Refusal => {
    const override = `To go ahead anyway, run \`milvusc apply --allow ${refusal.code}\`.`;
    return isOutage(refusal.code) ? { ...refusal, remedy: [...refusal.remedy, override] } : refusal;
  };
  return {
    ...plan,
    difference: { ...ranked, note: noteOf(ranked, titles.nothing) },
    refusals: plan.refusals.filter(({ code }) => !request.allowed.includes(code)).map(withOverride),
  };
}

function isOutage(code: string): code is keyof typeof outageRefusals {
  return Object.hasOwn(outageRefusals, code);
}

function toOutage({ code, reason }: Refusal): readonly Change[] {
  if (!isOutage(code)) return [];

  const { why } = outageRefusals[code];
  return [
    {
      code,
      rank: "outage",
      subjects: topic("Milvus"),
      message: reason,
      why,
      source: "",
      causes: [],
    },
  ];
}
