/**
 * The shell functions of each move and upgrade on Kubernetes. They are POSIX, under `set -eu`.
 *
 * - A function that has variables of its own is a subshell, because POSIX has no `local`.
 * - A failed request must never look like an empty answer. So each answer is assigned to a variable first, and no
 *   function that asks Kubernetes is a condition or a part of a pipeline, where `set -e` does not hold.
 * - Each change of an existing object goes through `change_object`, which a run that has lost its lock cannot use.
 */
import { podFields } from "../../../../grammar/pod-fields.ts";
import lock from "../../../compiler/emit/scripts/kubernetes/lock.sh?raw";
import unlock from "../../../compiler/emit/scripts/kubernetes/unlock.sh?raw";
import { type Library, linesOf } from "../../../compiler/emit/scripts/library.ts";
import type { Commands } from "../../../review/changes/shell.ts";
import { sharedFunctions, sharedGlobals } from "../shell/shared.ts";
import admission from "./copy/admission.sh?raw";
import changes from "./copy/changes.sh?raw";
import checks from "./copy/checks.sh?raw";
import drift from "./copy/drift.sh?raw";
import ownership from "./copy/ownership.sh?raw";
import pods from "./copy/pods.sh?raw";
import release from "./copy/release.sh?raw";
import spares from "./copy/spares.sh?raw";
import trials from "./copy/trials.sh?raw";
import workloads from "./copy/workloads.sh?raw";
import deletions from "./deletions.sh?raw";
import globals from "./globals.sh?raw";
import upgradeChecks from "./upgrade/checks.sh?raw";
import course from "./upgrade/course.sh?raw";
import snapshots from "./upgrade/snapshots.sh?raw";
import steps from "./upgrade/steps.sh?raw";

export function kubernetesLibrary(): Library {
  const forUpgrades = [course, steps, upgradeChecks, snapshots];
  const forBoth = [spares, trials, admission, checks, drift, release, ownership, workloads, pods];

  return {
    name: "kubernetes",
    scope: "each move and upgrade on Kubernetes",
    globals: [linesOf(globals), sharedGlobals()],
    deletions: [deletions, unlock].map(linesOf),
    functions: [
      ...[...forUpgrades, ...forBoth].map(linesOf),
      inheritedPodFields(),
      ...[changes, lock].map(linesOf),
      ...sharedFunctions(),
    ],
  };
}

function inheritedPodFields(): Commands {
  const names = podFields.filter(({ isInherited }) => isInherited).map(({ field }) => field);
  return [
    "# The pod that copies takes these fields from the pods of a workload.",
    `inherited_pod_fields() { echo ${names.join(" ")}; }`,
  ];
}
