/** Words the refusal of a build as one of `apply`. `milvusc build` prints the same findings at length. */

import { editedReason } from "../../../../targets/shared/stamp.ts";
import { isUnaccepted } from "../../../review/changes/kind.ts";
import { type FileState, isFromNewerRelease } from "../../../review/guard/file-states.ts";
import type { FolderPlan } from "../../../review/guard/folder-plan.ts";
import type { BuildPlan } from "../../../review/guard/plan.ts";
import { type Refusal, refusalCodeOf } from "../codes/index.ts";
import { locate, refuseRisks } from "../refusals.ts";
import type { Outcome } from "../report.ts";
import { refuse, type Session } from "./session.ts";

/** Returns the outcome of a run whose files may not be written. */
export function refuseBuild(session: Session, { folders }: BuildPlan): Outcome {
  const ofErrors = folders.flatMap(refuseErrors);
  const ofFiles = folders.flatMap((folder) => refuseFiles(session, folder));
  const refusals = ofErrors.length > 0 ? ofErrors : ofFiles;

  const isApplicationInTheWay = folders.some(({ verdict }) =>
    verdict?.differences.some(({ hidesApplicationFile }) => hidesApplicationFile),
  );
  if (!isApplicationInTheWay) return refuse(session, refusals);

  const remedy = [
    "Run `milvusc build`. It won't overwrite the file, and it explains how to use Milvus with your own Compose file.",
  ];
  return refuse(
    session,
    refusals.map((refusal) => ({ ...refusal, remedy })),
  );
}

function refuseErrors({ diagnostics, verdict }: FolderPlan): readonly Refusal[] {
  const changes = verdict?.differences.flatMap(({ changes }) => changes) ?? [];
  const risks = changes.filter(isUnaccepted);

  const others = diagnostics
    .filter(({ severity }) => severity === "error")
    .filter(({ code }) => code !== "data-left-behind" || risks.length === 0)
    .map((error) => ({
      code: refusalCodeOf(error),
      reason: error.message + locate(error.primary),
      remedy: [error.help ?? "For details, run `milvusc build`."],
    }));
  return risks.length > 0 ? [refuseRisks(risks), ...others] : others;
}

function refuseFiles({ host }: Session, { folder, states }: FolderPlan): readonly Refusal[] {
  return states
    .filter(({ state }) => state === "refused")
    .map((file) => ({
      code: "files-in-the-way",
      reason: `${host.paths.join(folder, file.path)} would be overwritten: ${file.reason}`,
      remedy: [adviseOnFile(file)],
    }));
}

function adviseOnFile(file: FileState): string {
  if (isFromNewerRelease(file)) return "Update milvusc, and run the command again.";
  return file.reason === editedReason
    ? "Move your manual changes into the cluster file, then run `milvusc build --force` to overwrite the edited file."
    : "If you want the generated file to replace it, run `milvusc build --force`.";
}
