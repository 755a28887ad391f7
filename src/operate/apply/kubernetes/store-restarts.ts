/** Ranks the rolling restart of a store by the members that are ready now, and lets it pause after each member. */

import { fieldsOf, listOf } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import { restartPause, spareMembers } from "../../../catalog/stores/spare-members.ts";
import { worstRank } from "../../../review/changes/compare.ts";
import { type Change, ranks } from "../../../review/changes/kind.ts";
import { quoteSubjects } from "../../../review/changes/sentences.ts";
import { isOnlyAbout } from "../../../review/changes/subject.ts";
import type { View, Workload } from "../../../view/view.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import { type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import type { Plan } from "../plan.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { isReady, isTerminating, selectPods } from "./checks/pods.ts";

interface Restart {
  readonly change: Change;
  readonly store: Workload;
  readonly statefulSet: KubeObject;
  readonly pods: readonly KubeObject[];
}

/** Returns the plan with an outage for each restart of a store that has no member to spare. It refuses nothing. */
export async function withStoreRestarts(
  plan: Plan,
  view: View,
  namespace: Namespace,
): Promise<Plan> {
  const live = await namespace.list("statefulsets,pods");
  const restarts = findRestarts(plan.difference.changes, view, live);
  if (restarts.length === 0) return plan;

  const changes = plan.difference.changes
    .flatMap((change) => {
      const outages = restarts.filter((restart) => restart.change === change).flatMap(findOutage);
      return outages.length > 0 ? outages : change;
    })
    .sort((first, second) => ranks.indexOf(second.rank) - ranks.indexOf(first.rank));

  return {
    ...plan,
    difference: { ...plan.difference, changes, rank: worstRank(changes) },
    steps: [...restarts.flatMap((restart) => planPause(restart, namespace)), ...plan.steps],
  };
}

function findRestarts(
  changes: readonly Change[],
  view: View,
  live: readonly KubeObject[],
): readonly Restart[] {
  const stores = view.workloads.filter(({ product }) => product && product !== "milvus");
  const rolling = changes.filter(({ code }) => code === "rolling-restart");

  return live.flatMap((statefulSet) => {
    const store = stores.find((candidate) => hasDiskOf(statefulSet, candidate));
    if (store === undefined) return [];

    const change = rolling.find(
      (restart) =>
        isOnlyAbout(restart, titleOf(statefulSet)) || restart.objects?.includes(store.name),
    );
    return change ? { change, store, statefulSet, pods: selectPods(statefulSet, live) } : [];
  });
}

/** Helm values and the operator's resource name no StatefulSet, but the view knows the PVCs on every target. */
function hasDiskOf({ metadata, spec }: KubeObject, { mounts }: Workload): boolean {
  return listOf(spec?.volumeClaimTemplates)
    .map((template) => `${fieldsOf(fieldsOf(template).metadata).name}-${metadata.name}`)
    .some((claim) => mounts.some(({ source }) => source.text === claim));
}

function findOutage(restart: Restart): readonly Change[] {
  const { change, store, statefulSet, pods } = restart;
  const members = nameMembers(statefulSet);
  const ready = pods
    .filter((pod) => isReady(pod) && !isTerminating(pod))
    .map(({ metadata }) => metadata.name);
  const isWhole =
    ready.length === pods.length && statefulSet.status?.readyReplicas === members.length;
  const unready = isWhole ? [] : members.filter((name) => !ready.includes(name));

  const spare = spareMembers(store.product ?? "", members.length);
  if (unready.length === 0 || unready.length < spare || correctsRollout(restart, unready))
    return [];

  const names = listed(unready);
  const condition = `while ${names} ${unready.length === 1 ? "isn't" : "aren't"} ready`;
  return [
    {
      ...change,
      code: "replaced-together",
      rank: "outage",
      message: `${change.message}, ${condition}`,
      consequence: `${quoteSubjects(change.subjects)} will restart ${condition}`,
      why:
        `Writes need ${members.length - spare} of the ${members.length} replicas, so they will fail ` +
        "while another replica restarts.",
      help: `Repair ${names} first (see \`milvusc doctor\`). If this change is the repair, apply it without --fail-on.`,
    },
  ];
}

function nameMembers({ metadata, spec }: KubeObject): readonly string[] {
  const first = Number(fieldsOf(spec?.ordinals).start ?? 0);
  const length = Number(spec?.replicas ?? 1);
  return Array.from({ length }, (_, index) => `${metadata.name}-${first + index}`);
}

/** A bad edit stops at the highest member. The next rollout replaces that one first, and waits until it is ready. */
function correctsRollout({ statefulSet }: Restart, unready: readonly string[]): boolean {
  const { currentRevision, updateRevision } = statefulSet.status ?? {};
  const highest = nameMembers(statefulSet).at(-1);
  return currentRevision !== updateRevision && unready.every((name) => name === highest);
}

/** The manifests have this field. The stores' charts have no value for it, and Helm keeps a field that they lack. */
function planPause({ store, statefulSet }: Restart, namespace: Namespace): readonly Step[] {
  const minReadySeconds = restartPause(store.product ?? "", store.count);
  if (!store.isInstalled || minReadySeconds === undefined || statefulSet.spec?.minReadySeconds)
    return [];

  const patch = ["--field-manager=milvusc", "-p", JSON.stringify({ spec: { minReadySeconds } })];
  return [
    commandStep(namespace.kubectl("patch", "statefulset", statefulSet.metadata.name, ...patch)),
  ];
}
