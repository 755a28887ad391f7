/**
 * Finds the manual changes that a procedure would undo without showing them. A script shows no plan, and the plan of a
 * migration to another project or platform doesn't see the old one. `apply`'s own comparison decides.
 */

import { editedReason, readStamp } from "../../../../targets/shared/stamp.ts";
import type { Resolved } from "../../../ir/origins.ts";
import {
  baseName,
  type Snapshot,
  sideOf,
  sourcesOf,
} from "../../../review/changes/files/snapshot.ts";
import { contentOf } from "../../../review/repository/files/sources.ts";
import { readEnvFiles } from "../../../view/project/env-files.ts";
import { type FieldChange, printField } from "../../apply/fields.ts";
import { findEarlierOutput } from "../../apply/flow/guard.ts";
import type { Installed } from "../../apply/installer.ts";
import { openInstaller } from "../../apply/installers.ts";
import type { Plan } from "../../apply/plan.ts";
import type { Built } from "../../cluster/built.ts";
import { openCluster } from "../../cluster/cluster.ts";
import { readDeployment } from "../../cluster/deployment.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Procedure, ProcedureSession } from "./cluster.ts";
import { compileProgram, withVersion } from "./versions.ts";

type Drift = Pick<Plan, "fields" | "addedFields">;

/** Throws unless OVERWRITE=1 gives the hotfixes up. `plan` compares the cluster with the new files. */
export async function refuseHotfixes(
  cluster: ProcedureSession,
  procedure: Procedure,
  plan: Plan | undefined,
): Promise<void> {
  const { host, request, state } = cluster;
  const isShown = request.launch === undefined && plan?.presence === "whole";
  // An unfinished job has changed the cluster itself, after it had passed this check.
  // If its lock is gone too, the job itself refuses to go on.
  const isUnfinished = state.lock?.procedure.isUnfinished || state.hasStoppedStores;
  const isWaived = host.variable("OVERWRITE") === "1" || isUnfinished;
  if (procedure.hotfixesAgainst === undefined || plan === undefined || isShown || isWaived) return;

  const drift =
    procedure.hotfixesAgainst === "cluster file"
      ? plan
      : await compareWithEarlierFiles(cluster, procedure, plan);
  const lines = [
    ...drift.fields.filter((field) => isHotfix(cluster, field)).map(printField),
    ...(drift.addedFields ?? []),
    ...(procedure.name === "move" ? listAbandonedEdits(cluster) : []),
  ];
  if (lines.length === 0) return;

  const afterEdit = request.launch ? ", build, and generate the script again" : "";
  throw new Failure(
    "the running cluster differs from the generated files, and this would undo the differences",
    [
      ...lines,
      `If they are hotfixes, add them to the cluster file${afterEdit}.`,
      "If the files are newer than the cluster, apply them first. To discard the differences, set OVERWRITE=1.",
    ],
  );
}

/** The build refuses to replace an edited file, but not to leave one behind in the old folder or for the old target. */
function listAbandonedEdits({ planned }: ProcedureSession): readonly string[] {
  return planned.plan.folders
    .flatMap(({ states }) => states)
    .filter(({ state, reason }) => state === "kept" && reason === editedReason)
    .filter(({ before = "" }) => readStamp(before)?.target === "compose")
    .map(({ path }) => `${path}: ${editedReason}`);
}

/** Compose also recreates a container for its own reasons, and GitOps tools don't keep kubectl's annotations. */
function isHotfix(
  { cluster }: ProcedureSession,
  { path, object, isSideEffect }: FieldChange,
): boolean {
  return (
    !isSideEffect && (path.length > 0 || (cluster.kind === "namespace" && object !== undefined))
  );
}

/** A difference from the earlier files is no obstacle if the new files have adopted it. */
async function compareWithEarlierFiles(
  cluster: ProcedureSession,
  { task }: Procedure,
  plan: Plan,
): Promise<Drift> {
  const earlier = findEarlierOutput(cluster);
  const resolved =
    task.kind === "move"
      ? cluster.built.resolved
      : withVersion(await compileProgram(cluster), task.running.milvus.text)?.resolved;
  const installed = earlier && resolved && (await readAgainst(cluster, earlier, resolved));
  if (!installed) return { ...plan, fields: [] };

  const isUndone = ({ object, path }: FieldChange): boolean =>
    plan.presence !== "whole" ||
    plan.fields.some((field) => field.object === object && field.path.join() === path.join());
  return { fields: installed.fields.filter(isUndone), addedFields: installed.addedFields };
}

/** Returns what `apply` would see if the earlier files were the new ones. */
async function readAgainst(
  { built, host, planned, environment, output }: ProcedureSession,
  snapshot: Snapshot,
  resolved: Resolved,
): Promise<Installed | undefined> {
  const { value: view } = await sideOf(snapshot);
  if (view === undefined) return undefined;

  const { paths } = host;
  const oldFolder = paths.join(planned.plan.folders[0]?.folder ?? built.folder, snapshot.folder);
  const read = (path: string): string | undefined =>
    contentOf(host, paths.resolve(host.cwd, oldFolder, path));
  const files = sourcesOf(snapshot).map(({ name, text }) => ({ path: baseName(name), text }));
  const earlier: Built = {
    resolved,
    snapshot,
    view,
    files,
    folder: oldFolder,
    read: (name) => {
      const text = read(name);
      return text === undefined ? undefined : { name, text };
    },
    exists: (path) => host.kindFollowingLinks(paths.join(oldFolder, path)) !== "nothing",
  };

  const main = files
    .slice(0, 1)
    .map(({ path, text }) => ({ name: paths.join(oldFolder, path), text }));
  const envFiles = view.includer
    ? readEnvFiles(paths.join(oldFolder, "compose.yaml"), view.includer, (path) =>
        contentOf(host, path),
      )
    : [];
  const compose =
    view.target === "compose"
      ? await readDeployment({ host, root: planned.request.root }, main, envFiles)
      : undefined;
  const isSamePlatform = (compose !== undefined) === (built.view.target === "compose");
  const context = isSamePlatform
    ? environment.context
    : host.variable("DOCKER_CONTEXT") || view.context;
  const request = compose && {
    files: compose.files,
    engine: "docker",
    paths: { ...paths, resolve: paths.resolve.bind(null, host.cwd) },
  };

  const cluster = await openCluster(earlier, { ...environment, context }, request);
  const installed = await (await openInstaller(cluster, earlier, host)).read();
  output.hideSecretsOf([...sourcesOf(snapshot), ...(installed.sources ?? [])]);
  return installed;
}
