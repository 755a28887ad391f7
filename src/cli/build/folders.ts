import { readStamp } from "../../../targets/shared/stamp.ts";
import { hasErrors } from "../../base/diagnostics/diagnostic.ts";
import { defineNotices, message, type Notice } from "../../base/diagnostics/notice.ts";
import type { Host } from "../../base/host/host.ts";
import { shellWord } from "../../base/text/shell.ts";
import { mayNeedPins } from "../../review/changes/migrations/releases.ts";
import { buildCommand } from "../../review/changes/shell.ts";
import { isChange } from "../../review/guard/file-states.ts";
import { attributesFor } from "../../review/guard/line-ends.ts";
import { checkPasswordFiles, type OutputFolder } from "../../review/guard/passwords.ts";
import { type BuildPlan, type PlannedBuild, planBuild } from "../../review/guard/plan.ts";
import { type BuildRequest, folderBuildsOf } from "../../review/guard/request.ts";
import { folderText } from "../../review/repository/files/folders.ts";
import { type Call, exitCodeOf, exitCodes, isInHook, UsageError } from "../command.ts";
import { report, selectClusters } from "../compiler.ts";
import { type CompiledBuild, compileBuild, isBuildable } from "./compile.ts";
import { ignoreDataFolders, ignorePortFile } from "./data-folders.ts";
import { reportMoved, showDifferences, write } from "./files.ts";
import { nextSteps } from "./next-steps.ts";
import { printErrors, printLines, printPlan, printRefusal, removalLines } from "./report.ts";

const notice = defineNotices({
  "left-out-file": {
    effect: "none",
    text: message`skipped ${"name"} because it has errors. Run \`milvusc check\` to see them`,
  },
});

export async function buildFolders(call: Call): Promise<number> {
  const { host, has } = call;
  const planned = await planFolders(call);
  if (planned === undefined) return exitCodes.errors;

  const { plan, diagnostics } = planned;

  // The hook `milvusc-check` shows the warnings.
  const isBrief = has("check") && isInHook(host);
  await printPlan(call, plan, isBrief ? [] : diagnostics);
  if (plan.errors.length > 0) return printErrors(host, plan.errors);
  if (has("check")) return check(call, plan);
  if (plan.isRefused) await printRefusal(call, plan);
  else if (has("stage")) for (const { folder, states } of plan.folders) write(host, folder, states);
  else await carryOut(call, plan);
  if (has("script")) await writeScript(call, plan);
  return exitCodeOf({ outcome: plan.isRefused ? "failed" : "passed" });
}

/**
 * Compiles, and asks the guard. Undefined after an error, which has been printed.
 * Without `checksPins`, changed defaults stop nothing.
 */
export async function planFolders(
  call: Call,
  checksPins = true,
): Promise<PlannedBuild | undefined> {
  const compiled = await compileBuild(call);
  return compiled && (await planCompiled(call, compiled, checksPins));
}

/** Does what `planFolders` does, for cluster files that are already compiled. */
export async function planCompiled(
  call: Call,
  compiled: CompiledBuild,
  checksPins: boolean,
): Promise<PlannedBuild | undefined> {
  const { host } = call;
  const { request, diagnostics } = compiled;

  // The pins come first, because they can also remove errors of the cluster file.
  const needsPins = checksPins && request.compare !== "never";
  if (needsPins && mayFoldersNeedPins(request)) {
    const pins = await (await loadPins()).pinFolders(call, request);
    if (pins !== "complete") return pins === "written" ? await planFolders(call) : undefined;
  }

  if (!(await isBuildable(call, compiled))) return undefined;

  const plan = await planBuild(request);
  if (needsPins && plan.folders.some(({ comparison }) => comparison?.recovered.length)) {
    const pins = await (await loadPins()).pinRecovered(call, request, plan);
    if (pins !== "complete") return pins === "written" ? await planFolders(call) : undefined;
  }

  // This throws, and says why there is no cluster to build.
  if (plan.folders.length + plan.removed.length === 0)
    selectClusters(request.program, request.cluster);
  const ofPasswords = await checkPasswordFiles(host, outputFolders(call, plan));
  if (hasErrors(ofPasswords)) {
    await report(host, [...diagnostics, ...ofPasswords]);
    printErrors(host, []);
    return undefined;
  }
  refuseFileName(call);
  const ofFaulty = (request.faulty ?? []).map(warnOfFaulty);
  const warnings = [...ofFaulty, ...plan.warnings];
  return { request, plan: { ...plan, warnings }, diagnostics: [...diagnostics, ...ofPasswords] };
}

function warnOfFaulty(name: string): Notice {
  return notice("left-out-file", { name });
}

/** `--out compose.dev.yml` reads like a file. An existing folder is accepted, because a cluster may run from it. */
function refuseFileName({ host, operands, value, values }: Call): void {
  const out = value("out");
  if (out === undefined || !/\.(?:ya?ml|json)$/i.test(out)) return;
  if (host.kindFollowingLinks(out) !== "nothing") return;

  const flags = ["target", "cluster", "as", "root"].map((name) => [name, values(name)]);
  const command = `${buildCommand(operands, Object.fromEntries(flags))} > ${shellWord(out)}`;
  throw new UsageError(
    `--out takes a folder, but ${out} looks like a file`,
    `For a single file, run \`${command}\`. For a folder with that name, end it with a slash.`,
  );
}

/** Staged files are not yet beside their passwords. The script that stages them verifies those. */
function outputFolders({ host, has }: Call, { folders }: BuildPlan): readonly OutputFolder[] {
  const outputs = has("stage") ? [] : folders.flatMap((folder) => folder.outputs);
  return outputs.map((output) => ({ ...output, folder: host.paths.dirname(output.main) }));
}

const loadPins = () => import("./migrations/pin.ts");

/** Returns whether the headers in the output folders call for a closer look. Most builds then load no migration. */
function mayFoldersNeedPins(request: BuildRequest): boolean {
  return folderBuildsOf(request).some(({ present, clusters }) =>
    present.files
      .flatMap(({ text }) => readStamp(text) ?? [])
      .some((stamp) => clusters.some((cluster) => mayNeedPins(stamp, cluster))),
  );
}

function check({ host, operands, values }: Call, { folders, removed }: BuildPlan): number {
  const flags = ["target", "cluster", "out", "as", "root"].map((name) => [name, values(name)]);
  const command = buildCommand(operands, Object.fromEntries(flags));

  const outdated = folders.filter(({ folder, states }) =>
    showDifferences(host, folder, states, command),
  );
  const shown = isInHook(host) ? removed.map((cluster) => ({ ...cluster, steps: [] })) : removed;
  printLines(host, shown.flatMap(removalLines));
  return outdated.length + removed.length > 0 ? exitCodes.errors : exitCodes.success;
}

export function writeFolders(host: Host, { folders }: BuildPlan): void {
  const hasChanges = folders.some(({ states }) => states.some(isChange));
  for (const { folder, states, outputs, endsConflict } of folders) {
    const attributes = attributesFor(host, folder, states);
    const worthNaming = states.filter(({ state }) => !hasChanges || state !== "unchanged");
    write(host, folder, [...worthNaming, ...attributes.files]);
    host.writeError(attributes.notes);
    reportMoved(host, folder, states);
    if (endsConflict)
      host.writeError(
        `resolved the merge conflict in ${folderText(folder)}. Run \`git add\` on its files to mark them as ` +
          "resolved.\n",
      );
    for (const output of outputs) ignorePortFile(host, output);
    for (const output of outputs) ignoreDataFolders(host, output);
  }
}

async function carryOut(call: Call, plan: BuildPlan): Promise<void> {
  const { host } = call;
  const { folders, removed } = plan;
  writeFolders(host, plan);
  printLines(host, [
    ...(await nextSteps(call, folders)),
    ...folders.flatMap(({ verdict }) => verdict?.advice ?? []),
    ...removed.flatMap(removalLines),
  ]);
}

/** One script covers all folders. */
async function writeScript(call: Call, { folders, isRefused }: BuildPlan): Promise<void> {
  const { writeCatchUp, writeMoves } = await import("../script.ts");
  const scripted = folders.flatMap(
    ({ verdict }) =>
      verdict?.differences.filter((one) => verdict.moves.includes(one) || one.catchUp) ?? [],
  );
  if (!isRefused) call.host.writeError(await writeCatchUp(call, scripted));
  // A refusal without a move has said already why nothing was written.
  else if (scripted.some(({ catchUp }) => catchUp === undefined))
    call.host.writeError(await writeMoves(call, scripted));
}
