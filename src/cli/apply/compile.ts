/** Compiles the cluster file of a command that works on a running cluster. */
import { type Selection, selectCluster } from "../../operate/cluster/advice.ts";
import { findOutputFolder } from "../../operate/cluster/folder.ts";
import { type CompiledBuild, compileBuild } from "../build/compile.ts";
import { type Call, retyped } from "../command.ts";

export interface CompiledCluster {
  /** It has `--target` and `--out` if the output folder had to be found on the disk. */
  readonly call: Call;
  readonly compiled: CompiledBuild;
}

/** Returns undefined after an error, which has then been printed. */
export async function compileCluster(given: Call): Promise<CompiledCluster | undefined> {
  const first = await compileBuild(given);
  const options = first && findOutputFolder(first.request);
  const call = options ? retyped(given, { options }) : given;
  const compiled = options ? await compileBuild(call) : first;
  return compiled && { call, compiled };
}

/** Returns how advised commands choose the cluster whose output folder this is. */
export function selectionOf(typed: Call, call: Call, folder: string): Selection {
  const exists = typed.host.kindFollowingLinks(folder) === "directory";
  return selectCluster(typed, call, exists ? folder : undefined);
}
