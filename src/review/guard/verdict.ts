/**
 * Decides whether a build may write its files into one output folder, given their differences from the earlier files.
 * If it may not, the verdict also tells the user how to go on.
 */

import { type Diagnostic, hasErrors } from "../../base/diagnostics/diagnostic.ts";
import { defineNotices, message } from "../../base/diagnostics/notice.ts";
import { type Verdict, verdictFrom } from "../../base/diagnostics/verdict.ts";
import type { Host } from "../../base/host/host.ts";
import type { MergedProject } from "../../ir/reach.ts";
import type { Difference } from "../changes/difference.ts";
import { isUnaccepted } from "../changes/kind.ts";
import { removalSteps } from "../changes/procedures/removal.ts";
import { withRefusalsOfBuild } from "../changes/refusal-report.ts";
import { allowancesFor, diagnose } from "../changes/report.ts";
import { gapsOf } from "../changes/verdict.ts";
import { applicationAbove } from "../includers/search.ts";
import type { FolderComparison } from "./compare.ts";
import { withoutRevivedAllows } from "./earlier/revived-allows.ts";
import type { FileState } from "./file-states.ts";
import { checkMergedProject, mergedProjectOf } from "./merged-project.ts";
import { checkProjectName } from "./project-name.ts";
import type { BuildRequest } from "./request.ts";
import { checkTakenNames } from "./taken-names.ts";
import { listEarlierFiles, undoDowngrade, undoUpgrade } from "./undo-upgrade.ts";

const notice = defineNotices({
  "unsafe-change": {
    effect: "blocks",
    text: message`the new files would harm the running cluster`,
  },
  "left-to-script": {
    effect: "blocks",
    text: message`the migration script has to replace the generated files itself`,
  },
});

/** The verdict fails if data would be left behind, or if the script of `--script` must replace the files itself. */
export interface FolderVerdict extends Verdict {
  readonly differences: readonly Difference[];
  readonly diagnostics: readonly Diagnostic[];
  /** The differences for which applying the new files is not safe. The user must follow their `procedure` instead. */
  readonly moves: readonly Difference[];
  /** The last lines of the build: the ways out of a refusal, or how to remove or undo something after writing. */
  readonly advice: readonly string[];
  /** The Compose files of applications that include the new files, by `CLUSTER TARGET`. */
  readonly includers: ReadonlyMap<string, string>;
  /** By the same key: the project with the user's own Compose files. */
  readonly projects: ReadonlyMap<string, MergedProject | undefined>;
}

export async function verdictOn(
  { host, hasScript, asksCluster }: BuildRequest,
  comparison: FolderComparison,
  folder: string,
  states: readonly FileState[],
): Promise<FolderVerdict> {
  // `apply` knows from the record of the cluster whether an `allow` is used up.
  const withHistory = (difference: Difference): Difference =>
    asksCluster ? difference : withoutRevivedAllows(host, difference, "HEAD");
  const askGuards = async (compared: readonly Difference[]): Promise<readonly Difference[]> =>
    (await Promise.all(compared.map(withRefusalsOfBuild))).map(withHistory);
  const inFolder = await askGuards(comparison.inFolder);
  const recovered = await askGuards(comparison.recovered);
  const compared = [...inFolder, ...recovered];
  const differences = (asksCluster ? compared.map(withoutEarlierOutput) : compared).map(
    (difference) =>
      hasScript && difference.onRequest
        ? { ...difference, procedure: difference.onRequest }
        : difference,
  );
  const diagnostics = [...comparison.errors, ...diagnose(differences)];
  const outputs = hasErrors(diagnostics) ? [] : differences.flatMap(({ after }) => after ?? []);
  const includers = new Map<string, string>();
  const projects = new Map<string, MergedProject | undefined>();
  for (const output of new Set(outputs)) {
    diagnostics.push(...(await checkMergedProject(output)));
    diagnostics.push(...(await checkTakenNames(output)), ...(await checkProjectName(output)));
    const above = await applicationAbove(output);
    projects.set(`${output.cluster} ${output.target}`, await mergedProjectOf(output));
    if (above?.includes) includers.set(`${output.cluster} ${output.target}`, above.name);
  }
  const isLeftToScript = ({ procedure, rank, onRequest }: Difference): boolean =>
    hasScript === true &&
    procedure?.script !== undefined &&
    (rank === "refused" || procedure === onRequest);
  const reasons = [
    ...(hasErrors(diagnostics) ? [notice("unsafe-change")] : []),
    ...(differences.some(isLeftToScript) ? [notice("left-to-script")] : []),
  ];
  const verdict = verdictFrom(reasons, gapsOf(differences.flatMap(({ changes }) => changes)));
  const moves = differences.filter(
    (one) => one.hidesApplicationFile || one.changes.some(isUnaccepted) || isLeftToScript(one),
  );
  const removals = differences.flatMap(({ removal }) => (removal ? removalSteps(removal) : []));
  const advice =
    verdict.outcome === "failed"
      ? [
          ...inFolder.flatMap((one) => undoDowngrade(host, one)),
          ...lastResorts(host, { inFolder, recovered }),
        ]
      : [
          ...removals.flatMap(({ title, commands }) => ["", title, "", ...commands]),
          ...inFolder.flatMap((one) => undoUpgrade(host, folder, states, one)),
        ];
  return { ...verdict, differences, diagnostics, moves, advice, includers, projects };
}

/** These come from the files of other clusters and applications, so the installed cluster does not show them. */
const neighbourCodes = ["shared-data", "moved-neighbour", "foreign-store"];

/** Returns the difference without the changes that rest on the output of an earlier build. */
function withoutEarlierOutput(difference: Difference): Difference {
  if (difference.before?.stamp === undefined) return difference;
  const changes = difference.changes.filter(({ code }) => neighbourCodes.includes(code));
  return { ...difference, changes };
}

/**
 * The advice on how to build in spite of the risk to data: with `--new-cluster` or an `allow`. It is not given while
 * the build would replace the Compose file of the user's application.
 */
function lastResorts(
  host: Host,
  { inFolder, recovered }: Pick<FolderComparison, "inFolder" | "recovered">,
): readonly string[] {
  const statements = [...new Set([...inFolder, ...recovered].flatMap(allowancesFor))];
  if (statements.length === 0 || inFolder.some(({ hidesApplicationFile }) => hidesApplicationFile))
    return [];
  const refused = inFolder.filter(({ changes }) => changes.some(isUnaccepted));
  const allows = statements.map((one) => `  ${one}`);
  // `undoDowngrade` has already said what to do with files that were never applied.
  const risks = refused.flatMap(({ changes }) => changes.filter(isUnaccepted));
  const isDowngrade = risks.some(({ code }) => code === "older-milvus");
  if (isDowngrade && refused.every(({ before }) => before?.stamp))
    return ["To build the older version in spite of the risk, add this to the cluster:", ...allows];

  const files = refused.flatMap((difference) => listEarlierFiles(host, difference));
  // The manifests have a folder of their own, and are too many to list.
  const isShort = files.length > 0 && files.length <= 8;
  const removal = isShort ? `run \`rm ${files.join(" ")}\`` : "delete its generated files";
  const deletion = refused.length > 0 ? `${removal} and ` : "";
  return [
    refused.every(({ before }) => before?.stamp)
      ? `If you never started a cluster from the previous build, ${deletion}build again with --new-cluster.`
      : "milvusc can only migrate data from files that it generated. First switch to the unchanged cluster file " +
        "that `milvusc import` writes, and then make this change.",
    "If the data is already in its new location, or you don't need it, add this to the cluster:",
    ...allows,
  ];
}
