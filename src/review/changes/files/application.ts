/**
 * Finds what a build does to an "application": the user's own Compose services that share a folder or a Compose project
 * with the output. The build may replace or hide their file, or use the name of one of their volumes.
 */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import { currentText, isSameResolved } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { applicationAbove, type OuterApplication } from "../../includers/search.ts";
import type { FoundChange } from "../kind.ts";
import {
  clashesWithApplication,
  orphanedNeighbourData,
  relocatedNeighbourData,
} from "../kinds/neighbours.ts";
import { type ClusterView, overriddenProjectName } from "../pair.ts";
import type { Platform } from "../platform.ts";
import { quoteObject } from "../sentences.ts";
import type { Rebuild } from "../shell.ts";
import type { Step } from "../step.ts";
import { topic } from "../subject.ts";
import { handWrittenAt } from "./folder.ts";
import { compareWithPredecessor } from "./predecessor.ts";
import { baseName, type Snapshot, sideOf, sourcesOf } from "./snapshot.ts";

const notice = defineNotices({
  "changed-project": {
    effect: "none",
    text: message`${"services"} will now run in Compose project "${"to"}". To keep the old project,
      add \`project "${"from"}"\` to \`target compose\``,
  },
  "overridden-project": {
    effect: "none",
    text: message`${"file"} includes this cluster, so the cluster runs in project "${"project"}". If you run Compose
      in the cluster's own folder, it will start a second, empty project, "${"written"}". To prevent that,
      add \`project "${"project"}"\` to \`target compose\``,
  },
});

export interface ApplicationEffect {
  /** Data of the application that is at risk. */
  readonly found: readonly FoundChange[];
  readonly warnings: readonly Notice[];
  /** How to add Milvus without taking the place of the application's file. */
  readonly recipe?: Step | undefined;
}

/** `after` has the new files, and `now` is what they deploy. `old` is the earlier cluster, if there was one. */
export async function effectOnApplication(
  after: Snapshot,
  [old, now]: readonly [ClusterView | undefined, ClusterView],
  platform: Platform,
  rebuild: Rebuild,
): Promise<ApplicationEffect> {
  const above = await applicationAbove(after);
  const sharesProject =
    above?.view.mode === undefined && isSameResolved(above?.view.place.project, now.place.project);
  const outer = above && sharesProject ? clashesWithApplication(above.view, old, now) : [];
  // guard/project-name.ts reports a `project` that the program has.
  const warnings = above && !now.hasWrittenProject ? projectNameWarning(above, now) : [];
  const foreign = await handWrittenAt(after);
  const view = foreign && (await sideOf(foreign)).view;
  if (foreign === undefined || view === undefined) {
    const succession = old ? undefined : await compareWithPredecessor(after, now, platform);
    if (succession !== undefined) return succession;

    // If the old side comes from Git, the user may have changed the override file in the same edit.
    const inner =
      old && after.baseFolder?.files.length ? clashesWithApplication(old, old, now) : [];
    return { found: [...outer, ...inner], warnings };
  }
  const [name = "", emittedName] = [foreign, after].map((one) => sourcesOf(one)[0]?.name);
  const { mainFiles = [] } = await after.entry.reader();
  if (mainFiles.includes(baseName(name))) {
    const hasMilvus = view.mode !== undefined;
    // A hidden file with Milvus is what `import` leaves behind. The other services go on running from that file.
    const found =
      hasMilvus && name !== emittedName
        ? []
        : orphanedNeighbourData(view, now, name === emittedName ? "replaced" : "hidden");
    const recipe =
      hasMilvus || view.neighbours.length === 0 ? undefined : platform.addTo?.(view, now, rebuild);
    const isHidden = recipe !== undefined && name !== emittedName && found.length === 0;
    const hidden = isHidden ? hiddenServices(name, view, now) : [];
    return { found: [...outer, ...found, ...hidden], warnings, recipe };
  }
  // Only an override file is here. The user has renamed the application's file to make room for the emitted one.
  const [from, to] = [currentText(view.place.project), currentText(now.place.project)];
  const keep = platform.keepPlace(view);
  const found = old
    ? []
    : [
        ...relocatedNeighbourData({ ...view, folder: now.folder }, now, keep),
        ...clashesWithApplication(view, old, now),
      ];
  const moved = now.neighbours.map(({ name }) => name);
  const changesProject = !old && found.length === 0 && moved.length > 0 && from !== to;
  return {
    found: [...outer, ...found],
    warnings: [
      ...warnings,
      ...(changesProject ? [notice("changed-project", { services: listed(moved), to, from })] : []),
    ],
  };
}

/** An application without data loses nothing, but `docker compose` would no longer know it. */
function hiddenServices(file: string, application: View, now: View): readonly FoundChange[] {
  const names = application.neighbours
    .map(({ name }) => name)
    .filter((name) => !now.neighbours.some((kept) => kept.name === name && kept.image));
  if (names.length === 0) return [];
  return [
    {
      subjects: topic(listed(names)),
      message: `Compose will ignore ${file}, so it will no longer start ${quoteObject(names)}`,
      why: "Compose only reads one main file, and it prefers the generated compose.yaml.",
      help: "Add Milvus to your application as shown below.",
      causes: [[]],
    },
  ];
}

function projectNameWarning({ name }: OuterApplication, now: ClusterView): readonly Notice[] {
  const [written, project] = [overriddenProjectName(now), currentText(now.place.project)];
  if (written === undefined) return [];
  return [notice("overridden-project", { file: name, project, written })];
}
