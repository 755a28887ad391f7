/** Asks for `name:` in a Compose file that includes the output. Compose ignores the name in an included file. */

import { diagnosticOf } from "../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { settingsNamed } from "../../compiler/model/target-settings.ts";
import { applicationAbove } from "../../compiler/project/search.ts";
import { textAt } from "../../compiler/read/node.ts";
import { projectOfFolder } from "../../compiler/read/paths.ts";
import { currentText } from "../../compiler/read/value.ts";
import { includeCodes } from "../changes/diagnostics.ts";
import { type Snapshot, sideOf } from "../changes/files/snapshot.ts";
import { overriddenProjectName } from "../changes/pair.ts";

const code = "ignored-project";

/** Returns a warning if the including file runs as another project, and a note if only its folder's name fits. */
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
  const at = origins.placeOf(["targets", "compose", "project"]);
  const help = `Write \`name: ${ignored ?? project}\` at the top of ${file}.`;
  if (ignored !== undefined) {
    const caveat =
      `If Milvus or your services already have their data in ${project}, ` +
      "write that name in both files instead.";
    const params = { file, project, ignored };
    return [
      diagnosticOf(code, includeCodes[code], "other", { at, params, help: `${help} ${caveat}` }),
    ];
  }

  const folder = root.at.source.name.split(/[\\/]/).at(-2);
  if (textAt(root, "name") !== undefined || projectOfFolder(folder) !== project) return [];
  return [
    diagnosticOf(code, includeCodes[code], "unnamed", {
      at,
      params: { file },
      help,
      severity: "note",
    }),
  ];
}
