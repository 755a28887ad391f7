/**
 * Warns about conflicts between newly generated files (`after`) and what lies beside them: a Compose file that they
 * hide, another cluster on the same disk, or an override file that moves data.
 */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import { compareDockerHosts } from "../../../ir/placement.ts";
import { changedNames, isSameDisk } from "../../../view/compare-stores.ts";
import { placeOf } from "../../../view/paths.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { Disk, Store } from "../../../view/view.ts";
import { unusedDisks } from "../kinds/data.ts";
import { type ClusterView, type Comparison, checksData, comparisonOf } from "../pair.ts";
import { baseName, type Snapshot, sideOf, sourcesOf } from "./snapshot.ts";

const notice = defineNotices({
  "hidden-files": {
    effect: "none",
    text: message`Compose will read ${"file"} instead of ${"hidden"},
      so the services in that file will only start if you pass it with \`-f\``,
  },
  "no-earlier-milvus": {
    effect: "none",
    text: message`${"file"} doesn't deploy Milvus, so there was nothing to compare with`,
  },
  "override-moves-data": {
    effect: "none",
    text: message`${"file"} overrides where data is stored, so the cluster file no longer has the real location.
      Add this to the cluster file: ${"statements"}`,
  },
  "shared-disk": {
    effect: "none",
    text: message`cluster "${"cluster"}" also uses the ${"kind"} "${"source"}".
      If both clusters run on the same host, they will damage each other's data`,
  },
});

/** Whether new files go into a subfolder beside a hand-written file, as those that it includes after `import` do. */
export function isBelowHandWritten(after: Snapshot, before: Snapshot): boolean {
  const [outer, inner] = [before.baseFolder?.prefix, after.baseFolder?.prefix];
  if (before.stamp || before.resolved || outer === undefined || inner === undefined) return false;

  return inner !== outer && inner.startsWith(outer);
}

/** Warns if a new compose.yaml makes Compose ignore a file such as docker-compose.yml. */
export async function hiddenFileWarnings(
  after: Snapshot,
  earlier: readonly Snapshot[],
): Promise<readonly Notice[]> {
  const hides = (await after.entry.reader()).mainFiles?.slice(1) ?? [];
  const hidden = earlier
    .filter((old) => old.folder === after.folder && !isBelowHandWritten(after, old))
    .flatMap(sourcesOf)
    .flatMap(({ name }) => (hides.includes(baseName(name)) ? name : []));
  if (hidden.length === 0) return [];
  return [
    notice("hidden-files", {
      file: sourcesOf(after)[0]?.name ?? after.cluster,
      hidden: listed(hidden),
    }),
  ];
}

/** Warns if a cluster seems new although its main file exists. A failed `build > FILE` may have emptied that file. */
export function uncomparedFileWarnings(
  after: Snapshot,
  earlier: readonly Snapshot[],
): readonly Notice[] {
  const main = sourcesOf(after)[0]?.name;
  const exists = earlier.some(
    (one) => !one.resolved && sourcesOf(one).some(({ name }) => name === main),
  );
  return main !== undefined && exists ? [notice("no-earlier-milvus", { file: main })] : [];
}

/** Warns if a cluster listed before `after` in `all` uses the same folder or volume, and may run on the same host. */
export async function sharedDisks(
  after: Snapshot,
  all: readonly Snapshot[],
): Promise<readonly Notice[]> {
  const disksOf = async (one: Snapshot) =>
    ((await sideOf(one)).value?.stores ?? [])
      .flatMap(({ disks }) => disks.map(placeOf))
      .filter(({ kind, source }) => (kind === "folder" || kind === "volume") && resolvedOf(source));
  const own = await disksOf(after);
  for (const other of own.length === 0 ? [] : all.slice(0, all.indexOf(after))) {
    const [ours, theirs] = [after.resolved?.deployment, other.resolved?.deployment];
    if (ours && theirs && compareDockerHosts(ours, theirs) === "apart") continue;
    // A relative path such as `./volumes` means different folders if the clusters have different output folders.
    const hasOtherOutputFolder = other.baseFolder?.prefix !== after.baseFolder?.prefix;
    // Two clusters in one file can both use one etcd or MinIO service. Only that service then writes to the disk.
    const isOneServer = (one: Disk, each: Disk): boolean =>
      after.found !== undefined && after.found === other.found && one.workload === each.workload;
    const disk = (await disksOf(other))
      .filter(({ source }) => !(hasOtherOutputFolder && source.text.startsWith("./")))
      .find((one) => own.some((each) => isSameDisk(one, each) && !isOneServer(one, each)));
    if (disk !== undefined)
      return [
        notice("shared-disk", {
          cluster: other.cluster,
          kind: disk.kind,
          source: resolvedOf(disk.source) ?? disk.source.text,
        }),
      ];
  }
  return [];
}

/** Warns if an override file moves data: a restore and the service `data-check` know only what the program says. */
export async function overrideFileWarnings(after: Snapshot): Promise<readonly Notice[]> {
  const { value: view } = await sideOf(after);
  const override = view?.files[after.files.length];
  if (view === undefined || override === undefined || !checksData(view)) return [];
  const { load } = after.baseFolder?.given ?? {};
  const { value: own } = (await after.entry.reader()).read(
    view.files.slice(0, after.files.length),
    {
      folder: view.folder,
      load: (file, from) =>
        (file === ".env" && load?.(file, from)) || { problem: "missing", text: "" },
    },
  );
  const { changedStores, kept } = comparisonOf({ ...view, ...own }, view);
  const statements = [
    ...kept.flatMap((store) =>
      unusedDisks(store).length > 0 ? dataStatement(store.after, view) : [],
    ),
    ...(changedStores.some((store) => !onlySuppliesServer(store))
      ? ["the bucket, root paths and addresses from the override file"]
      : []),
  ];
  if (statements.length === 0) return [];
  return [
    notice("override-moves-data", {
      file: override.source.name,
      statements: listed([...new Set(statements)]),
    }),
  ];
}

/** Whether the override file only supplies the server of a store that the program calls `external`. */
function onlySuppliesServer({ before, after }: Comparison["changedStores"][number]): boolean {
  const becomesDeployed = before.placement === "external" && after.placement === "deployed";
  return becomesDeployed && changedNames(before, after).length === 0;
}

function dataStatement(
  { product, placement, disks }: Store,
  { target, folder }: ClusterView,
): string {
  const sources = disks.map(({ source }) =>
    JSON.stringify(source.text.replace(`./${folder}`, "./")),
  );
  const [subject, each] = [
    placement === "inside" ? "standalone" : product,
    disks.length > 1 ? "each " : "",
  ];
  return `\`target ${target} { data ${subject} ${each}${sources.join(" ")} }\``;
}
