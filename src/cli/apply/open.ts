/** Opens the one cluster that `apply`, `stop`, `destroy`, `status` or `logs` works on. */
import type { Built } from "../../operate/cluster/built.ts";
import { type Cluster, openCluster } from "../../operate/cluster/cluster.ts";
import type { Environment } from "../../operate/cluster/tools.ts";
import type { PlannedBuild } from "../../review/guard/plan.ts";
import { printErrors } from "../build/report.ts";
import type { Call } from "../command.ts";
import { onlyOutput, subjectOf } from "./built.ts";
import { rejectEngine } from "./options.ts";
import type { Output } from "./output.ts";

export interface OpenCluster {
  readonly environment: Environment;
  readonly planned: PlannedBuild;
  readonly built: Built;
  readonly cluster: Cluster;
}

/** Returns the cluster of a build, or undefined if the plan has errors, which are then printed. */
export async function openPlanned(
  call: Call,
  planned: PlannedBuild,
  settings: Environment,
  output: Output,
): Promise<OpenCluster | undefined> {
  if (planned.plan.errors.length > 0) {
    printErrors(call.host, planned.plan.errors);
    return undefined;
  }

  const newFiles = onlyOutput(planned);
  const { built, sources, files } = await subjectOf(call, newFiles);
  output.hideSecretsOf(sources);
  if (files === undefined) rejectEngine(call);

  const { host } = call;
  const environment = { ...settings, context: settings.context ?? built.view.context };
  const paths = { ...host.paths, resolve: host.paths.resolve.bind(null, host.cwd) };
  const compose = files && { files, engine: call.value("engine"), paths };
  const cluster = await openCluster(built, environment, compose);
  return { environment, planned, built, cluster };
}

/** Returns the cluster with the values of a lost `.env` that its containers still have. */
export async function withRecoveredVariables(
  call: Call,
  opened: OpenCluster,
  output: Output,
): Promise<OpenCluster> {
  const { cluster, planned } = opened;
  if (cluster.kind === "namespace") return opened;

  const { recoverVariables } = await import("../../operate/apply/secrets/recovery.ts");
  const recovered = await recoverVariables(cluster);
  if (Object.keys(recovered).length === 0) return opened;

  // The plan is made as if the shell had the values. Its first step stores them.
  const whole = await subjectOf(withVariables(call, recovered), onlyOutput(planned));
  const { built, sources, files = cluster.files } = whole;
  output.hideSecretsOf(sources);
  return { ...opened, built, cluster: { ...cluster, built, files, recovered } };
}

/** Returns the call as if the shell also had these variables. */
export function withVariables(call: Call, values: Readonly<Record<string, string>>): Call {
  const { host } = call;
  const variable = (name: string): string | undefined =>
    Object.hasOwn(values, name) ? values[name] : host.variable(name);
  return { ...call, host: { ...host, variable } };
}
