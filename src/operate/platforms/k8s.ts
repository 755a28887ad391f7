/** The commands that operate plain manifests. */

import { shellWord, toolText } from "../../base/text/shell.ts";
import type { DroppedCount, Platform, RemovalContext } from "../../review/changes/platform.ts";
import { textAt } from "../../view/node.ts";
import type { View, Workload } from "../../view/view.ts";
import { deletions } from "../scripts/kubernetes/deletions.ts";
import { planAdoption } from "../scripts/kubernetes/move/adopt.ts";
import { planMove } from "../scripts/kubernetes/move/move.ts";
import { restartTogether } from "../scripts/kubernetes/own-workloads.ts";
import {
  deleteOwnClaims,
  deleteOwnObjects,
  listRemovable,
  protectData,
} from "../scripts/kubernetes/removal.ts";
import { upgrading } from "../scripts/kubernetes/upgrading.ts";
import {
  autoscaled,
  keyOf,
  kubectl,
  leftObjects,
  objectOf,
  placeSettings,
  resourceOf,
} from "../scripts/kubernetes/workloads.ts";

export const platform: Platform = {
  name: "Kubernetes manifests",
  keepPlace: (view) => placeSettings(view),
  removalAdvice: (view, workloads) => `Run \`${deletion(view, workloads)}\`.`,
  leftovers: leftObjects,
  droppedCounts,
  deletions,
  remove: removal,
  move: planMove,
  adopt: planAdoption,
  restartTogether,
  recreate: (view, workloads) => [`${deletion(view, workloads)} --cascade=orphan`],
  forget: (view) => `${kubectl(view)} delete configmap data-check`,
  upgrade: {
    ...upgrading,
    isDocumented: () => false,
  },
  rolling: {},
};

function removal(view: View, { staying }: RemovalContext): ReturnType<Platform["remove"]> {
  const objects = listRemovable(view, staying);
  // These stay until the data goes, because one of the ConfigMaps is the record of the data check.
  const kept = objects.filter(({ kind }) => kind === "ConfigMap" || kind === "ServiceAccount");
  const running = objects.filter((object) => !kept.includes(object));

  return protectData(view, {
    stop: deleteOwnObjects(view, running),
    erase: [...deleteOwnClaims(view), ...deleteOwnObjects(view, kept)],
  });
}

function deletion(view: View, workloads: readonly Workload[]): string {
  return `${kubectl(view)} delete ${workloads.map(objectOf).map(resourceOf).join(" ")}`;
}

function droppedCounts(before: View, after: View): readonly DroppedCount[] {
  const withCount = ({ workloads }: View, name: string) =>
    workloads.find(
      (one) => one.name === name && textAt(one.node, "spec", "replicas") !== undefined,
    );
  return autoscaled(after).flatMap((object) => {
    const name = keyOf(object);
    const workload = withCount(before, name);
    if (workload === undefined || withCount(after, name) !== undefined) return [];
    const tool = toolText("kubectl", after.context);
    const file = shellWord(`${object.kind.toLowerCase()}-${object.name}.yaml`);
    const command = `${tool} apply set-last-applied -f ${file}`;
    return [
      {
        workload,
        help: `To keep the pods running, run \`${command}\` with the new file before you apply it.`,
      },
    ];
  });
}
