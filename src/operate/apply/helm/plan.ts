/** Decides what a release needs, from its whole values, the chart's rendering and the live objects. */

import {
  chartFile,
  patchCommand,
  patchesOf,
  type SetUpValue,
  setUpValues,
} from "../../../../targets/helm/header.ts";
import { type Installation, subchartName } from "../../../../targets/shared/charts/installation.ts";
import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { type Fields, fieldsOf, isSame } from "../../../base/fields.ts";
import { isWithin } from "../../../ir/value-keys.ts";
import type { Change } from "../../../review/changes/kind.ts";
import { isOnlyAbout, titlesOf } from "../../../review/changes/subject.ts";
import type { Built } from "../../cluster/built.ts";
import { findRollbackTarget } from "../../cluster/helm/history.ts";
import { type Release, readComputedValues } from "../../cluster/helm/release.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import { findSame, type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import { changedFields, type FieldChange, listChangedValues } from "../fields.ts";
import type { Installed, Refusal } from "../installer.ts";
import { type Applied, wakeAutoscaled } from "../kubernetes/applied.ts";
import { refuseOwnedClaims } from "../kubernetes/destruction.ts";
import { type DiskPlan, planDisks, withDiskPlan } from "../kubernetes/disks/plan.ts";
import { listRequests } from "../kubernetes/disks/requests.ts";
import { readDowngrade } from "../kubernetes/downgrade.ts";
import { planFiles } from "../kubernetes/files.ts";
import { withAdditions } from "../kubernetes/foreign/additions.ts";
import { installedFile } from "../kubernetes/installed-side.ts";
import { isVanishing, readRole } from "../kubernetes/pruning/leftovers.ts";
import { awaitSteps, deletionSteps, stopSteps } from "../kubernetes/removal.ts";
import { progressOf } from "../kubernetes/rollout.ts";
import type { WithPasswords } from "../passwords.ts";
import { compareFiles } from "../plan.ts";
import { downgradeCodes } from "../refusals.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { type Rendering, renderChart } from "./chart.ts";
import {
  describeObjects,
  findLostAnnotations,
  findOtherRestarts,
  hasOtherTemplates,
  selectChanged,
} from "./differences.ts";
import { type Drift, readDrift, refuseRejectedObjects } from "./drift.ts";
import { hasNeverServed, hasUnfinishedJob, isNewSubchart } from "./first-start.ts";
import { asValuesFile, type Seen } from "./installed.ts";
import { type ReleaseLeftovers, sortReleaseLeftovers } from "./leftovers.ts";
import { installedGrace, listPatchedObjects, type PatchPlan, planPatches } from "./patches.ts";
import { noUpgrade, planUpgrade, upgradesOnServer } from "./steps.ts";

const notice = defineNotices({
  "undone-rollback": {
    effect: "none",
    text: message`this plan undoes a rollback. Someone rolled the Helm release back to revision ${"revision"}, so
      find out why before you apply.`,
  },
  "unread-release-objects": {
    effect: "none",
    text: message`the Helm release's ${"resource"}`,
    why: message`you don't have permission to get ${"resource"}`,
  },
});

export interface Situation {
  readonly built: Built;
  readonly namespace: Namespace;
  readonly layout: Installation;
  readonly values: WithPasswords;
  readonly seen: Seen;
  /** The objects of the second file, and the plan for them. */
  readonly beside: readonly KubeObject[];
  readonly applied: Applied;
}

export interface ReleasePlan extends Installed {
  /** The objects of the chart and of the second file, after the steps. */
  readonly wanted: readonly KubeObject[];
  readonly withPresentDisks: DiskPlan["withPresentDisks"];
  readonly deleted: readonly KubeObject[];
  readonly areStoresEmpty: boolean;
}

interface Decision {
  readonly drift: Drift;
  /** The values of the release, or the new ones if the chart renders the same objects from both. */
  readonly installedValues: Fields;
  /** Undefined if the release needs no upgrade. */
  readonly rendering: Rendering | undefined;
  readonly setUp: readonly SetUpValue[];
  readonly areStoresEmpty: boolean;
}

/** Returns the plan for the release and the objects beside it. */
export async function planRelease(situation: Situation): Promise<ReleasePlan> {
  const { built, namespace, layout, values, seen, beside, applied } = situation;
  const { release, live, running, forbidden } = seen;
  const decision = await decideUpgrade(situation);
  const { drift, rendering, installedValues } = decision;

  const recorded = release?.objects ?? [];
  const rendered = rendering?.objects ?? recorded;
  const leftovers = sortReleaseLeftovers(
    live,
    recorded,
    rendered,
    namespace,
    namespace.tools.environment.prunes,
  );
  const patches = planPatches(patchesOf(layout), rendered, live);
  const downgrade = await readDowngrade(built, namespace, live.filter(readRole), running);
  const disks = await planDisks(namespace, (objects) => listRequests(rendered, objects));
  // The server may also reject an unchanged object, such as a PVC that has grown since.
  const doubtful = drift.unchecked.length > 0 ? rendered : selectChanged(recorded, rendered);
  const [steps, rejections] = await Promise.all([
    planSteps(situation, decision, rendered, leftovers, patches),
    refuseRejectedObjects(
      namespace,
      doubtful.map(disks.withPresentDisks),
      seen,
      upgradesOnServer(release, layout),
    ),
  ]);

  const before = release && [
    asValuesFile({ ...release, values: installedValues }, namespace),
    installedFile(applied.before),
  ];
  const after = [values.main, ...built.view.files.slice(1)];
  const ranked = before && rendering ? await compareFiles(built.snapshot, before, after) : [];
  const deleted = [...leftovers.going, ...applied.removed];
  const unannotated = upgradesOnServer(release, layout) ? [] : (rendering?.unannotated ?? []);
  const restarts = [
    ...findOtherRestarts(recorded, rendered, ranked),
    ...findLostAnnotations(unannotated, live),
  ];
  const drifted = drift.changes.filter((change) =>
    rendered.some((object) => isOnlyAbout(change, titleOf(object))),
  );

  const plan: ReleasePlan = {
    before,
    after,
    steps,
    wanted: [...rendered, ...beside],
    withPresentDisks: disks.withPresentDisks,
    areStoresEmpty: decision.areStoresEmpty,
    grace: installedGrace(live),
    changes: release ? [...drifted, ...restarts, ...patches.changes, ...applied.changes] : [],
    fields: [...(await describeUpgrade(situation, decision)), ...patches.fields, ...applied.fields],
    deleted,
    removed: deleted.map(titleOf),
    kept: [...leftovers.kept, ...applied.kept],
    notes: describeState(seen, decision),
    warnings: rendering ? warnOfRollback(seen) : [],
    unchecked: [
      ...forbidden.map((resource) => notice("unread-release-objects", { resource })),
      ...drift.unchecked,
      ...applied.unchecked,
    ],
    refusals: [
      ...(rendering?.refusals ?? []),
      ...rejections,
      ...beside.filter((object) => findSame(rendered, object)).map(refuseNamesake),
      ...leftovers.refusals,
      ...refuseOwnedClaims(running, leftovers.going),
      ...applied.refusals,
      ...downgrade.refusals,
    ],
    sources: [
      ...values.sources,
      { name: "values", text: JSON.stringify(release?.values ?? {}, null, 1) },
    ],
    isSettled: (change) =>
      downgradeCodes.includes(change.code)
        ? downgrade.isHarmless
        : change.code === "dropped-replicas" ||
          isStatefulSetDeleted(change, seen) ||
          applied.isSettled(change),
  };

  const own = [...live, ...applied.live, ...applied.leftovers.own];
  const patched = [...patchesOf(layout), ...patches.patches].flatMap(listPatchedObjects);
  return await withAdditions(withDiskPlan(plan, disks, built.view), namespace, own, [
    ...recorded,
    ...plan.wanted,
    ...patched,
  ]);
}

/** Helm and kubectl would overwrite each other's object in each run. */
function refuseNamesake(object: KubeObject): Refusal {
  return {
    code: "foreign-object",
    reason: `the Helm chart and the extra manifests next to the values file both define ${titleOf(object)}`,
    remedy: ["Change the `alias` or the Helm value that gives it this name."],
  };
}

async function decideUpgrade(situation: Situation): Promise<Decision> {
  const { built, namespace, layout, seen, beside } = situation;
  const { release } = seen;
  const values = situation.values.main.documents[0]?.value;
  const render = (input: unknown = values): Promise<Rendering> =>
    renderChart(namespace.tools, built, layout, input, seen);

  // A published chart never changes, so for equal values the release has its rendering. A file can be replaced.
  const isRenderingKnown = isSame(release?.values, values) && chartFile(layout) === undefined;
  const [drift, early] = await Promise.all([
    readDrift(namespace, seen, beside),
    isRenderingKnown ? undefined : render(),
  ]);

  const isSameChart = release?.base.chart === `milvus-${layout.chart.version}`;
  const isEquivalent =
    isSameChart && (early === undefined || (await rendersAlike(release, early, render)));
  const isCurrent =
    isEquivalent &&
    release.latest.status === "deployed" &&
    !seen.live.some(isVanishing) &&
    drift.changes.length + drift.unchecked.length === 0;
  const { setUp, areStoresEmpty } = chooseSetUp(situation, isCurrent);

  const rendering = isCurrent && setUp.length === 0 ? undefined : (early ?? (await render()));
  const fields = await describeDrift(situation, drift, rendering?.objects);
  const installedValues = fieldsOf(isEquivalent ? (early?.values ?? values) : release?.values);
  return { drift: { ...drift, fields }, installedValues, rendering, setUp, areStoresEmpty };
}

/** Returns whether new values give the objects that the release has, as they do right after `milvusc import`. */
async function rendersAlike(
  release: Release,
  { values, objects }: Rendering,
  render: (values: unknown) => Promise<Rendering>,
): Promise<boolean> {
  if (objects === undefined || hasOtherTemplates(release.objects, objects)) return false;
  if (isSame(release.values, values)) return true;

  // That comparison skips Secrets and checksums, which other values can change. Two upgrades must agree in those too.
  return isSame((await render(release.values)).objects, objects);
}

/** Returns the lines for the drifted objects. Their fields get the new values, and not those of the release. */
async function describeDrift(
  { namespace, seen, beside }: Situation,
  drift: Drift,
  rendered: readonly KubeObject[] | undefined,
): Promise<readonly FieldChange[]> {
  const { release } = seen;
  if (release === undefined || rendered === undefined || drift.fields.length === 0)
    return drift.fields;

  const objects = rendered.filter((object) =>
    drift.changes.some((change) => isOnlyAbout(change, titleOf(object))),
  );
  const upgraded = { ...seen, release: { ...release, objects } };
  return (await readDrift(namespace, upgraded, [...beside, ...rendered])).fields;
}

/** The values with which an upgrade sets up the stores that the first installation has not. */
function chooseSetUp(
  { built, namespace, layout, seen: { release, live, running } }: Situation,
  isCurrent: boolean,
): Pick<Decision, "setUp" | "areStoresEmpty"> {
  // The first revision does it by itself, as long as no upgrade replaces it.
  if (release === undefined || (isCurrent && release.revisions.length === 1))
    return { setUp: [], areStoresEmpty: false };

  const claims = running.filter(({ kind }) => kind === "PersistentVolumeClaim");
  const areStoresEmpty = hasNeverServed(release, namespace.instance, live, claims);
  // A proxy is ready without its queue, so Pulsar has evidence of its own.
  const isQueueUnset = hasUnfinishedJob(release, live);

  const own = fieldsOf(built.view.root.value);
  const isAdded = (section: string): boolean =>
    fieldsOf(release.values[section]).enabled === false &&
    isNewSubchart(release, subchartName(section, layout), claims);
  const setUp = setUpValues(layout)
    .filter(
      ({ store, path: [section] }) =>
        areStoresEmpty || isAdded(section) || (store === "queue" && isQueueUnset),
    )
    .filter(({ path: [section, key] }) => fieldsOf(own[section])[key] === undefined);
  return { setUp, areStoresEmpty };
}

async function planSteps(
  { built, namespace, layout, seen, beside, applied }: Situation,
  { rendering, setUp }: Decision,
  rendered: readonly KubeObject[],
  { going, closed, stopped, forgotten, unprotected }: ReleaseLeftovers,
  { patches }: PatchPlan,
): Promise<readonly Step[]> {
  const { folder, view } = built;
  const files = planFiles(built, applied.outdated);
  const { first, upgrade, last } = rendering
    ? await planUpgrade(namespace, { layout, view, folder, seen, rendered, unprotected, setUp })
    : noUpgrade;
  // After an interrupted run, a role may have no replicas while its pods are still ending.
  const running = stopped.filter(({ spec }) => rendering || spec?.replicas !== 0);
  const deletedByHelm = going.filter(
    (object) => !closed.includes(object) && !forgotten.includes(object),
  );
  const vanishing = seen.live.filter((object) => isVanishing(object) && findSame(rendered, object));

  return [
    ...first,
    ...applied.steps.first,
    ...files.first,
    ...deletionSteps(namespace, closed),
    ...stopSteps(namespace, running),
    ...awaitSteps(namespace, vanishing),
    ...upgrade,
    ...files.last,
    ...patches.map((patch) => commandStep(patchCommand(layout, patch))),
    ...applied.steps.afterApply,
    ...seen.live.flatMap((object) => wakeAutoscaled(namespace, object, [...rendered, ...beside])),
    ...deletionSteps(namespace, forgotten),
    ...(rendering ? [] : progressOf(namespace, rendered, seen.running).steps),
    ...last,
    ...applied.steps.last,
    ...awaitSteps(namespace, deletedByHelm),
  ];
}

async function describeUpgrade(
  { namespace, layout, values, seen: { release } }: Situation,
  { rendering, drift, installedValues }: Decision,
): Promise<readonly FieldChange[]> {
  if (release === undefined || rendering === undefined) return [];

  // A value that is now written out, and that the release had as the chart's default, is no change.
  const changed = changedFields(installedValues, rendering.values, values.passwords);
  const isAddition = ({ sign }: FieldChange): boolean => sign === "+";
  const computed = changed.some(isAddition) ? await readComputedValues(namespace, release) : {};
  const effective = listChangedValues(computed, rendering.values);
  const isDefault = (field: FieldChange): boolean =>
    isAddition(field) &&
    !effective.some(({ path }) => isWithin(path, field.path) || isWithin(field.path, path));

  const [old, now] = [release.base.chart, `milvus-${layout.chart.version}`];
  return [
    ...changedFields({ "the chart": old }, { "the chart": now }),
    ...changed.filter((field) => !isDefault(field)),
    ...drift.fields,
    ...describeObjects(release.objects, rendering.objects ?? []),
  ];
}

function warnOfRollback({ release }: Seen): readonly Notice[] {
  const revision = findRollbackTarget(release?.latest);
  return revision === undefined ? [] : [notice("undone-rollback", { revision })];
}

function describeState({ release }: Seen, { setUp }: Decision): readonly string[] {
  const { revision, status = "deployed" } = release?.latest ?? {};
  const failure = `The latest revision of the Helm release (${revision}) has the status "${status}".`;
  const repair =
    "A data store hasn't been initialized yet, so this upgrade will initialize it. See `milvusc explain apply`.";
  return [...(status === "deployed" ? [] : [failure]), ...(setUp.length > 0 ? [repair] : [])];
}

/** The help for a field that cannot change is to delete the StatefulSet, and to keep its pods. */
function isStatefulSetDeleted(change: Change, { release, live }: Seen): boolean {
  const isDeleted = (rendered: KubeObject): boolean =>
    rendered.kind === "StatefulSet" &&
    titlesOf(change).some((section) => rendered.metadata.name.includes(section.toLowerCase())) &&
    !findSame(live, rendered);
  return change.code === "immutable-field" && (release?.objects.some(isDeleted) ?? false);
}
