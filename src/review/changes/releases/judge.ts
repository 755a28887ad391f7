/** Finds the objects of Argo CD or Flux on both sides of a comparison, and adds what the tool does. */

import type { Installation } from "../../../view/kubernetes/embedded.ts";
import { type Snapshot, treesOf } from "../files/snapshot.ts";
import type { Change } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import type { ObjectEdits } from "./edits.ts";
import { withGitOpsEffects } from "./effects.ts";

/** The parser of YAML is loaded only if a side has a hand-written release. */
export async function judgeRelease(
  snapshots: readonly [before: Snapshot, after: Snapshot],
  comparison: Comparison,
  changes: readonly Change[],
): Promise<ObjectEdits> {
  if (!snapshots.some(({ found }) => found?.release))
    return withGitOpsEffects([], comparison, changes);

  const { explainPostRenderers } = await import("./post-renderers.ts");
  const installations = await Promise.all(snapshots.map(findInstallation));
  return explainPostRenderers(withGitOpsEffects(installations, comparison, changes), installations);
}

/** The HelmRelease that `gitops flux` emits takes the place of a hand-written one. */
async function findInstallation({ found, files }: Snapshot): Promise<Installation | undefined> {
  if (found) return found.release?.installation;

  const { releasesIn } = await import("../../../view/find/charts.ts");
  const releases = (await treesOf(files)).value.flatMap((file) => releasesIn(file));
  return releases.find(({ installation }) => installation?.object)?.installation;
}
