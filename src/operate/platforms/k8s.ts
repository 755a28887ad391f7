/** The commands that operate plain manifests. */

import { shellWord, toolText } from "../../base/text/shell.ts";
import { textAt } from "../../compiler/read/node.ts";
import type { View, Workload } from "../../compiler/read/view.ts";
import type {
  DroppedCount,
  Platform,
  RemovalContext,
  RoleComponents,
} from "../../review/changes/platform.ts";
import { type Commands, indented } from "../../review/changes/shell.ts";
import { deletions } from "../scripts/kubernetes/deletions.ts";
import type { Installer } from "../scripts/kubernetes/installer.ts";
import { planAdoption } from "../scripts/kubernetes/move/adopt.ts";
import { planMove } from "../scripts/kubernetes/move/move.ts";
import { ownNames, restartTogether } from "../scripts/kubernetes/own-workloads.ts";
import {
  deleteOwnClaims,
  deleteOwnObjects,
  listRemovable,
  protectData,
} from "../scripts/kubernetes/removal.ts";
import { rollingCommands, waitForRole } from "../scripts/kubernetes/rolling.ts";
import { upgradeWith } from "../scripts/kubernetes/upgrade/upgrading.ts";
import {
  autoscaled,
  deleteGone,
  instanceOf,
  isMilvus,
  keyOf,
  kubectl,
  leftObjects,
  objectOf,
  placeSettings,
  resourceOf,
  wakeAutoscaled,
} from "../scripts/kubernetes/workloads.ts";
import { wrappedCommand } from "../scripts/upgrade/commands.ts";

const installer = {
  programs: [],
  render: renderObjects,
  // `milvusc apply` also knows the user's overlay.
  start: (before: View, after: View, first: readonly string[]) => [
    "if is_run_by_apply; then hand_over install; else",
    ...indented(applyAndWait(before, after, first)),
    "fi",
  ],
} satisfies Installer;

export const platform: Platform = {
  name: "Kubernetes manifests",
  keepPlace: (view) => placeSettings(view),
  start: installer.start,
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
    ...upgradeWith(installer, (versions, remove) => {
      // A Job cannot be updated, and the one that initializes Pulsar has the image of its version.
      const jobs = versions[0].workloads.map(objectOf).filter(({ kind }) => kind === "Job");
      const names = [...ownNames(...versions).map(shellWord), ...jobs.map(resourceOf)];
      return wrappedCommand([remove, ...names].join(" "));
    }),
    isDocumented: () => false,
  },
  rolling: { ...rollingCommands, replace: replaceRoles },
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

function applyAndWait(before: View, after: View, first: readonly string[]): Commands {
  return [
    ...first.map((role) => `kubectl apply -k . -l app.kubernetes.io/component=${role}`),
    "kubectl apply -k .",
    ...wakeAutoscaled(after),
    ...deleteGone(before, after),
    `for one in ${after.workloads.filter(isMilvus).map(objectOf).map(resourceOf).join(" ")}; do`,
    `  ${kubectl(after)} rollout status $one --timeout=1h`,
    "done",
  ];
}

function renderObjects(_: View, folder: string): Commands {
  return [`objects=$(kubectl kustomize ${folder})`];
}

function replaceRoles(before: View, after: View, roles: readonly RoleComponents[]): Commands {
  const label = "app.kubernetes.io/component";
  // One word for each role, with the names of all its components.
  const words = roles.map(({ components }) => components.join(","));
  return [
    `apply_selected '${label} notin (${words.join(",")})'`,
    ...roles.flatMap(({ components }) => {
      const selector = `-l 'app.kubernetes.io/instance=${instanceOf(after)},${label} in (${components.join(",")})'`;
      const workloads = after.workloads
        .map(objectOf)
        .filter(({ name }) => components.includes(name));
      return [
        `kubectl apply -k . ${selector}`,
        ...waitForRole(after, workloads.map(resourceOf), selector),
      ];
    }),
    ...deleteGone(before, after),
  ];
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
