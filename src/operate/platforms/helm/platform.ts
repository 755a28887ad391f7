/** The commands that operate a release of the Milvus chart. */

import { shellWord } from "../../../base/text/shell.ts";
import { chartFor } from "../../../catalog/charts/index.ts";
import { compareVersions } from "../../../catalog/version.ts";
import { writtenChartOf } from "../../../ir/target-settings.ts";
import type { Platform } from "../../../review/changes/platform.ts";
import { passwordsFlag } from "../../../review/changes/procedures/passwords.ts";
import type { Commands } from "../../../review/changes/shell.ts";
import type { View } from "../../../view/view.ts";
import { deletions } from "../../scripts/kubernetes/deletions.ts";
import { planMove } from "../../scripts/kubernetes/move/move.ts";
import { restartTogether } from "../../scripts/kubernetes/own-workloads.ts";
import {
  deleteOwnClaims,
  deleteOwnObjects,
  listRemovable,
  protectData,
  uninstallRelease,
} from "../../scripts/kubernetes/removal.ts";
import { upgrading } from "../../scripts/kubernetes/upgrading.ts";
import {
  leftObjects,
  orphanOwners,
  placeSettings,
  releaseOf,
} from "../../scripts/kubernetes/workloads.ts";
import { changedPatches, droppedCounts, patchedGrace } from "./steps.ts";

export const platform: Platform = {
  name: "Helm",
  keepPlace: (view) => placeSettings(view, "release"),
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
    ...upgrading,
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
      "each `kubectl patch` listed in install-milvus.txt. Otherwise, nodes will be killed " +
      "before they've handed off their data, and some requests will fail while a proxy stops.",
    obstacle: ({ chart: old }, { chart: now }) =>
      old?.text === now?.text
        ? undefined
        : {
            reason: `the chart would change from ${old?.text} to ${now?.text}, which replaces all roles at once`,
            help: `To keep the current chart, first add \`target helm { chart ${old?.text} }\`.`,
          },
  },
};

/** The release of a parent chart has other things than Milvus, which must go on running. */
function uninstall(view: View): Commands {
  if (!view.hasParent) return uninstallRelease(view);
  return [`echo 'First disable the milvus dependency in your chart.'; ${byOwner(view)}`];
}

/** Only the owner knows where the parent chart is, and which other values it needs. */
function byOwner(view: View): string {
  const given = view.passwords ? ` and${passwordsFlag(view)}` : "";
  const request =
    `In another terminal, upgrade release ${releaseOf(view)} with its own chart${given}, ` +
    "then press Enter here";
  return `echo ${shellWord(request)}; read -r _ </dev/tty`;
}
