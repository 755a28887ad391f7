/** The statement `log-files`. */

import type { PlannedComponent } from "../../catalog/catalog.ts";
import { logFolder, logVariables } from "../../catalog/keys/log-files.ts";
import { isMilvus } from "../../ir/queries.ts";
import type { Deployment } from "../../ir/schema.ts";
import { type Bound, enabled, numberOf, textArgument } from "../bind/bound.ts";
import type { DeployContext } from "./context.ts";

export function logFilesOf({
  cluster,
  mode,
  record,
  report,
}: DeployContext): Deployment["logFiles"] {
  const written = enabled(cluster.body, "log-files");
  if (written === undefined) return undefined;
  const { settings } = written;
  record.written(["logFiles"], written.words);
  for (const [name, { words }] of settings) record.written(["logFiles", name], words);
  const claim = textArgument(settings.get("claim"), "claim");
  for (const { name, words } of settings.values())
    if (claim !== undefined && (name === "disk" || name === "storage-class"))
      report("unused-setting", "claim", {
        at: words,
        params: { name, claim },
        help: `Remove either \`${name}\` or \`claim\`.`,
      });
  return {
    path: logFolder,
    folder: textArgument(settings.get("folder"), "folder"),
    sizeBytes:
      numberOf(settings.get("disk"), "amount") ?? (mode === "standalone" ? 10 : 50) * 2 ** 30,
    storageClass: textArgument(settings.get("storage-class"), "class"),
    claim,
  };
}

export function withLogFiles(context: DeployContext, planned: PlannedComponent): PlannedComponent {
  const written = enabled(context.cluster.body, "log-files");
  if (written === undefined || !isMilvus(planned)) return planned;
  const variables = logVariables(context.milvusVersion, planned.role, {
    maxSize: mebibytesOf(written.settings.get("max-size")),
    maxBackups: numberOf(written.settings.get("keep"), "count"),
  });
  for (const { name } of variables)
    context.record.set(["components", planned.name, "variables", name], {
      kind: "derived",
      from: [["logFiles"]],
      because: "`log-files` sets this key",
    });
  return { ...planned, variables: [...planned.variables, ...variables] };
}

const units: Readonly<Record<string, number>> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };

function mebibytesOf(setting: Bound | undefined): number | undefined {
  const size = textArgument(setting, "size")?.toLowerCase();
  if (size === undefined) return undefined;
  return Math.ceil((Number.parseInt(size, 10) * (units[size.slice(-1)] ?? 1)) / 2 ** 20);
}
