/** Turns differences into the diagnostics of `build --out`. */
import { createReport, diagnosticOf } from "../diagnostics/define.ts";
import { type Diagnostic, hasErrors } from "../diagnostics/diagnostic.ts";
import { isFormat1 } from "../emit/stamp.ts";
import { allowancePath, type Resolved } from "../model/origins.ts";
import { isKubernetes } from "../model/queries.ts";
import type { Allowance } from "../model/schema.ts";
import { unusedAllowances } from "../rules/run.ts";
import { groupBy, uniqueBy } from "../text/lists.ts";
import type { Span } from "../text/source.ts";
import { acceptanceOf, holdersOf } from "./allow.ts";
import { changeCodes } from "./diagnostics.ts";
import type { Difference } from "./difference.ts";
import { withoutFiles } from "./files/snapshot.ts";
import { type Change, isUnaccepted, type Rank, summarize } from "./kind.ts";

/**
 * Returns one error per store whose data would be left behind. If there are none, returns for each cluster and target
 * one warning for all refused changes, one for all outages, and one for each kind of change that needs care.
 */
export function diagnose(differences: readonly Difference[]): readonly Diagnostic[] {
  const used = new Set<Allowance>();
  const found = differences.flatMap((one) => diagnoseOne(one, used));
  const compared = differences.flatMap(({ before, after }) => (before && after?.resolved) ?? []);
  const isOurs = (code: string) => Object.hasOwn(changeCodes, code);
  const unused = unusedAllowances([...new Set(compared)], used, isOurs);
  // An error keeps the files from being written, so warnings about applying them are pointless.
  const shown = hasErrors(found)
    ? found.filter(({ severity }) => severity === "error")
    : [...found, ...unused];
  return uniqueBy(
    shown,
    ({ primary, message }) => `${primary.source.name} ${primary.start} ${message}`,
  );
}

function diagnoseOne(
  { after, changes, diagnostics, ...difference }: Difference,
  used: Set<Allowance>,
): readonly Diagnostic[] {
  const about = after?.resolved;
  if (after === undefined || about === undefined) return [];
  const before = difference.before ?? withoutFiles(after);
  const errors = changes.flatMap((change) => {
    const allowance = acceptanceOf(change, before, after)?.allowance;
    if (allowance !== undefined) used.add(allowance);
    return isUnaccepted(change) ? errorFor(change, about, allowance) : [];
  });
  if (errors.length > 0) return [...diagnostics, ...errors];
  // What an update of milvusc alone may have caused must not be half applied.
  const isUpdate = isFormat1(before.stamp);
  const { allowances } = about.deployment;
  if (isUpdate) for (const one of allowances) if (one.code === "changed-meaning") used.add(one);
  // The next steps at the end of a build name the variables that `.env` lacks. Only Secrets need a warning.
  const hasSecrets = isKubernetes(after.target);
  const open = changes.filter(({ code }) => code !== "missing-secret" || hasSecrets);
  return warningsFor(open, about, isUpdate).filter(({ code }) => {
    const allowance = allowances.find((one) => one.code === code);
    if (allowance !== undefined) used.add(allowance);
    return allowance === undefined;
  });
}

function errorFor(change: Change, about: Resolved, usedUp: Allowance | undefined): Diagnostic {
  const { why, help, object, message, code } = change;
  const variant = /^(?:moved|renamed)-/.test(code) ? "moved" : "risked";
  return diagnosticOf("data-left-behind", changeCodes["data-left-behind"], variant, {
    at: placeFor(change, about),
    see: usedUp ? [{ span: about.origins.placeOf(allowancePath(usedUp)), message: "used up" }] : [],
    why,
    help,
    params: { data: object, what: message },
  });
}

function warningsFor(
  changes: readonly Change[],
  about: Resolved,
  isUpdate: boolean,
): readonly Diagnostic[] {
  const found: Diagnostic[] = [];
  const report = createReport(changeCodes, (diagnostic) => found.push(diagnostic));
  const ofRank = (rank: Rank) =>
    changes.filter((change) => change.rank === rank && !change.needsCare);
  const [refused, interrupted] = [ofRank("refused"), ofRank("outage")];
  const stops = isUpdate && refused.some(({ code }) => code === "immutable-field");
  if (refused[0] !== undefined)
    report("refused-change", "refused", {
      at: placeFor(refused[0], about),
      params: { what: summarize(refused) },
      why: joined(refused.map(({ why }) => why)),
      help: joined([
        ...refused.map(({ help = "" }) => help),
        stops ? 'To write the files, add `allow refused-change "REASON"`.' : "",
      ]),
      severity: stops ? "error" : undefined,
    });
  if (interrupted[0] !== undefined)
    report("interrupted-service", "outage", {
      at: placeFor(interrupted[0], about),
      params: { what: summarize(interrupted) },
      why: joined(interrupted.map(({ why }) => why)),
      help: joined([
        ...interrupted.map(({ help = "" }) => help),
        changeCodes["interrupted-service"].help,
      ]),
    });
  const delicate = changes.filter(({ needsCare }) => needsCare);
  for (const own of groupBy(delicate, ({ code }) => code).values())
    report("manual-step", "needed", {
      at: placeFor(own[0] as Change, about),
      params: { what: summarize(own) },
      why: own[0]?.why,
      help: joined(own.map(({ help = "" }) => help)),
    });
  return found;
}

/** Joins sentences without duplicates, because changes often share a reason. */
function joined(sentences: readonly string[]): string {
  return [...new Set(sentences)].filter((one) => one !== "").join(" ");
}

function placeFor(change: Change, about: Resolved): Span {
  return change.at ?? about.origins.placeOf([]);
}

/** The statements that would accept the changes that put data at risk. */
export function allowancesFor({ after, changes }: Difference): readonly string[] {
  const deployment = after?.resolved?.deployment;
  const groups = changes
    .filter(isUnaccepted)
    .map((one) => deployment && holdersOf(one, deployment)[0]?.group);
  const scopes = groups.includes(undefined) ? [""] : groups.map((group) => ` for ${group}`);
  return [...new Set(scopes)].map((scope) => `allow data-left-behind${scope} "REASON"`);
}
