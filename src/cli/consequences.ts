/** Reports how running clusters are affected when a build replaces or hides the files that they were started from. */
import type { Difference } from "../changes/difference.ts";
import type { Folder } from "../changes/files/snapshot.ts";
import { compareVersions } from "../changes/files/versions.ts";
import { isUnaccepted, summarize } from "../changes/kind.ts";
import { diagnose } from "../changes/report.ts";
import { hasErrors } from "../diagnostics/diagnostic.ts";
import type { Resolved } from "../model/origins.ts";
import type { Call } from "./command.ts";
import { report } from "./compiler.ts";
import type { Run } from "./output.ts";

/** Reports outages and data at risk. Returns false if data would be left behind, so that nothing is written. */
export async function reportConsequences(
  { host, operands, value, values }: Call,
  folder: Folder,
  program: readonly Resolved[],
  { targets, sources }: Run,
): Promise<boolean> {
  const options = { root: values("root"), as: values("as") };
  const { value: differences, diagnostics: errors } = await compareVersions(folder, program, {
    entries: folder.entries,
    targets,
    cluster: value("cluster"),
    sources,
    isBuild: true,
    rebuild: { files: operands, options, out: value("out") ?? "." },
  });
  const diagnostics = [...errors, ...diagnose(differences)];
  await report(host, diagnostics);
  const isRefused = hasErrors(diagnostics);
  const lines = differences.flatMap((one) => {
    const own = linesOf(one, isRefused);
    return own.length > 0 && differences.length > 1
      ? [`${one.cluster}, ${one.target}:`, ...own]
      : own;
  });
  host.writeError(lines.map((line) => `${line}\n`).join(""));
  return !isRefused;
}

function linesOf(
  { changes, procedure, accept, warnings }: Difference,
  isRefused: boolean,
): readonly string[] {
  const lines = warnings.map((text) => `warning: ${text}`);
  for (const { object, message, allowed } of changes)
    if (allowed !== undefined)
      lines.push(`accepted data at risk: ${object}: ${message} (allowed: ${allowed})`);
  if (isRefused)
    return procedure && changes.some(isUnaccepted)
      ? [...lines, procedure.title, "", ...procedure.commands, ""]
      : lines;
  const restarts = changes.filter(({ rank, needsCare }) => rank === "restart" && !needsCare);
  if (restarts.length > 0)
    lines.push(`changes that do not interrupt Milvus: ${summarize(restarts)}`);
  if (accept !== undefined)
    lines.push(
      "The data check refuses other or empty stores. To start with what is there, run:",
      "",
      accept,
      "",
    );
  return lines;
}
