/** A plain `diff` shows the guard's plan for a plain `build`: a program against the files in its `out` folders. */

import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { defineNotices, message } from "../../base/diagnostics/notice.ts";
import { HostError } from "../../base/host/host.ts";
import { loadPlatform } from "../../operate/platforms/index.ts";
import type { Difference } from "../../review/changes/difference.ts";
import { type FolderComparison, warnIfAssumedNew } from "../../review/guard/compare.ts";
import { destinationsOf, isSameFolder } from "../../review/guard/destinations.ts";
import { folderErrors } from "../../review/guard/out/folders.ts";
import { leftFolders } from "../../review/guard/out/left-folders.ts";
import type { RemovedCluster } from "../../review/guard/out/removal.ts";
import { planBuild } from "../../review/guard/plan.ts";
import { type BuildRequest, folderBuildsOf } from "../../review/guard/request.ts";
import { compiled } from "../../review/repository/deployments/side.ts";
import { folderText } from "../../review/repository/files/folders.ts";
import { Sources } from "../../review/repository/files/sources.ts";
import type { Outcome } from "../../review/repository/pipeline.ts";
import { type Call, retyped, UsageError } from "../command.ts";
import { namedTargets, selectClusters } from "../compiler.ts";
import { givenOf } from "../given.ts";
import { defaultPrograms, withPrograms } from "../selection.ts";

const notice = defineNotices({
  "no-output-folder": {
    effect: "none",
    text: message`${"cluster"} wasn't compared, because it has no \`out\` folder`,
  },
  baseline: { effect: "none", text: message`compared with ${"baseline"}` },
  "left-files": {
    effect: "none",
    text: message`the cluster's generated files are still in ${"folder"}.
      Run \`milvusc build\` to see how to remove the cluster`,
  },
});

/** With `errors`, the program is empty. */
export type OutputRequest = BuildRequest & { readonly errors: readonly Diagnostic[] };

/** For `diff`, `diff FILE`, and `diff DIR` with programs in the folder. */
export async function plainRequest(call: Call): Promise<OutputRequest> {
  const {
    host,
    operands: [folder],
  } = call;
  const hasPrograms =
    folder !== undefined &&
    host.kindFollowingLinks(folder) === "directory" &&
    defaultPrograms(host, folder).length > 0;
  const { operands } = hasPrograms
    ? await withPrograms(retyped(call, { operands: [] }), { folder })
    : await withPrograms(call);
  if (!operands.every((file) => file.endsWith(".mvs"))) throw missingNew("");
  return await requestFor(call, operands);
}

/** For `diff DIR FILE`. Undefined unless DIR is one of several `out` folders, or the folder that an `out` has left. */
export async function requestForFolder(
  call: Call,
  folder: string,
  file: string,
): Promise<OutputRequest | undefined> {
  const request = await requestFor(call, [file]);
  if (folderErrors(request).length > 0) return undefined;
  const hasSeveral = destinationsOf(call.host, request.program).length > 1;
  const named = folderBuildsOf(request).find((build) => {
    const former = build.destination && leftFolders(request).formerFiles.get(build.destination);
    return (hasSeveral || former) && isSameFolder(call.host, folder, (former ?? build).folder);
  });
  return named && { ...request, cluster: named.cluster, targets: named.targets };
}

async function requestFor(call: Call, operands: readonly string[]): Promise<OutputRequest> {
  const { host, value } = call;
  const sources = new Sources(host, value("root"));
  const programFiles = sources.open(operands);
  const { side } = await compiled(programFiles, sources, false, value("cluster"));
  return {
    host,
    loadPlatform,
    sources,
    programFiles,
    operands,
    program: "errors" in side ? [] : side,
    errors: "errors" in side ? side.errors : [],
    cluster: value("cluster"),
    targets: namedTargets(call),
    root: value("root"),
    given: givenOf(call),
    compare: "always",
  };
}

export async function compareWithOutput(request: OutputRequest): Promise<Outcome> {
  const { host, program, cluster, operands } = request;
  const [error] = folderErrors(request);
  if (error !== undefined) throw new HostError(error);
  const errors = [...request.errors];
  for (const { resolved, target } of folderBuildsOf(request).flatMap(
    (one) => one.destination ?? [],
  ))
    errors.push(...(await target.load()).supports(resolved).filter(isError));
  if (errors.length > 0) return { differences: [], errors, warnings: [] };
  // This throws for a program without the named cluster.
  if (cluster !== undefined) selectClusters(program, cluster);

  const plan = await planBuild(request);
  if (plan.folders.length + plan.removed.length === 0)
    throw missingNew(
      `To compare ${operands[0]} with its generated files, add \`out "DIR"\` to its \`target\` block.\n`,
    );
  const comparisons = plan.folders.flatMap(({ comparison }) => comparison ?? []);
  const differences = [...comparisons.flatMap(differencesIn), ...plan.removed.flatMap(ofRemoved)];
  const omitted = (cluster === undefined ? program : [])
    .filter((one) => destinationsOf(host, [one]).length === 0)
    .map(({ deployment }) => `cluster ${deployment.name}`);
  const withoutOut = omitted.map((cluster) => notice("no-output-folder", { cluster }));
  return {
    differences,
    errors: [
      ...comparisons.flatMap((one) => one.errors),
      ...differences.flatMap((one) => one.diagnostics),
    ],
    warnings: [...plan.warnings, ...withoutOut],
    omitted,
  };
}

function missingNew(hint: string): UsageError {
  return new UsageError(
    "there is nothing to compare with",
    `${hint}Use \`milvusc diff OLD NEW\` or \`milvusc diff FILE --against REF\`.`,
  );
}

function differencesIn({
  inFolder,
  recovered,
  baselines,
  newClusters,
}: FolderComparison): readonly Difference[] {
  const notes = [
    ...(recovered.length > 0 ? baselines.map((baseline) => notice("baseline", { baseline })) : []),
    ...newClusters.flatMap(warnIfAssumedNew),
  ];
  return [...inFolder, ...recovered].map((one) => ({
    ...one,
    warnings: [...one.warnings, ...notes],
  }));
}

function ofRemoved({ difference, folder }: RemovedCluster): readonly Difference[] {
  const warning = notice("left-files", { folder: folderText(folder) });
  return difference ? [{ ...difference, warnings: [warning] }] : [];
}
