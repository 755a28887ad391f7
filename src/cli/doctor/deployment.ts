/** Finds the files of the deployment that `doctor` is to look at, from its operands. */

import { readStamp } from "../../../targets/shared/stamp.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { build } from "../../index.ts";
import { findOwnTarget } from "../../ir/target-choice.ts";
import { contextOf } from "../../ir/target-settings.ts";
import {
  type FoundDeployment,
  readDeployment,
  readDeploymentsIn,
} from "../../operate/cluster/deployment.ts";
import { destinationsOf, fileOf, isSameFolder } from "../../review/guard/destinations.ts";
import { Sources } from "../../review/repository/files/sources.ts";
import { type Call, UsageError, workspaceOf } from "../command.ts";
import { report } from "../compiler.ts";
import { choosePrograms, readClusters, selectByName } from "../selection.ts";

/** Returns the deployments of the operands, or only those of `--cluster`. */
export async function findDeployments(
  call: Call,
  operands: readonly string[],
): Promise<readonly FoundDeployment[]> {
  const cluster = call.value("cluster");
  const deployments = (await ofOperands(call, operands)).filter((deployment) =>
    isOfCluster(deployment, cluster),
  );
  // Without files, the doctor would look at whatever runs in this folder.
  if (cluster !== undefined && deployments.length === 0)
    throw new UsageError(
      `couldn't find a deployment of cluster "${cluster}"`,
      "Pass the path of its cluster file or its output directory.",
    );
  return deployments;
}

function isOfCluster({ files }: FoundDeployment, cluster: string | undefined): boolean {
  return cluster === undefined || readStamp(files.main[0]?.text ?? "")?.cluster === cluster;
}

/** All deployments that the operands stand for. A folder may have one for each cluster and target. */
async function ofOperands(
  call: Call,
  operands: readonly string[],
): Promise<readonly FoundDeployment[]> {
  const { host } = call;
  const [first = "."] = operands;
  const cluster = call.value("cluster");
  if (host.kindFollowingLinks(first) === "directory") {
    if (operands.length > 1)
      throw new UsageError(
        "`milvusc doctor` accepts either one directory or the files of one deployment",
      );
    const chosen = await choosePrograms(host, { folder: first, cluster, isLive: true });
    if (cluster !== undefined && chosen.programs.length > 0)
      return await ofPrograms(call, chosen.programs);

    const named = await inDestinations(call, chosen.programs);
    const found = named.length > 0 ? named : await readDeploymentsIn(workspaceOf(call), first);
    const programs = host.list(first).filter((name) => name.endsWith(".mvs"));
    return found.length > 0
      ? found
      : await built(
          call,
          programs.map((name) => host.paths.join(first, name)),
        );
  }
  const sources = new Sources(host, call.value("root")).open(operands);
  if (!first.endsWith(".mvs")) {
    const deployment = await readDeployment(workspaceOf(call), sources);
    if (deployment === undefined)
      throw new UsageError(
        `${first} isn't a Compose file, a Kubernetes manifest, a Helm values file or a Milvus resource`,
      );
    return [deployment];
  }
  return await ofPrograms(call, operands);
}

async function ofPrograms(
  call: Call,
  programs: readonly string[],
): Promise<readonly FoundDeployment[]> {
  const { host } = call;
  const cluster = call.value("cluster");
  const operands =
    cluster === undefined
      ? programs
      : selectByName(readClusters(host, programs), cluster).map(({ program }) => program);
  const [first = "."] = operands;

  const named = (await inDestinations(call, operands)).filter((deployment) =>
    isOfCluster(deployment, cluster),
  );
  if (named.length > 0) return named;
  const isBuiltFromIt = ({ files }: FoundDeployment): boolean =>
    host.paths.basename(readStamp(files.main[0]?.text ?? "")?.source ?? "") ===
    host.paths.basename(first);
  const emitted = (await readDeploymentsIn(workspaceOf(call), host.paths.dirname(first)))
    .filter(isBuiltFromIt)
    .filter((deployment) => isOfCluster(deployment, cluster));
  return emitted.length > 0 ? emitted : await built(call, operands);
}

/** The deployments in the folders that the `out` settings of these programs name. */
async function inDestinations(
  call: Call,
  names: readonly string[],
): Promise<readonly FoundDeployment[]> {
  if (names.length === 0) return [];
  const sources = new Sources(call.host, call.value("root"));
  // A cluster needs the doctor also while its program has errors.
  const { resolved } = await build(sources.open(names), { files: sources.load, targets: [] });
  const found = destinationsOf(call.host, resolved).map(async (destination) => {
    const { folder, target } = destination;
    const context = contextOf(destination.resolved.deployment, target.name);
    const isHere = ({ files }: FoundDeployment) => isSameFolder(call.host, files.folder, folder);
    return (await readDeploymentsIn(workspaceOf(call), folder))
      .filter(isHere)
      .map((deployment) => ({ ...deployment, context: context ?? deployment.context }));
  });
  return uniqueBy((await Promise.all(found)).flat(), ({ files }) => files.main[0]?.name);
}

/** The output of programs that have none on the disk, as after `milvusc build … | kubectl apply -f -`. */
async function built(call: Call, names: readonly string[]): Promise<readonly FoundDeployment[]> {
  const { host } = call;
  if (names.length === 0) return [];
  const sources = new Sources(host, call.value("root"));
  const programs = sources.open(names);
  const { resolved } = await build(programs, { files: sources.load, targets: [] });
  const cluster = call.value("cluster");
  const clusters = resolved
    .map(({ deployment }) => deployment)
    .filter(({ name }) => name === (cluster ?? name));
  const own =
    cluster === undefined ? [] : clusters.flatMap((deployment) => findOwnTarget(deployment) ?? []);
  const named =
    own.length > 0 ? own : [...new Set(clusters.flatMap(({ targets }) => Object.keys(targets)))];
  const targets = named.length > 0 ? named : [call.has("namespace") ? "k8s" : "compose"];
  const { outputs, diagnostics } = await build(programs, {
    files: sources.load,
    targets,
    cluster,
    only: cluster,
  });
  await report(
    host,
    diagnostics.filter(({ severity }) => severity === "error"),
  );
  const found = outputs.map(async ({ files, resolved }) => {
    const name = fileOf(resolved);
    const yaml = files.filter(({ path }) => path.endsWith(".yaml"));
    const folder = host.paths.dirname(name);
    const one = await readDeployment(
      workspaceOf(call),
      yaml.map(({ path, text }) => ({
        name: host.paths.join(folder, host.paths.basename(path)),
        text,
      })),
    );
    return one ? { ...one, files: { ...one.files, builtFrom: name } } : [];
  });
  return (await Promise.all(found)).flat();
}
