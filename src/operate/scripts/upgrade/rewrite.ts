/** Rewrites a program's source text to move a cluster to another Milvus version. */

import type { Diagnostic, Edit } from "../../../base/diagnostics/diagnostic.ts";
import { applyFixes, changeSources } from "../../../base/diagnostics/fix.ts";
import { type SourceFile, type Span, textOfSpan } from "../../../base/text/source.ts";
import { findKey, isReadBy } from "../../../catalog/configuration.ts";
import { managementKeyFor } from "../../../catalog/keys/renamed.ts";
import type { RoleName } from "../../../catalog/lines.ts";
import {
  removed,
  removedTogether,
  replaced,
  within,
  withSetting,
  withStatements,
} from "../../../compiler/passes/fixes.ts";
import { imageVersion, milvusComponents } from "../../../compiler/passes/queries.ts";
import type * as ast from "../../../compiler/syntax/ast.ts";
import { isWithin, locate } from "../../../compiler/syntax/find.ts";
import { documentOf } from "../../../compiler/syntax/parse.ts";
import { quoted } from "../../../compiler/syntax/tokens.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { followSuccessors } from "./after.ts";

/** Compiles the sources. The first one contains the clusters, the others are imported. */
export type Compile = (sources: readonly SourceFile[]) => {
  readonly resolved: readonly Resolved[];
  readonly diagnostics: readonly Diagnostic[];
};

/** Maps each obsolete role to its replacement. */
export type Successors = Readonly<Partial<Record<RoleName, RoleName>>>;

export interface RewriteGoal {
  readonly version: string;
  readonly successors: Successors;
  /** Returns statements that pin defaults which the new version would change, such as the message queue. */
  readonly keep: (after: Resolved, diagnostics: readonly Diagnostic[]) => readonly PinnedDefault[];
}

/** A statement such as `storage pulsar`, optionally with a setting. */
export interface PinnedDefault {
  readonly statement: string;
  readonly setting?: string;
  /** Where the program already has the statement. Undefined if it must be added. */
  readonly words?: Span;
  readonly why: string;
}

/** The rewritten sources, and the errors that the user must fix by hand. */
export interface Rewritten {
  readonly sources: readonly SourceFile[];
  /** Why statements were added. */
  readonly reasons: readonly string[];
  readonly errors: readonly Diagnostic[];
}

/**
 * Sets the version of the cluster `about`, pins the defaults that would change, replaces obsolete roles, and fixes the
 * diagnostics that the new version causes.
 */
export function rewrite(
  sources: readonly SourceFile[],
  about: Resolved,
  wanted: RewriteGoal,
  compile: Compile,
): Rewritten {
  const before = compile(sources);
  const known = new Set(before.diagnostics.map(diagnosticKey));
  const others = before.resolved.filter(
    ({ deployment }) => deployment.name !== about.deployment.name,
  );
  let current = changeSources(sources, [
    ...versionEdits(about, others, wanted.version),
    ...imageEdits(about, wanted.version),
  ]);
  const reasons: string[] = [];
  // Pass 1 writes the current storage products into the program. Pass 2 pins their images where that is needed.
  for (const _ of ["store", "image"]) {
    const { resolved, diagnostics } = compile(current);
    const moved = sameClusterIn(resolved, about);
    if (moved === undefined) continue;
    const kept = wanted.keep(moved, diagnostics);
    current = changeSources(current, pinEdits(moved, kept));
    reasons.push(...kept.map(({ why }) => why).filter((why) => !reasons.includes(why)));
  }
  current = changeSources(current, roleEdits(current, about.deployment.name, wanted.successors));
  const entries = clusterAndParents(current, about.deployment.name).flatMap((one) => one.entries);
  current = changeSources(current, followSuccessors(entries, wanted.successors));
  // Fix errors before warnings, whose fixes could get in the way. Attempt 1 tries the second-best fix on remaining
  // errors: for example, removing a role whose successor already exists, instead of renaming it.
  for (const [severity, attempt] of [
    ["error", 0],
    ["error", 1],
    ["warning", 0],
  ] as const) {
    const check = (texts: readonly SourceFile[]) =>
      compile(texts).diagnostics.map((diagnostic) => {
        const isNew = diagnostic.severity === severity && !known.has(diagnosticKey(diagnostic));
        const all = isNew ? remedies(diagnostic, about, wanted) : [];
        const edits = all[Math.min(attempt, all.length - 1)] ?? [];
        return { ...diagnostic, fixes: [{ title: "", safe: true, edits }] };
      });
    current = applyFixes(current, { check }).sources;
  }
  const errors = compile(current).diagnostics.filter(
    (diagnostic) => diagnostic.severity === "error" && !known.has(diagnosticKey(diagnostic)),
  );
  return { sources: current, reasons, errors };
}

/** The warnings about own values that the new version brings. No edit of the program can settle them. */
export function ownValueNotes(
  before: readonly SourceFile[],
  after: readonly SourceFile[],
  compile: Compile,
): readonly string[] {
  const known = new Set(
    compile(before).diagnostics.map(({ code, primary }) => code + textOfSpan(primary)),
  );
  const isOwn = ({ primary }: Diagnostic) =>
    /\.ya?ml$/.test(primary.source.name) || /^(?:set|omit) /.test(textOfSpan(primary));

  return compile(after)
    .diagnostics.filter((diagnostic) => diagnostic.severity === "warning" && isOwn(diagnostic))
    .filter(({ code, primary }) => !known.has(code + textOfSpan(primary)))
    .map(({ message, primary }) => `In ${primary.source.name}, ${message}.`);
}

export function sameClusterIn(all: readonly Resolved[], { deployment }: Resolved) {
  return all.find((one) => one.deployment.name === deployment.name);
}

function diagnosticKey({ severity, code, message }: Diagnostic): string {
  return `${severity} ${code} ${message}`;
}

/** Updates the `milvus` statement. If it is imported or shared with other clusters, adds an override instead. */
function versionEdits(
  { deployment, origins }: Resolved,
  others: readonly Resolved[],
  version: string,
): readonly Edit[] {
  const name = origins.placeOf([]);
  const written = origins.spanOf(["milvusVersion"]);
  const isShared =
    written?.source !== name.source ||
    others.some((other) => other.origins.spanOf(["milvusVersion"])?.start === written?.start);
  // A cluster cannot override its own statement, so that is edited. The plan reports if other clusters change too.
  const isInClusterItself = written !== undefined && isWithin(written, name);
  const present =
    isShared && !isInClusterItself ? undefined : within(written, deployment.milvusVersion);
  return present === undefined
    ? withStatements(name, `milvus ${version}`)
    : replaced(present, version);
}

/** Adds the version to Milvus image tags that name no version. Otherwise the old Milvus would start again. */
function imageEdits({ deployment, origins }: Resolved, version: string): readonly Edit[] {
  if (version === deployment.milvusVersion) return [];
  const edits = new Map<ast.Entry, Edit>();
  for (const { name } of milvusComponents(deployment)) {
    const origin = origins.get(["components", name, "image"]);
    const entry = origin?.kind === "written" ? locate(origin.span)?.entry : undefined;
    const value = entry?.name.text === "image" ? entry.items[0]?.values[0] : undefined;
    if (entry === undefined || value === undefined) continue;
    // The digest is dropped, because it would override the new tag.
    const [image = ""] = value.text.text.split("@");
    const tagged = image.replace(
      /(?::([^:/]+))?$/,
      (_, tag) => `:v${version}${tag && tag !== "latest" ? `-${tag}` : ""}`,
    );
    edits.set(entry, {
      span: value.span,
      text: quoted(imageVersion(image) === undefined ? tagged : image),
    });
  }
  return [...edits.values()];
}

function pinEdits({ origins }: Resolved, kept: readonly PinnedDefault[]): readonly Edit[] {
  const added = kept.flatMap(({ statement, setting, words }) =>
    words === undefined ? [setting ? `${statement} { ${setting} }` : statement] : [],
  );
  return [
    ...(added.length === 0 ? [] : withStatements(origins.placeOf([]), ...added)),
    ...kept.flatMap(({ words, setting }) =>
      words === undefined || setting === undefined ? [] : withSetting(words, setting),
    ),
  ];
}

/** Renames each obsolete role's statement to its successor, or removes it if the successor already has a statement. */
function roleEdits(
  sources: readonly SourceFile[],
  cluster: string,
  successors: Successors,
): readonly Edit[] {
  const entries = clusterAndParents(sources, cluster).flatMap((one) => one.entries);
  const taken = new Map(entries.map(({ name }) => [name.text, name.text]));
  const gone: Span[] = [];
  const edits: Edit[] = [];
  for (const entry of entries) {
    const role = entry.name.text;
    const successor = successors[role as RoleName];
    if (successor === undefined) continue;
    if (!taken.has(successor)) taken.set(successor, role);
    if (taken.get(successor) === role) edits.push({ span: entry.name.span, text: successor });
    else gone.push(entry.span);
  }
  return [...edits, ...removedTogether(gone)];
}

/** Returns a cluster and its ancestors, nearest first. Skips sources that are not programs. */
export function clusterAndParents(
  sources: readonly SourceFile[],
  name: string,
): readonly ast.Cluster[] {
  const programs = sources.filter((source) => source.name === "-" || /\.mvs$/.test(source.name));
  const all = programs.flatMap((source) => documentOf(source).clusters);
  const family: ast.Cluster[] = [];
  for (let next: string | undefined = name; next !== undefined;) {
    const found = all.find((one) => one.name?.text === next);
    if (found === undefined || family.includes(found)) break;
    family.push(found);
    next = found.parent?.text;
  }
  return family;
}

/** Removes a name from a list such as `members proxy, indexnode`. Removes the statement if it has only that name. */
function removeName(place: Span): readonly Edit[] {
  const { entry, item } = locate(place) ?? {};
  const [all, except] = item?.values ?? [];
  if (all === undefined || except?.text.text !== "except") return removed(place);
  // In `members all except indexnode`, the words before the name belong to the whole list.
  const next = entry?.items[1]?.span.start;
  return replaced(
    next === undefined ? { ...place, start: all.span.end } : { ...place, end: next },
    "",
  );
}

/** Returns alternative fixes for a diagnostic caused by the upgrade, best first. Empty if the user must decide. */
function remedies(
  diagnostic: Diagnostic,
  { deployment }: Resolved,
  { version, successors }: RewriteGoal,
): readonly (readonly Edit[])[] {
  const { code, primary, fixes } = diagnostic;
  if (code === "unknown-component") {
    const [role = ""] = textOfSpan(primary).split(".");
    const successor = successors[role as RoleName];
    return [
      ...(successor === undefined
        ? []
        : [[{ span: { ...primary, end: primary.start + role.length }, text: successor }]]),
      removeName(primary),
    ];
  }
  // An `omit` has a fix only if an own value stands in the place of what it holds back.
  if (code === "stale-omit") return [...fixes.map(({ edits }) => edits), removed(primary)];
  if (configurationCodes.includes(code)) {
    const entry = locate(primary)?.entry;
    const key = entry && findKey(deployment.milvusVersion, entry.name.text)?.key;
    if (entry === undefined || key === undefined) return [];
    const now = findKey(version, key.name)?.key;
    if (now !== undefined && isReadBy(version, now)) return fixes.map(({ edits }) => edits);
    const name = now?.replacedBy ?? key.replacedBy ?? managementKeyFor(version, key.name);
    const next = name === undefined ? undefined : findKey(version, name)?.key;
    return [
      ...(next !== undefined && isReadBy(version, next)
        ? [[{ span: entry.name.span, text: next.name }]]
        : []),
      removed(entry.span),
    ];
  }
  return fixableCodes.includes(code) ? fixes.map(({ edits }) => edits) : [];
}

const configurationCodes = ["invalid-config", "unavailable-config-key", "deprecated-config-key"];

/** Codes whose fixes are applied automatically, because they only adapt the program to the new version. */
const fixableCodes = [
  "image-version-mismatch",
  "chart-version-mismatch",
  "attu-version-mismatch",
  "isolated-component",
  "blocked-connection",
];
