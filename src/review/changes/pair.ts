/**
 * Builds the `Comparison` that each check in kinds/ gets: what the old and the new files of one cluster deploy (their
 * views), and which components and stores differ. The stores hold Milvus' metadata, objects and message queue.
 */

import { changedNames, compareStores, isSameStore } from "../../view/compare-stores.ts";
import { textAt } from "../../view/node.ts";
import { currentText, isSameResolved } from "../../view/value.ts";
import {
  type Place,
  type Store,
  unreadClausesOf,
  unreadReasonsOf,
  type View,
} from "../../view/view.ts";
import { type ChartEdit, findChartEdits } from "./chart/edits.ts";
import { type ComponentChange, compareComponents, type ValueReader } from "./components.ts";
import { isGrown, withNamesInUse } from "./stores.ts";

export interface ClusterView extends View {
  readonly cluster: string;
  /** Subfolder of the output folder, such as `dev/compose/`. Relative data folders start at the output folder. */
  readonly folder: string;
  /** The files beside the deployment that Compose reads too, such as `.env`. */
  readonly companions?: readonly string[];
  /** The Compose file that includes this deployment, and so names its project. */
  readonly includer?: string | undefined;
  /** Reads the deployment without what the including application lays over it. Scripts run it in that form. */
  readonly alone?: (() => View | undefined) | undefined;
  /** The files come from a program that has `project` in `target compose`. */
  readonly hasWrittenProject?: boolean | undefined;
  /** The cluster file has `environment production`. Generated files don't show that, but the saved state does. */
  readonly isProduction?: boolean | undefined;
  /** From the saved state, for a cluster whose containers don't show it. */
  readonly hasBackup?: boolean | undefined;
  /** Reads the Compose projects in the folders around the files. */
  readonly projects?: (() => readonly View[]) | undefined;
  /** Set if there is no `.env` here. The machine that runs the cluster may have one. */
  readonly missingEnv?: MissingEnv | undefined;
}

export interface MissingEnv {
  /** The variables that a template such as `.env.example` sets. */
  readonly expected: readonly string[];
  /** Whether Git ignores `.env`, so that no checkout has it. */
  readonly isIgnored: boolean;
}

export interface Comparison {
  readonly before: ClusterView;
  readonly after: ClusterView;
  /** Whether the target, project, namespace or release changed. The new files then leave the running cluster alone. */
  readonly isOtherInstallation: boolean;
  /** The values of a chart that change, with what Helm renders differently for each. */
  readonly chartEdits: readonly ChartEdit[];
  /** The components whose containers change. */
  readonly components: readonly ComponentChange[];
  /** The stores that get another product, address, number of members or name. */
  readonly changedStores: readonly StoreChange[];
  /** The stores that keep their product, address and names. Their disks may change, and a chart may add members. */
  readonly kept: readonly StoreChange[];
  /** The stores of which one side could not be read. */
  readonly unknown: readonly StoreChange[];
}

export interface StoreChange {
  readonly kind: Store["kind"];
  readonly before: Store;
  readonly after: Store;
}

export const placeNames = ["project", "release", "namespace"] as const satisfies (keyof Place)[];

/** `harmlessUnread` lists the parts that could not be read, but move no data. They do not make a store `unknown`. */
export function comparisonOf(
  before: ClusterView,
  after: ClusterView,
  harmlessUnread: readonly string[] = [],
  readValues: ValueReader = () => [],
): Comparison {
  const isOtherInstallation =
    before.target !== after.target ||
    placeNames.some((name) => !isSameResolved(before.place[name], after.place[name]));
  const all = before.stores.flatMap((old) => {
    const now = after.stores.find(({ kind }) => kind === old.kind);
    if (now === undefined) return [];

    // The data check compares the names as they are written, whether or not Milvus uses them.
    const isRecordChanged = checksData(after) && changedNames(old, now).length > 0;
    if (isRecordChanged) return { kind: old.kind, before: old, after: now };
    return {
      kind: old.kind,
      before: withNamesInUse(old, before),
      after: withNamesInUse(now, after),
    };
  });
  const unknown = all.filter((one) =>
    [one.before, one.after].flatMap(unreadClausesOf).some((why) => !harmlessUnread.includes(why)),
  );
  const read = all.filter((one) => !unknown.includes(one) || showsOtherDisk(one, before, after));
  const kept = read.filter(
    (one) =>
      isSameStore(one.before, one.after, before, after) ||
      isGrown(one.before, one.after, before, after),
  );
  const chartEdits = isOtherInstallation ? [] : findChartEdits(before, after);
  const components = isOtherInstallation ? [] : compareComponents(before, after, chartEdits);
  return {
    before,
    after,
    isOtherInstallation,
    chartEdits,
    components: components.map((one) => ({ ...one, values: readValues(one, [before, after]) })),
    changedStores: read.filter((one) => !kept.includes(one)),
    kept,
    unknown,
  };
}

/** Whether only a store's own disk changes. A Dockerfile of Milvus may hide its settings, but not that disk. */
function showsOtherDisk({ before, after }: StoreChange, old: View, now: View): boolean {
  const differences = compareStores(before, after, old, now);
  return (
    before.placement === "deployed" &&
    differences.length > 0 &&
    differences.every(({ kind }) => kind === "disk") &&
    [before, after]
      .flatMap(unreadReasonsOf)
      .every(({ cause }) => cause?.kind === "field" && cause.subject === "build")
  );
}

/** Whether the files include `data-check`, which keeps Milvus from starting if its data location has changed. */
export function checksData({ workloads, others }: View): boolean {
  const names = [...workloads.map(({ name }) => name), ...Object.keys(others)];
  return names.some((name) => /^(?:ConfigMap )?data-check/.test(name));
}

/** The `name` of a Compose file, if Compose ignores it because a project with another name includes the file. */
export function overriddenProjectName({ root, place, includer }: ClusterView): string | undefined {
  const written = textAt(root, "name");
  const isOther = written !== currentText(place.project) && !written?.includes("$");
  return includer !== undefined && isOther ? written : undefined;
}
