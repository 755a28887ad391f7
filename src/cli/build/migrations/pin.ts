/** Stops `build` and `apply` if an existing cluster needs pins, and writes the pins with `--fix`. */

import { type Diagnostic, hasErrors, invariant } from "../../../base/diagnostics/diagnostic.ts";
import type { Checked } from "../../../compiler/compile.ts";
import { originalsIn } from "../../../review/changes/files/folder.ts";
import { migrate, readEarlierClusters } from "../../../review/changes/migrations/migrate.ts";
import type { EarlierCluster } from "../../../review/changes/migrations/pin.ts";
import { requireClients } from "../../../review/changes/migrations/unknown-access.ts";
import type { BuildPlan } from "../../../review/guard/plan.ts";
import { type BuildRequest, folderBuildsOf } from "../../../review/guard/request.ts";
import { phaseOf } from "../../../review/program-codes.ts";
import { createCompiler } from "../../../review/programs.ts";
import { targetEntries } from "../../../review/targets.ts";
import type { Call } from "../../command.ts";
import { optionsOf, report } from "../../compiler.ts";
import { asEdit, writeAll } from "../../write.ts";

/** After `written`, the cluster files must be read again. After `missing`, the errors have been printed. */
export type PinState = "complete" | "missing" | "written";

/** Finds the pins for the files that are in the output folders. */
export async function pinFolders(call: Call, request: BuildRequest): Promise<PinState> {
  const earlier: EarlierCluster[] = [];
  for (const { present, clusters, targets } of folderBuildsOf(request)) {
    const snapshots = originalsIn(present).filter(({ entry }) => targets.includes(entry));
    earlier.push(...(await readEarlierClusters(snapshots, clusters)));
  }
  return await pinClusters(call, request, earlier);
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
  return await pinClusters(call, request, earlier);
}

/** Returns whether the clusters whose earlier files Git ignores may be built. If not, the errors have been printed. */
export async function checkIgnoredClusters(
  { host }: Call,
  { folders }: BuildPlan,
): Promise<boolean> {
  const errors: Diagnostic[] = [];
  for (const { comparison, outputs } of folders)
    for (const { resolved, target } of outputs) {
      const isUnknown = comparison?.newClusters.some(
        ({ name, isIgnored }) => isIgnored && name === resolved.deployment.name,
      );
      const entry = targetEntries.find(({ name }) => name === target);
      if (isUnknown && entry) errors.push(...requireClients(resolved, await entry.load()));
    }
  if (errors.length > 0) await reportStop(host, errors);
  return errors.length === 0;
}

async function reportStop(host: Call["host"], errors: readonly Diagnostic[]): Promise<void> {
  await report(host, errors);
  host.writeError("No files were written.\n");
}

export async function pinClusters(
  call: Call,
  { sources, programFiles }: BuildRequest,
  earlier: readonly EarlierCluster[],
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
    await reportStop(host, diagnostics);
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
