/** Reads what a script has asked for, and limits the build to that script's cluster. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { extendHost, type Host, HostError } from "../../../base/host/host.ts";
import { pathWord } from "../../../base/text/shell.ts";
import type { FileState } from "../../../review/guard/file-states.ts";
import type { BuildPlan } from "../../../review/guard/plan.ts";
import { parsed } from "../../cluster/output.ts";
import { Failure } from "../../cluster/tools.ts";
import { Change, type Launch } from "../../scripts/launch.ts";
import type { ProcedureOption } from "../flow/request.ts";

/** Returns undefined unless a script has started this run. */
export function readLaunch(host: Host): Launch | undefined {
  const path = host.variable("MILVUSC_SCRIPT");
  if (!path) return undefined;

  const { data: change } = Change.safeParse(parsed(host.variable("MILVUSC_CHANGE") ?? ""));
  if (change === undefined)
    throw new HostError("this script is from another release of milvusc. Generate it again.");
  return { script: `sh ${pathWord(path)}`, step: host.variable("MILVUSC_STEP") ?? "", change };
}

export function outdatedScript(): Failure {
  return new Failure("the cluster file or milvusc has changed since this script was generated", [
    "Nothing was changed. Generate the script again.",
  ]);
}

/** Returns the option of `apply` that has the same effect on the cluster's saved state. */
export function optionOf({ change, step }: Launch): ProcedureOption {
  if (change.kind === "move") return "--move";
  if (step === "cancel" || step === "rollback") return "--rollback";
  if (step === "delete-copy" || step === "clean") return "--delete-copy";
  return change.kind === "upgrade" ? "--upgrade copy" : "--upgrade rolling";
}

/** Returns the context that the user has chosen for the script, if any. */
export function contextOf(host: Host, { change }: Launch): string | undefined {
  const variable = host.variable(change.target === "compose" ? "DOCKER_CONTEXT" : "CONTEXT");
  return variable || (change.kind === "move" ? undefined : change.context);
}

/**
 * Returns the plan with only the script's cluster. A build can write several clusters and targets into one folder. An
 * upgrade also writes its cluster's other targets, because they have the new version too.
 */
export function selectOutput(plan: BuildPlan, { change, step }: Launch): BuildPlan {
  // The user may already have reverted a rename, or a change of the target.
  if (step === "back" && plan.folders.flatMap(({ outputs }) => outputs).length === 1) return plan;

  const folders = plan.folders.map((folder) => {
    const outputs = folder.outputs.filter(
      ({ resolved, target }) =>
        resolved.deployment.name === change.cluster && target === change.target,
    );
    const own = outputs.flatMap(({ states }) => states.map(({ path }) => folderOf(path)));
    const isOwn = ({ path, after }: FileState): boolean =>
      own.includes(folderOf(path)) ||
      (change.kind === "move"
        ? after === undefined && folderOf(path) === change.oldFolder
        : readStamp(after ?? "")?.cluster === change.cluster);

    const isAboutOutput = ({
      after,
    }: {
      readonly after?: { cluster: string; target: string } | undefined;
    }) => after?.cluster === change.cluster && after.target === change.target;
    const verdict = folder.verdict && {
      ...folder.verdict,
      differences: folder.verdict.differences.filter(isAboutOutput),
      moves: folder.verdict.moves.filter(isAboutOutput),
    };
    return { ...folder, outputs, states: folder.states.filter(isOwn), verdict };
  });
  if (folders.every(({ outputs }) => outputs.length === 0)) throw outdatedScript();
  return { ...plan, folders };
}

function folderOf(path: string): string {
  return path.replace(/[^/]*$/, "");
}

/** A script's rollback appends this line to the main file. It's invalid YAML, so nobody applies half-restored data. */
export const rollbackMarker = "The rollback is unfinished. Run it again.\n";

/** Earlier releases have worded it differently. */
const markerLines = /^The .* is unfinished\. Run it again\.\r?\n/gm;

/** The host behind each `read` that hides the line. */
const unhidden = new WeakMap<Host["read"], Host>();

export function hasRollbackMarker(host: Host, path: string): boolean {
  const reading = (unhidden.get(host.read) ?? host).read(path);
  return reading.kind === "text" && reading.text.search(markerLines) !== -1;
}

/** Returns a host that reads the generated files without that line, so that the rollback can be finished. */
export function hideRollbackMarker(host: Host): Host {
  const read: Host["read"] = (path, mostBytes) => {
    const reading = host.read(path, mostBytes);
    if (reading.kind !== "text" || !path.endsWith(".yaml")) return reading;
    return { ...reading, text: reading.text.replace(markerLines, "") };
  };
  unhidden.set(read, host);
  return extendHost(host, { read });
}
