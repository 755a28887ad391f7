/** The commands that operate a release of the Milvus chart. */

import { shellWord } from "../../../base/text/shell.ts";
import { chartFor } from "../../../compiler/catalog/charts/index.ts";
import { compareVersions } from "../../../compiler/catalog/version.ts";
import { writtenChartOf } from "../../../compiler/model/target-settings.ts";
import { textAt } from "../../../compiler/read/node.ts";
import type { View } from "../../../compiler/read/view.ts";
import type { Platform, RoleComponents } from "../../../review/changes/platform.ts";
import type { Commands } from "../../../review/changes/shell.ts";
import { deletions } from "../../scripts/kubernetes/deletions.ts";
import { planMove } from "../../scripts/kubernetes/move/move.ts";
import {
  chartDeployments,
  ownNames,
  restartTogether,
} from "../../scripts/kubernetes/own-workloads.ts";
import {
  deleteOwnClaims,
  deleteOwnObjects,
  listRemovable,
  protectData,
  uninstallRelease,
} from "../../scripts/kubernetes/removal.ts";
import { rollingCommands, waitForRole } from "../../scripts/kubernetes/rolling.ts";
import { upgradeWith } from "../../scripts/kubernetes/upgrade/upgrading.ts";
import {
  applyOthers,
  deleteGone,
  isMilvus,
  kubectl,
  leftObjects,
  milvusOf,
  orphanOwners,
  placeSettings,
  releaseOf,
} from "../../scripts/kubernetes/workloads.ts";
import { wrappedCommand } from "../../scripts/upgrade/commands.ts";
import { byOwner, installChart, installer, startRelease } from "./install.ts";
import { changedPatches, droppedCounts, holdCounts, patchedGrace } from "./steps.ts";

export const platform: Platform = {
  name: "Helm",
  keepPlace: (view) => placeSettings(view, "release"),
  start: startRelease,
  leftovers: leftObjects,
  droppedCounts,
  patches: changedPatches,
  patchedGrace,
  deletions,
  remove: (view, context) =>
    protectData(view, {
      // The policies protect the stores until their pods are gone.
      stop: [...uninstall(view), ...deleteOwnObjects(view, listRemovable(view, context.staying))],
      erase: deleteOwnClaims(view),
    }),
  move: planMove,
  restartTogether,
  recreate: orphanOwners,
  upgrade: {
    ...upgradeWith(installer, (versions, remove) =>
      wrappedCommand([remove, ...ownNames(...versions).map(shellWord)].join(" ")),
    ),
    isDocumented: () => true,
    setting({ chart: tested }, before) {
      if (tested === undefined) return undefined;
      const current = writtenChartOf(before) ?? chartFor(before.milvusVersion);
      return {
        text: `chart ${compareVersions(current, tested) > 0 ? current : tested}`,
        why: `The Milvus project tested this upgrade with chart ${tested}.`,
      };
    },
  },
  rolling: {
    note:
      "The Helm chart uses one image for all roles. These commands therefore set each role's image " +
      "with kubectl, like the rollingUpdate.sh script from Milvus, and upgrade the release last. " +
      "Don't run any other `helm upgrade` in between. Before you start, make sure that you've run " +
      "each `kubectl patch` listed at the top of values.yaml. Otherwise, nodes will be killed " +
      "before they've handed off their data, and some requests will fail while a proxy stops.",
    obstacle: ({ chart: old }, { chart: now }) =>
      old?.text === now?.text
        ? undefined
        : {
            reason: `the chart would change from ${old?.text} to ${now?.text}, which replaces all roles at once`,
            help: `To keep the current chart, first add \`target helm { chart ${old?.text} }\`.`,
          },
    ...rollingCommands,
    replace: replaceRoles,
  },
};

/** The chart names each container after its role, and gives all pods of a role the same `component`. */
function replaceRoles(before: View, after: View, roles: readonly RoleComponents[]): Commands {
  const image = shellWord(after.workloads.find(isMilvus)?.image?.text ?? "");
  const release = milvusOf(releaseOf(after), textAt(after.root, "nameOverride"));
  const replaceRole = ({ role }: RoleComponents) => {
    const deployments = chartDeployments(after, role).map(shellWord);
    return [
      `${kubectl(after)} set image --field-manager=milvusc-script ${deployments.join(" ")} ${role}=${image}`,
      ...waitForRole(after, deployments, `${release},component=${role}`),
    ];
  };

  return [
    ...installer.prepare(after),
    ...applyOthers(after),
    ...roles.flatMap(replaceRole),
    ...installChart(after, [], holdCounts(after)),
    ...deleteGone(before, after),
  ];
}

/** The release of a parent chart has other things than Milvus, which must go on running. */
function uninstall(view: View): Commands {
  if (!view.hasParent) return uninstallRelease(view);
  return [`echo 'First disable the milvus dependency in your chart.'; ${byOwner(view)}`];
}
