/** Turns changes into diagnostics, and finds the statement that causes each change and the `allow` that accepts it. */
import { createReport, diagnosticOf } from "../diagnostics/define.ts";
import type { Diagnostic } from "../diagnostics/diagnostic.ts";
import type { Resolved } from "../model/origins.ts";
import type { Allowance } from "../model/schema.ts";
import { edit, withStatements } from "../rules/fixes.ts";
import { unusedAllowances } from "../rules/run.ts";
import type { Span } from "../text/source.ts";
import { changeCodes } from "./diagnostics.ts";
import type { Change, Rank } from "./kind.ts";

/** The source span that caused a change, if known. */
export function causeOf({ causes }: Change, { origins }: Resolved): Span | undefined {
  for (const cause of causes) {
    const path = cause.join("/");
    const isStart = /[/:.]$/.test(path);
    for (const [one, origin] of origins.entries())
      if (origin.kind === "written" && (isStart ? one.startsWith(path) : one === path))
        return origin.span;
  }
  return undefined;
}

/** Finds the `allow data-left-behind` that covers a change. */
export function allowanceFor(change: Change, about: Resolved): Allowance | undefined {
  if (change.rank !== "data") return undefined;
  const names = namesFor(change, about);
  return about.deployment.allowances.find(
    ({ code, component }) =>
      code === "data-left-behind" && (component === undefined || names.includes(component)),
  );
}

/** The components that hold a store's data. For an embedded store, that is the Milvus standalone. */
function namesFor({ store }: Change, { deployment }: Resolved): readonly string[] {
  const { components, dependencies } = deployment;
  const isInside = dependencies.some((one) => one.product === store && one.placement === "inside");
  return components
    .filter(({ group, role }) => group === store || (isInside && role === "standalone"))
    .map(({ name }) => name);
}

/**
 * Returns the diagnostics for `build --out`: one error per store whose data would be left behind. If there are no
 * errors, returns one warning for all refused changes and one for all outages.
 */
export function diagnose(changes: readonly Change[], about: Resolved): readonly Diagnostic[] {
  const used = new Set<Allowance>();
  const errors = errorsFor(changes, about, used);
  // An error keeps the files from being written, so warnings about applying them are pointless.
  const warnings = errors.length > 0 ? [] : warningsFor(changes, about);
  const shown = warnings.filter(({ code }) => {
    const allowance = about.deployment.allowances.find((one) => one.code === code);
    if (allowance !== undefined) used.add(allowance);
    return allowance === undefined;
  });
  const isOurs = (code: string) => Object.hasOwn(changeCodes, code);
  return [...errors, ...shown, ...unusedAllowances(about, used, isOurs)];
}

function errorsFor(
  changes: readonly Change[],
  about: Resolved,
  used: Set<Allowance>,
): readonly Diagnostic[] {
  return changes.flatMap((change) => {
    if (change.rank !== "data") return [];
    const allowance = allowanceFor(change, about);
    if (allowance !== undefined) {
      used.add(allowance);
      return [];
    }
    const { why, help = "", object, message } = change;
    return diagnosticOf("data-left-behind", changeCodes["data-left-behind"], "moved", {
      at: placeFor(change, about),
      fixes: acceptance(change, about),
      why,
      help,
      params: { data: object, what: message },
    });
  });
}

function warningsFor(changes: readonly Change[], about: Resolved): readonly Diagnostic[] {
  const found: Diagnostic[] = [];
  const report = createReport(changeCodes, (diagnostic) => found.push(diagnostic));
  const ofRank = (rank: Rank) => changes.filter((change) => change.rank === rank);
  const [refused, interrupted] = [ofRank("refused"), ofRank("outage")];
  if (refused[0] !== undefined)
    report("refused-change", "refused", {
      at: placeFor(refused[0], about),
      params: { what: summarize(refused) },
      why: joined(refused.map(({ why }) => why)),
      help: refused[0].help,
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
  return found;
}

/** Joins sentences without duplicates, because changes often share a reason. */
function joined(sentences: readonly string[]): string {
  return [...new Set(sentences)].filter((one) => one !== "").join(" ");
}

function placeFor(change: Change, about: Resolved): Span {
  return causeOf(change, about) ?? about.origins.placeOf([]);
}

/** Suggests the statement that accepts the change. */
function acceptance(change: Change, about: Resolved) {
  const [name] = namesFor(change, about);
  const group = about.deployment.components.find((one) => one.name === name)?.group;
  const statement = `allow data-left-behind${group === undefined ? "" : ` for ${group}`} "REASON"`;
  const accept = edit(`accept the change with \`${statement}\``, (cluster) =>
    withStatements(cluster, statement),
  );
  return accept(about.origins.placeOf([]));
}

/** Summarizes changes on one line: `etcd, minio: image changed; standalone: memory changed`. */
export function summarize(changes: readonly Change[]): string {
  const objects = new Map<string, string[]>();
  for (const { message, object } of changes)
    objects.set(message, [...(objects.get(message) ?? []), object]);
  return [...objects].map(([message, names]) => `${names.join(", ")}: ${message}`).join("; ");
}
