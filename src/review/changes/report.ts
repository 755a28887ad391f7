/**
 * Turns the differences between old and new files into the errors and warnings of `build --out`. It leaves out what an
 * `allow` statement of the program accepts, and reports each `allow` that accepts nothing.
 *
 * A change has the rank `refused` if Kubernetes, Compose or a server would not apply it, such as an edit of an
 * immutable field.
 */

import { isFormat1 } from "../../../targets/shared/stamp.ts";
import { createReport, diagnosticOf } from "../../base/diagnostics/define.ts";
import { type Diagnostic, hasErrors } from "../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import type { Span } from "../../base/text/source.ts";
import { unusedAllowances } from "../../compiler/passes/run.ts";
import { allowancePath, type Resolved } from "../../ir/origins.ts";
import { isKubernetes } from "../../ir/queries.ts";
import type { Allowance } from "../../ir/schema.ts";
import { acceptanceOf, allowancesOf, componentsHoldingData } from "./allow.ts";
import { changeCodes, shortHandoverCode } from "./diagnostics.ts";
import type { Difference } from "./difference.ts";
import { withoutFiles } from "./files/snapshot.ts";
import {
  type Change,
  hasUnknownEffect,
  hintAtApply,
  isRefusedDowngrade,
  isUnaccepted,
  type Rank,
} from "./kind.ts";
import { hasOlderDefaults } from "./migrations/releases.ts";
import { summarize } from "./summary.ts";

/**
 * Returns one error per store whose data would be left behind, and per guard that stops the build. If there are
 * none, returns for each cluster and target one warning for all refused changes, one for all outages, and one for each
 * kind that needs a manual step.
 */
export function diagnose(differences: readonly Difference[]): readonly Diagnostic[] {
  const used = new Set<Allowance>();
  const found = differences.flatMap((one) => diagnoseDifference(one, used));
  const compared = differences.flatMap(({ before, after }) => (before && after?.resolved) ?? []);
  const isChangeCode = (code: string) => Object.hasOwn(changeCodes, code);
  const unused = unusedAllowances([...new Set(compared)], used, isChangeCode);
  // An error keeps the files from being written, so warnings about applying them are pointless.
  const shown = hasErrors(found)
    ? found.filter(({ severity }) => severity === "error")
    : [...found, ...unused];
  return uniqueBy(
    shown,
    ({ primary, message }) => `${primary.source.name} ${primary.start} ${message}`,
  );
}

function diagnoseDifference(
  { after, changes, diagnostics, ...difference }: Difference,
  used: Set<Allowance>,
): readonly Diagnostic[] {
  const program = after?.resolved;
  if (after === undefined || program === undefined) return [];
  const before = difference.before ?? withoutFiles(after);
  const isDowngrade = changes.some(isRefusedDowngrade);
  const errors = changes.flatMap((change) => {
    if (change.stopsBuild) {
      for (const allowance of allowancesOf(change, program.deployment)) used.add(allowance);
      return change.allowed === undefined ? errorOfGuard(change, program) : [];
    }

    const allowance = acceptanceOf(change, before, after)?.allowance;
    if (allowance !== undefined) used.add(allowance);
    if (isDowngrade && followsFromVersion(change, program)) return [];
    return isUnaccepted(change) ? errorFor(change, program, allowance) : [];
  });
  if (errors.length > 0) return [...diagnostics, ...errors];
  // If release 0.1 wrote the old files, the update of milvusc alone can cause a refused change. That stops the build.
  const isFromFirstRelease = isFormat1(before.stamp);
  const { allowances } = program.deployment;
  // migrations/ acts on `allow changed-meaning`, so it must not be reported as unused here.
  if (before.stamp && hasOlderDefaults(before.stamp))
    for (const one of allowances) if (one.code === "changed-meaning") used.add(one);
  // `missing-secret` means that the new files need a further secret. Compose reads secrets from `.env`, and `build`
  // already lists those that it lacks, so only Kubernetes gets the warning.
  const isOnKubernetes = isKubernetes(after.target);
  const toWarnOf = changes
    .filter(({ code }) => code !== "missing-secret" || isOnKubernetes)
    .filter(({ rank, stopsBuild }) => rank !== "refused" || !stopsBuild);
  return warningsFor(toWarnOf, program, isFromFirstRelease).filter(({ code }) => {
    const allowance = allowances.find((one) => one.code === code);
    if (allowance !== undefined) used.add(allowance);
    return allowance === undefined;
  });
}

/** An older Milvus has another default queue and older images. The user wrote neither, and has one edit to undo. */
function followsFromVersion({ code, causes }: Change, { origins }: Resolved): boolean {
  return (
    ["unreadable-store", "moved-queue"].includes(code) &&
    causes.every(
      (path) =>
        origins.get(path)?.kind !== "written" || ["milvusVersion", "mode"].includes(path[0] ?? ""),
    )
  );
}

function errorFor(change: Change, program: Resolved, usedUp: Allowance | undefined): Diagnostic {
  const { why, help, message, code } = change;
  const variant = /^(?:moved|renamed)-/.test(code) ? "moved" : "risked";
  return diagnosticOf("data-left-behind", changeCodes["data-left-behind"], variant, {
    at: spanOfChange(change, program),
    see: usedUp
      ? [
          {
            span: program.origins.placeOf(allowancePath(usedUp)),
            message: "this only applied to an earlier change",
          },
        ]
      : [],
    why,
    help,
    params: { what: message },
  });
}

/** The error has the code of the guard, as the refusal of `apply` and the change in `diff` do. */
function errorOfGuard(change: Change, program: Resolved): Diagnostic {
  const { code, message, why, help } = change;
  return diagnosticOf(code, changeCodes["refused-change"], "refused", {
    at: spanOfChange(change, program),
    severity: "error",
    why,
    help,
    params: { what: message },
  });
}

function warningsFor(
  changes: readonly Change[],
  program: Resolved,
  isFromFirstRelease: boolean,
): readonly Diagnostic[] {
  const found: Diagnostic[] = [];
  const report = createReport(changeCodes, (diagnostic) => found.push(diagnostic));
  const ofRank = (rank: Rank) =>
    changes.filter((change) => change.rank === rank && !change.needsManualStep);
  const [refused, interrupted] = [ofRank("refused"), ofRank("outage")];
  const stopsBuild = isFromFirstRelease && refused.some(({ code }) => code === "immutable-field");
  if (refused[0] !== undefined)
    report("refused-change", "refused", {
      at: spanOfChange(refused[0], program),
      params: { what: summarize(refused) },
      why: joinSentences(refused.map(({ why }) => why)),
      help: joinSentences([
        ...refused.map(({ help = "" }) => help),
        stopsBuild ? 'To generate the files anyway, add `allow refused-change "REASON"`.' : "",
      ]),
      severity: stopsBuild ? "error" : undefined,
    });
  if (interrupted[0] !== undefined)
    report("interrupted-service", interrupted.every(hasUnknownEffect) ? "possible" : "outage", {
      at: spanOfChange(interrupted[0], program),
      params: { what: summarize(interrupted) },
      why: joinReasons(interrupted),
      help: joinAdvice([
        ...interrupted.map(({ help = "" }) => help),
        // The advice for a short handover already says when to apply the change.
        interrupted.every(({ code }) => code === shortHandoverCode)
          ? ""
          : changeCodes["interrupted-service"].help,
      ]),
    });
  const manual = changes.filter(({ needsManualStep }) => needsManualStep);
  for (const own of Map.groupBy(manual, ({ code }) => code).values())
    report("manual-step", "needed", {
      at: spanOfChange(own[0] as Change, program),
      params: { what: summarize(own) },
      why: own[0]?.why,
      help: joinSentences(own.map(({ help = "" }) => help)),
    });
  return found;
}

/** Joins sentences without duplicates, because changes often share a reason. */
function joinSentences(sentences: readonly string[]): string {
  const hint = sentences.some((text) => text.endsWith(hintAtApply)) ? [hintAtApply] : [];
  const others = sentences.map((text) => text.replace(hintAtApply, "").trim());
  return [...new Set(others), ...hint].filter((text) => text !== "").join(" ");
}

/** The advice for several roles can begin with the same sentence, such as when to apply the change. */
function joinAdvice(helps: readonly string[]): string {
  return [...new Set(splitSentences(joinSentences(helps)))].join(" ");
}

function splitSentences(text: string): readonly string[] {
  return text.split(/(?<=\.) (?=[A-Z])/);
}

/** Different outages can end with the same sentence, such as the one about reloading. Only its last use is kept. */
function joinReasons(outages: readonly Change[]): string {
  const sentences = splitSentences(joinSentences(outages.map(({ why }) => why)));
  return sentences.filter((one, index) => sentences.lastIndexOf(one) === index).join(" ");
}

function spanOfChange(change: Change, program: Resolved): Span {
  return change.at ?? program.origins.placeOf([]);
}

/** The statements that would accept the changes that put data at risk. */
export function allowancesFor({ after, changes }: Difference): readonly string[] {
  const deployment = after?.resolved?.deployment;
  const groups = changes
    .filter(isUnaccepted)
    .map((one) => deployment && componentsHoldingData(one, deployment)[0]?.group);
  const scopes = groups.includes(undefined) ? [""] : groups.map((group) => ` for ${group}`);
  return [...new Set(scopes)].map((scope) => `allow data-left-behind${scope} "REASON"`);
}
