import type { Diagnostic } from "../../../../base/diagnostics/diagnostic.ts";
import type { Procedure } from "../../observations.ts";
import { plainStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { isServing, isStore, milvusOf, type System, servesClients } from "../../system.ts";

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
      ? " In another checkout, `milvusc build --script move.sh` writes the script."
      : "";
  return hasRun
    ? `Wait for it. If it was killed, ${how}: that takes the lock over, or says how to.${checkout}`
    : `Start, scale and delete nothing by hand. To finish it, ${how}.${checkout}`;
}

export const unfinishedProcedure = defineSystemRule({
  code: "unfinished-procedure",
  severity: "error",
  effect: "none",
  summary: "a move, upgrade, rollback, restore or backup is running, or was interrupted",
  symptoms: ["Milvus is down after Ctrl-C in a script", "`is locked by`"],
  why: "The stores may be stopped or half copied, and only the script knows where the complete data is.",
  help: "Finish it with its script.",
  source: "milvusc explain moving-data",
  messages: {
    running: message`the ${"job"} is running, or was killed`,
    unfinished: message`the ${"job"} is unfinished`,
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
      params: { job },
      severity: isDown ? "error" : "warning",
      seen: [trace, step && `step: ${step}`, holder && `run by ${holder}, since ${since}`].flatMap(
        (line) => line || [],
      ),
      why: isDown ? undefined : "Its lock can keep backups and other scripts from running.",
      help: helpFor(procedure, isCommand),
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
    "First finish the job above, or go back as its script says. Then run the doctor again.";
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
