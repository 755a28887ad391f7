/** Compares a deployment before and after some fixes. Each check throws `Unfixable` with its reason. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { changedPaths, isSame } from "../../base/fields.ts";
import { once } from "../../base/text/once.ts";
import { get } from "../../view/node.ts";
import { currentText } from "../../view/value.ts";
import type { View } from "../../view/view.ts";
import { type ComparedViews, compareViews } from "../changes/compare.ts";
import { isAtLeastRank } from "../changes/kind.ts";
import { recreatedStore } from "../changes/kinds/data.ts";
import { seriesUpgrade } from "../changes/kinds/versions.ts";
import type { Platform } from "../changes/platform.ts";
import { findHarmlessScripts } from "../changes/start-scripts.ts";
import { harmlessUnread } from "../changes/unread-parts.ts";
import { contextOf } from "../lint/context.ts";
import { findingsOf, type State } from "./deployments.ts";
import { Unfixable } from "./editor.ts";
import type { IsDisposable } from "./fixer.ts";
import { findSlowIntervals, workingTestOf } from "./fixers/health.ts";
import { disposalTestOf, refuseLostContainer, refuseLostNeighbour } from "./guards.ts";
import type { Candidate } from "./propose.ts";

export interface Trial {
  readonly before: State;
  readonly after: State;
  readonly platform: Platform;
}

/** By the state before, and then by that after. Deployments that share a file ask for the same trials. */
const comparisonsFrom = once((_before: State) => new Map<State, readonly ComparedViews[]>());

/** Returns what `diff` finds for each cluster. No `allow` counts here. */
export function compareClusters(trial: Trial): readonly ComparedViews[] {
  const compared = comparisonsFrom(trial.before).get(trial.after) ?? compareStates(trial);
  comparisonsFrom(trial.before).set(trial.after, compared);
  return compared;
}

function compareStates({ before, after, platform }: Trial): readonly ComparedViews[] {
  // A fix edits no mounted file and no Dockerfile, so their texts need no comparison.
  const read = (): undefined => undefined;

  return before.views.map((old, cluster) => {
    const now = after.views[cluster];
    if (now === undefined) throw new Unfixable("milvusc can't edit YAML that is written this way");

    const sides = [
      { view: old, read },
      { view: now, read },
    ] as const;
    const unread = harmlessUnread(...sides).map(({ why }) => why);
    return compareViews(old, now, platform, [...unread, ...findHarmlessScripts(...sides)]);
  });
}

export function listReplaced({ comparison }: ComparedViews): readonly string[] {
  return comparison.components.flatMap(({ replaced }) => replaced.map(({ name }) => name));
}

export function proveHarmless(trial: Trial, candidates: readonly Candidate[]): void {
  for (const compared of compareClusters(trial)) {
    refuseRisk(compared, disposalTestOf(trial.after, compared.comparison.after));
    refuseSlowWait(compared);
    refuseOtherFields(compared, candidates);
  }

  const added = findNewFinding(trial, candidates);
  if (added)
    throw new Unfixable(`the fix would cause a new \`${added.code}\` finding: ${added.message}`);
}

function refuseRisk(compared: ComparedViews, isDisposable: IsDisposable): void {
  const { changes, comparison } = compared;
  refuseLostContainer(comparison.after, listReplaced(compared), isDisposable);

  // A store that is recreated has passed the guard above, so its data is disposable.
  // No fix removes anything from the files, so what stays in effect is meant to.
  const risk = changes
    .filter(({ code }) => code !== recreatedStore.code && code !== "left-in-place")
    .find(({ rank, needsManualStep }) => isAtLeastRank(rank, "refused") || needsManualStep);
  if (risk) throw new Unfixable(`\`milvusc diff\` would report \`${risk.code}\`: ${risk.message}`);
  if (seriesUpgrade(comparison)) throw new Unfixable("the fix would change Milvus's minor version");
}

/** A variant may lay its own interval over the one that the fix has shortened. */
function refuseSlowWait({ comparison: { before, after } }: ComparedViews): void {
  const isAwaitedIn = ({ workloads }: View, name: string): boolean =>
    workloads.some(({ waitsFor }) =>
      waitsFor?.some(({ workload, until }) => workload === name && until === "healthy"),
    );
  const slow = after.workloads
    .filter(({ name }) => isAwaitedIn(after, name) && !isAwaitedIn(before, name))
    .find((server) => findSlowIntervals(server).length > 0);
  if (slow)
    throw new Unfixable(
      `Milvus would wait a long time for the first health check of "${slow.name}"`,
    );
}

function refuseOtherFields(
  { comparison: { before, after } }: ComparedViews,
  candidates: readonly Candidate[],
): void {
  const announced = candidates.flatMap(({ fields }) => fields.map(({ path }) => path));
  const isAnnounced = (changed: readonly string[]): boolean =>
    announced.some((path) => path.every((key, index) => key === changed[index]));

  // An extension such as `x-common` only holds anchors.
  const other = changedPaths(before.root.value, after.root.value).find(
    (path) => !isAnnounced(path) && !path[0]?.startsWith("x-"),
  );
  if (other) throw new Unfixable(`the fix would also change ${other.join(".")}`);
}

const weights = { note: 0, warning: 1, error: 2 } as const;

function countAlike(
  state: State,
  finding: Diagnostic,
  keys: readonly (keyof Diagnostic)[],
): number {
  return findingsOf(state).filter((other) => keys.every((key) => other[key] === finding[key]))
    .length;
}

export function isSecurityRelease({ finding }: Candidate): boolean {
  return finding.code === "known-vulnerability";
}

/** Returns a finding that the trial adds, and that is too severe for these fixes. */
export function findNewFinding(
  { before, after }: Trial,
  candidates: readonly Candidate[],
): Diagnostic | undefined {
  // Some warnings begin with the release that has a remedy, although the fault was there before.
  const least = candidates.some(isSecurityRelease)
    ? weights.error
    : Math.min(...candidates.map(({ finding }) => weights[finding.severity]));
  const isSevere = ({ severity, harm }: Diagnostic): boolean =>
    weights[severity] >= least || harm !== undefined;

  // Not by the message, which may name the version.
  const keys = ["code", "severity", "harm", "component"] as const;
  return findingsOf(after).find(
    (finding) =>
      isSevere(finding) && countAlike(after, finding, keys) > countAlike(before, finding, keys),
  );
}

export function proveFindingsGone(
  { before, after }: Trial,
  candidates: readonly Candidate[],
): void {
  const keys = ["code", "message"] as const;
  const stays = ({ finding }: Candidate): boolean =>
    countAlike(after, finding, keys) >= countAlike(before, finding, keys);
  if (candidates.some(stays)) throw new Unfixable("the fix wouldn't resolve the finding");
}

/** Another deployment may lay its own image or command over the edited file. The fixes were made for `fixed`. */
export function proveFitsOther({ before, after }: Trial, fixed: State): void {
  const servicesOf = ({ workloads, neighbours }: View) => [...workloads, ...neighbours];
  const images = fixed.views.flatMap(servicesOf).map(({ image }) => currentText(image));

  for (const [cluster, view] of before.views.entries()) {
    const context = contextOf(view, before.reading.reader, "development");
    const later = after.views.slice(cluster, cluster + 1).flatMap(servicesOf);

    for (const old of servicesOf(view)) {
      const now = later.find(({ name }) => name === old.name);
      if (isSame(old.definition, now?.definition)) continue;

      // No rule and no comparison looks at a service outside the cluster, so nothing shows that its data stays.
      const isInCluster = before.views.some(({ workloads }) =>
        workloads.some(({ name }) => name === old.name),
      );
      if (!isInCluster && old.count > 0)
        refuseLostNeighbour(view, old, disposalTestOf(before, view));

      const image = currentText(now?.image);
      if (image !== currentText(old.image) && !images.includes(image))
        throw new Unfixable(`"${old.name}" would switch to the image ${image}`);

      const [oldTest, test] = [old, now].map(
        (service) => get(service?.node, "healthcheck", "test")?.value,
      );
      if (!isSame(oldTest, test) && !isSame(test, workingTestOf(context, old)))
        throw new Unfixable(`"${old.name}" has an image that needs a different health check`);
    }
  }
}
