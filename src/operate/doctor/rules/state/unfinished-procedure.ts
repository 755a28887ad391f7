import type { Diagnostic } from "../../../../base/diagnostics/diagnostic.ts";
import type { Procedure } from "../../../cluster/observations/observations.ts";
import {
  isServing,
  isStore,
  milvusOf,
  type System,
  servesClients,
} from "../../../cluster/system.ts";
import { adviseWayBack, nameProcedure } from "../../../cluster/unfinished.ts";
import { plainStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

const works = (system: System): boolean =>
  isServing(system) &&
  milvusOf(system).some(servesClients) &&
  system.members.filter(isStore).every(({ condition }) => condition === "ready");

function helpFor({ job, finish, hasRun }: Procedure, isCommand: boolean): string {
  const isApply = finish?.startsWith("milvusc apply");
  const instruction = isApply ? `run \`${finish}\`` : (finish ?? "run its commands again");
  const how = isCommand ? "run the command below" : instruction;
  const checkout =
    job === "move" && !isApply
      ? " If you're in a different checkout, generate the script with `milvusc build --script move.sh`."
      : "";
  return hasRun
    ? `Wait for it to finish. If it was killed, ${how}, which will take over the lock or tell you how to.${checkout}`
    : `Don't start, scale or delete anything manually. To finish the operation, ${how}.${checkout}`;
}

export const unfinishedProcedure = defineSystemRule({
  code: "unfinished-procedure",
  severity: "error",
  effect: "none",
  summary: "a migration, upgrade, rollback, restore or backup is running or was interrupted",
  symptoms: ["Milvus is down after you pressed Ctrl-C during a script", "`is locked by`"],
  why:
    "The data stores may be stopped or only partly copied, and only the script that started the operation " +
    "knows where the complete data is.",
  help: "Finish the operation with the script that started it.",
  source: "milvusc explain moving-data",
  messages: {
    running: message`the cluster's ${"job"} is still running, or its process was killed`,
    unfinished: message`the cluster's ${"job"} was started but never finished`,
  },
  check(system, report) {
    const { procedure } = system;
    if (procedure === undefined) return;
    const { job, step, holder, since, finish = "", trace, hasRun, isUnfinished } = procedure;
    // Without a lock, nothing has removed the traces of a job that was given up.
    if (trace !== undefined && works(system) && job !== "restore") return;
    const isDown = isUnfinished && !works(system);
    // Whoever can write the lock chooses this text, so only the plain call of a script is offered as a command.
    const isCommand = /^sh(?: (?:[\w./][\w./-]*|--replace|'[^'\n-][^'\n]*'))+$/.test(finish);
    report(hasRun ? "running" : "unfinished", {
      at: undefined,
      params: { job: nameProcedure(procedure) },
      severity: isDown ? "error" : "warning",
      seen: [
        trace,
        step && `current step: ${step}`,
        holder && `started by ${holder} at ${since}`,
      ].flatMap((line) => line || []),
      why: isDown
        ? undefined
        : "The operation's lock can prevent backups and other scripts from running.",
      help: [helpFor(procedure, isCommand), ...adviseWayBack(procedure)].join(" "),
      commands: isCommand ? [plainStep(finish)] : [],
    });
  },
});

/** What a procedure brings about by itself. */
const expected = ["stopped-container", "unapplied-change", "drifted-data"];

/** They can keep a procedure from finishing, and their help touches no data. */
const harmless = [
  "absent-secret",
  "unpullable-image",
  "occupied-host-port",
  "unset-variable",
  "unreadable-file",
];

/** Their evidence is the log of the data check, which offers to start with empty stores. */
const quotingDataCheck = ["refused-start", "disagreeing-stores"];

/**
 * Puts an unfinished procedure before the other findings. Those may say why it has failed, so they stay, but without
 * remedies, which assume that each store has its data.
 */
export function withProcedureFirst(found: readonly Diagnostic[]): readonly Diagnostic[] {
  const procedure = found.find(
    ({ code, severity }) => code === unfinishedProcedure.code && severity === "error",
  );
  if (procedure === undefined) return found;
  const help =
    "First, finish the interrupted operation above, or undo it as its script describes. Then run " +
    "`milvusc doctor` again.";
  const others = found
    .filter((finding) => finding !== procedure && !expected.includes(finding.code))
    .map((finding) => ({
      ...finding,
      commands: [],
      ...(!harmless.includes(finding.code) && { help }),
      ...(quotingDataCheck.includes(finding.code) && { seen: [] }),
    }));
  return [procedure, ...others];
}
