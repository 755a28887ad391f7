/** Compares the program's `project` with that of the including file. Compose ignores the name in an included file. */

import { diagnosticOf } from "../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { envFileOf, nameCaveat } from "../../catalog/compose-files.ts";
import { settingsNamed } from "../../ir/target-settings.ts";
import { textAt } from "../../view/node.ts";
import { currentText } from "../../view/value.ts";
import { includeCodes } from "../changes/diagnostics.ts";
import { type Snapshot, sideOf } from "../changes/files/snapshot.ts";
import { overriddenProjectName } from "../changes/pair.ts";
import { applicationAbove } from "../includers/search.ts";

const code = "ignored-project";

/** Returns a warning if the including file names another project, and a note if only this checkout does. */
export async function checkProjectName(output: Snapshot): Promise<readonly Diagnostic[]> {
  const application = await applicationAbove(output);
  const view = application?.includes ? (await sideOf(output)).value : undefined;
  if (application === undefined || view === undefined || output.resolved === undefined) return [];

  const { deployment, origins } = output.resolved;
  const isWritten = settingsNamed(deployment, "compose", "project").length > 0;
  if (!isWritten || deployment.allowances.some((allowance) => allowance.code === code)) return [];

  const {
    name: file,
    view: { root },
  } = application;
  const [project, ignored] = [currentText(view.place.project), overriddenProjectName(view)];
  if (ignored === undefined) return [];

  const at = origins.placeOf(["targets", "compose", "project"]);
  const params = { file, project, ignored };
  if (textAt(root, "name") === undefined) {
    const help =
      "That's fine if this checkout should have its own data. If you renamed the folder, " +
      `add COMPOSE_PROJECT_NAME=${ignored} to ${envFileOf(file)}.`;
    return [
      diagnosticOf(code, includeCodes[code], "other", { at, params, help, severity: "note" }),
    ];
  }

  const help =
    `Add \`name: ${ignored}\` at the top of ${file}. ${nameCaveat} If Milvus or your services already ` +
    `have their data in project "${project}", use that name in both files instead.`;
  return [diagnosticOf(code, includeCodes[code], "other", { at, params, help })];
}
