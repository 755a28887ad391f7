/** Says which stores restart without a pause between their members, unless `apply` installs the files. */

import { defineNotices, message } from "../../base/diagnostics/notice.ts";
import { restartPause } from "../../catalog/stores/spare-members.ts";
import { gitOpsToolIn } from "../../ir/gitops.ts";
import { hasChartDefaults } from "../../ir/own-values.ts";
import type { View } from "../../view/view.ts";
import type { Snapshot } from "./files/snapshot.ts";
import type { Change } from "./kind.ts";
import { labelOf } from "./subject.ts";

const notice = defineNotices({
  "missing-pause": {
    effect: "none",
    text: message`the replicas of "${"store"}" will restart with no pause between them, so writes may stop briefly.
      ${"remedy"}`,
  },
  "uninterrupted-writes": {
    effect: "none",
    text: message`whether ${"store"} keeps accepting writes during its restart`,
  },
});

/** Returns the change with a caveat, if it restarts a store whose chart has no value for the pause. */
export function withMissingPause(
  change: Change,
  { resolved, target }: Snapshot,
  view: View,
): Change {
  if (change.code !== "rolling-restart") return change;

  const isImported = resolved !== undefined && hasChartDefaults(resolved.deployment, target);
  const hasPatch =
    view.chart !== undefined && gitOpsToolIn(view.files) !== undefined && !isImported;
  const needsPause = view.workloads.some(
    ({ name, product = "", count, isInstalled }) =>
      isInstalled && change.objects?.includes(name) && restartPause(product, count),
  );
  if (hasPatch || !needsPause) return change;

  const remedy = resolved
    ? "`milvusc apply` adds a pause for you"
    : "To add a pause, set `minReadySeconds`";
  const caveat = notice("missing-pause", { store: labelOf(change), remedy });
  return {
    ...change,
    caveats: [...(change.caveats ?? []), caveat],
    gaps: [...(change.gaps ?? []), notice("uninterrupted-writes", { store: labelOf(change) })],
  };
}
