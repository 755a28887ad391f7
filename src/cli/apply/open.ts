/** Opens the one cluster that `apply`, `stop`, `destroy`, `status` or `logs` works on. */
import type { Built, Installer } from "../../operate/apply/installer.ts";
import { type Environment, Failure, Interruption } from "../../operate/running/tools.ts";
import type { PlannedBuild } from "../../review/guard/plan.ts";
import { planFolders } from "../build/folders.ts";
import { printErrors } from "../build/report.ts";
import { type Call, exitCodes, retyped } from "../command.ts";
import { withPrograms } from "../selection.ts";
import { onlyOutput, openInstaller, subjectOf } from "./built.ts";
import { checkOptions } from "./options.ts";
import { Output } from "./output.ts";

export type Computer = Pick<Environment, "machine" | "user">;

export interface OpenCluster {
  readonly environment: Environment;
  readonly planned: PlannedBuild;
  readonly built: Built;
  readonly installer: Installer;
}

/** The exit code with which a shell reports a program that Ctrl-C has ended. */
export const interruptedCode = 130;

/** Returns the cluster with its installer. Undefined after an error in the cluster file, which has been printed. */
export async function openCluster(
  call: Call,
  computer: Computer,
  output: Output,
  checksPins: boolean,
): Promise<OpenCluster | undefined> {
  const seconds = checkOptions(call);
  const planned = await planFolders(call, checksPins);
  if (planned === undefined) return undefined;
  if (planned.plan.errors.length > 0) {
    printErrors(call.host, planned.plan.errors);
    return undefined;
  }

  const newFiles = onlyOutput(planned);
  const subject = await subjectOf(call, newFiles);
  output.hideSecretsOf(subject.sources);
  const environment: Environment = {
    ...computer,
    seconds,
    context: call.value("context") ?? subject.built.view.context,
    prunes: !call.has("no-prune"),
    takeOver: call.host.variable("TAKE_OVER"),
    onOutput: (line) => output.activity(line),
    onWarning: (text) => output.error(`warning: ${text}\n`),
  };

  const { built, sources, installer } = await openInstaller(call, newFiles, subject, environment);
  if (built !== subject.built) output.hideSecretsOf(sources);
  return { environment, planned, built, installer };
}

/** Returns the exit code of `work`, which only reads the cluster. */
export async function inspectCluster(
  typed: Call,
  computer: Computer,
  work: (cluster: OpenCluster, output: Output) => Promise<number>,
): Promise<number> {
  // As in `build --check`, nothing is written, and the cluster file is not compared with earlier output.
  const call = retyped(await withPrograms(typed, { isLive: true }), { options: { check: "" } });
  const output = new Output(call.host, []);

  try {
    const cluster = await openCluster(call, computer, output, false);
    return cluster === undefined ? exitCodes.errors : await work(cluster, output);
  } catch (error) {
    if (error instanceof Interruption || computer.user.interruption.aborted) return interruptedCode;
    if (!(error instanceof Failure)) throw error;

    output.failure(error);
    return exitCodes.errors;
  }
}
