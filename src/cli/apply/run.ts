/** Opens the cluster of `apply` or `destroy`, hands it to src/operate/apply/flow/, and reports how the run ended. */
import type { Machine } from "../../base/host/machine.ts";
import type { User } from "../../base/host/user.ts";
import { applyCluster } from "../../operate/apply/flow/apply.ts";
import { readEarlierCluster } from "../../operate/apply/flow/changed-meaning.ts";
import { destroyCluster } from "../../operate/apply/flow/destroy.ts";
import type { Session } from "../../operate/apply/flow/session.ts";
import {
  type Outcome,
  type Report,
  renderJsonReport,
  renderMarkdownReport,
} from "../../operate/apply/report.ts";
import { type Environment, Failure, Interruption } from "../../operate/running/tools.ts";
import { planFolders } from "../build/folders.ts";
import { printErrors } from "../build/report.ts";
import { type Call, exitCodes, retyped } from "../command.ts";
import { tokenOf } from "../doctor/client.ts";
import { withPrograms } from "../selection.ts";
import { onlyOutput, openInstaller, subjectOf } from "./built.ts";
import { checkOptions } from "./options.ts";
import { Output } from "./output.ts";
import { chooseProcedure, createBuilder, createDoctor, readRequest } from "./request.ts";

const exitCodeByOutcome: Readonly<Record<Outcome, number>> = {
  planned: exitCodes.success,
  unchanged: exitCodes.success,
  applied: exitCodes.success,
  refused: exitCodes.errors,
  declined: exitCodes.errors,
  failed: exitCodes.errors,
  // As a shell reports a program that Ctrl-C has ended.
  interrupted: 130,
};

/** Returns the exit code of `milvusc apply`. */
export async function applyProgram(call: Call, machine: Machine, user: User): Promise<number> {
  // A missing variable must end the run now, and not when the doctor needs it.
  tokenOf(call);
  chooseProcedure(call);
  return await runSession(call, { machine, user }, applyCluster);
}

/** Returns the exit code of `milvusc destroy`. */
export function destroyProgram(call: Call, machine: Machine, user: User): Promise<number> {
  return runSession(call, { machine, user }, destroyCluster);
}

/** Returns the exit code of `work`, which gets the one cluster of the program. */
async function runSession(
  typed: Call,
  computer: { readonly machine: Machine; readonly user: User },
  work: (session: Session) => Promise<Outcome>,
): Promise<number> {
  const call = await withPrograms(typed, { isLive: true });
  const format = call.value("format") ?? "pretty";
  const output = new Output(call.host, [], format !== "pretty");
  const report: Report = { outcome: "failed", folder: ".", refusals: [] };

  try {
    // `destroy` installs nothing, and a rollback is meant to change the version that the earlier files have.
    const checksPins = work === applyCluster && !call.has("rollback");
    const cluster = await openCluster(call, computer, output, checksPins);
    if (cluster === undefined) report.failure = "the program cannot be built";
    else {
      report.subject = cluster.installer.subject;
      report.folder = cluster.installer.folder ?? cluster.built.folder;

      const session = { request: readRequest(typed), output, report, ...cluster };
      if (call.has("fix") && (await pinInstalledCluster(call, session)))
        return await runSession(retyped(typed, { omitted: ["fix"] }), computer, work);
      report.outcome = await work(session);
    }
  } catch (error) {
    // Ctrl-C also reaches the tools, which then fail.
    if (error instanceof Interruption || computer.user.interruption.aborted) {
      output.error("\nInterrupted. Run the same command again to finish.\n");
      report.outcome = "interrupted";
    } else if (error instanceof Failure) {
      output.failure(error);
      report.failure = error.message;
    } else throw error;
  }

  const render = format === "json" ? renderJsonReport : renderMarkdownReport;
  if (format !== "pretty") call.host.writeOutput(render(report, (text) => output.hide(text)));
  return exitCodeByOutcome[report.outcome];
}

/** Returns whether `--fix` has edited the cluster file to keep the installed cluster as it is. */
async function pinInstalledCluster(call: Call, session: Session): Promise<boolean> {
  const earlier = await readEarlierCluster(session);
  if (earlier === undefined) return false;

  const { pinClusters } = await import("../build/migrations/pin.ts");
  return (await pinClusters(call, session.planned.request, [earlier])) === "written";
}

/** Undefined after an error of the program, which has been printed. */
async function openCluster(
  call: Call,
  computer: Pick<Environment, "machine" | "user">,
  output: Output,
  checksPins: boolean,
): Promise<Omit<Session, "request" | "output" | "report"> | undefined> {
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
  output.print(`Looking at ${installer.subject}\n\n`);
  return {
    host: call.host,
    builder: createBuilder(call, planned.plan),
    doctor: createDoctor(call, computer.machine, installer),
    environment,
    planned,
    built,
    installer,
  };
}
