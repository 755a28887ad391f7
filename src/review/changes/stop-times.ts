/** Reads how long a stopping query or streaming node may hand over its loaded data. */

import { normalizeKey } from "../../catalog/configuration.ts";
import { handoverKeys, wholeHandoverSeconds } from "../../catalog/milvus/handover.ts";
import { resolvedOf } from "../../view/value.ts";
import type { View, Workload } from "../../view/view.ts";
import type { Snapshot } from "./files/snapshot.ts";
import type { Platform } from "./platform.ts";
import { readPatchedGrace } from "./releases/grace-patches.ts";

/** Returns the seconds that a patch gives a role of the Helm chart to stop. Undefined without a patch. */
export type Grace = (workload: Workload) => number | undefined;

export interface StopTime {
  /** NaN if the files do not show it. */
  readonly seconds: number;
  /** The key of Milvus that ends the handover, if it does so before the platform. */
  readonly key?: string;
}

const kubernetesSeconds = 30;

/** Returns the shorter of the platform's time and Milvus' own. */
export function stopTimeOf(workload: Workload, view: View, patched: Grace): StopTime {
  const settings = view.roleSettings?.get(workload.name) ?? view.settings;
  const key = handoverKeys.find((candidate) => settings.has(normalizeKey(candidate)));
  const ownSeconds = key
    ? Number(resolvedOf(settings.get(normalizeKey(key))?.value))
    : wholeHandoverSeconds;

  const seconds = patched(workload) ?? workload.stopSeconds ?? kubernetesSeconds;
  if (Number.isNaN(ownSeconds) && seconds < wholeHandoverSeconds) return { seconds };
  return key && ownSeconds <= seconds
    ? { seconds: ownSeconds, key }
    : { seconds: Math.min(seconds, ownSeconds) };
}

/** Returns the times in the patches of emitted values, or in the `postRenderers` of a hand-written HelmRelease. */
export function patchedGraceIn({ found }: Snapshot, view: View, platform: Platform): Grace {
  const release = found?.release?.installation?.node;
  return (workload) =>
    readPatchedGrace(release, view, workload) ?? platform.patchedGrace?.(view, workload);
}
