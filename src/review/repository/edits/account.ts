/**
 * Runs the last steps of `diff`, after the deployments' own files have been compared. It finds each deployment's inputs
 * (such as overlays and values files) and their edits, and runs Kustomize or Helm to see the effect of those. An edit
 * that no render explains is reported as not checked. Finally, each changed file gets a class (see classes.ts).
 */

import type { Difference } from "../../changes/difference.ts";
import type { ReportedFile } from "../../changes/reported.ts";
import type { Session } from "../session.ts";
import { withAddedComponents } from "./added-components.ts";
import { classesOf } from "./classes.ts";
import { withEdits, withInputs } from "./deployments.ts";
import type { OldAndNewFileTrees } from "./edits.ts";
import { findingsOf } from "./findings.ts";
import { withMentions } from "./mentions.ts";
import { renderAll } from "./rendering.ts";
import { withoutFalseAlarms } from "./settled.ts";
import { withTemplatedDeployments } from "./templates.ts";

export interface JudgedChanges {
  readonly differences: readonly Difference[];
  readonly files: readonly ReportedFile[];
}

/** `folders` are the folders that were searched. They are undefined if the user has named one deployment. */
export async function judgeChangedFiles(
  session: Session,
  trees: OldAndNewFileTrees,
  differences: readonly Difference[],
  folders: readonly [old: string, now: string] | undefined,
): Promise<JudgedChanges> {
  const compared = await withInputs(trees, differences);
  // Deployments in Jinja, Terraform or the repository's own charts cannot be evaluated, so they were not compared.
  const deployments = folders ? withTemplatedDeployments(trees, compared, folders) : compared;
  const edited = await Promise.all(
    (await withEdits(trees, deployments)).map((deployment) =>
      withAddedComponents(session, deployment),
    ),
  );
  const renders = await renderAll(session, trees, edited);
  const reported = withoutFalseAlarms(trees, edited, renders);
  const mentioning = withMentions(trees, reported, edited, folders?.[1]);
  return {
    differences: findingsOf(session, trees, mentioning, renders),
    files: classesOf(trees, edited, renders, mentioning),
  };
}
