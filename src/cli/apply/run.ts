/** Hands the cluster of `apply`, `stop` or `destroy` to src/operate/apply/flow/, and reports how the run ended. */

import type { Verdict } from "../../base/diagnostics/verdict.ts";
import type { Machine } from "../../base/host/machine.ts";
import type { User } from "../../base/host/user.ts";
import { readEarlierCluster } from "../../operate/apply/flow/changed-meaning.ts";
import { createDoctor } from "../../operate/apply/flow/doctor.ts";
import type { Session } from "../../operate/apply/flow/session.ts";
import { openInstaller } from "../../operate/apply/installers.ts";
import { readLaunch } from "../../operate/apply/procedures/launch.ts";
import {
  type Outcome,
  type Report,
  renderJsonReport,
  renderMarkdownReport,
} from "../../operate/apply/report.ts";
import { Failure, Interruption } from "../../operate/cluster/tools.ts";
import { watchCalls } from "../../operate/cluster/waiting.ts";
import { applyCluster } from "../../operate/jobs/apply.ts";
import { stopCluster } from "../../operate/jobs/destroy.ts";
import type { Launch } from "../../operate/scripts/launch.ts";
import { planCompiled } from "../build/folders.ts";
import { type Call, exitCodeOf, retyped, workspaceOf } from "../command.ts";
import { tokenOf } from "../doctor/client.ts";
import { withPrograms } from "../selection.ts";
import { compileCluster, selectionOf } from "./compile.ts";
import { type Computer, interruptedCode, readEnvironment } from "./environment.ts";
import { planLaunch, withLaunch, withoutRollbackMarker } from "./launch.ts";
import { type OpenCluster, openPlanned, withRecoveredVariables } from "./open.ts";
import { Output } from "./output.ts";
import { chooseProcedure, chooseRevision, createBuilder, readRequest } from "./request.ts";
import { planRevision, readRevisionView } from "./revisions.ts";

const verdicts: Readonly<Record<Exclude<Outcome, "interrupted">, Verdict["outcome"]>> = {
  planned: "passed",
  unchanged: "passed",
  applied: "passed",
  refused: "failed",
  declined: "failed",
  failed: "failed",
};

/** Returns the exit code of `milvusc apply`. */
export async function applyProgram(call: Call, machine: Machine, user: User): Promise<number> {
  // A missing variable must end the run now, and not when the doctor needs it.
  tokenOf(call);
  const launch = readLaunch(call.host);
  const whole = launch ? withLaunch(call, launch) : withoutRollbackMarker(call);
  chooseProcedure(whole);
  chooseRevision(whole);
  return await runSession(whole, { machine, user }, applyCluster, launch);
}

/** Returns the exit code of `milvusc destroy`. */
export function destroyProgram(call: Call, machine: Machine, user: User): Promise<number> {
  return runSession(call, { machine, user }, (session) => stopCluster(session, "destroy"));
}

/** Returns the exit code of `milvusc stop`. */
export function stopProgram(call: Call, machine: Machine, user: User): Promise<number> {
  return runSession(call, { machine, user }, (session) => stopCluster(session, "stop"));
}

/** Returns the exit code of `work`, which gets the one cluster of the program. */
async function runSession(
  typed: Call,
  computer: Computer,
  work: (session: Session) => Promise<Outcome>,
  launch?: Launch,
): Promise<number> {
  const given = await withPrograms(typed, { isLive: true });
  const format = given.value("format") ?? "pretty";
  const output = new Output(given.host, [], format !== "pretty");
  const report: Report = { outcome: "failed", folder: ".", refusals: [] };

  try {
    // `destroy` installs nothing, and a rollback is meant to change the version that the earlier files have.
    const goesBack = given.has("rollback") || given.has("revision") || launch?.step === "back";
    const checksPins = work === applyCluster && !goesBack;
    const opened = await openSession(typed, given, computer, {
      output,
      report,
      checksPins,
      launch,
    });
    if (opened === undefined) report.failure = "the cluster file couldn't be built";
    else {
      const { call, session } = opened;
      const { installer, built } = session;
      report.subject = installer.subject;
      report.folder = installer.folder ?? built.folder;
      output.print(`Inspecting ${installer.subject}\n\n`);

      if (call.has("fix") && (await pinInstalledCluster(call, session)))
        return await runSession(retyped(typed, { omitted: ["fix"] }), computer, work);
      report.outcome = await work(session);
    }
  } catch (error) {
    // Ctrl-C also reaches the tools, which then fail.
    if (error instanceof Interruption || computer.user.interruption.aborted) {
      const isPlanUsed = given.has("plan") && report.revision !== undefined;
      const advice = isPlanUsed ? "make a new plan and apply it" : "run the same command again";
      output.error(`\nInterrupted. To continue, ${advice}.\n`);
      report.outcome = "interrupted";
    } else if (error instanceof Failure) {
      output.failure(error);
      report.failure = error.message;
    } else throw error;
  }

  const render = format === "json" ? renderJsonReport : renderMarkdownReport;
  if (format !== "pretty") given.host.writeOutput(render(report, (text) => output.prepare(text)));
  if (report.outcome === "interrupted") return interruptedCode;
  return exitCodeOf({ outcome: verdicts[report.outcome] });
}

interface Opening {
  readonly output: Output;
  readonly report: Report;
  readonly checksPins: boolean;
  readonly launch: Launch | undefined;
}

/** `given` is `typed` with its cluster files. Returns undefined after an error, which has then been printed. */
async function openSession(
  typed: Call,
  given: Call,
  { machine, user }: Computer,
  { output, report, checksPins, launch }: Opening,
): Promise<{ readonly call: Call; readonly session: Session } | undefined> {
  const calls = watchCalls(machine, user.interruption, (text) => output.error(text));
  const settings = readEnvironment(given, { machine: calls.machine, user }, output);
  const environment = launch ? { ...settings, actsForOwner: true } : settings;
  const program = await compileCluster(given);
  if (program === undefined) return undefined;

  const { call, compiled } = program;
  const build = await planCompiled(call, compiled, checksPins);
  const planned = build && launch ? await planLaunch(build, launch) : build;
  const opened = planned && (await openPlanned(call, planned, environment, output));
  if (opened === undefined) return undefined;

  const selection = selectionOf(typed, call, opened.built.folder);
  output.selection = selection;
  const request = { ...readRequest(typed, selection), launch };
  const createSession = async (
    cluster: OpenCluster,
    overlaid?: readonly unknown[],
  ): Promise<Session> => {
    const whole = await withRecoveredVariables(call, cluster, output);
    return {
      ...whole,
      request,
      host: call.host,
      installer: await openInstaller(whole.cluster, whole.built, call.host, overlaid),
      builder: createBuilder(call, whole.planned.plan),
      doctor: createDoctor({ ...whole, selection, workspace: workspaceOf(call) }, request),
      output,
      report,
      revisions: {
        readView: (files) => readRevisionView(whole.built, files),
        async open(files, allowances) {
          const earlier = await planRevision(whole, files, allowances);
          return await createSession(
            (await openPlanned(call, earlier, environment, output)) as OpenCluster,
            files.overlaid,
          );
        },
      },
      beginChanges: calls.beginChanges,
    };
  };
  return { call, session: await createSession(opened) };
}

/** Returns whether `--fix` has edited the cluster file to keep the installed cluster as it is. */
async function pinInstalledCluster(call: Call, session: Session): Promise<boolean> {
  const earlier = await readEarlierCluster(session);
  if (earlier === undefined) return false;

  const { pinClusters } = await import("../build/migrations/pin.ts");
  return (await pinClusters(call, session.planned.request, [earlier])) === "written";
}
