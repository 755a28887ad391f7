/** Runs the checks of `milvusc doctor` on the cluster that a run has opened. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { fileOf, isSameFolder } from "../../../review/guard/destinations.ts";
import { contentOf } from "../../../review/repository/files/sources.ts";
import type { Selection } from "../../cluster/advice.ts";
import type { Built } from "../../cluster/built.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import {
  type FoundDeployment,
  readDeployment,
  readDeploymentsIn,
  type Workspace,
  withOwner,
} from "../../cluster/deployment.ts";
import { surveyProject } from "../../cluster/docker/find.ts";
import { describeNamespace } from "../../cluster/kubernetes/find.ts";
import { goalOf } from "../../cluster/observations/placement.ts";
import { createSessions, type Reach } from "../../cluster/session.ts";
import { type Environment, Interruption } from "../../cluster/tools.ts";
import { analyse } from "../../doctor/analyse.ts";
import type { Diagnosis, LogChoice } from "../../doctor/diagnosis.ts";
import {
  observeNamespace,
  observeProject,
  withoutPasswords,
  withProgram,
} from "../../doctor/observe.ts";
import { readFilePassword } from "../passwords.ts";
import type { Doctor, Request } from "./request.ts";

/** Asking every collection takes longer than the usual sample. */
const thoroughSeconds = 180;
const thorough: Reach = { asksAll: true, isPatient: true };

interface Patient {
  readonly workspace: Workspace;
  readonly environment: Environment;
  readonly built: Built;
  readonly cluster: Cluster;
  readonly selection: Selection;
}

interface Depth {
  readonly token: string | undefined;
  readonly logs: LogChoice;
  readonly seconds?: number | undefined;
  readonly reach?: Reach;
}

export function createDoctor(patient: Patient, { token, setsRootPassword }: Request): Doctor {
  return {
    // With a new password, the login of --token-env is the former one.
    diagnose: (logs, seconds) =>
      examine(patient, {
        token: setsRootPassword ? undefined : token,
        logs,
        seconds,
        reach: thorough,
      }),
    diagnoseBefore: (scope) =>
      examine(patient, {
        token,
        logs: "needed",
        ...(scope?.asksAll && { reach: thorough, seconds: thoroughSeconds }),
      }),
  };
}

async function examine(
  patient: Patient,
  { token, logs, seconds, reach }: Depth,
): Promise<Diagnosis> {
  const { workspace, environment, built, cluster } = patient;
  const deployment = (await readWritten(patient)) ?? (await readUnwritten(patient));

  const open = createSessions(environment.machine, () => undefined, seconds, reach);
  const examination = { open, token, logs };
  const observed =
    cluster.kind === "project"
      ? await observeProject(await surveyProject(workspace, cluster, deployment, open), examination)
      : await observeNamespace(
          describeNamespace(cluster, deployment),
          examination,
          readFilePassword(workspace.host, deployment),
        );
  // The tools that Ctrl-C has ended would look like skipped checks.
  if (environment.user.interruption.aborted) throw new Interruption();

  const program = built.resolved.deployment;
  const seen = withProgram(observed, {
    applyArguments: deployment?.files.builtFrom ? undefined : [...(patient.selection.build ?? [])],
    environment: program.environment,
    goal: goalOf(program, built.view.target),
  });
  return await analyse(withoutPasswords(seen, observed, token));
}

/** Returns the generated files that the output folder has now. Before a change, those are the earlier ones. */
async function readWritten({
  workspace,
  built,
  cluster,
}: Patient): Promise<FoundDeployment | undefined> {
  const { host } = workspace;
  if (cluster.kind === "project") {
    // The folder may also have the files of an application.
    const name = cluster.main.path;
    const text = contentOf(host, name);
    const deployment = text && (await readDeployment(workspace, [{ name, text }]));
    return deployment ? await withOwner(workspace, deployment) : undefined;
  }

  return (await readDeploymentsIn(workspace, built.folder)).find(
    ({ files }) =>
      isSameFolder(host, files.folder, built.folder) &&
      readStamp(files.main[0]?.text ?? "")?.target === built.view.target,
  );
}

/** Returns the files of this build, for a checkout that has no output yet. */
async function readUnwritten({
  workspace,
  built,
  cluster,
}: Patient): Promise<FoundDeployment | undefined> {
  const sources = built.files
    .filter(({ path }) => path.endsWith(".yaml"))
    .map(({ path, text }) => ({ name: workspace.host.paths.join(built.folder, path), text }));
  const deployment =
    cluster.kind === "project"
      ? { files: cluster.files, view: built.view, context: undefined }
      : await readDeployment(workspace, sources);
  const builtFrom = fileOf(built.resolved);
  return deployment && { ...deployment, files: { ...deployment.files, builtFrom } };
}
