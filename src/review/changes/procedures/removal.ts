/** How to stop a cluster that the new files no longer have, and how to delete its data. */

import { isSameResolved } from "../../../view/value.ts";
import { applicationAbove } from "../../includers/search.ts";
import type { Difference } from "../difference.ts";
import { type Snapshot, sideOf } from "../files/snapshot.ts";
import type { LoadPlatform } from "../platform.ts";
import type { ReportedRemoval } from "../reported.ts";
import type { Rebuild } from "../shell.ts";
import type { Step } from "../step.ts";
import { shownStore } from "../stores.ts";

/**
 * The commands that remove the old cluster, if it has left the files or its rename was accepted. In both cases it keeps
 * running. `later` has the new files of all clusters, whose data the commands must spare.
 */
export async function removalFor(
  { before, after, changes }: Pick<Difference, "before" | "after" | "changes">,
  later: readonly Snapshot[],
  rebuild: Rebuild,
  loadPlatform: LoadPlatform,
): Promise<ReportedRemoval | undefined> {
  const isGone =
    !after || changes.some(({ code, allowed }) => code === "renamed-cluster" && allowed);
  // No commands are given for hand-written files, which may not say where the cluster runs.
  if (!isGone || before === undefined || !(before.resolved ?? before.stamp)) return undefined;
  const { value: view } = await sideOf(before);
  if (view === undefined) return undefined;
  const above = (await applicationAbove(before))?.view;
  const staying = (await Promise.all(later.map(sideOf))).flatMap(({ value }) => value ?? []);
  const isShared =
    view.neighbours.length > 0 ||
    [above, ...staying].some((one) => one && isSameResolved(one.place.project, view.place.project));
  const others = [
    view.neighbours,
    above?.neighbours ?? [],
    ...staying.map((one) => one.workloads),
  ].flat();
  const commands = (await loadPlatform(before.entry)).remove(view, {
    isShared,
    others,
    staying,
    rebuild,
  });
  const external = view.stores.filter(({ placement }) => placement === "external");
  return {
    cluster: before.cluster,
    ...commands,
    external: external.map((one) => shownStore(one, one)),
  };
}

/** Stopping and erasing are separate steps, so that nobody pastes both by accident. */
export function removalSteps({ cluster, stop, erase, external }: ReportedRemoval): readonly Step[] {
  const remark =
    external.length === 0
      ? ""
      : ` These commands won't touch its data in ${external.join(" and ")}.`;
  return [
    {
      title: `Cluster "${cluster}" will keep running until you stop it.${remark} To stop it and keep its data, run:`,
      commands: stop,
    },
    ...(erase.length === 0
      ? []
      : [{ title: "After that, to permanently DELETE its data, run:", commands: erase }]),
  ];
}
