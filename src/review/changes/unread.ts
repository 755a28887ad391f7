/**
 * Judges edits of hand-written deployments that cannot be read, or only in part. A "tool's release" is a Helm release
 * that Argo CD, Flux, Helmfile or the like installs.
 */

import { isSame } from "../../base/fields.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import type { FoundDeployment } from "../../view/find/found.ts";
import { itemsAt, nodeOf, textAt, type YamlNode } from "../../view/node.ts";
import { currentText } from "../../view/value.ts";
import type { View } from "../../view/view.ts";
import { changeOf } from "./compare.ts";
import { recordingLoader, type Snapshot } from "./files/snapshot.ts";
import { keyWeight } from "./harmless.ts";
import type { Change } from "./kind.ts";
import { changedChart, chartChange } from "./kinds/costs.ts";
import { unknownData } from "./kinds/data.ts";
import { renamedCluster } from "./kinds/places.ts";
import { allData, topic } from "./subject.ts";

export function unknownChange(message: string): Change {
  return changeOf(unknownData, { subjects: allData, message, causes: [] });
}

/** Whether the user has edited nothing that belongs to this hand-written deployment. */
export async function isUntouched(before: Snapshot, after: Snapshot): Promise<boolean> {
  if (before.found === undefined || after.found === undefined) return false;
  // The folder of a Compose file names its project, and holds its data.
  const isMoved = before.baseFolder?.given.folder !== after.baseFolder?.given.folder;
  if (isMoved && after.found.view?.place.project !== undefined) return false;
  return isSame(
    await writtenAboutDeployment(before, before.found),
    await writtenAboutDeployment(after, after.found),
  );
}

/** A value that changes with any edit of the deployment. Where possible, it omits an application in the same files. */
async function writtenAboutDeployment(
  snapshot: Snapshot,
  found: FoundDeployment,
): Promise<unknown> {
  const { sources, release, view, diagnostics, state } = found;
  const { fileBeside } = await import("../../view/find/charts.ts");
  const { partsWithMilvus } = await import("../../view/find/deployments.ts");
  const load = recordingLoader(snapshot, snapshot.baseFolder?.given.load);
  const plain = (text: string) => text.replaceAll("\r\n", "\n");
  const contentOf = (path: unknown) => {
    const file = typeof path === "string" ? load?.(path, sources[0]) : undefined;
    return file && "name" in file ? plain(file.text) : undefined;
  };
  if (release?.installation) {
    const { node, place, layers } = release.installation;
    return [node.value, place, layers.map(contentOf)];
  }
  if (state === "hidden" && view) {
    const causes = partsWithMilvus(view).map(({ cause }) => cause);
    const named = JSON.stringify(causes).match(/[^"]+\.ya?ml(?=")/g) ?? [];
    const services = view.neighbours.filter(({ image, product }) => product || !image);
    const place = Object.values(view.place).map(({ text }) => text);
    return [causes, named.map(contentOf), services.map(({ definition }) => definition), place];
  }
  const all = [...sources, ...diagnostics.map(({ primary }) => primary.source)];
  const chart = fileBeside(sources[0], "Chart.yaml", load)?.documents[0];
  const dependency = itemsAt(chart, "dependencies").find((one) => textAt(one, "name") === "milvus");
  return [all.map(({ text }) => plain(text)), dependency?.value];
}

/** The names of the sources of Helm values, such as a Secret, that a tool's release uses and that were not read. */
export function unreadValuesOf({ found }: Snapshot): readonly string[] {
  return Object.keys(found?.whole?.unread ?? {});
}

/** Finds the edits of a tool's release that may put data at risk, although the values that were read show no risk. */
export async function risksOfRelease(
  [before, old]: readonly [Snapshot, View],
  [after, now]: readonly [Snapshot, View],
): Promise<readonly Change[]> {
  const [earlier, later] = [
    before.found?.release?.installation,
    after.found?.release?.installation,
  ];
  const [from, to] = [earlier?.place.server, later?.place.server];
  // If both sides are objects of Argo CD or Flux, releases/effects.ts compares their Kubernetes clusters.
  if (from && to && from !== to && !(earlier?.object && later?.object))
    return [
      changeOf(renamedCluster, {
        subjects: allData,
        message: `the release will move from Kubernetes cluster "${from}" to "${to}"`,
        help: "Keep the old Kubernetes cluster, or migrate the data first.",
        causes: [],
      }),
    ];
  const names = [...new Set([...unreadValuesOf(before), ...unreadValuesOf(after)])];
  const edited: string[] = [];
  for (const name of names) {
    const [was, is] = [before, after].map(({ found }) =>
      nodeOf({ unread: found?.whole?.unread[name] ?? [] }, now.root.at),
    );
    const paths = await editedPaths(was, is);
    if (paths.some((path) => keyWeight(path) !== "silent")) edited.push(name);
  }
  if (edited.length > 0)
    return [unknownChange(`milvusc can't read the changed Helm values in ${edited.join(", ")}`)];
  const [oldChart, newChart] = [
    writtenChartVersion([before, old]),
    writtenChartVersion([after, now]),
  ];
  const isVersionUnknown = [old, now].some(({ milvus }) => milvus.kind === "unknown");
  if (
    isVersionUnknown &&
    oldChart &&
    newChart &&
    oldChart !== newChart &&
    !hasImageTag(old) &&
    !hasImageTag(now)
  )
    return [
      unknownChange(
        `the Helm chart will change from ${oldChart} to ${newChart}, ` +
          "and milvusc doesn't know which Milvus version that installs",
      ),
    ];
  if (names.length === 0) return [];
  // An edited key may seem to have no effect only because the unread values turn its section on. Images are left out,
  // because they are compared either way.
  const keys = (await editedPaths(old.root, now.root))
    .filter((path) => keyWeight(path) === "unknown" && !path.includes("image"))
    .map((path) => path.join("."));
  if (keys.length === 0) return [];
  return [
    unknownChange(
      `milvusc can't work out the effect of changing ${keys.join(", ")}, ` +
        `because it can't read the Helm values in ${names.join(", ")}`,
    ),
  ];
}

async function editedPaths(
  before: YamlNode | undefined,
  after: YamlNode | undefined,
): Promise<readonly (readonly string[])[]> {
  const { changedLeaves, leavesIn } = await import("../../view/leaves.ts");
  const leaves = changedLeaves(leavesIn(before), leavesIn(after)).flatMap(
    (one) => one.after ?? one.before ?? [],
  );
  return uniqueBy(leaves, ({ path }) => path.join(".")).map(({ path }) => path);
}

/** The version of the chart as the files write it. A tool's file may have a range. */
function writtenChartVersion([{ found }, view]: readonly [Snapshot, View]): string | undefined {
  const written = found?.release?.installation?.version;
  return written || (view.isChartAssumed ? undefined : view.chart?.text);
}

/**
 * Returns the snapshot with the other side's chart, if its own version is a variable, or if only the other side's image
 * tells which chart to assume. Any other guess would show differences between two charts that may not be there.
 */
export function withStandInChart(snapshot: Snapshot, other: Snapshot): Snapshot {
  const { found } = snapshot;
  const assumed = other.found?.view;
  if (
    found?.reading &&
    !found.whole &&
    isChartOpen(found.view) &&
    assumed?.isChartAssumed &&
    !isChartOpen(assumed)
  ) {
    const chartLimit = { version: currentText(assumed.chart), isArchived: false };
    const reading = { ...found.reading, given: { ...found.reading.given, chartLimit } };
    return { ...snapshot, found: { ...found, reading } };
  }

  // The file has only moved to where a helmfile or the like tells its chart.
  const named = other.found?.reading?.given.chart;
  if (
    named &&
    found?.reading &&
    !found.whole &&
    found.view?.isChartAssumed &&
    isMoved(found, other.found)
  ) {
    const reading = { ...found.reading, given: { ...found.reading.given, chart: named } };
    return { ...snapshot, found: { ...found, reading } };
  }

  const version = other.found?.whole?.given.chart;
  const isVariable = /\$|\{\{/.test(found?.release?.installation?.version ?? "");
  if (!isVariable || !version || found?.whole === undefined) return snapshot;

  const given = { ...found.whole.given, chartLimit: { version, isArchived: false } };
  return { ...snapshot, found: { ...found, whole: { ...found.whole, given } } };
}

function isMoved({ sources: [own] }: FoundDeployment, other: FoundDeployment | undefined): boolean {
  return other?.sources[0].text === own.text && other.sources[0].name !== own.name;
}

/** Whether the values have a tag such as `nightly`, which says nothing about their chart. */
function isChartOpen(view: View | undefined): boolean {
  if (!view?.isChartAssumed || view.chartLimit || view.milvus.kind !== "unknown") return false;
  return !/^v?\d+\.\d+/.test(textAt(view.root, "image", "all", "tag") ?? "0.0");
}

/** If a tool's file names a range of versions, the views do not show that the chart changes. */
export function unseenChartChange(
  ...sides: readonly (readonly [Snapshot, View])[]
): readonly Change[] {
  const [from, to] = sides.map(writtenChartVersion);
  const [old, now] = sides.map(([, view]) => (view.isChartAssumed ? undefined : view.chart?.text));
  const isSeen = old !== undefined && now !== undefined && old !== now;
  if (isSeen || !from || !to || from === to) return [];
  return [changeOf(changedChart, { ...chartChange(from, to), subjects: topic("chart") })];
}

function hasImageTag({ root }: View): boolean {
  return textAt(root, "image", "all", "tag") !== undefined;
}
