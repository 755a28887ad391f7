/** Makes a build out of the files that a revision has stored, so that `apply` can plan it like any other. */

import { readStamp } from "../../../targets/shared/stamp.ts";
import { Origins, type Resolved } from "../../ir/origins.ts";
import type { Allowance } from "../../ir/schema.ts";
import { singleUseCodes } from "../../operate/apply/record/allows.ts";
import { type RevisionFiles, restoreTrees } from "../../operate/apply/record/archive.ts";
import type { Built } from "../../operate/cluster/built.ts";
import { Failure } from "../../operate/cluster/tools.ts";
import { sideOf } from "../../review/changes/files/snapshot.ts";
import { allowCodesOfGuards } from "../../review/changes/guards.ts";
import type { ClusterView } from "../../review/changes/pair.ts";
import { compareWithDisk } from "../../review/guard/file-states.ts";
import type { PlannedBuild } from "../../review/guard/plan.ts";

const unreadable = "the files of that revision can't be read";

/** Returns what the files of a revision deploy, with the `.env` and the other surroundings of `built`. */
export async function readRevisionView(built: Built, stored: RevisionFiles): Promise<ClusterView> {
  const { snapshot } = built;
  const resolved = await restoreCluster(built, stored, []);
  const files = restoreTrees(stored, snapshot.baseFolder?.prefix);

  const { value } = await sideOf({ ...snapshot, files, resolved });
  if (value === undefined) throw new Failure(unreadable);
  return value;
}

/** Returns the build that would write the files of a revision over those that the output folder has now. */
export async function planRevision(
  { planned: { request }, built }: { readonly planned: PlannedBuild; readonly built: Built },
  stored: RevisionFiles,
  allowances: readonly Allowance[],
): Promise<PlannedBuild> {
  const { host } = request;
  const { folder } = built;
  const { target, files } = stored;
  const resolved = await restoreCluster(built, stored, allowances);

  const { name } = built.resolved.deployment;
  const sources = [files, built.files].flatMap(
    ([main]) => readStamp(main?.text ?? "")?.source ?? [],
  );
  const output = {
    files,
    sources,
    targets: [target],
    names: [name],
    clusters: [name],
    isDestination: true,
  };
  // The cluster file may have been renamed since, so the headers needn't name it. Edited files are never replaced.
  const forced = await compareWithDisk(host, folder, output, true);
  const unforced = await compareWithDisk(host, folder, output, false);
  const isOurs = (path: string): boolean => built.files.some((file) => file.path === path);
  const refused = unforced.find(({ state, path }) => state === "refused" && !isOurs(path));
  if (refused)
    throw new Failure(`can't write ${host.paths.join(folder, refused.path)}: ${refused.reason}`);

  const main = host.paths.join(folder, files[0]?.path ?? "");
  const states = forced.filter(({ after }) => after !== undefined);
  const asRead = {
    merged: stored.merged,
    treesIn: (prefix: string) => restoreTrees(stored, prefix),
  };
  const outputs = [{ resolved, target, main, states, asRead }];
  const folders = [{ folder, states: forced, outputs, diagnostics: [], refusal: undefined }];
  const plan = { folders, removed: [], errors: [], warnings: [], isRefused: false };
  return { request, plan, diagnostics: [] };
}

/** A one-time `allow` of the revision has had its use, so only those among `allowances` can accept a change. */
async function restoreCluster(
  built: Built,
  { target, deployment: stored }: RevisionFiles,
  allowances: readonly Allowance[],
): Promise<Resolved> {
  if (target !== built.view.target)
    throw new Failure(
      `that revision is for the target \`${target}\`, not for \`${built.view.target}\``,
    );

  const { readIr } = await import("../../review/ir-files/read-ir.ts");
  const text = JSON.stringify({ irVersion: 1, deployments: [stored] });
  const [read] = readIr({ name: "revision.json", text }).resolved;
  if (read === undefined) throw new Failure(unreadable);

  const isOneTime = ({ code }: Allowance): boolean =>
    singleUseCodes.includes(code) || allowCodesOfGuards.includes(code);
  const lasting = read.deployment.allowances.filter((allowance) => !isOneTime(allowance));

  // The cluster file still says whose cluster this is, but no longer where a value comes from.
  const origins = new Origins();
  origins.written([], built.resolved.origins.placeOf([]));
  return {
    deployment: { ...read.deployment, allowances: [...lasting, ...allowances.filter(isOneTime)] },
    origins,
  };
}
