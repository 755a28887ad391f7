/** Opens the cluster that `status` and `logs` read. They select it as `apply` does, but need no plan. */

import { hasErrors } from "../../base/diagnostics/diagnostic.ts";
import type { Resolved } from "../../ir/origins.ts";
import { isKubernetes } from "../../ir/queries.ts";
import { contextOf, namespaceOf } from "../../ir/target-settings.ts";
import type { ReadableCluster } from "../../operate/apply/status/status.ts";
import type { Project } from "../../operate/cluster/docker/project.ts";
import { openListed } from "../../operate/cluster/kubernetes/listing.ts";
import { type Environment, Failure, Interruption } from "../../operate/cluster/tools.ts";
import { watchCalls } from "../../operate/cluster/waiting.ts";
import { generated } from "../../review/changes/files/snapshot.ts";
import type { ClusterView } from "../../review/changes/pair.ts";
import type { TargetEntry } from "../../review/changes/platform.ts";
import { type BuildRequest, selectFolders } from "../../review/guard/request.ts";
import { readFolder } from "../../review/repository/files/folders.ts";
import { type CompiledBuild, isBuildable } from "../build/compile.ts";
import { type Call, exitCodes, retyped } from "../command.ts";
import { withPrograms } from "../selection.ts";
import { compileCluster, selectionOf } from "./compile.ts";
import { type Computer, interruptedCode, readEnvironment } from "./environment.ts";
import { rejectEngine } from "./options.ts";
import { Output } from "./output.ts";
import { requireView } from "./view.ts";

/** The clusters that a command line selects, before any is opened. */
export interface Selected {
  readonly call: Call;
  readonly compiled: CompiledBuild;
  readonly choices: readonly Choice[];
  readonly environment: Environment;
}

/** Returns the exit code of `work`, or of `workOnAll` if there is one and the command line selects several clusters. */
export async function inspectCluster(
  typed: Call,
  computer: Computer,
  work: (cluster: ReadableCluster, output: Output) => Promise<number>,
  workOnAll?: (selected: Selected, output: Output) => Promise<number>,
): Promise<number> {
  const named = await withPrograms(typed, { isLive: workOnAll === undefined });
  // As in `build --check`, nothing is written, and the cluster file is not compared with earlier output.
  const given = retyped(named, { options: { check: "" } });
  const output = new Output(given.host, []);
  const { user } = computer;
  const { machine } = watchCalls(computer.machine, user.interruption, (text) => output.error(text));

  try {
    const environment = readEnvironment(given, { machine, user }, output);
    const program = await compileCluster(given);
    if (program === undefined) return exitCodes.errors;
    const { call, compiled } = program;
    const choices = listChoices(compiled.request);
    const selected = { call, compiled, choices, environment };

    // Advised commands wouldn't find a cluster in a subfolder, so it gets a row too.
    const isBelow =
      typed.operands.length === 0 &&
      !typed.has("cluster") &&
      named.operands.some((path) => given.host.paths.dirname(path) !== ".");
    if (workOnAll && (choices.length > 1 || isBelow) && !hasErrors(compiled.diagnostics))
      return await workOnAll(selected, output);
    if (!(await isBuildable(call, compiled))) return exitCodes.errors;

    if (choices[0] !== undefined) output.selection = selectionOf(typed, call, choices[0].folder);
    const cluster = await openSelected(selected, output);
    return cluster === undefined ? exitCodes.errors : await work(cluster, output);
  } catch (error) {
    if (error instanceof Interruption || computer.user.interruption.aborted) return interruptedCode;
    if (!(error instanceof Failure)) throw error;

    output.failure(error);
    return exitCodes.errors;
  }
}

/** A cluster, one of its targets, and its output folder. */
export interface Choice {
  readonly resolved: Resolved;
  readonly entry: TargetEntry;
  readonly folder: string;
}

function listChoices(request: BuildRequest): readonly Choice[] {
  return selectFolders(request).flatMap(({ clusters, targets, folder }) =>
    clusters.flatMap((resolved) => targets.map((entry) => ({ resolved, entry, folder }))),
  );
}

/** Returns undefined after an error that has been printed. Throws unless exactly one cluster is selected. */
export function openSelected(
  { call, compiled, choices: [only, another], environment }: Selected,
  output: Output,
): Promise<ReadableCluster | undefined> {
  return only !== undefined && another === undefined && isKubernetes(only.entry.name)
    ? openInNamespace(call, only, environment, output)
    : openProject(call, compiled, environment, output);
}

/** On Kubernetes, the cluster file alone says where the cluster is, so the rest is worked out while kubectl runs. */
async function openInNamespace(
  call: Call,
  choice: Choice,
  settings: Environment,
  output: Output,
): Promise<ReadableCluster> {
  const { deployment, origins } = choice.resolved;
  rejectEngine(call);
  output.hideSecretsOf([origins.placeOf([]).source]);

  const named = settings.context ?? contextOf(deployment, choice.entry.name);
  const environment = { ...settings, context: named };
  const name = namespaceOf(deployment, choice.entry.name);
  const [listed, { inspectNamespace }] = await Promise.all([
    openListed(environment, name, () => readView(call, choice)),
    import("../../operate/apply/status/namespace.ts"),
  ]);
  return inspectNamespace(listed);
}

async function readView(call: Call, { resolved, entry, folder }: Choice): Promise<ClusterView> {
  const target = await entry.load();
  const present = readFolder(call.host, folder, call.value("root"));
  const snapshot = generated(resolved, { entry, target }, "", present);
  return await requireView(snapshot, `the output for cluster "${resolved.deployment.name}"`);
}

/** A Compose project also depends on the files around it. */
async function openProject(
  call: Call,
  compiled: CompiledBuild,
  environment: Environment,
  output: Output,
): Promise<ReadableCluster | undefined> {
  const [{ planCompiled }, { openPlanned, withVariables }, { inspectProject }] = await Promise.all([
    import("../build/folders.ts"),
    import("./open.ts"),
    import("../../operate/apply/status/project.ts"),
  ]);
  const planned = await planCompiled(call, compiled, false);
  if (planned === undefined) return undefined;

  const open = async (variables: Record<string, string>): Promise<Project | undefined> => {
    const opened = await openPlanned(withVariables(call, variables), planned, environment, output);
    return opened?.cluster.kind === "project" ? opened.cluster : undefined;
  };
  const project = await open({});
  // For Compose, this variable is the same as `-p`.
  const openAs = (name: string) => open({ COMPOSE_PROJECT_NAME: name });
  return project && (await inspectProject(project, call.host, openAs));
}
