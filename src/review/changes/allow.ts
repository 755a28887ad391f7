/**
 * Finds the `allow` with which the user accepts a change that is refused or puts data at risk, such as
 * `allow data-left-behind for etcd "copied"`. An `allow` is a statement in a program, or a comment in hand-written
 * YAML. It must be added in the same edit as the change. If the old files already had it, it is "used up", so that it
 * cannot hide a later loss.
 */

import { commentLine } from "../../../targets/shared/yaml.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { isSameFamily } from "../../catalog/products.ts";
import type { Allowance, Deployment } from "../../ir/schema.ts";
import { allowsOf, isFor } from "../../view/allow.ts";
import type { View } from "../../view/view.ts";
import { shortHandoverCode, unexplainedCode } from "./diagnostics.ts";
import { type Snapshot, sourcesOf, withoutFiles } from "./files/snapshot.ts";
import { guardOf } from "./guards.ts";
import type { Change } from "./kind.ts";

export interface Acceptance {
  readonly reason: string;
  readonly isUsedUp: boolean;
  /** The statement in the program. Missing if the `allow` is a comment in a YAML file. */
  readonly allowance?: Allowance;
}

/** What the old and the new files deploy, as far as they can be read. */
export type OldAndNewViews = readonly (View | undefined)[];

const usedUpHelp =
  "The existing `allow` only applied to an earlier change. To accept this change too, give the `allow` a new reason.";

/** Returns the change as not accepted, with a help that says why its `allow` doesn't count. */
export function withUsedUpAllow(change: Change): Change {
  return {
    ...change,
    allowed: undefined,
    usedUpAllow: change.usedUpAllow ?? { help: change.help },
    help: [change.help, usedUpHelp].filter(Boolean).join(" "),
  };
}

/**
 * The code that an `allow` must name to accept this change. An edit with an unknown effect has a separate code, so that
 * accepting such an edit never accepts a known loss.
 */
export function allowCodeOf({ code, rank }: Pick<Change, "code" | "rank">): string {
  if (code === unexplainedCode || code === shortHandoverCode) return code;
  return guardOf({ code, rank })?.allow ?? "manual-step";
}

/** Returns the `allow` to type and where it goes, for a sentence that goes on after "add". */
export function describeAllow(change: Change, after: Snapshot | undefined): string {
  const code = allowCodeOf(change);
  const deployment = after?.resolved?.deployment;
  // Every risk to data has this code, even if no data moves.
  const aside = code === "data-left-behind" ? ` (\`${code}\` is the name of this check)` : "";
  if (deployment === undefined)
    return `the comment \`# milvusc: allow ${code} "REASON"\` to the YAML file${aside}`;

  const [holder] = change.rank === "data" ? componentsHoldingData(change, deployment) : [];
  const scope = holder === undefined ? "" : ` for ${holder.group}`;
  return `\`allow ${code}${scope} "REASON"\` to the cluster's definition${aside}`;
}

/** Returns the `allow` for a risk to data or a short handover. refusal-report.ts finds that of the other guards. */
export function acceptanceOf(
  change: Change,
  before: Snapshot,
  after: Snapshot,
  views: OldAndNewViews = [],
): Acceptance | undefined {
  if (change.rank === "data") return findAcceptance(change, before, after, views);
  if (change.code !== shortHandoverCode || after.resolved) return undefined;

  // The comment describes the cluster and not one edit, so it is never used up.
  const acceptance = findAcceptance(change, before, after, views);
  return acceptance && { ...acceptance, isUsedUp: false };
}

/** Returns the `allow` for a change, preferably one that is not used up. */
export function findAcceptance(
  change: Change,
  before: Snapshot,
  after: Snapshot,
  views: OldAndNewViews = [],
): Acceptance | undefined {
  const deployment = after.resolved?.deployment;
  const all = deployment
    ? acceptancesInProgram(
        change,
        isUnfinishedBuild(before, after) ? withoutFiles(before) : before,
        deployment,
      )
    : acceptancesInComments(change, before, after, views);
  return all.find(({ isUsedUp }) => !isUsedUp) ?? all[0];
}

/** Returns whether a build of these very files was killed after it had written their header. */
function isUnfinishedBuild(before: Snapshot, after: Snapshot): boolean {
  const [old, now] = [before, after].map((snapshot) =>
    sourcesOf(snapshot)
      .flatMap(({ text }) => /^# milvusc:files \w+/m.exec(text) ?? [])
      .join(),
  );
  return old !== "" && old === now;
}

function acceptancesInProgram(
  change: Change,
  before: Snapshot,
  deployment: Deployment,
): readonly Acceptance[] {
  const used =
    before.resolved?.deployment.allowances.map(allowanceKey) ??
    allowancesInHeader(sourcesOf(before));
  return allowancesOf(change, deployment).map((allowance) => ({
    reason: allowance.reason,
    isUsedUp: used.includes(allowanceKey(allowance)),
    allowance,
  }));
}

/** Returns the statements of a program that would accept this change, used up or not. */
export function allowancesOf(change: Change, deployment: Deployment): readonly Allowance[] {
  const names = componentsHoldingData(change, deployment).map(({ name }) => name);
  return deployment.allowances
    .filter(({ code }) => code === allowCodeOf(change))
    .filter(({ component }) => component === undefined || names.includes(component));
}

/** The header of the main file lists the `allow` statements that the program had, in all releases. */
export function allowancesInHeader(files: readonly SourceFile[]): readonly string[] {
  return files
    .flatMap(({ text }) => [...text.matchAll(/^# Allowed: ([\w-]+)(?: for ([\w-]+))?:(.*)/gm)])
    .map(([, code = "", component, reason = ""]) => allowanceKey({ code, component, reason }));
}

/**
 * A key that is equal for the same `allow` in two builds. Only the first word of the component counts, because
 * `for pulsar` can appear as `pulsar` or as `pulsar-bookie`.
 */
export function allowanceKey({ code, component = "", reason }: Allowance): string {
  return `${code} ${component.split("-")[0]} ${commentLine(reason).trim()}`;
}

/** The components that hold a store's data. For an embedded store, that is the Milvus standalone. */
export function componentsHoldingData(
  { store }: Change,
  { components, dependencies }: Deployment,
): Deployment["components"] {
  const isInside = dependencies.some((one) => one.product === store && one.placement === "inside");
  return components.filter(
    ({ group, role }) => isSameFamily(group, store) || (isInside && role === "standalone"),
  );
}

function acceptancesInComments(
  change: Change,
  before: Snapshot,
  after: Snapshot,
  [old, now]: OldAndNewViews,
): readonly Acceptance[] {
  const { store } = change;
  const writtenIn = (snapshot: Snapshot) => [
    ...(snapshot.found?.sources ?? []),
    ...sourcesOf(snapshot),
  ];
  const earlier = allowsOf(old, writtenIn(before));
  // The comment may also name the service that runs the store. For an embedded store, that service is Milvus.
  const holders = now?.stores.find(({ product }) => product === store)?.workloads ?? [];
  return allowsOf(now, writtenIn(after))
    .filter(
      (allow) =>
        allow.code === allowCodeOf(change) &&
        (isFor(allow, store, now) || holders.includes(allow.name ?? "")),
    )
    .map(({ code, name, reason }) => ({
      reason,
      isUsedUp: earlier.some(
        (one) => one.code === code && one.name === name && one.reason === reason,
      ),
    }));
}
