/** Stops `build` and `apply` if an existing cluster needs pins, and writes the pins with `--fix`. */

import { hasErrors, invariant } from "../../../base/diagnostics/diagnostic.ts";
import type { Checked } from "../../../compiler/compile.ts";
import { originalsIn } from "../../../review/changes/files/folder.ts";
import { migrate, readEarlierClusters } from "../../../review/changes/migrations/migrate.ts";
import type { EarlierCluster } from "../../../review/changes/migrations/pin.ts";
import type { BuildPlan } from "../../../review/guard/plan.ts";
import { type BuildRequest, folderBuildsOf } from "../../../review/guard/request.ts";
import { phaseOf } from "../../../review/program-codes.ts";
import { createCompiler } from "../../../review/programs.ts";
import { folderText } from "../../../review/repository/files/folders.ts";
import type { Call } from "../../command.ts";
import { optionsOf, report } from "../../compiler.ts";
import { asEdit, writeAll } from "../../write.ts";
import { printLines } from "../report.ts";

/** After `written`, the cluster files must be read again. After `missing`, the errors have been printed. */
export type PinState = "complete" | "missing" | "written";

/** Finds the pins for the files that are in the output folders. */
export async function pinFolders(call: Call, request: BuildRequest): Promise<PinState> {
  const earlier: EarlierCluster[] = [];
  const baselines: string[] = [];
  for (const { folder, present, clusters, targets } of folderBuildsOf(request)) {
    const snapshots = originalsIn(present).filter(({ entry }) => targets.includes(entry));
    const found = await readEarlierClusters(snapshots, clusters);
    earlier.push(...found);
    if (found.length > 0) baselines.push(`the previous build in ${folderText(folder)}`);
  }
  return await pinClusters(call, request, earlier, baselines);
}

/** Finds the pins for the earlier files that the build has recovered from Git or from another folder. */
export async function pinRecovered(
  call: Call,
  request: BuildRequest,
  { folders }: BuildPlan,
): Promise<PinState> {
  const earlier: EarlierCluster[] = [];
  for (const { before, after } of folders.flatMap(({ comparison }) => comparison?.recovered ?? []))
    if (before && after?.resolved)
      earlier.push(...(await readEarlierClusters([before], [after.resolved])));
  const baselines = folders.flatMap(({ comparison }) => comparison?.baselines ?? []);
  return await pinClusters(call, request, earlier, baselines);
}

export async function pinClusters(
  call: Call,
  { sources, programFiles }: BuildRequest,
  earlier: readonly EarlierCluster[],
  baselines: readonly string[] = [],
): Promise<PinState> {
  if (earlier.length === 0) return "complete";

  const { host } = call;
  const compile = await createCompiler(optionsOf(call, sources));
  if (!isBound(compile(programFiles))) return "complete";

  const { changed, diagnostics } = migrate(earlier, (edited) => {
    const files = programFiles.map((file) => edited.find(({ name }) => name === file.name) ?? file);
    const next = compile(files, edited);
    invariant(isBound(next), "a pin is not valid");
    return next.resolved;
  });
  if (changed.length === 0) return "complete";

  if (!call.has("fix")) {
    await report(host, diagnostics);
    const compared = [...new Set(baselines)].map((baseline) => `Compared with ${baseline}.`);
    printLines(host, [...compared, "No files were written."]);
    return "missing";
  }
  writeAll(
    host,
    changed.map(({ before, after }) =>
      asEdit({ path: sources.pathOf(before) as string, before: before.text, after: after.text }),
    ),
  );
  host.writeError(changed.map(({ after }) => `fixed ${after.name}\n`).join(""));
  return "written";
}

/** The new meaning can break rules, so their errors do not stop the migration. Those of syntax and binding do. */
function isBound({ diagnostics }: Checked): boolean {
  return !hasErrors(diagnostics.filter(({ code }) => phaseOf(code) < 2));
}
