/** Turns the command line of `apply` and `destroy` into what the operating part takes. */

import { renderNotice } from "../../base/diagnostics/notice.ts";
import type { Builder, ProcedureOption, Request } from "../../operate/apply/flow/request.ts";
import {
  parseReviewedPlan,
  type ReviewedPlan,
} from "../../operate/apply/teamwork/reviewed-plan.ts";
import { renderBriefly } from "../../operate/apply/wording/warnings.ts";
import { adviseCommand, repeatChoice, type Selection } from "../../operate/cluster/advice.ts";
import type { BuildPlan } from "../../review/guard/plan.ts";
import { problemOf } from "../../review/repository/files/sources.ts";
import { writeFolders } from "../build/folders.ts";
import { printLines } from "../build/report.ts";
import { type Call, UsageError } from "../command.ts";
import { report, styleOf } from "../compiler.ts";
import { limitsOf } from "../diff/fail-on.ts";
import { tokenOf } from "../doctor/client.ts";
import { procedureOptions } from "./options.ts";

export function readRequest(call: Call, selection: Selection): Request {
  return {
    procedure: chooseProcedure(call),
    isDryRun: call.has("dry-run"),
    isApproved: call.has("yes") || call.has("plan"),
    reviewed: readReviewedPlan(call),
    failOn: limitsOf(call),
    allowed: call.values("allow"),
    revision: chooseRevision(call),
    reverts: !call.has("no-revert"),
    setsRootPassword: call.has("set-root-password"),
    hasOwnTimeout: call.has("timeout"),
    token: tokenOf(call),
    selection,
  };
}

function readReviewedPlan({ host, value }: Call): ReviewedPlan | undefined {
  const name = value("plan");
  if (name === undefined) return undefined;

  const reading = host.read(name);
  if (reading.kind !== "text")
    throw new UsageError(`couldn't read the plan ${name}: ${problemOf(reading)}`);
  return parseReviewedPlan({ name, text: reading.text });
}

/** Returns the procedure that was asked for, as in `--upgrade copy`. Throws a `UsageError` for several. */
export function chooseProcedure(call: Call): ProcedureOption | undefined {
  const [option, other] = procedureOptions.filter(({ name }) => call.has(name));
  if (option === undefined) return undefined;

  const rival = other?.name ?? ["fail-on", "set-root-password"].find((name) => call.has(name));
  if (rival !== undefined)
    throw new UsageError(`--${option.name} can't be combined with --${rival}`);

  const method = option.value ? ` ${call.value(option.name)}` : "";
  return `--${option.name}${method}` as ProcedureOption;
}

/** Returns the number of `--revision`. Throws a `UsageError` if it is none, or if another option contradicts it. */
export function chooseRevision(call: Call): number | undefined {
  const text = call.value("revision");
  if (text === undefined) return undefined;
  if (!/^[1-9]\d{0,8}$/.test(text))
    throw new UsageError(
      `--revision expects the number of a revision, but got "${text}"`,
      "To list the revisions, run `milvusc history`.",
    );

  const rivals = [...procedureOptions.map(({ name }) => name), "set-root-password", "fix"];
  const rival = rivals.find((name) => call.has(name));
  if (rival !== undefined) throw new UsageError(`--revision can't be combined with --${rival}`);
  return Number(text);
}

export function createBuilder(call: Call, plan: BuildPlan): Builder {
  const { host } = call;
  return {
    writeFiles: () => writeFolders(host, plan),

    async printWarnings(inFull, brief, warnings) {
      await report(host, inFull);
      if (inFull.length > 0) host.writeError("\n");

      const check = adviseCommand({ check: repeatChoice("check", call) }, "check");
      host.writeError(renderBriefly(brief, check, styleOf(host, host.errors)));
      printLines(
        host,
        warnings.map((warning) => `warning: ${renderNotice(warning)}`),
      );
    },
  };
}
