/** Ends a build with what the user does next. Each target knows its own steps. */

import { describeSize } from "../../../targets/shared/produce.ts";
import { wideLabel } from "../../../targets/shared/steps.ts";
import { wrapLine } from "../../base/diagnostics/render/wrap.ts";
import type { Host } from "../../base/host/host.ts";
import { pathWord } from "../../base/text/shell.ts";
import { stepsFileName } from "../../compiler/artifact.ts";
import type { Target } from "../../compiler/target.ts";
import { type GitOpsTool, gitOpsOf } from "../../ir/gitops.ts";
import type { Resolved } from "../../ir/origins.ts";
import { isKubernetes, isMilvus } from "../../ir/queries.ts";
import { formatCores, sizeOf, spellOutSize } from "../../ir/size.ts";
import { userLines } from "../../ir/users.ts";
import type { Difference } from "../../review/changes/difference.ts";
import { stepsOfApply } from "../../review/changes/guards.ts";
import { fileOf } from "../../review/guard/destinations.ts";
import type { FileState, NewFiles } from "../../review/guard/file-states.ts";
import type { FolderPlan } from "../../review/guard/folder-plan.ts";
import { exposureOf } from "../../review/guard/secret-files.ts";
import { contentOf } from "../../review/repository/files/sources.ts";
import { targetEntries } from "../../review/targets.ts";
import { isSetIn, joinEnvFiles, readEnvFiles } from "../../view/project/env-files.ts";
import type { Call } from "../command.ts";
import { defaultPrograms } from "../selection.ts";
import { findInstallerNear } from "./installers.ts";

/** With more new clusters, only what is missing is named. The header of each file says how to start it. */
const mostClusters = 3;

const usersStep = "Users:    only `milvusc apply` creates and changes them.";

export async function nextSteps(
  call: Call,
  folders: readonly FolderPlan[],
): Promise<readonly string[]> {
  const { host } = call;
  const { join, dirname, basename } = host.paths;
  const all = folders.flatMap(({ outputs, verdict }) =>
    outputs.map((output) => ({ ...output, verdict })),
  );
  const added = all.filter(({ states }) => states[0]?.state === "new");
  const areMany = new Set(added.map(({ resolved }) => resolved)).size > mostClusters;
  const lines: string[] = [];
  for (const output of all) {
    const { resolved, target, main, states, verdict } = output;
    const changed = states.filter(({ state }) => state !== "unchanged");
    if (changed.length === 0) continue;
    const { name: cluster } = resolved.deployment;
    const folder = dirname(main);
    const differences =
      verdict?.differences.filter((one) => one.cluster === cluster && one.target === target) ?? [];
    const peers = all.filter((one) => one.target === target);
    const emitter = await targetEntries.find(({ name }) => name === target)?.load();
    const isFirst = added.includes(output) && !areMany;
    const canApply = isFirst || (differences.length > 0 && differences.every(isApplicable));
    const includedBy = verdict?.includers.get(`${cluster} ${target}`);
    const envFiles = readEnvFiles(main, includedBy, (path) => contentOf(host, path));
    const variables = joinEnvFiles(envFiles)?.text;
    const ofTarget = emitter?.nextSteps?.(resolved, {
      folder,
      isFirst,
      applyCommand: canApply ? printApply(call, output, all) : undefined,
      installedBy: findInstaller(call, output),
      needsStep: differences.some((one) => one.rank !== "nothing" && !isApplicable(one)),
      isSetUpKnown: peers[0] !== output || peers.some((one) => !added.includes(one)),
      isRoutineChange: differences.length > 0 && differences.every(isRoutine),
      hasNewAddress: differences.some(({ changes }) =>
        changes.some(({ code }) => addressKinds.includes(code)),
      ),
      earlierText: joinEarlierTexts(states),
      changedFiles: changed.map(({ path }) => basename(path)),
      includedBy,
      isSet: (name) => isSetIn(variables, name),
      project: verdict?.projects.get(`${cluster} ${target}`),
      exists: (name) => host.kindFollowingLinks(join(folder, name)) !== "nothing",
      isTracked: (path) => exposureOf(host, path) === "tracked",
    });
    if (isFirst && emitter) lines.push(...sizeLines(resolved, emitter));
    const hasNewUsers = userLines(resolved.deployment).some(
      (line) => !states[0]?.before?.includes(line),
    );
    const steps = (ofTarget ?? []).concat(hasNewUsers ? usersStep : []);
    if (steps.length === 0) continue;
    const ofCluster = all.some((one) => one.resolved !== resolved)
      ? `, for cluster ${cluster}`
      : "";
    const withTarget = all.some((one) => one !== output && one.resolved === resolved)
      ? `, with ${target}`
      : "";
    const title = `Next${ofCluster}${withTarget}:`;
    lines.push("", title, ...steps.map((step) => wrapStep(`  ${step}`, host)));
  }
  const standby = all.find(({ states }) =>
    states.some(({ path, state }) => state === "new" && path.endsWith("standby.py")),
  );
  if (standby !== undefined) {
    const script = pathWord(join(dirname(standby.main), "standby.py"));
    lines.push("", `Once both clusters are running, start replication: python3 ${script} pair`);
  }
  if (areMany && added.some((output) => !findInstaller(call, output)))
    lines.push(
      "",
      "Next: run `milvusc apply --cluster NAME`. To start a cluster by hand, see the top of its generated " +
        `file, such as ${added[0]?.main}`,
    );
  return lines;
}

/** Breaks a long step between words, below its label. A command stays on one line, so that it can be copied. */
function wrapStep(line: string, host: Host): string {
  const isCommand = /\b(?:milvusc|kubectl|helm|docker|git) /.test(line.replace(/`.*?`/g, ""));
  return isCommand ? line : wrapLine(line, host.errors, 2 + wideLabel);
}

/** Returns the earlier main file with its steps. Up to milvusc 0.19, those were in its header. */
function joinEarlierTexts(states: readonly FileState[]): string | undefined {
  const main = states[0]?.before;
  const steps = states.find(({ path }) => path.endsWith(stepsFileName))?.before;
  return main === undefined || steps === undefined ? main : main + steps;
}

/** Returns what a new cluster needs. Compose reserves nothing, so it gets a line only if Milvus has a size. */
export function sizeLines(resolved: Resolved, target: Target): readonly string[] {
  const { name, components } = resolved.deployment;
  const total = `Total size of cluster "${name}": ${spellOutSize(describeSize(resolved, target))}`;
  if (isKubernetes(target.name)) return [total];

  const milvus = sizeOf({ components: components.filter(isMilvus) });
  if (milvus.cpuMillicores.limit === 0 && milvus.memoryBytes.limit === 0) return [];

  const { limit } = sizeOf({ components }).cpuMillicores;
  const cores = limit === 0 ? "" : ` The CPU limits add up to ${formatCores(limit)} cores.`;
  return [`${total}.${cores} Disk use grows with the data.`];
}

const addressKinds = ["moved-address", "locked-out-clients", "gained-access"];

function findInstaller(
  { host }: Call,
  { resolved, target, main }: NewFiles,
): GitOpsTool | undefined {
  if (!isKubernetes(target)) return undefined;
  const written = gitOpsOf(resolved.deployment, target)?.tool;
  return written ?? findInstallerNear(host, fileOf(resolved), host.paths.dirname(main));
}

/** Returns the `milvusc apply` for one output of this build. Undefined for a program on standard input. */
function printApply(
  { host, operands, has, value }: Call,
  { resolved, target, main }: NewFiles,
  all: readonly NewFiles[],
): string | undefined {
  if (operands.includes("-")) return undefined;

  const isDefaultProgram = defaultPrograms(host).join() === operands.join();
  const programs = operands.length > 1 ? [fileOf(resolved)] : operands;
  const hasOtherCluster = all.some((other) => other.resolved !== resolved);
  const hasOtherTarget = all.some(
    (other) => other.resolved === resolved && other.target !== target,
  );
  const root = value("root");
  return [
    "milvusc apply",
    ...(isDefaultProgram ? [] : programs.map(pathWord)),
    ...(has("cluster") || hasOtherCluster ? [`--cluster ${resolved.deployment.name}`] : []),
    ...(has("target") || has("out") || hasOtherTarget ? [`--target ${target}`] : []),
    ...(has("out") ? [`--out ${pathWord(host.paths.dirname(main))}`] : []),
    ...(root === undefined ? [] : [`--root ${pathWord(root)}`]),
  ].join(" ");
}

/** `apply` also removes what has left the program. The warning about a change of a worse rank has its own steps. */
function isApplicable({ before, rank, changes }: Difference): boolean {
  const needsMore = changes.some(
    ({ code, needsManualStep }) =>
      code === "other-milvus-line" || (needsManualStep && !stepsOfApply.includes(code)),
  );
  return before?.stamp !== undefined && ["restart", "outage"].includes(rank) && !needsMore;
}

/** The kinds of change that the usual command applies completely. The warning about any other kind has its steps. */
const routineKinds = [
  "rolling-restart",
  "other-replicas",
  "new-component",
  "updated-in-place",
  "replaced-together",
  "moved-address",
  "locked-out-clients",
  "gained-access",
  "lost-access",
  "closed-egress",
  "stalled-searches",
  "changed-patch",
  "reduced-resources",
  "changed-chart",
];

/** The switch from hand-written files has its own commands, which `import` prints. */
function isRoutine({ before, changes }: Difference): boolean {
  return (
    before?.stamp !== undefined &&
    changes.length > 0 &&
    changes.every(({ code }) => routineKinds.includes(code))
  );
}
